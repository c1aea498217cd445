// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/election_facts.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/words/narration/deciding_comparison.h"

#include <map>

namespace zab {
namespace {

using Field = VoteComparison::Field;

std::optional<Field> decidingField(RuleId rule) {
    switch (rule) {
        case RuleId::VoteHigherEpochWins: return Field::Epoch;
        case RuleId::VoteNewerZxidWins: return Field::Zxid;
        case RuleId::VoteHigherIdWins:
        case RuleId::WithoutVoteOrder: return Field::MyId;
        default: return std::nullopt;
    }
}

bool isOfObserver(const ViewInput& in, const Event& e) {
    const ServerView* server = in.server(e.actor.server());
    return server && server->observer;
}

/// The arrival in the same step as that event.
const Event* arrivalBefore(const ViewInput& in, const Event& event) {
    for (EventId id = event.id; id >= in.oldestEvent() && in.trace.at(id).time == event.time; --id) {
        const Event& e = in.trace.at(id);
        if (isVoteArrival(e)) return e.actor == event.actor ? &e : nullptr;
        if (e.kind == EventKind::PacketDelivered || e.kind == EventKind::TimerFired || e.kind == EventKind::Command)
            break;
    }
    return nullptr;
}

/// After a jump to a newer round, a server compares with its vote for itself again.
std::optional<VoteView> ownVoteBefore(const ViewInput& in, const Event& comparison, EventId arrival) {
    bool hasJumped = false;
    for (EventId id = comparison.id; id >= in.oldestEvent(); --id) {
        const Event& e = in.trace.at(id);
        if (e.actor != comparison.actor) continue;
        hasJumped = hasJumped || (e.kind == EventKind::RoundJumped && id > arrival);
        if ((e.kind == EventKind::VoteChanged && !hasJumped) || e.rule == RuleId::RoundBegins) return voteOfEvent(e);
    }
    return std::nullopt;
}

std::optional<VoteComparison> comparisonAt(const ViewInput& in, const Event& e, Field decides) {
    const Event* arrival = arrivalBefore(in, e);
    const std::optional<VoteView> own = arrival ? ownVoteBefore(in, e, arrival->id) : std::nullopt;
    if (!arrival || !own || !own->leader || isOfObserver(in, e)) return std::nullopt;
    const VoteView received = voteOfEvent(*arrival);
    const fields::VoteOrder order{e};
    VoteComparison comparison{e.id, e.actor.server(), arrival->peer.server(), *own, received, decides};
    if (decides == Field::Epoch) comparison.receivedWins = received.peerEpoch == order.winnerEpoch();
    if (decides == Field::MyId) comparison.receivedWins = received.leader == order.winner();
    if (decides == Field::Zxid) {
        comparison.receivedWins = received.zxid == order.winnerZxid();
        comparison.own.zxid = comparison.receivedWins ? order.loserZxid() : order.winnerZxid();
    }
    return comparison;
}

/// Logs show that a server changed its vote. The field that decided follows from the two votes.
std::optional<VoteComparison> observedComparison(const ViewInput& in) {
    const Event* changed = nullptr;
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent(); --id) {
        const Event& e = in.trace.at(id);
        const bool beginsElection =
            e.kind == EventKind::StateChanged && fields::State{e}.state() == ServerState::Looking;
        if (beginsElection && (!changed || e.actor == changed->actor)) break;
        if (e.kind != EventKind::VoteChanged || isOfObserver(in, e)) continue;
        if (!changed && fields::Vote{e}.previous()) changed = &e;
        if (!changed || changed == &e || e.actor != changed->actor) continue;
        const VoteView own = voteOfEvent(e), received = voteOfEvent(*changed);
        const Comparison order = compareVotes(in.cluster, received, own);
        if (!order.firstWins) break;
        const Field decides = decidingField(order.rule).value_or(Field::MyId);
        return VoteComparison{changed->id, changed->actor.server(), {}, own, received, decides, true};
    }
    return std::nullopt;
}

bool canVoteNow(const ServerView* server) { return server && server->life == ServerLife::Up && server->votes(); }

}  // namespace

bool isVoteArrival(const Event& e) {
    return e.kind == EventKind::PacketDelivered && e.message == MessageType::Notification;
}

bool isLookingVoter(const ServerView& server) {
    return server.life == ServerLife::Up && server.votes() && server.state == ServerState::Looking &&
           server.known.hasVote;
}

bool voteLedTo(const ViewInput& in, const Event& arrival, RuleId rule) {
    return anyEffectOf(in, arrival, [rule](const Event& e) { return e.rule == rule; });
}

const Event* handledVote(const ViewInput& in) {
    if (in.cluster.isReal())
        return in.subject.event && isVoteArrival(*in.subject.event) && in.subject.event->peer.isServer()
                   ? in.subject.event
                   : nullptr;
    if (in.subject.event) return arrivalBefore(in, *in.subject.event);
    // A lesson's caption tells of the step before it.
    const EventId told = in.trace.size() - 2;
    if (!in.trace.has(told) || in.trace.at(told + 1).kind != EventKind::Say) return nullptr;
    const Event& e = in.trace.at(told);
    return e.time == in.cluster.now && !isLessonText(e.kind) ? arrivalBefore(in, e) : nullptr;
}

bool isReplyWithLeader(const Event& vote) { return fields::Vote{vote}.state() != ServerState::Looking; }

std::optional<VoteComparison> shownComparison(const ViewInput& in) {
    if (in.cluster.isReal()) return observedComparison(in);
    if (const EventId id = in.options.selected.event; !in.options.evidence.empty() && in.trace.has(id))
        if (const std::optional<Field> decides = decidingField(in.trace.at(id).rule))
            return comparisonAt(in, in.trace.at(id), *decides);
    std::optional<VoteComparison> comparison;
    const auto isComparison = [&](const Event& e) {
        if (const std::optional<Field> decides = decidingField(e.rule)) comparison = comparisonAt(in, e, *decides);
        return comparison.has_value();
    };
    const bool isOfWholeStep = in.subject.event && !in.cluster.subject.isDetail && !in.options.stepByVote;
    if (const Event* told = isOfWholeStep ? decidingComparison(in.cluster.subject, in.trace) : nullptr)
        if (isComparison(*told)) return comparison;
    const Event* handled = handledVote(in);
    return handled && anyEffectOf(in, *handled, isComparison) ? comparison : std::nullopt;
}

std::vector<const Event*> decisiveVotes(const ViewInput& in) {
    std::vector<const Event*> arrivals;
    const Event* handled = handledVote(in);
    if (!handled || isOfObserver(in, *handled)) return arrivals;
    if (in.cluster.isReal() || in.cluster.subject.isDetail || !in.subject.event) return {handled};
    for (EventId id = in.trace.size() - 1; id >= std::max(in.oldestEvent(), in.cluster.subject.first); --id) {
        const Event& e = in.trace.at(id);
        if (e.kind != in.subject.event->kind || e.rule != in.subject.event->rule || !in.isFocus(e.actor) ||
            isOfObserver(in, e))
            continue;
        if (std::ranges::count(arrivals, e.actor, &Event::actor) > 0) continue;
        if (const Event* arrival = arrivalBefore(in, e)) arrivals.push_back(arrival);
    }
    return arrivals;
}

std::optional<VoteView> voteForItself(const ViewInput& in, const ServerView& server) {
    if (server.state == ServerState::Looking)
        return VoteView{server.id, server.lastProcessed, server.currentEpoch, server.round};
    return firstVoteOf(in, server.id);
}

std::optional<VoteView> firstVoteOf(const ViewInput& in, ServerId server) {
    const Event* first = in.trace.newest({.actor = server, .from = in.oldestEvent()},
                                         [](const Event& e) { return e.rule == RuleId::RoundBegins; });
    return first ? std::optional(voteOfEvent(*first)) : std::nullopt;
}

const Event* termOfResult(const ViewInput& in) {
    if (in.cluster.subject.verdict == kNoEvent) return nullptr;
    const Event* term = in.trace.lastMoment(EventKind::LeaderEstablished, in.trace.size());
    const bool isNew = term && term->id >= in.cluster.experiment.lastActions;
    return isNew && term->actor == ActorId(in.cluster.leader) ? term : nullptr;
}

const ServerView* featuredVoter(const ViewInput& in) {
    // A result is about the election that was won, even while a server that is cut off keeps voting.
    if (termOfResult(in)) return nullptr;
    const StepSubject& step = in.cluster.subject;
    const ServerView* actor = in.trace.has(step.event) ? in.server(in.trace.at(step.event).actor.server()) : nullptr;
    if (canVoteNow(actor) && (step.isOfElection || !actor->serving)) return actor;
    const ServerView* leader = in.server(in.cluster.leader);
    if (step.election.stage == ElectionStage::Serve && canVoteNow(leader)) return nullptr;
    const ServerView* featured = nullptr;
    const auto backs = [&step](const ServerView& s) { return s.vote.leader == step.election.candidate; };
    for (const ServerView& server : in.cluster.servers)
        if (canVoteNow(&server) && !server.serving && (!featured || (backs(server) && !backs(*featured))))
            featured = &server;
    return featured;
}

ServerIds votersInReach(const ViewInput& in, const ServerView& voter) {
    ServerIds group{voter.id};
    for (std::size_t i = 0; i < group.size(); ++i)
        for (const LinkView& link : in.cluster.links) {
            if (link.a != group[i] && link.b != group[i]) continue;
            const ServerId other = link.a == group[i] ? link.b : link.a;
            const bool isHeard = !(other == link.a ? link.cutAB : link.cutBA);
            if (isHeard && canVoteNow(in.server(other)) && std::ranges::count(group, other) == 0)
                group.push_back(other);
        }
    return group;
}

const ServerView* leaderToJoin(const ViewInput& in, const ServerView& voter) {
    const ServerIds group = votersInReach(in, voter);
    for (const ServerId id : group) {
        const ServerView* leader = in.server(id);
        ServerIds followers = group;
        std::erase_if(followers, [&](ServerId other) {
            return in.server(other)->state == ServerState::Looking || in.server(other)->leader != id;
        });
        if (leader->state == ServerState::Leading && !voter.finalizing && isQuorumFor(in.cluster, *leader, followers))
            return leader;
    }
    return nullptr;
}

CandidateRanking rankCandidates(const ViewInput& in, const ServerView& voter, const ServerIds& group) {
    std::map<ServerId, VoteView> candidates;
    bool hasChanged = false;
    for (const ServerId id : group) {
        const ServerView& server = *in.server(id);
        const bool bothLook = server.state == ServerState::Looking && voter.state == ServerState::Looking;
        if (!bothLook && (server.vote.leader != voter.vote.leader || server.round != voter.round)) continue;
        if (const auto own = voteForItself(in, server); own && server.weight > 0) candidates.try_emplace(id, *own);
        if (server.vote.leader == id || !server.vote.leader) continue;
        candidates.try_emplace(server.vote.leader, server.vote);
        hasChanged = true;
    }
    CandidateRanking ranking;
    for (const auto& [id, vote] : candidates) ranking.votes.push_back(vote);
    if (!hasChanged || ranking.votes.size() < 2) return ranking;
    std::ranges::sort(ranking.votes,
                      [&in](const VoteView& a, const VoteView& b) { return compareVotes(in.cluster, a, b).firstWins; });
    ranking.decides = decidingField(compareVotes(in.cluster, ranking.votes[0], ranking.votes[1]).rule);
    // A server that joins a finished election compares nothing.
    if (voter.state != ServerState::Looking && ranking.votes[0].leader != voter.vote.leader) ranking.decides.reset();
    return ranking;
}

}  // namespace zab
