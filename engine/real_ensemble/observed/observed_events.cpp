// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/observed/observed_events.h"

#include "engine/simulator/trace/event_fields.h"

namespace zab::real {
namespace {

bool carriesCertainty(EventKind kind) { return kind != EventKind::PacketDelivered && kind != EventKind::SyncPlanned; }

EventKind eventKindOf(const Observation& seen, bool leads) {
    using K = EventKind;
    switch (seen.what) {
        case Observed::Started: return K::ServerStarted;
        case Observed::Down: return K::ServerCrashed;
        case Observed::Paused: return K::ServerFrozen;
        case Observed::Resumed: return K::ServerThawed;
        case Observed::OutOfSight:
        case Observed::Role: return K::StateChanged;
        case Observed::Serving: return leads ? K::LeaderEstablished : K::ServerServing;
        case Observed::NotServing: return K::PhaseChanged;
        case Observed::Voted: return K::VoteChanged;
        case Observed::HeardVote: return K::PacketDelivered;
        case Observed::Synchronized: return K::SyncPlanned;
        case Observed::LostPeer: return K::ConnectionClosed;
        case Observed::LostQuorum: return K::QuorumLost;
        case Observed::Position: return K::TxnApplied;
        case Observed::Transaction: return seen.committed ? K::Committed : K::LogAppended;
        case Observed::Uncommitted: return K::LogAppended;
        case Observed::SlowFsyncBegan: return K::FsyncStarted;
        case Observed::SlowFsync: return K::FsyncDone;
        case Observed::SessionOpened: return K::SessionOpened;
        case Observed::SessionClosed: return K::SessionClosed;
        case Observed::SessionExpired: return K::SessionExpired;
        case Observed::ClientRefused: return K::ConnectionRefused;
        case Observed::Tree: return K::Ignored;
        case Observed::LogsEnd:
        case Observed::Note: break;
    }
    return K::Decided;
}

}  // namespace

Event eventOf(const Observation& seen, const ObservedState& before) {
    const ServerView* server = before.find(seen.server);
    const ServerId peer = before.rankOf(seen.peer);
    const std::int64_t candidate = before.rankOf(seen.candidate).value, zxid = seen.zxid.value_or(Zxid{}).value;
    const auto state = static_cast<std::int64_t>(seen.state);
    Event event;
    event.kind = eventKindOf(seen, server && server->state == ServerState::Leading);
    event.actor = before.rankOf(seen.server);
    event.peer = peer;
    event.args = {zxid};
    if (seen.what == Observed::Role) event.args = {state, peer.value};
    if (seen.what == Observed::Serving) event.args = {seen.epoch, zxid};
    if (seen.session) event.args = {seen.session.value, seen.number};
    if (seen.what == Observed::Voted)
        event.args = {candidate, zxid, seen.epoch, seen.round,
                      server && server->round == seen.round ? server->vote.leader.value : 0};
    if (seen.what == Observed::HeardVote) {
        event.message = MessageType::Notification;
        event.args = {zxid, 0, candidate, seen.round, seen.epoch, state};
    }
    if (seen.what == Observed::Synchronized) {
        std::swap(event.actor, event.peer);  // in a trace, the leader is the actor of a synchronization
        event.args = {static_cast<std::int64_t>(seen.sync), zxid, seen.had.value_or(Zxid{zxid}).value, 0, zxid, zxid};
    }
    if (carriesCertainty(event.kind)) fields::setCertainty(event, certaintyOfState(seen));
    return event;
}

Certainty certaintyOf(const Event& event, const Trace& trace) {
    if (!trace.observedSince() || !carriesCertainty(event.kind)) return Certainty::Logged;
    return fields::certainty(event);
}

bool endsStep(StepSize size, const Event& event) {
    using enum EventKind;
    switch (event.kind) {
        case TxnApplied:
        case Ignored: return size == StepSize::Event || size == StepSize::OfTree || size == StepSize::OfLocks;
        case Committed:
        case LogAppended:
            return size == StepSize::Event || size == StepSize::Commit || size == StepSize::OfLogs ||
                   size == StepSize::OfTree || size == StepSize::OfWrites;
        case PacketDelivered:
            if (size == StepSize::Packet || size == StepSize::Vote) return true;
            return size == StepSize::Event || size == StepSize::OfElection;
        case VoteChanged:
            return size == StepSize::Event || size == StepSize::VoteRound || size == StepSize::Vote ||
                   size == StepSize::Exchange || size == StepSize::OfElection;
        case SessionOpened:
        case SessionClosed: return size == StepSize::Event;
        default: return true;
    }
}

const Event* lastStepOf(const Trace& trace, StepSize size) {
    constexpr EventId kRecent = 20'000;
    return trace.newest({.from = trace.size() - kRecent + 1}, [size](const Event& e) { return endsStep(size, e); });
}

}  // namespace zab::real
