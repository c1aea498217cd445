// SPDX-License-Identifier: GPL-3.0-or-later
// Which events are worth a step: those that follow from an action and say something new.
#include "engine/simulator/facts/reach.h"
#include "engine/simulator/lab/followed_version.h"
#include "engine/simulator/lab/step_tracker.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/verdicts/experiment.h"
#include "engine/simulator/world/world.h"
#include "engine/zookeeper/server/payloads.h"

namespace zab {
namespace {

const Client* clientOfPart(ActorId actor, const World& world) {
    const auto number = static_cast<std::size_t>(actor.client().value);
    return number > 0 && number <= world.clients().size() ? &world.clients()[number - 1]->client : nullptr;
}

/// A server that can reach a working leader may still get old votes first, but they decide nothing.
bool isAboutToJoin(ActorId server, const World& world) {
    const Reach reach(world);
    return reach.workingLeader && reach.linked(server, reach.workingLeader);
}

/// A lock from an earlier experiment is worth a step only if it ends or changes hands.
bool isBystanderCarryingOn(const Event& e, const StepTracker::Input& in) {
    if (!in.experiment || in.experiment->outline().participants.has(in.trace.text(e.text))) return false;
    if (e.kind == EventKind::RecipeAcquired) return fields::Acquired{e}.isAgain();
    return e.kind == EventKind::RecipeUnsure || e.kind == EventKind::RecipeWaits;
}

/// Without traffic, any write of a steady load stands for the others.
bool mayStandForLoad(const Event& proposal, const World& world) {
    const Leading* role = world.traffic().isOn ? Reach(world).leading(proposal.actor.server()) : nullptr;
    if (!role) return true;
    const Zxid zxid = fields::Write{proposal}.zxid();
    const auto open = std::ranges::find(role->outstanding, zxid, [](const Outstanding& one) { return one.txn->zxid; });
    if (open == role->outstanding.end()) return true;
    const auto* change = dynamic_cast<const TreePayload*>(open->txn->payload.get());
    return change && isFollowedInTraffic(zxid, change->body.path(), change->body.data());
}

/// Whether the request is a write to a znode that somebody watches, or to a child of one.
bool mayFireWatch(const Request& request, const World& world) {
    if (!isWrite(request.op()) || request.path().empty()) return false;
    return std::ranges::any_of(world.config().members, [&](const MemberConfig& member) {
        const WatchTable& watches = world.host(member.id).server.watches();
        const bool changesChildren = isCreate(request.op()) || request.op() == OpCode::Delete;
        return watches.dataWatches().contains(request.path()) ||
               (changesChildren && watches.childWatches().contains(parentPath(request.path())));
    });
}

}  // namespace

void StepTracker::beginAction(const Event& e, const Input& in) {
    m_told.clear();
    m_isSettled = m_isCircling = false;
    m_heldVerdict = kNoEvent;
    m_countdownLook = e.time + sec(1);
    const auto follow = [this, &in](ClientId client, const Request& request) {
        m_callers.insert(client);
        const bool isOfWatch = request.watch() || request.op() == OpCode::AddWatch || mayFireWatch(request, in.world);
        m_callView = isOfWatch ? ViewKind::Tree : ViewKind::Writes;
    };
    if (const auto* call = std::get_if<ClientCall>(in.command)) follow(call->client, call->request);
    if (const auto* call = std::get_if<RealSend>(in.command)) follow(call->client, call->request);
    if (const auto* crash = std::get_if<CrashClient>(in.command)) m_callers.erase(crash->client);
    if (const auto* start = std::get_if<StartServers>(in.command))
        for (const ServerId server : start->servers) m_attempts.at(static_cast<std::size_t>(server.value)) = 0;
    // The action may have changed what the open steps were waiting for.
    if (e.kind != EventKind::Command) return;
    for (Group& group : m_groups) group.end = endOfSameParts(group.part, in.world);
}

bool StepTracker::isFirstSinceAction(const StepPart& part) {
    return m_told.emplace(part.topic, part.actor, part.key).second;
}

bool StepTracker::isElecting() const {
    const ElectionProgress& election = m_subject.election;
    return election.stage && election.stage != ElectionStage::Serve && !election.isStalled;
}

bool StepTracker::isNewInElection(const StepPart& part, const Event& e, const Input& in) {
    using enum StepTopic;
    const ElectionProgress& election = m_subject.election;
    const Replica& replica = in.world.host(part.actor.server()).server.replica();
    const bool isOfThisOne = isElecting() && election.candidate.value == part.key;
    int& attempts = m_attempts.at(static_cast<std::size_t>(part.actor.value));
    switch (part.topic) {
        case Notice:
            ++attempts;
            if (replica.isObserver() && (attempts > 1 || !in.world.leader())) return false;
            return !isElecting() || election.stage > ElectionStage::Compare ||
                   e.time - m_endTime > togetherSpan(in.world);
        case Stall:
            // Under traffic, the timer fires while the votes are still in flight.
            if (e.time - m_endTime < togetherSpan(in.world) * 2 || replica.isObserver()) return false;
            return isElecting() && election.stage < ElectionStage::Quorum;
        case NewRound:
        case Compare: return !isAboutToJoin(part.actor, in.world);
        case Quorum:
            return !replica.isObserver() && !isAboutToJoin(part.actor, in.world) &&
                   !(isOfThisOne && election.stage >= ElectionStage::Quorum);
        case Join: return !(isOfThisOne && election.stage >= ElectionStage::Quorum);
        case Wait: return !replica.isObserver() && !(isOfThisOne && election.stage >= ElectionStage::Wait);
        case CatchUp:
            return election.isJoin || e.kind == EventKind::LogTruncated || e.kind == EventKind::SnapshotLoaded;
        case Serve: attempts = 0; return true;
        default: return true;
    }
}

// Opening a session and running a recipe take writes too, but those are not what the user has asked to see.
StepTracker::Worth StepTracker::worthOfProposal(const Event& e, const Input& in) {
    constexpr std::size_t kMostAsked = 64;
    const fields::Proposal proposal{{e}};
    const bool isAsked = proposal.xid() != 0 && std::ranges::any_of(m_callers, [&](ClientId caller) {
                             const Client* client = clientOfPart(caller, in.world);
                             return client && client->session() == proposal.session();
                         });
    const bool isFree = m_write.committed != kNever || m_write.zxid.epoch() != proposal.zxid().epoch();
    if (!isAsked) {
        if (!isFree || (!m_write.isOfLoad && !m_callers.empty()) || !hasSteadyLoad(in.world)) return Worth::Routine;
        if (!mayStandForLoad(e, in.world)) return Worth::Routine;
        m_write = {.zxid = proposal.zxid(), .isOfLoad = true};
        return Worth::OfLoad;
    }
    // The commit of a request that has failed would pass for a success.
    for (EventId id = in.first; id < e.id; ++id)
        if (in.trace.at(id).rule == RuleId::RequestFails) {
            add({StepTopic::Proposed, e.actor}, in.trace.at(id), in);
            return Worth::Routine;
        }
    if (isFree || m_write.isOfLoad) m_write = {.zxid = proposal.zxid()};
    if (m_asked.size() == kMostAsked) m_asked.erase(m_asked.begin());
    m_asked.push_back(proposal.zxid());
    return Worth::Step;
}

StepTracker::Worth StepTracker::worthOfWrite(StepPart& part, const Event& e, const Input& in) {
    using enum StepTopic;
    const bool isShown = part.key == m_write.zxid.value;
    const Worth worth = m_write.isOfLoad ? Worth::OfLoad : Worth::Step;
    if (part.topic == Committed) {
        if (isShown) m_write.committed = e.time;
        return std::erase(m_asked, Zxid{part.key}) > 0 ? Worth::Step : isShown ? worth : Worth::Routine;
    }
    if (!isShown || !in.world.leader() || isElecting()) return Worth::Routine;
    if (part.topic == Received && !std::exchange(m_write.wasReceived, true)) {
        part.topic = FirstReceived;
        return worth;
    }
    // Otherwise, the COMMITs of the traffic's followed write would hurry along with the writes after it.
    if (m_write.isOfLoad && part.topic == Applied && in.world.traffic().isOn) return Worth::OfLoad;
    const bool isJustLate =
        part.topic != Applied && m_write.committed != kNever && e.time - m_write.committed < togetherSpan(in.world);
    return m_write.isOfLoad || m_isSettled || isJustLate ? Worth::Routine : Worth::Step;
}

bool StepTracker::isNewOfClient(const StepPart& part, const Event& e, const Input& in) {
    using enum StepTopic;
    const Client* client = clientOfPart(part.actor, in.world);
    if (!client) return false;
    if (part.topic == Reply) {
        const bool isAsked = m_callers.contains(client->id());
        if (client->outstanding() == 0) m_callers.erase(client->id());
        return isAsked;
    }
    if (in.world.traffic().has(client->id())) return false;
    // Every client loses its connection in an election.
    const bool isOfElection = isElecting() || !in.world.leader();
    const bool hasRecipe = !client->recipes().empty();
    switch (part.topic) {
        case Connection:
            if (e.kind == EventKind::ClientConnected && m_subject.topic == Serve) return false;
            if (e.kind == EventKind::ClientDisconnected && m_callers.contains(client->id())) return false;  // see Reply
            return !isOfElection && !m_isSettled && isFirstSinceAction(part);
        case WatchFired: return hasRecipe || hasSteadyLoad(in.world) ? isFirstSinceAction(part) : true;
        case Notified: return !hasRecipe && (!hasSteadyLoad(in.world) || isFirstSinceAction(part));
        case Callback: return !hasRecipe && e.time - m_endTime > togetherSpan(in.world) && isFirstSinceAction(part);
        case Recipe:
            if (isBystanderCarryingOn(e, in)) return false;
            if (e.kind == EventKind::RecipeUnsure && isOfElection) return false;
            if (e.kind == EventKind::RecipeWaits && (m_isSettled || m_subject.isOfElection)) return false;  // as before
            return e.kind == EventKind::RecipeAcquired || isFirstSinceAction(part);
        default: return isFirstSinceAction(part);
    }
}

StepTracker::Worth StepTracker::worthOf(StepPart& part, const Event& e, const Input& in) {
    using enum StepTopic;
    const auto stepIf = [](bool isNew) { return isNew ? Worth::Step : Worth::Routine; };
    if (electionStageOf(part.topic)) {
        // A server that cannot succeed keeps trying, which must not push the verdict off the screen.
        m_isCircling = m_isCircling && e.kind != EventKind::LeaderEstablished;
        const bool isHopeless = m_isCircling || (m_isSettled && !Reach(in.world).able().has(part.actor.server()));
        return stepIf(isNewInElection(part, e, in) && !isHopeless);
    }
    switch (part.topic) {
        case Action: beginAction(e, in); return Worth::Step;
        case Alarm:
            return stepIf(e.kind == EventKind::FaultInjected ||
                          isFirstSinceAction({Alarm, e.kind == EventKind::Decided ? ActorId() : e.actor, part.key}));
        case Expiry:
            if (e.actor.server() != Reach(in.world).workingLeader) return Worth::Routine;  // it will never commit
            if (in.command) part.topic = Alarm;                                            // an injected fault
            m_told.clear();
            return Worth::Step;
        case SessionEnd: {
            const bool isOpen =
                std::ranges::any_of(m_groups, [&](const Group& group) { return group.part.isLike(part); });
            return stepIf(!isElecting() && !m_isSettled && (isFirstSinceAction({SessionEnd, {}, part.key}) || isOpen));
        }
        case Registry: return stepIf(isFirstSinceAction({Registry, {}, part.key}));
        case Read:
        case Forwarded: {
            const Event& arrival = in.trace.at(in.first);
            return stepIf(arrival.message == MessageType::ClientRequest && m_callers.contains(arrival.peer.client()));
        }
        case Proposed: return worthOfProposal(e, in);
        case Received:
        case Acked:
        case Counted:
        case Committed:
        case Applied: return worthOfWrite(part, e, in);
        default:
            if (e.kind == EventKind::RecipeAcquired && in.world.traffic().has(e.actor.client())) return Worth::OfLoad;
            if (!isNewOfClient(part, e, in)) return Worth::Routine;
            return m_isSettled && in.world.traffic().isOn ? Worth::OfLoad
                                                          : Worth::Step;  // the verdict stays during Play
    }
}

}  // namespace zab
