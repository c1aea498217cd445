// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/comparison/comparison_words.h"

#include "ui/bridge/trace_feed.h"
#include "ui/words/comparison/main_difference.h"
#include "ui/words/narration/step_caption.h"
#include "ui/words/text/branch_words.h"
#include "ui/words/text/event_text.h"

namespace zab {

std::size_t comparisonSideOf(const TraceFeed& feed) {
    const Progress& progress = feed.progress();
    return progress.comparison && progress.comparison->beside < progress.branch.id ? 1 : 0;
}

const TraceFeed& twinAt(const TraceFeed& shown, std::size_t side) {
    // NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): A feed lives as long as its window.
    return side == comparisonSideOf(shown) ? shown : shown.beside();
}

QString ComparisonWords::of(std::size_t side, const QString& words) {
    return words.isEmpty() ? words : tr("%1: %2").arg(letter(side), words);
}

std::vector<DifferenceWords> ComparisonWords::differences(const TraceFeed& shown) {
    return shown.differences() ? differenceWords(*shown.differences()) : std::vector<DifferenceWords>();
}

QString ComparisonWords::summary(const TraceFeed& shown, const std::vector<DifferenceWords>& differences) {
    constexpr std::size_t kMostTold = 4;
    QStringList told;
    for (const DifferenceWords& d : std::span(differences).first(std::min(kMostTold, differences.size())))
        told << tr("%1 (A: %2; B: %3)").arg(d.subject, d.a, d.b);
    if (!told.isEmpty()) return tr("Current differences: %1").arg(listText(told));
    const std::optional<Parting> parting = shown.progress().comparison.value_or(SideBySide()).parting;
    if (!parting) return tr("The two branches are identical at this point.");
    if (parting->time < shown.view()->now)
        return tr("The two branches are identical at this point, but they diverged at %1.")
            .arg(timeText(parting->time, shown.trace()));
    return tr("The two branches are identical at this point. They will diverge at %1.")
        .arg(timeText(parting->time, shown.trace()));
}

QString ComparisonWords::mainDifference(const TraceFeed& shown) {
    const QString sentence = shown.differences() ? mainDifferenceOf(*shown.differences()) : QString();
    return sentence.isEmpty() ? summary(shown, {}) : sentence;
}

QString ComparisonWords::clocks(const TraceFeed& shown) {
    const SimTime a = twinAt(shown, 0).view()->now, b = twinAt(shown, 1).view()->now;
    const QString when =
        a == b ? tr("A and B got there at the same time")
               : tr("%1 got there %2 later").arg(letter(a > b ? 0 : 1), durationText(std::max(a - b, b - a)));
    switch (shown.progress().comparison.value_or(SideBySide()).meeting.value_or(EventKind::Count_)) {
        case EventKind::LeaderEstablished: return tr("Both branches have a leader: %1.").arg(when);
        case EventKind::Committed: return tr("Both branches have committed a write: %1.").arg(when);
        case EventKind::ServerCrashed: return tr("A server has crashed in both branches: %1.").arg(when);
        case EventKind::QuorumLost: return tr("A leader has lost its quorum in both branches: %1.").arg(when);
        case EventKind::SessionExpired: return tr("A session has expired in both branches: %1.").arg(when);
        case EventKind::RecipeAcquired: return tr("A client has gotten its turn in both branches: %1.").arg(when);
        case EventKind::Violation: return tr("A property is violated in both branches: %1.").arg(when);
        default: return a == b ? QString() : tr("Each branch has its own clock: %1.").arg(when);
    }
}

QStringList ComparisonWords::spoken(const TraceFeed& shown) {
    QStringList lines{
        tr("Two branches. A: %1. B: %2.")
            .arg(branchName(twinAt(shown, 0).progress().branch), branchName(twinAt(shown, 1).progress().branch)),
        tr("Your actions apply to %1.").arg(letter(comparisonSideOf(shown))), clocks(shown)};
    for (std::size_t side = 0; side < 2; ++side) {
        const TraceFeed& feed = twinAt(shown, side);
        if (feed.progress().asks || !twinAt(shown, 1 - side).progress().asks)
            lines << of(side, headlineOf(narrationOf(feed.trace()), feed.trace(), *feed.view(), feed.progress()));
    }
    return lines << summary(shown, differences(shown));
}

QStringList ComparisonWords::band(const BranchTrack::Band& band, const MyIds& ids) {
    using Kind = BranchTrack::Band::Kind;
    if (band.kind == Kind::NoLeader) return {tr("no leader")};
    if (band.kind == Kind::Election) return {QStringLiteral("ELECTION")};
    if (band.kind == Kind::Recovery) return {tr("discovery, synchronization"), tr("recovery")};
    QStringList all, names;
    for (const auto& [leader, epoch] : band.leaders) {
        names << actorText(leader, ids);
        all << tr("%1 is the leader in epoch %2").arg(names.back()).arg(epoch);
    }
    return {listText(all), listText(names)};
}

}  // namespace zab
