// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lab/step_ends.h"

#include "engine/lab/milestone.h"
#include "engine/world/world.h"
#include "engine/zab/rules.h"

#include <algorithm>

namespace zab {
namespace {

template <class Kind>
bool isAmong(Kind kind, std::initializer_list<Kind> kinds) {
    return std::ranges::find(kinds, kind) != kinds.end();
}

bool isStepOfWrite(const Event& e) {
    using enum MessageType;
    if (e.message == Ack && Zxid{e.args[0]}.counter() == 0) return false;  // it answers NEWLEADER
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

/// What a view stops at besides the key moments.
bool isStepOfView(StepSize size, const Event& e) {
    using enum EventKind;
    switch (size) {
        case StepSize::OfWrites: return isStepOfWrite(e);
        case StepSize::OfLogs: return isAmong(e.kind, {LogAppended, LogTruncated, SnapshotLoaded}) || lacksWrites(e);
        case StepSize::OfTree:
            return isAmong(e.kind, {WatchSet, WatchFired, ClientWatchEvent, CallbackStarted, CallbackEnded});
        case StepSize::OfLocks: return isAmong(e.kind, {RecipeWaits, RecipeAcquired, RecipeReleased, WatchFired});
        default: return false;
    }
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
        case StepSize::OfElection: return isStepOfElection(e) || (!isAboutClients(e) && isMilestone(trace, e.id));
        default: return isStepOfView(size, e) || isMilestone(trace, e.id);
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
