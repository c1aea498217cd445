// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/zab/variants.h"

#include "engine/core/base/check.h"
#include "engine/core/base/split.h"
#include "engine/zookeeper/zab/rules.h"

#include <algorithm>
#include <array>
#include <charconv>

// Marks the sentences for lupdate; the engine itself knows nothing of translation.
#define QT_TRANSLATE_NOOP(context, text) text

namespace zab {
namespace {

constexpr SealInfo kSeals[] = {
    {"quorum-majority", QT_TRANSLATE_NOOP("Seal", "A quorum is more than half of the voters."),
     QT_TRANSLATE_NOOP("Seal", "Half of the voters are enough."), "Leadership1", "2.5"},
    {"vote-order", QT_TRANSLATE_NOOP("Seal", "Votes are compared by epoch, then by zxid, then by id."),
     QT_TRANSLATE_NOOP("Seal", "The larger id wins, regardless of history."), "leaderElected", "2.4"},
    {"election-round", QT_TRANSLATE_NOOP("Seal", "Votes from an older round are ignored."),
     QT_TRANSLATE_NOOP("Seal", "Every vote counts, regardless of its round."), "leaderElected", "2.4"},
    {"fsync-before-ack", QT_TRANSLATE_NOOP("Seal", "A proposal is on disk before it is acknowledged."),
     QT_TRANSLATE_NOOP("Seal", "A proposal is acknowledged immediately and written later."), "leaderLogCompleteness", "3.7"},
    {"epoch-promise", QT_TRANSLATE_NOOP("Seal", "A new epoch is higher than any epoch that its quorum has promised, and each promise is written to disk."),
     QT_TRANSLATE_NOOP("Seal", "Epochs are kept only in memory. After a restart, they are taken from the last zxid."), "Leadership2", "3.3"},
    {"sync-before-serve", QT_TRANSLATE_NOOP("Seal", "A new leader synchronizes its followers before they serve clients."),
     QT_TRANSLATE_NOOP("Seal", "The leader sends nothing, so a follower serves whatever history it has."), "PrefixConsistency", "3.4"},
    {"truncate-surplus", QT_TRANSLATE_NOOP("Seal", "A follower truncates any log entries that its leader does not have."),
     QT_TRANSLATE_NOOP("Seal", "The follower keeps entries that the leader does not have."), "processConsistency", "3.4"},
    {"commit-in-order", QT_TRANSLATE_NOOP("Seal", "The leader commits in zxid order."),
     QT_TRANSLATE_NOOP("Seal", "The leader commits a proposal as soon as it has a quorum, even before older ones."), "LocalPrimaryOrder", "3.7"},
    {"fifo-links", QT_TRANSLATE_NOOP("Seal", "A connection delivers packets in the order they were sent."),
     QT_TRANSLATE_NOOP("Seal", "A packet can overtake another on the same connection."), "LocalPrimaryOrder", "3.1"},
    {"propose-while-syncing", QT_TRANSLATE_NOOP("Seal", "Proposals also go to servers that are still synchronizing."),
     QT_TRANSLATE_NOOP("Seal", "Proposals go only to servers that have finished synchronizing."), "LocalPrimaryOrder", "3.5"},
    {"newleader-quorum", QT_TRANSLATE_NOOP("Seal", "The leader sends UPTODATE only after a quorum has acknowledged NEWLEADER."),
     QT_TRANSLATE_NOOP("Seal", "The leader starts serving clients as soon as a quorum has acknowledged its epoch."), "leaderLogCompleteness", "3.5"},
    {"leader-needs-quorum", QT_TRANSLATE_NOOP("Seal", "A leader without a quorum steps down."),
     QT_TRANSLATE_NOOP("Seal", "A leader stays in charge even with no followers."), "treesConverge", "3.8"},
    {"client-not-ahead", QT_TRANSLATE_NOOP("Seal", "A server refuses a client that has seen newer data."),
     QT_TRANSLATE_NOOP("Seal", "A server accepts every client, even one that has seen newer data."), "sessionMonotonicReads", "6"},
    {"leader-expires-sessions", QT_TRANSLATE_NOOP("Seal", "Only the leader can end a session, and it does so with a transaction."),
     QT_TRANSLATE_NOOP("Seal", "A follower ends its clients' sessions on its own."), "sessionsEndByCommit", "6"},
    {"apply-on-commit", QT_TRANSLATE_NOOP("Seal", "A follower applies a transaction only when COMMIT arrives."),
     QT_TRANSLATE_NOOP("Seal", "A follower applies a transaction as soon as it has logged it."), "leaderLogCompleteness", "3.7"},
};
static_assert(std::size(kSeals) == static_cast<std::size_t>(Seal::Count_));

// Chapter 12, and the history of apache/zookeeper: which release had what is told by the tags that hold the change. 1154, 1277: older than the
// first release at Apache. 2355 is a line of 962, harmless as long as a server that had not begun to serve read its disk again (until 1907, in
// 3.4.7 and 3.5.1). 2845, 3023, 3911, 4643 came with 2678, which spared the snapshot after DIFF. 3104: before Zab 1.0 the learner made its
// snapshot later; branch 3.4 was never cured. The cure of 3911 (pull request 1445; taken back before 3.5.9) brought 4394, 4646, 4685, 4785; 3.6
// and 3.7 end with them. 4646 and 4785 are the same lines, currentEpoch and the ACK beside a log that nobody waits for: pull request 2111 cured
// them, 4643 and 4685 in one change, as 1993 and 2028 had proposed. 3023 and 4394 went with 2152, and so did the
// vote without the log: a server that has not begun to serve is not shut down, and since the cure of 3911 its log holds more than its tree then.
// 2332: the header of a new log file is flushed before the first record. 4882 is as old as 2678: before that a role's end threw the tree away;
// the cure is on master alone. 4925 came with the cure of 4394, which applies what came committed by another method: that of the
// packets behind TRUNC, which had left the same gap since a role's end no longer threw the committedLog away.
// 4712 came with 3642, which ends a learner's server by a method that the learner's own class does not have. Up to 3.9.5 nobody has mended 1549
// and the ack that outlives TRUNC, as old as TRUNC itself; 2846, which came with 1413 (the log on disk is read for a learner); 5094, which came with
// 2678 (the tree in memory outlives the role).
const std::array<DefectInfo, static_cast<std::size_t>(Defect::Count_)>& defects() {
    static const std::array<DefectInfo, static_cast<std::size_t>(Defect::Count_)> all = {{
        {"ZOOKEEPER-1154", QT_TRANSLATE_NOOP("Defect", "A rejoining server keeps transactions that the new leader does not have."), "processConsistency", {{3, 0, 0}}, {{3, 3, 4}, {3, 4, 0}}, {RuleId::SyncDiffKeepsSurplus}},
        {"ZOOKEEPER-1277", QT_TRANSLATE_NOOP("Defect", "The zxid counter overflows into the epoch."), "LocalPrimaryOrder", {{3, 0, 0}}, {{3, 3, 5}, {3, 4, 4}, {3, 5, 0}}, {RuleId::CounterRunsOver, RuleId::CommitTakenForNewLeader}},
        {"ZOOKEEPER-1549", QT_TRANSLATE_NOOP("Defect", "TRUNC only truncates the log, so a snapshot brings the removed data back."), "processConsistency", {{3, 0, 0}}, {}, {RuleId::TruncKeepsSnapshot}},
        {"ZOOKEEPER-2332", QT_TRANSLATE_NOOP("Defect", "A full disk leaves an empty log file, and the server refuses to start."), "", {{3, 0, 0}}, {{3, 9, 3}}, {RuleId::StartEmptyLogFile}},
        {"ZOOKEEPER-2355", QT_TRANSLATE_NOOP("Defect", "A follower claims to have transactions that it has not received yet."), "PrefixConsistency", {{3, 4, 7}, {3, 5, 1}}, {{3, 4, 11}, {3, 5, 4}, {3, 6, 0}}, {RuleId::SyncDiffBelieved}},
        {"ZOOKEEPER-2590", QT_TRANSLATE_NOOP("Defect", "exists returns the Stat of a znode that the client is not allowed to read."), "", {{3, 0, 0}}, {{3, 7, 3}, {3, 8, 4}, {3, 9, 2}}, {RuleId::ExistsAsksNoAcl}},
        {"ZOOKEEPER-2845", QT_TRANSLATE_NOOP("Defect", "A server votes with its tree's zxid, although its log is further ahead."), "processConsistency", {{3, 4, 10}, {3, 5, 3}}, {{3, 4, 12}, {3, 5, 4}, {3, 6, 0}}, {RuleId::RoleEndForgetsLog}},
        {"ZOOKEEPER-2846", QT_TRANSLATE_NOOP("Defect", "A leader sends log entries that SNAP replaced and omits the data that SNAP delivered."), "PrefixConsistency", {{3, 5, 0}}, {}, {RuleId::LogKeptBehindSnap}},
        {"ZOOKEEPER-3023", QT_TRANSLATE_NOOP("Defect", "A follower starts serving before it has applied the DIFF to its tree."), "", {{3, 4, 10}, {3, 5, 3}}, {{3, 9, 3}}, {RuleId::UpToDateServesOldTree}},
        {"ZOOKEEPER-3104", QT_TRANSLATE_NOOP("Defect", "A snapshot is newer than the packets that follow it."), "sameHistorySameTree", {{3, 4, 0}}, {{3, 5, 5}, {3, 6, 0}}, {RuleId::SnapNewLeaderFirst, RuleId::SnapReadLate}},
        {"ZOOKEEPER-3911", QT_TRANSLATE_NOOP("Defect", "A follower acknowledges NEWLEADER before writing the transactions that came with it."), "leaderLogCompleteness", {{3, 4, 10}, {3, 5, 3}}, {{3, 5, 10}, {3, 6, 3}, {3, 7, 0}}, {RuleId::NewLeaderAckedUnlogged}},
        {"ZOOKEEPER-4394", QT_TRANSLATE_NOOP("Defect", "A COMMIT between NEWLEADER and UPTODATE makes synchronization fail."), "treesConverge", {{3, 5, 10}, {3, 6, 3}, {3, 7, 0}}, {{3, 9, 3}}, {RuleId::SyncCommitWithoutProposal}},
        {"ZOOKEEPER-4466", QT_TRANSLATE_NOOP("Defect", "A one-shot watch replaces a persistent one on the same path."), "", {{3, 6, 0}}, {{3, 9, 0}}, {RuleId::WatchDowngraded}},
        {"ZOOKEEPER-4475", QT_TRANSLATE_NOOP("Defect", "A recursive watcher gets child events for a znode that also has a child watch."), "", {{3, 6, 0}}, {{3, 9, 0}}, {RuleId::MaterializeRecursiveToo}},
        {"ZOOKEEPER-4643", QT_TRANSLATE_NOOP("Defect", "A follower writes the new epoch before the transactions."), "committedLogDurability", {{3, 4, 10}, {3, 5, 3}}, {{3, 8, 5}, {3, 9, 2}}, {RuleId::NewLeaderEpochFirst}},
        {"ZOOKEEPER-4646", QT_TRANSLATE_NOOP("Defect", "A follower acknowledges NEWLEADER while the transactions are still being written."), "leaderLogCompleteness", {{3, 5, 10}, {3, 6, 3}, {3, 7, 0}}, {{3, 8, 5}, {3, 9, 2}}, {RuleId::NewLeaderAckedUnwritten}},
        {"ZOOKEEPER-4685", QT_TRANSLATE_NOOP("Defect", "A follower acknowledges a transaction before it acknowledges NEWLEADER."), "leaderElected", {{3, 5, 10}, {3, 6, 3}, {3, 7, 0}}, {{3, 8, 5}, {3, 9, 2}}, {RuleId::AckBeforeNewLeaderAck}},
        {"ZOOKEEPER-4712", QT_TRANSLATE_NOOP("Defect", "A follower looks for a new leader while a thread from its previous role is still writing to the log."), "processConsistency", {{3, 5, 10}, {3, 6, 3}, {3, 7, 0}}, {{3, 9, 3}}, {RuleId::RoleEndLeavesDisk}},
        {"ZOOKEEPER-4785", QT_TRANSLATE_NOOP("Defect", "A follower adopts the new epoch and acknowledges NEWLEADER before the transactions are on disk."), "committedLogDurability", {{3, 5, 10}, {3, 6, 3}, {3, 7, 0}}, {{3, 8, 5}, {3, 9, 2}}, {RuleId::NewLeaderAckedUnwritten}},
        {"ZOOKEEPER-4882", QT_TRANSLATE_NOOP("Defect", "After a disk error, some transactions are in the in-memory tree but not in the log."), "processConsistency", {{3, 4, 10}, {3, 5, 3}}, {}, {RuleId::TreeAheadOfLog}},
        {"ZOOKEEPER-4925", QT_TRANSLATE_NOOP("Defect", "Transactions received during synchronization are missing from the committedLog."), "PrefixConsistency", {{3, 9, 3}}, {{3, 9, 4}}, {RuleId::CommittedLogGap}},
        {"ZOOKEEPER-5094", QT_TRANSLATE_NOOP("Defect", "Transactions received after TRUNC are only in memory but are treated as if they were on disk."), "processConsistency", {{3, 4, 10}, {3, 5, 3}}, {}, {RuleId::RoleEndKeepsMemory}},
        {"ack-outlives-trunc", QT_TRANSLATE_NOOP("Defect", "A proposal that TRUNC removed still counts as acknowledged."), "leaderLogCompleteness", {{3, 0, 0}}, {}, {RuleId::AckOutlivesTrunc}},
        {"vote-forgets-log", QT_TRANSLATE_NOOP("Defect", "If a follower's role ends before UPTODATE, its next vote ignores its latest log entries."), "committedLogDurability", {{3, 5, 10}, {3, 6, 3}, {3, 7, 0}}, {{3, 9, 3}}, {RuleId::RoleEndTooEarlyForLog}},
        {"trunc-leaves-gap", QT_TRANSLATE_NOOP("Defect", "Transactions received after TRUNC are missing from the committedLog."), "PrefixConsistency", {{3, 4, 10}, {3, 5, 3}}, {{3, 9, 4}}, {RuleId::TruncLeavesGap}},
    }};
    return all;
}

constexpr Release kNewestRead{3, 9, 5};   // nobody knows what a later one has

struct ServedRelease {
    Release release;
    std::string_view date;   ///< shown behind "built on": that of the build for 3.8.0, else that of the tagged commit
};
constexpr ServedRelease kServedReleases[] = {
    {{3, 8, 0}, "2022-02-25 08:49"}, {{3, 8, 1}, "2023-01-25 16:29"}, {{3, 8, 2}, "2023-07-05 19:20"},
    {{3, 8, 3}, "2023-10-05 10:31"}, {{3, 8, 4}, "2024-02-12 22:09"}, {{3, 8, 5}, "2025-09-03 21:31"},
    {{3, 8, 6}, "2026-01-28 20:21"},
};

constexpr EnumSet<Defect> kRecoveryHoles = [] {
    EnumSet<Defect> holes;
    for (const Defect d : {Defect::Zk1549, Defect::Zk2846, Defect::Zk5094, Defect::AckOutlivesTrunc}) holes.add(d);
    return holes;
}();

}  // namespace

const SealInfo& sealInfo(Seal seal) {
    ZAB_CHECK(seal < Seal::Count_);
    return kSeals[static_cast<std::size_t>(seal)];
}

std::optional<Seal> sealByName(std::string_view name) {
    for (std::size_t i = 0; i < std::size(kSeals); ++i)
        if (kSeals[i].id == name) return static_cast<Seal>(i);
    return std::nullopt;
}

std::optional<Release> releaseByName(std::string_view name) {
    Release r;
    const char* at = name.data();
    const char* const end = at + name.size();
    for (int* part : {&r.major, &r.minor, &r.patch}) {
        if (part != &r.major && (at == end || *at++ != '.')) return std::nullopt;
        const auto [next, error] = std::from_chars(at, end, *part);
        if (error != std::errc() || next == at || *at == '-') return std::nullopt;
        at = next;
    }
    return at == end ? std::optional(r) : std::nullopt;
}

std::string toString(Release r) { return std::to_string(r.major) + "." + std::to_string(r.minor) + "." + std::to_string(r.patch); }

std::optional<Release> servedReleaseByName(std::string_view name) {
    const std::optional<Release> release = releaseByName(name);
    return release && std::ranges::count(kServedReleases, *release, &ServedRelease::release) > 0 ? release : std::nullopt;
}

std::string servedReleaseNames() {
    return joinEach(kServedReleases, ", ", [](const ServedRelease& one) { return toString(one.release); });
}

std::string versionText(std::optional<Release> served) {
    const auto* found = std::ranges::find(kServedReleases, served.value_or(kServedReleases[0].release), &ServedRelease::release);
    ZAB_CHECK(found != std::end(kServedReleases));
    return toString(found->release).append("-zablab, built on ").append(found->date).append(" UTC");
}

const DefectInfo& defectInfo(Defect defect) {
    ZAB_CHECK(defect < Defect::Count_);
    return defects()[static_cast<std::size_t>(defect)];
}

std::string toString(Defect defect) { return std::string(defectInfo(defect).name); }

std::optional<Defect> defectByName(std::string_view name) {
    for (std::size_t i = 0; i < defects().size(); ++i)
        if (defects()[i].name == name) return static_cast<Defect>(i);
    return std::nullopt;
}

bool hasDefect(Release release, Defect defect) {
    const DefectInfo& d = defectInfo(defect);
    const auto branch = [](Release r) { return Release{r.major, r.minor, 0}; };
    /// Has the change that these releases were the first with reached this one?
    const auto reached = [&](const std::vector<Release>& first) {
        bool born = false;
        for (const Release& r : first) {
            if (branch(r) == branch(release)) return release >= r;
            born |= branch(r) < branch(release);
        }
        return born;
    };
    return release <= kNewestRead && reached(d.since) && !reached(d.fixed);
}

EnumSet<Defect> defectsOf(Release release) {
    EnumSet<Defect> all;
    for (std::size_t i = 0; i < defects().size(); ++i)
        if (hasDefect(release, static_cast<Defect>(i))) all.add(static_cast<Defect>(i));
    return all;
}

void Variants::playRelease(Release r) {
    release = answersAsIn = r;
    defects = defectsOf(r);
}

void Variants::setCuredRecovery(bool cured) {
    if (cured) defects.bits &= ~kRecoveryHoles.bits;
    else defects.bits |= kRecoveryHoles.bits;
    if (defects.empty()) release.reset();
}

bool Variants::hasRecoveryOfItsOwn() const {
    const EnumSet<Defect> told = release ? defectsOf(*release) : EnumSet<Defect>{};
    return (defects.bits & kRecoveryHoles.bits & ~told.bits) != 0;
}

}  // namespace zab
