// SPDX-License-Identifier: GPL-3.0-or-later
// Branches, and comparing two of them.
#include "ui/widgets/branches/branch_actions.h"
#include "ui/widgets/branches/branches_panel.h"
#include "ui/widgets/branches/comparison_panel.h"
#include "ui/widgets/branches/lecture_list.h"
#include "ui/widgets/shell/features.h"
#include "ui/words/comparison/comparison_words.h"
#include "ui/words/text/property_words.h"

#include <algorithm>

namespace zab {
namespace {

/// Each entry compares the shown run with a copy in which one thing is changed.
std::vector<MenuEntry> variationEntries(Shell& shell) {
    using enum Variation::Kind;
    // The last of each line of releases, and those that still had a well-known bug.
    constexpr Release kReleases[] = {{3, 3, 3}, {3, 4, 6}, {3, 4, 11}, {3, 4, 14}, {3, 5, 10},
                                     {3, 6, 4}, {3, 7, 2}, {3, 8, 0},  {3, 8, 6}};
    constexpr int kMaxOfferedServers = 9;
    const auto entry = [&shell](const QString& text, const Variation& variation) {
        return MenuEntry{text, [&shell, variation] { shell.bench.client.ask(Vary{variation}); }};
    };
    MenuEntry rules{BranchActions::tr("With a rule disabled")}, releases{BranchActions::tr("With a release's bugs")},
        servers{BranchActions::tr("With a different number of servers")};
    for (int i = 0; i < static_cast<int>(Seal::Count_); ++i)
        rules.children.push_back(
            entry(QString::fromUtf8(sealInfo(static_cast<Seal>(i)).id), {WithoutRule, 0, static_cast<Seal>(i)}));
    for (const Release& release : kReleases)
        releases.children.push_back(entry(releaseText(release), {AsIn, 0, {}, release}));
    for (int count = 1; count <= kMaxOfferedServers; ++count)
        servers.children.push_back(entry(QString::number(count), {Servers, count}));
    std::uint64_t seed = shell.bench.client.scenario().seed % INT32_MAX + 1;
    while (std::ranges::any_of(shell.progress().branches,
                               [&seed](const BranchInfo& b) { return b.script->scenario.seed == seed; }))
        ++seed;
    return {entry(BranchActions::tr("With the fault 2 ms later"), {FaultLater, msec(2).us}),
            entry(BranchActions::tr("Without fsync-before-ack"), {WithoutRule, 0, Seal::FsyncBeforeAck}),
            rules,
            entry(BranchActions::tr("With every rule and fix"), {AllRules}),
            releases,
            servers,
            entry(BranchActions::tr("With a different seed"), {Seed, static_cast<std::int64_t>(seed)})};
}

void addAlignments(Shell& shell, const Predicate& compares) {
    shell.actions.addMenu(
        {"compare.alignment", QT_TRANSLATE_NOOP("Shell", "Stepping mode"), {"compare", 20}, {}, compares});
    const auto add = [&](const char* id, Text label, Text tip, Alignment alignment) {
        const auto isChosen = [&shell, alignment] {
            return shell.progress().comparison.value_or(SideBySide()).alignment == alignment;
        };
        shell.actions.add({.id = id,
                           .label = std::move(label),
                           .tip = std::move(tip),
                           .menu = {"compare.alignment"},
                           .isEnabled = compares,
                           .isChecked = isChosen},
                          [&shell, alignment] { shell.bench.client.ask(Align{alignment}); });
    };
    add("compare.byTime", QT_TRANSLATE_NOOP("Shell", "Step on a shared clock"),
        QT_TRANSLATE_NOOP("Shell", "Each step goes to the next event in either branch"), Alignment::Time);
    add("compare.byEvent", QT_TRANSLATE_NOOP("Shell", "Step each branch once"),
        QT_TRANSLATE_NOOP("Shell", "Each branch takes its own step and has its own clock"), Alignment::Event);
    add("compare.byMoment", QT_TRANSLATE_NOOP("Shell", "Step to matching events"),
        QT_TRANSLATE_NOOP(
            "Shell", "Each step goes to the same kind of event in both branches, such as a new leader or a commit"),
        Alignment::Moment);
}

void addComparison(Shell& shell) {
    Actions& actions = shell.actions;
    LabClient& client = shell.bench.client;
    const Predicate compares = [&shell] { return shell.progress().comparison.has_value(); };
    actions.addMenu({"compare", QT_TRANSLATE_NOOP("Shell", "While comparing"), unlisted("branches", 23), {}, compares});
    actions.add({.id = "compare.next",
                 .label = QT_TRANSLATE_NOOP("Shell", "Next difference"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "Plays both branches until a new difference appears"),
                 .keys = "Shift+Right",
                 .menu = {"compare", 1},
                 .isEnabled = compares},
                [&client] { client.ask(ToDifference{}); });
    actions.add(
        {.id = "compare.first",
         .label = QT_TRANSLATE_NOOP("Shell", "First difference"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Goes to the first event that differs between the branches"),
         .keys = "Shift+Left",
         .menu = {"compare", 2},
         .isEnabled = [&shell] { return shell.progress().comparison.value_or(SideBySide()).parting.has_value(); }},
        [&client] { client.ask(ToParting{}); });
    addAlignments(shell, compares);

    auto* panel = new ComparisonPanel(shell.bench, actions);
    shell.addPanel({.id = "differences",
                    .title = QT_TRANSLATE_NOOP("Shell", "Differences"),
                    .rank = 7,
                    .isAvailable = compares,
                    .widget = panel});
    actions.add({.id = "compare.all",
                 .label = QT_TRANSLATE_NOOP("Shell", "All differences…"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "Lists all current differences between the two branches"),
                 .keys = "Shift+D",
                 .menu = {"compare", 3},
                 .isEnabled = compares},
                [panel] { panel->openList(); });
}

}  // namespace

void installBranches(Shell& shell) {
    auto* branches = new BranchActions(shell);
    shell.addPanel({.id = "future",
                    .title = QT_TRANSLATE_NOOP("Shell", "Branches"),
                    .rank = 6,
                    .keys = "Alt+K",
                    .widget = new BranchesPanel(shell.bench, *branches, shell.actions, new LectureList(shell))});
    shell.actions.addMenu({"branches.vary", QT_TRANSLATE_NOOP("Shell", "Repeat this run"), unlisted("branches", 30),
                           [&shell] { return variationEntries(shell); }});
    addComparison(shell);
}

}  // namespace zab
