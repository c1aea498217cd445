// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/practice/problem.h"

#include "engine/core/base/check.h"
#include "engine/core/base/kind_table.h"
#include "engine/script/language/lexer.h"
#include "engine/teaching/practice/problem_writer.h"

namespace zab {
namespace {

struct SkillRow {
    std::string_view id;
    Skill kind;
    PhraseForm<0> title;
    void (*write)(practice::ProblemWriter&);
};

constexpr SkillRow kSkillRows[] = {
    {"quorum", Skill::Quorum, say::skillQuorum, practice::quorum},
    {"commit", Skill::Commit, say::skillCommit, practice::commit},
    {"zxid", Skill::Zxid, say::skillZxid, practice::nextZxid},
    {"election", Skill::Election, say::skillElection, practice::election},
    {"read", Skill::Read, say::skillRead, practice::read},
    {"watch", Skill::Watch, say::skillWatch, practice::watch},
    {"lock", Skill::Lock, say::skillLock, practice::lock},
    {"catching-up", Skill::CatchingUp, say::skillCatchingUp, practice::catchingUp},
    {"vote", Skill::Vote, say::skillVote, practice::vote},
    {"survival", Skill::Survival, say::skillSurvival, practice::survival},
    {"session", Skill::Session, say::skillSession, practice::session},
};
static_assert(hasRowForEachKind(kSkillRows));

const SkillRow& rowOfSkill(Skill skill) { return kSkillRows[static_cast<int>(skill)]; }

}  // namespace

std::string_view skillId(Skill skill) { return rowOfSkill(skill).id; }

std::optional<Skill> skillNamed(std::string_view id) {
    for (const SkillRow& row : kSkillRows)
        if (row.id == id) return row.kind;
    return std::nullopt;
}

Phrase skillTitle(Skill skill) { return rowOfSkill(skill).title; }

std::string problemText(const ProblemName& name, const Wording& wording) {
    constexpr int kMostDraws = 20;
    Prng random(static_cast<std::uint64_t>(name.seed * kSkills + static_cast<int>(name.skill)));
    const std::string title = script::quoted(wording(say::problemTitle(skillTitle(name.skill), name.seed)));
    std::optional<std::string> lines;
    for (int draws = 0; !lines && draws < kMostDraws; ++draws) {
        practice::ProblemWriter writer(random, name.isBasic, wording);
        rowOfSkill(name.skill).write(writer);
        lines = writer.finish();
    }
    ZAB_CHECK(lines.has_value());
    return "title " + title + '\n' + *lines;
}

}  // namespace zab
