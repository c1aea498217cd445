// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/election_facts.h"

#include "engine/zab/rules.h"
#include "ui/views/kit/parts.h"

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
        case RuleId::VoteSameCandidate: return Field::None;
        default: return std::nullopt;
    }
}

ServerId serverOfOperand(std::int64_t operand) { return ServerId{static_cast<int>(operand)}; }

/// Of VoteChanged, VoteRecorded and LeaderElected.
VoteView voteOfEvent(const Event& e) { return {serverOfOperand(e.args[0]), Zxid{e.args[1]}, e.args[2], e.args[3]}; }

bool isVoteArrival(const Event& e) {
    return e.kind == EventKind::PacketDelivered && e.message == MessageType::Notification;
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
        if (e.kind == EventKind::VoteChanged && !hasJumped) return voteOfEvent(e);
        if (e.rule == RuleId::RoundBegins)
            return VoteView{serverOfOperand(e.args[1]), Zxid{e.args[2]}, e.args[3], e.args[0]};
    }
    return std::nullopt;
}

std::optional<VoteComparison> comparisonAt(const ViewInput& in, const Event& e, Field decides) {
    const Event* arrival = arrivalBefore(in, e);
    const std::optional<VoteView> own = arrival ? ownVoteBefore(in, e, arrival->id) : std::nullopt;
    if (!arrival || !own || !own->leader) return std::nullopt;  // an observer has no vote of its own
    const VoteView received{serverOfOperand(arrival->args[2]), Zxid{arrival->args[0]}, arrival->args[4],
                            arrival->args[3]};
    VoteComparison comparison{e.id, e.actor.server(), arrival->peer.server(), *own, received, decides};
    if (decides == Field::None) comparison.own = received;
    if (decides == Field::Epoch) comparison.receivedWins = received.peerEpoch == e.args[2];
    if (decides == Field::MyId) comparison.receivedWins = received.leader == serverOfOperand(e.args[0]);
    if (decides == Field::Zxid) {
        comparison.receivedWins = received.zxid == Zxid{e.args[3]};
        comparison.own.zxid = Zxid{e.args[comparison.receivedWins ? 4 : 3]};
    }
    return comparison;
}

std::optional<BallotBox> lastBallotBox(const ViewInput& in, ServerId server) {
    std::map<ServerId, HeardVote> votes;
    std::optional<VoteView> elected;
    BallotBox box;
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent(); --id) {
        const Event& e = in.trace.at(id);
        if (e.actor != ActorId(server)) continue;
        if (e.kind == EventKind::LeaderElected) elected = voteOfEvent(e);
        if (e.kind == EventKind::VoteRecorded)
            votes.emplace(e.peer.server(),
                          HeardVote{e.peer.server(), voteOfEvent(e), static_cast<ServerState>(e.args[4])});
        if (e.kind == EventKind::VoteChanged) votes.emplace(server, HeardVote{server, voteOfEvent(e)});
        if (e.kind != EventKind::RoundStarted && e.kind != EventKind::RoundJumped) continue;
        if (!elected) break;
        if (e.kind == EventKind::RoundStarted) votes.emplace(server, HeardVote{server, VoteView{server, {}}});
        else if (elected->leader == server) votes.emplace(server, HeardVote{server, *elected});
        box.choice = elected->leader;
        for (const auto& [from, vote] : votes) {
            box.votes.push_back(vote);
            box.count += vote.vote.leader == box.choice ? 1 : 0;
        }
        return box;
    }
    return std::nullopt;
}

}  // namespace

const Event* handledVote(const ViewInput& in) {
    if (in.focus) return arrivalBefore(in, *in.focus);
    const EventId last = in.trace.size() - 1;
    return in.trace.has(last) && !isLessonText(in.trace.at(last).kind) ? arrivalBefore(in, in.trace.at(last)) : nullptr;
}

std::optional<VoteComparison> shownComparison(const ViewInput& in) {
    const Event* handled = handledVote(in);
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent(); --id) {
        const Event& e = in.trace.at(id);
        if (e.kind == EventKind::ServerCrashed || e.kind == EventKind::QuorumLost) break;
        const std::optional<Field> decides = decidingField(e.rule);
        const bool isOfThisStep = handled && id > handled->id && e.actor == handled->actor;
        if (!decides || (*decides == Field::None && !isOfThisStep)) continue;
        if (const auto comparison = comparisonAt(in, e, *decides)) return comparison;
    }
    return std::nullopt;
}

std::optional<BallotBox> ballotBoxOf(const ViewInput& in, const ServerView& server) {
    if (!isRunning(server) || server.observer) return std::nullopt;
    if (server.state != ServerState::Looking) return lastBallotBox(in, server.id);
    BallotBox box{server.heard, server.vote.leader, server.tally};
    for (const HeardVote& vote : server.settled)
        if (std::ranges::count(box.votes, vote.from, &HeardVote::from) == 0) box.votes.push_back(vote);
    return box;
}

}  // namespace zab
