// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/branch_words.h"

#include "engine/runtime/host/batch.h"
#include "engine/script/language/script.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/property_words.h"

#include <QCoreApplication>

namespace zab {
namespace {

struct BranchText {
    Q_DECLARE_TR_FUNCTIONS(Branch)

public:
    static QString of(const Variation& variation);
};

QString BranchText::of(const Variation& variation) {
    switch (variation.kind) {
        using enum Variation::Kind;
        case FaultLater: return tr("Same fault, %1 later").arg(durationText(usec(variation.number)));
        case WithoutRule: return tr("Without %1").arg(QString::fromUtf8(sealInfo(variation.rule).id));
        case AllRules: return tr("With every rule and fix");
        case AsIn: return tr("With the bugs in %1").arg(releaseText(variation.release));
        case Servers: return tr("Voting servers: %1").arg(variation.number);
        case Seed: return tr("Seed %1").arg(variation.number);
    }
    return {};
}

QString nameOfBranch(const BranchInfo& branch, const QString& untitled) {
    if (!branch.name.empty() || !branch.script) return QString::fromStdString(branch.name);
    const Script& script = *branch.script;
    const std::string& title = script.branch.empty() ? script.title : script.branch;
    QStringList words;
    if (branch.variation) words << BranchText::of(*branch.variation);
    else if (branch.leftAt == kNoEvent)
        words << (title.empty() ? untitled : QCoreApplication::translate("Lesson", title.c_str()));
    for (const BranchInfo::UserAction& deed : branch.deeds)
        words << actionWords(deed.command, deed.line, script.scenario.ensemble.myIds);
    return words.isEmpty() ? BranchText::tr("Just let time pass") : words.join(QStringLiteral(" · "));
}

}  // namespace

QString branchName(const BranchInfo& branch) {
    return nameOfBranch(branch, branch.script ? QString::fromStdString(branch.script->file) : QString());
}

QString publicBranchName(const BranchInfo& branch) { return nameOfBranch(branch, BranchText::tr("Untitled run")); }

QString branchOrigin(const BranchInfo& branch) {
    if (branch.wasLesson) return BranchText::tr("Another lesson");
    if (branch.variation) return BranchText::tr("The same run with one change");
    if (branch.leftAt != kNoEvent && branch.text > 0 && branch.parent <= BranchInfo::kLesson)
        return BranchText::tr("What if · after caption %1").arg(branch.text);
    if (branch.leftAt != kNoEvent)
        return BranchText::tr("What if · from %1").arg(timeText(branch.leftTime, kVirtualClock));
    if (branch.script && !branch.script->branch.empty()) return BranchText::tr("A branch from the file");
    return branch.id == BranchInfo::kLesson ? BranchText::tr("The lesson") : BranchText::tr("Custom ensemble");
}

}  // namespace zab
