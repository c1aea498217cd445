// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/step_ends.h"

#include "engine/simulator/lab/milestone.h"
#include "engine/simulator/lab/view_table.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/world/world.h"
#include "engine/zookeeper/zab/rules.h"

#include <algorithm>

namespace zab {
namespace {

template <class Kind>
bool isAmong(Kind kind, std::initializer_list<Kind> kinds) {
    return std::ranges::find(kinds, kind) != kinds.end();
}

bool isStepOfWrite(const Event& e) {
    using enum MessageType;
    if (e.message == Ack && fields::Write{e}.zxid().counter() == 0) return false;  // it answers NEWLEADER
    if (e.kind == EventKind::PacketSent) return e.message == Ack;
    if (e.kind == EventKind::PacketDelivered)
        return isAmong(e.message, {ClientRequest, Request, Proposal, Ack, Commit, Inform, ClientReply});
    return e.kind == EventKind::AckCounted || e.kind == EventKind::Committed ||
           isAmong(e.rule, {RuleId::WriteForwarded, RuleId::AckAlreadyCommitted, RuleId::ReadLocal,
                            RuleId::ReadWaitsForOwnWrite});
}

/// Every vote that a server counts or replies to. The votes that it discards during its last wait change no picture.
bool isStepOfElection(const Event& e) {
    using enum RuleId;
    return e.kind == EventKind::VoteChanged || e.kind == EventKind::VoteTallied ||
           isAmong(e.rule, {VoteHigherEpochWins, VoteNewerZxidWins, VoteHigherIdWins, RoundOlderIgnored,
                            NotificationLookingAnswered, ElectionJoinsRunningRound, ElectionJoinsOutOfElection});
}

/// The Election view draws no clients and no writes.
bool isAboutClients(const Event& e) {
    using enum EventKind;
    if (e.kind == Violation) return false;
    return e.actor.isClient() || e.peer.isClient() || isAmong(e.kind, {ProposalMade, Committed, SessionExpired}) ||
           e.rule == RuleId::RequestFails;
}

/// The leader sends a PROPOSAL and a COMMIT for each entry of a DIFF, all in a row, and then decides SyncForwarding.
bool isCopyOfRecovery(const Event& delivery, const Trace& trace) {
    constexpr EventId kMostCopies = 12;  // the last ones of a long DIFF, which are the ones that are drawn
    if (delivery.message != MessageType::Proposal || !trace.has(delivery.cause)) return false;
    const auto isOfSameBatch = [&](EventId id) {
        return trace.has(id) && trace.at(id).kind == EventKind::PacketSent && trace.at(id).peer == delivery.actor;
    };
    for (EventId id = delivery.cause; id <= delivery.cause + 2 * kMostCopies; ++id)
        if (!isOfSameBatch(id)) return trace.has(id) && trace.at(id).rule == RuleId::SyncForwarding;
    return false;
}

bool isStepOfLogs(const Event& e, const Trace& trace) {
    using enum EventKind;
    if (e.kind == PacketDelivered) return isCopyOfRecovery(e, trace);
    if (e.kind == SnapshotLoaded) return e.peer.isServer();  // from the leader, not from its own disk
    return isAmong(e.kind, {LogAppended, LogTruncated, Committed}) || e.rule == RuleId::CuredLogBeginsAnew ||
           lacksWrites(e);
}

/// The newest event before `e` that fits, since the last command and not long ago; nullptr if there is none.
template <class Fits>
const Event* recentEventBefore(const Event& e, const Trace& trace, Fits fits) {
    constexpr EventId kRecent = 2048;
    for (EventId id = e.id - 1; trace.has(id) && e.id - id < kRecent && trace.at(id).kind != EventKind::Command; --id)
        if (fits(trace.at(id))) return &trace.at(id);
    return nullptr;
}

/// A handover is three steps, however large the herd: the release, the first notification, and the next holder.
/// A client also gets a step when it joins the line.
bool isStepOfRecipe(const Event& e, const Trace& trace) {
    using enum EventKind;
    if (e.kind == WatchFired)
        return !recentEventBefore(e, trace, [&e](const Event& x) { return x.kind == WatchFired && x.text == e.text; });
    if (e.kind != RecipeWaits) return e.kind == RecipeAcquired || e.kind == RecipeReleased;
    const Event* before = recentEventBefore(e, trace, [&e](const Event& x) {
        return x.actor == e.actor && isAmong(x.kind, {RecipeCreated, RecipeWaits});
    });
    return before && before->kind == RecipeCreated;
}

bool beginsOrEndsRound(const Event& e, const Trace& trace) {
    using enum EventKind;
    return isAmong(e.kind, {StateChanged, RoundJumped, LeaderElected, LeaderEstablished}) && isMilestone(trace, e.id);
}

template <class Visit>
void forEachVoteInFlight(const World& world, Visit visit) {
    world.pending().forEach([&](const PendingInput& input) {
        if (input.kind == InputKind::Packet && messageType(input.message) == MessageType::Notification &&
            !world.isVoid(input))
            visit(input.sequence);
    });
}

}  // namespace

bool stopsElectionView(const Event& e, const Trace& trace) {
    return isStepOfElection(e) || (!isAboutClients(e) && isMilestone(trace, e.id));
}

bool stopsTreeView(const Event& e, const Trace& trace) {
    using enum EventKind;
    return isAmong(e.kind, {WatchSet, WatchFired, ClientWatchEvent, CallbackStarted, CallbackEnded}) ||
           isMilestone(trace, e.id);
}

bool stopsWritesView(const Event& e, const Trace& trace) { return isStepOfWrite(e) || isMilestone(trace, e.id); }
bool stopsLogsView(const Event& e, const Trace& trace) { return isStepOfLogs(e, trace) || isMilestone(trace, e.id); }
bool stopsLocksView(const Event& e, const Trace& trace) { return isStepOfRecipe(e, trace) || isMilestone(trace, e.id); }

bool stopsStep(StepSize size, const Event& e, const Trace& trace) {
    using enum EventKind;
    if (e.kind == Command) return true;
    switch (size) {
        case StepSize::Event: return !isNoise(e);
        case StepSize::Packet: return e.kind == PacketDelivered && !isNoise(e);
        case StepSize::VoteRound: return isAmong(e.kind, {VoteChanged, RoundStarted, RoundJumped, LeaderElected});
        case StepSize::Phase: return e.kind == PhaseChanged || e.kind == StateChanged;
        case StepSize::Commit: return e.kind == Committed;
        case StepSize::Vote:
            return (e.kind == PacketDelivered && e.message == MessageType::Notification) || beginsOrEndsRound(e, trace);
        case StepSize::Exchange:
        case StepSize::Round: return beginsOrEndsRound(e, trace);
        default: return stopsStepOfView(size, e, trace);
    }
}

VoteExchange::VoteExchange(const World& world) {
    forEachVoteInFlight(world, [this](std::uint64_t packet) { m_newest = std::max(m_newest, packet); });
}

bool VoteExchange::isOver(const World& world) const {
    bool hasOld = false, hasAny = false;
    forEachVoteInFlight(world, [&](std::uint64_t packet) {
        hasAny = true;
        hasOld = hasOld || packet <= m_newest;
    });
    return m_newest == 0 ? hasAny : !hasOld;
}

}  // namespace zab
