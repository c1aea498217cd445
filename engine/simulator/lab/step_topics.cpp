// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/step_topics.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/world/world.h"
#include "engine/zookeeper/zab/rules.h"

namespace zab {
namespace {

/// For parts that are alike if their kind and their rule are.
StepPart partByKind(StepTopic topic, const Event& e) {
    return {topic, e.actor, static_cast<std::int64_t>(e.rule) * 256 + static_cast<std::int64_t>(e.kind)};
}

StepPart partByRule(const Event& e) {
    using enum RuleId;
    switch (e.rule) {
        case ElectionQuorumWaits: return {StepTopic::Quorum, e.actor, fields::Tally{e}.candidate().value};
        case WriteForwarded: return {StepTopic::Forwarded, e.actor};
        case ReadLocal:
        case ReadWaitsForOwnWrite: return partByKind(StepTopic::Read, e);
        case EurekaRegistered:
        case EurekaCancelled:
        case EurekaEvicts:
        case EurekaSelfPreservation:
        case EurekaSelfPreservationEnds: return partByKind(StepTopic::Registry, e);
        case ClientAheadRefused:
        case AuthRefused:
        case ListProposed:
        case ListInForce:
        case LeaderHandsOver:
        case ReadOnlyServes: return partByKind(StepTopic::Alarm, e);
        default: return isSwitchedOff(ruleInfo(e.rule).group) ? partByKind(StepTopic::Alarm, e) : StepPart();
    }
}

StepPart partOfServer(const Event& e, const Trace& trace, const Replica& replica) {
    using enum StepTopic;
    const auto only = [](bool isOne, const StepPart& part) { return isOne ? part : StepPart(); };
    const fields::Write write{e};
    switch (e.kind) {
        case EventKind::StateChanged: return only(fields::State{e}.state() == ServerState::Looking, {Notice, e.actor});
        case EventKind::RoundStarted: return only(!replica.isObserver(), {VoteForSelf, e.actor});
        case EventKind::RoundJumped:
            return only(!replica.isObserver(), {NewRound, e.actor, fields::NewRound{e}.round()});
        case EventKind::VoteChanged:
            return only(!replica.isObserver() && fields::Vote{e}.candidate() != replica.self(), {Compare, e.actor});
        case EventKind::LeaderElected: {
            const bool hasWaited = trace.has(e.id - 1) && trace.at(e.id - 1).rule == RuleId::ElectionDecided;
            return {hasWaited ? Wait : Join, e.actor, fields::Vote{e}.candidate().value};
        }
        case EventKind::Decided: {
            const auto* looking = std::get_if<Looking>(&replica.role());
            const bool hasWaited = e.rule == RuleId::NotificationTimeout || e.rule == RuleId::NotificationNotDelivered;
            return looking && hasWaited ? StepPart{Stall, e.actor, looking->proposal.leader.value} : StepPart();
        }
        case EventKind::EpochDecided: return {NewEpoch, e.actor, e.actor.value};
        case EventKind::SyncPlanned: return {Synchronize, e.peer, e.actor.value};
        case EventKind::SnapshotLoaded: return only(e.peer.isServer(), partByKind(CatchUp, e));
        case EventKind::LogTruncated: return partByKind(CatchUp, e);
        case EventKind::LeaderEstablished: return {Serve, e.actor, e.actor.value};
        case EventKind::ServerServing: return {Serve, e.actor, e.peer.value};
        case EventKind::ProposalMade: return {Proposed, e.actor, write.zxid().value};
        case EventKind::PacketSent:
            return only(e.message == MessageType::Ack && write.zxid().counter() != 0,
                        {Acked, e.actor, write.zxid().value});
        case EventKind::PacketDelivered:
            if (e.message != MessageType::Proposal || replica.leader() != e.peer.server()) return {};
            return replica.serving() ? StepPart{Received, e.actor, write.zxid().value} : partByKind(CatchUp, e);
        case EventKind::AckCounted: return only(!fields::Acks{{e}}.areEnough(), {Counted, e.peer, write.zxid().value});
        case EventKind::Committed: return {Committed, e.actor, write.zxid().value};
        case EventKind::TxnApplied:
            return only(replica.leader() != replica.self(), {Applied, e.actor, write.zxid().value});
        case EventKind::SessionExpired: return {Expiry, e.actor, fields::Session{e}.session().value};
        case EventKind::SessionClosed: return {SessionEnd, e.actor, fields::Session{e}.session().value};
        case EventKind::WatchFired: return {WatchFired, e.peer, static_cast<std::int64_t>(fields::Watch{{e}}.type())};
        default: return {};
    }
}

StepPart partOfClient(const Event& e) {
    using enum EventKind;
    const fields::Watch watch{{e}};
    switch (e.kind) {
        case ClientRequest: return {isRealCall(e) ? StepTopic::Action : StepTopic::None, e.actor};
        case ClientReply: return {StepTopic::Reply, e.actor, static_cast<std::int64_t>(fields::Call{e}.error())};
        case ClientConnected:
        case ClientDisconnected:
        case ClientSessionExpired: return partByKind(StepTopic::Connection, e);
        case ClientWatchEvent:
            if (watch.type() == WatchEventType::None) return {};
            return {StepTopic::Notified, e.actor, static_cast<std::int64_t>(watch.type())};
        case CallbackStarted:
        case CallbackEnded:
            return {watch.type() == WatchEventType::None ? StepTopic::None : StepTopic::Callback, e.actor};
        case RecipeCreated:
        case RecipeWaits:
        case RecipeAcquired:
        case RecipeUnsure:
        case RecipeReleased:
        case RecipeLost:
        case RecipeLearned:
        case ResourceAnswered: return partByKind(StepTopic::Recipe, e);
        case LookupAnswered:
        case LookupRefused: return partByKind(StepTopic::Lookup, e);
        case LookupDone: return {fields::Lookup{e}.hasFound() ? StepTopic::None : StepTopic::Lookup, e.actor};
        default: return {};
    }
}

bool isSharedStep(const StepPart& part) {
    using enum StepTopic;
    if (part.topic == Reply) return part.key == static_cast<std::int64_t>(ErrorCode::ConnectionLoss);
    constexpr std::array kOfOne{Alarm,     Action,   Notice, NewEpoch,  Expiry,   Lookup,
                                Committed, Callback, Read,   Forwarded, Proposed, FirstReceived};
    return std::ranges::count(kOfOne, part.topic) == 0;
}

/// What `part` leads to has begun, so its step waits for nobody else.
bool isOvertakenBy(const StepPart& part, const StepPart& next) {
    using enum StepTopic;
    if (part.topic == SessionEnd) return next.topic == WatchFired;
    if (part.key != next.key) return false;
    if (next.topic == Committed) return part.topic == Received || part.topic == Acked || part.topic == Counted;
    return (part.topic == Wait && next.topic == NewEpoch) || (part.topic == Synchronize && next.topic == Serve);
}

}  // namespace

std::optional<ElectionStage> electionStageOf(StepTopic topic) {
    switch (topic) {
        case StepTopic::Notice: return ElectionStage::Notice;
        case StepTopic::VoteForSelf: return ElectionStage::VoteForSelf;
        case StepTopic::NewRound:
        case StepTopic::Compare: return ElectionStage::Compare;
        case StepTopic::Stall:
        case StepTopic::Quorum:
        case StepTopic::Join: return ElectionStage::Quorum;
        case StepTopic::Wait: return ElectionStage::Wait;
        case StepTopic::NewEpoch: return ElectionStage::NewEpoch;
        case StepTopic::Synchronize:
        case StepTopic::CatchUp: return ElectionStage::Synchronize;
        case StepTopic::Serve: return ElectionStage::Serve;
        default: return std::nullopt;
    }
}

bool isSwitchedOff(RuleGroup group) { return group == RuleGroup::SwitchedOff || group == RuleGroup::Defects; }

StepPart stepPartOf(const Event& e, const Trace& trace, const World& world) {
    switch (e.kind) {
        case EventKind::Command:
        case EventKind::ClientClaims:
        case EventKind::ClientYields: return {StepTopic::Action, e.actor};
        case EventKind::Violation:
        case EventKind::FaultInjected:
        case EventKind::ServerRefused:
        case EventKind::ServerExited: return partByKind(StepTopic::Alarm, e);
        default: break;
    }
    if (e.rule != RuleId::None)
        if (const StepPart part = partByRule(e); part.topic != StepTopic::None) return part;
    return e.actor.isServer() ? partOfServer(e, trace, world.host(e.actor.server()).server.replica()) : partOfClient(e);
}

bool isRealCall(const Event& e) {
    return e.kind == EventKind::ClientRequest && isRealClient(e.actor.client()) && fields::Call{e}.xid() >= 0;
}

bool lacksWrites(const Event& e) {
    const fields::Sync sync{e};
    return e.kind == EventKind::SyncPlanned && (sync.mode() != SyncMode::Diff || sync.peerLast() < sync.maxCommitted());
}

bool hasSteadyLoad(const World& world) {
    return world.traffic().isOn || std::ranges::any_of(world.clients(), [](const auto& host) {
               const Load& load = host->client.load();
               return load.outstanding > 0 && (load.total == 0 || load.sent < load.total);
           });
}

SimTime togetherSpan(const World& world) {
    const Scenario& scenario = world.scenario();
    const SimTime slower = world.traffic().isOn ? world.traffic().delay : SimTime();
    return (scenario.network.latency + scenario.network.jitter) * 3 + slower * 2 + scenario.disk.fsync +
           scenario.disk.jitter;
}

std::uint64_t endOfSameParts(const StepPart& part, const World& world) {
    constexpr int kMostInputs = 2000;
    constexpr std::int64_t kLargestCopy = 5000;
    std::uint64_t end = world.events();
    if (!isSharedStep(part) || world.unsharedEntries() > kLargestCopy) return end;
    World ahead = world;
    Trace trace(false);
    std::vector<ActorId> actors{part.actor};
    const SimTime span = togetherSpan(world);
    SimTime last = world.now();
    for (int inputs = 0; inputs < kMostInputs && ahead.nextDue() <= last + span; ++inputs) {
        const EventId first = trace.size();
        ahead.fireNext(trace);
        for (EventId id = std::max(first, trace.firstKept()); id < trace.size(); ++id) {
            const StepPart next = stepPartOf(trace.at(id), trace, ahead);
            if (isOvertakenBy(part, next)) return end;
            if (!next.isLike(part)) continue;
            const bool mayRepeat = part.topic == StepTopic::Compare || part.topic == StepTopic::CatchUp;
            if (!mayRepeat && std::ranges::count(actors, next.actor) > 0) return end;
            actors.push_back(next.actor);
            end = ahead.events();
            last = ahead.now();
        }
    }
    return end;
}

}  // namespace zab
