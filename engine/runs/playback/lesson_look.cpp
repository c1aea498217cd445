// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/playback/lesson_look.h"

#include "engine/core/base/find.h"
#include "engine/core/base/one_of.h"
#include "engine/script/language/script.h"
#include "engine/simulator/lab/detail.h"

#include <algorithm>

namespace zab {
namespace {

LessonLook lookOfCaption(const Script& lesson, int caption) {
    std::optional<ViewKind> view;
    std::size_t done = 0;
    for (int told = 0; told < caption && done < lesson.statements.size(); ++done) {
        const Statement& statement = lesson.statements[done];
        if (const auto* choice = cueOf<ViewChoice>(statement)) view = choice->kind;
        if (textOf(statement)) ++told;
    }
    return {ShownDetails(lesson, done), view};
}

/// A crash needs the button that reverses it, and a silence needs the countdown that explains the wait.
ShownDetails withDetailsFor(const Command& action, ShownDetails details) {
    if (isOneOf<CrashServer, CrashClient>(action)) details = details.with(Detail::Servers).with(Detail::Power);
    if (isOneOf<CrashClient, FreezeClient, FreezeServer, CutLink, Partition>(action))
        details = details.with(Detail::Timeouts);
    return details;
}

}  // namespace

std::optional<LessonLook> lookKeptBy(const BranchInfo& branch, const std::vector<BranchInfo>& all) {
    const BranchInfo* parent = findBy(all, branch.parent, &BranchInfo::id);
    const bool isGeneratedQuestion = branch.tells && branch.leftAt > 0;
    if (!parent || branch.leftAt == kNoEvent || isGeneratedQuestion) return std::nullopt;
    std::optional<LessonLook> look = parent->id == BranchInfo::kLesson
                                         ? lookOfCaption(*parent->script, std::max(1, branch.text))
                                         : lookKeptBy(*parent, all);
    if (!look) return look;
    ShownDetails& details = look->details;
    for (const BranchInfo::UserAction& action : branch.deeds)
        if (action.command) details = withDetailsFor(*action.command, details);
    return look;
}

}  // namespace zab
