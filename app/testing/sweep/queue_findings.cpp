// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/sweep/queue_findings.h"

#include "app/testing/sweep/fault_plan.h"

#include <algorithm>

namespace zab {
namespace {

/// Only this many contenders are examined, because each takes time linear in the number of calls.
constexpr int kMostContenderLooks = 200;

bool isInQueue(const CreatedEphemeral& znode, std::string_view parent, const RunLog& log) {
    return log.calls()[znode.call].isSequential && parentPath(znode.path) == parent;
}

/// Returns kNever if the znode still exists.
SimTime leavingTimeOf(const CreatedEphemeral& znode, const RunLog& log) {
    return znode.deletedBy ? log.calls()[*znode.deletedBy].repliedAt : log.endOf(znode.session);
}

/// The longest time that a contender has spent in the queue. None unless there were several, and all left in order.
std::optional<SimTime> longestOrderlyStay(std::string_view parent, const RunLog& log) {
    SimTime longest, lastLeaving;
    int count = 0;
    for (const CreatedEphemeral& one : log.ephemerals()) {
        if (!isInQueue(one, parent, log)) continue;
        const SimTime leaving = leavingTimeOf(one, log);
        if (leaving == kNever || leaving < lastLeaving) return std::nullopt;
        lastLeaving = leaving;
        longest = std::max(longest, leaving - log.calls()[one.call].repliedAt);
        ++count;
    }
    return count > 1 ? std::optional(longest) : std::nullopt;
}

/// The znode that a contender has found missing or seen deleted, if it has then continued without reading the queue
/// again. A recipe always reads it again, so it leaves early only by choice: it times out, closes, or shares the lock.
std::optional<std::string> trustedGap(const CreatedEphemeral& own, std::size_t release, const RunLog& log) {
    constexpr SimTime kShortestHold = msec(200);  // an election may close just as its predecessor leaves
    const std::string_view parent = parentPath(own.path);
    const ProgramCall* lastLook = nullptr;
    bool hasMissedReply = false;
    for (std::size_t i = own.call + 1; i < release; ++i) {
        const ProgramCall& call = log.calls()[i];
        if (call.session != own.session) continue;
        if (call.interruptedAt) {
            hasMissedReply = true;
            lastLook = nullptr;
        } else if (call.op == OpCode::GetChildren && call.path == parent) {
            hasMissedReply = false;
            lastLook = nullptr;
        } else if (call.asksWatch && call.path != own.path && parentPath(call.path) == parent) {
            lastLook = &call;
        }
    }
    if (!lastLook) return std::nullopt;
    const SimTime releasedAt = log.calls()[release].repliedAt;
    if (lastLook->result == ErrorCode::NoNode && (hasMissedReply || releasedAt - lastLook->repliedAt >= kShortestHold))
        return lastLook->path;
    const auto endsItsWait = [&](const WakeUp& one) {
        return one.session == own.session && one.path == lastLook->path && one.type == WatchEventType::NodeDeleted &&
               releasedAt - one.time >= kShortestHold;
    };
    return std::ranges::any_of(log.wakeUps(), endsItsWait) ? std::optional(lastLook->path) : std::nullopt;
}

/// Only the znodes before the gap count. Those after it may be readers, which share their turn with `own`.
bool overtakes(const CreatedEphemeral& own, const std::string& gap, const RunLog& log) {
    for (const CreatedEphemeral& one : log.ephemerals()) {
        if (&one == &own || one.path == gap) break;
        if (isInQueue(one, parentPath(own.path), log) && one.session != own.session &&
            leavingTimeOf(one, log) > leavingTimeOf(own, log))
            return true;
    }
    return false;
}

/// A znode is abandoned if one of its owner's requests was interrupted, and none has succeeded since.
bool isAbandoned(const CreatedEphemeral& znode, const RunLog& log) {
    bool hasFailed = false;
    for (std::size_t i = znode.call + 1; i < log.calls().size(); ++i) {
        const ProgramCall& call = log.calls()[i];
        if (call.session == znode.session && (call.interruptedAt || call.result == ErrorCode::Ok))
            hasFailed = call.interruptedAt.has_value();
    }
    return hasFailed;
}

}  // namespace

const CreatedEphemeral* firstOutOfTurn(std::string_view parent, const RunLog& log) {
    std::size_t lastRelease = 0;  // This is the last call that deleted an earlier znode in the queue.
    const CreatedEphemeral* found = nullptr;
    for (const CreatedEphemeral& one : log.ephemerals()) {
        if (!isInQueue(one, parent, log)) continue;
        if (found && found->session == one.session) found = nullptr;
        if (!found && one.deletedBy.value_or(SIZE_MAX) < lastRelease) found = &one;
        lastRelease = std::max(lastRelease, one.deletedBy.value_or(0));
    }
    return found;
}

std::optional<TraceFinding> findJumpedQueue(const RunLog& log, const RunLog& baseline) {
    std::map<std::string_view, SimTime> lastLeavings;  // Each queue maps to its latest departure so far.
    int looks = 0;
    for (const CreatedEphemeral& own : log.ephemerals()) {
        if (!log.calls()[own.call].isSequential) continue;
        SimTime& lastLeaving = lastLeavings[parentPath(own.path)];
        const SimTime leaving = leavingTimeOf(own, log);
        lastLeaving = std::max(lastLeaving, leaving);
        if (!own.deletedBy || leaving == lastLeaving || log.calls()[*own.deletedBy].session != own.session) continue;
        if (++looks > kMostContenderLooks) break;
        const std::optional<std::string> gap = trustedGap(own, *own.deletedBy, log);
        if (!gap || !overtakes(own, *gap, log) || !longestOrderlyStay(parentPath(own.path), baseline)) continue;
        return TraceFinding{
            TraceFinding::Kind::OutOfTurn,
            SweepText::tr(
                "a client skips its turn: it finds no %1, stops waiting, and deletes %2 while an earlier znode is still in the queue")
                .arg(shownZnode(*gap), shownZnode(own.path)),
            "gap " + sortOfPath(*gap),
            SweepText::tr(
                "It may have acted as the holder of the lock. Read the queue again after an error and whenever a predecessor is missing.")};
    }
    return std::nullopt;
}

std::optional<TraceFinding> findAbandonedTurn(const RunLog& log, const RunLog& baseline) {
    constexpr SimTime kGrace = sec(2);
    std::map<std::string_view, SimTime> lastLeavings;  // Each queue maps to its latest departure so far.
    int looks = 0;
    for (const CreatedEphemeral& own : log.ephemerals()) {
        if (!log.calls()[own.call].isSequential) continue;
        const std::string_view parent = parentPath(own.path);
        const SimTime leaving = std::min(leavingTimeOf(own, log), log.holdings().time);
        const SimTime firstSince = std::max(lastLeavings[parent], log.calls()[own.call].repliedAt);
        lastLeavings[parent] = std::max(firstSince, leaving);
        if (own.deletedBy || leaving - firstSince < kGrace) continue;
        if (++looks > kMostContenderLooks) break;
        const std::optional<SimTime> usual = longestOrderlyStay(parent, baseline);
        if (!usual || !isAbandoned(own, log)) continue;
        const auto waiters = std::ranges::count_if(log.ephemerals(), [&](const CreatedEphemeral& one) {
            const SimTime since = std::max(firstSince, log.calls()[one.call].repliedAt);
            return one.session != own.session && isInQueue(one, parent, log) &&
                   std::min(leaving, leavingTimeOf(one, log)) - since >= *usual + kGrace;
        });
        if (waiters == 0) continue;
        return TraceFinding{
            TraceFinding::Kind::Orphan,
            SweepText::tr(
                "a client abandons %1 after an error, and that znode blocks the queue for %2 s (waiting clients: %3)")
                .arg(shownZnode(own.path), QString::number((leaving - firstSince).us / sec(1).us),
                     QString::number(waiters)),
            "abandoned " + sortOfPath(own.path),
            SweepText::tr("Retry the request. A client that gives up must delete its znode or close its session.")};
    }
    return std::nullopt;
}

}  // namespace zab
