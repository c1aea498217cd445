// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/sweep/findings.h"

#include "app/testing/sweep/diagnosis.h"
#include "app/testing/sweep/fault_plan.h"
#include "app/testing/sweep/hit_run.h"
#include "app/testing/sweep/queue_findings.h"
#include "app/testing/sweep/run_findings.h"

#include <algorithm>

namespace zab {
namespace {

/// The time counts from the first request, because a program's startup time varies.
SimTime workingTime(const RunLog& log) {
    return log.calls().empty() ? SimTime() : log.holdings().time - log.calls().front().repliedAt;
}

/// Finds a contender that stays stuck in a queue, although the queue moves in the run without faults.
std::optional<TraceFinding> findStuckContender(const HitRun& r) {
    if (!r.serves) return std::nullopt;
    for (const std::string& znode : r.log.holdings().ephemerals) {
        const std::string_view parent = parentPath(znode);
        const auto isSibling = [parent](const std::string& other) { return parentPath(other) == parent; };
        const auto isRecent = [&](const CreatedEphemeral& one) {
            return isSibling(one.path) &&
                   r.log.holdings().time - r.log.calls()[one.deletedBy.value_or(one.call)].repliedAt < msec(500);
        };
        if (!deletesUnder(parent, r.baseline.log) ||
            std::ranges::any_of(r.baseline.log.holdings().ephemerals, isSibling) ||
            std::ranges::any_of(r.log.ephemerals(), isRecent))
            continue;
        return TraceFinding{
            BugCause::Kind::Orphan,
            HitRun::tr("the program never deletes %1, which it does without the fault").arg(shownZnode(znode)),
            "stuck " + r.faultSort() + sortOfPath(znode), r.adviceOnFault()};
    }
    return std::nullopt;
}

/// The connection broke while the client waited for a lock, and it never looked at the queue again.
std::optional<TraceFinding> findSkippedTurn(const HitRun& r) {
    if (r.hit.call >= r.log.calls().size() || r.interruptedCall() || !r.log.calls()[r.hit.call].setsWatch)
        return std::nullopt;
    const std::string_view parent = parentPath(r.log.calls()[r.hit.call].path);
    const CreatedEphemeral* znode = firstOutOfTurn(parent, r.log);
    const auto looksAgain = [](const ProgramCall& call) { return call.op != OpCode::Delete; };
    if (!znode || znode->session != r.hit.session || r.sendsLater(looksAgain) || firstOutOfTurn(parent, r.baseline.log))
        return std::nullopt;
    return TraceFinding{
        BugCause::Kind::OutOfTurn,
        HitRun::tr("the client stops waiting, and deletes %1 before its turn has come").arg(shownZnode(znode->path)),
        sortOfPath(znode->path),
        HitRun::tr("It may have acted as the holder of the lock. A watcher also gets connection "
                   "events, so check the queue again after each event.")};
}

/// Finds a service that exits soon after the fault. A later exit might have happened without the fault too.
std::optional<TraceFinding> findEarlyExit(const HitRun& r) {
    constexpr SimTime kLongestReaction = sec(5);
    if (!r.run.hasExited || r.baseline.hasExited || workingTime(r.log) >= workingTime(r.baseline.log) ||
        r.log.holdings().time - r.hit.place.time > kLongestReaction)
        return std::nullopt;
    return TraceFinding{BugCause::Kind::Exit, HitRun::tr("the service exits"), r.faultSort(), r.adviceOnFault()};
}

/// A program that never reads the data waits only for a deletion, as at a barrier.
std::optional<TraceFinding> findIgnoredProbe(const TrialResult& run) {
    if (run.hasExited) return std::nullopt;
    for (const HeldWatch& watch : run.probed) {
        if (run.log.isWatching(watch) || !(watch.isOnChildren || run.log.readsDataOf(watch.path))) continue;
        return TraceFinding{
            TraceFinding::Kind::LostWatch,
            SweepText::tr(
                "its watch on %1 fires when ZabLab makes a change there, and the program does not set it again")
                .arg(shownZnode(watch.path)),
            sortOfPath(watch.path), adviceOnOneShotWatches()};
    }
    return std::nullopt;
}

std::optional<TraceFinding> findUncaughtException(const TrialResult& run) {
    // The program may be right to reject a child that ZabLab has made up.
    if (run.uncaught.isEmpty() || std::ranges::any_of(run.probed, &HeldWatch::isOnChildren)) return std::nullopt;
    return TraceFinding{TraceFinding::Kind::Exception,
                        SweepText::tr("a thread ends with an uncaught exception (%1)").arg(run.uncaught),
                        namesConnectionError(run.uncaught) ? QString() : gistOf(run.uncaught)};
}

std::optional<TraceFinding> findCallbackException(const TrialResult& run, bool isService) {
    if (run.inCallback.isEmpty() || std::ranges::any_of(run.probed, &HeldWatch::isOnChildren)) return std::nullopt;
    const bool isOfConnection = namesConnectionError(run.inCallback);
    // Any finding fails a service, and the other findings tell whether it has recovered from a lost connection.
    if (isService && isOfConnection) return std::nullopt;
    return TraceFinding{TraceFinding::Kind::CallbackException,
                        SweepText::tr("kazoo logs an exception in a callback (%1)").arg(run.inCallback),
                        isOfConnection ? QString() : gistOf(run.inCallback),
                        SweepText::tr("The program keeps running, but the rest of that callback is skipped.")};
}

}  // namespace

std::optional<BugCause> broaderCauseOf(const BugCause& cause) {
    if (cause != BugCause{BugCause::Kind::Exit, kAfterExpiry}) return std::nullopt;
    return BugCause{BugCause::Kind::Exit, kAfterBreak};
}

std::optional<TraceFinding> explanationOf(const TrialResult& failed, const TrialResult& baseline) {
    const std::optional<FaultHit>& hit = failed.log.hit();
    if (!hit) return std::nullopt;
    const HitRun r{.run = failed, .log = failed.log, .hit = *hit, .baseline = baseline, .hasFailed = true};
    for (const auto look : {findMishandledRequest, findNoSession})
        if (std::optional<TraceFinding> finding = look(r)) return finding;
    // A program that hangs is waiting for its watch, whatever else it has lost.
    const bool waitsForWatch = failed.hasHung && !hit->lostWatches.empty();
    std::optional<TraceFinding> znode = waitsForWatch ? std::nullopt : findExpiredZnode(r);
    return znode ? znode : findLostWatch(r);
}

std::vector<TraceFinding> findingsOf(const TrialResult& run, const TrialResult& baseline, bool isService) {
    std::vector<TraceFinding> findings;
    const auto add = [&findings](std::optional<TraceFinding> finding) {
        if (finding) findings.push_back(std::move(*finding));
    };
    const RunLog& log = run.log;
    add(findBusyLoop(log));
    if (const std::optional<FaultHit>& hit = log.hit()) {
        const HitRun r{run, log, *hit, baseline, isService && !run.hasExited && !baseline.hasExited};
        for (const auto look : {findOrphan, findUnreleasedZnode}) add(look(r));
        add(findJumpedQueue(log, baseline.log));
        add(findAbandonedTurn(log, baseline.log));
        for (const auto look : {findExpiredZnode, findLackingZnode, findLostWatch, findNoSession, findIgnoredError,
                                findStuckContender, findSkippedTurn})
            add(look(r));
        if (isService) add(findEarlyExit(r));
    } else {
        // A program may well do without a znode that it only reads, unless it then has nothing to work with.
        const bool holdsNothing = log.holdings().ephemerals.empty() && log.holdings().watches.empty();
        const auto hasWritten = [](const ProgramCall& call) {
            return isWrite(call.op) && call.result == ErrorCode::Ok;
        };
        add(findMissingZnode(log, holdsNothing && std::ranges::none_of(log.calls(), hasWritten) &&
                                      (isService || run.output.contains(QLatin1String("NoNode")))));
        add(findIgnoredProbe(run));
    }
    add(findOnlyFailedCreates(log));
    add(findMissedChange(log));
    add(findUncaughtException(run));
    add(findHerd(log));
    add(findCallbackException(run, isService));
    return findings;
}

}  // namespace zab
