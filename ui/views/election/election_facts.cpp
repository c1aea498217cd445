// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/election_facts.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/zab/rules.h"

#include <climits>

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
        if ((e.kind == EventKind::VoteChanged && !hasJumped) || e.rule == RuleId::RoundBegins) return voteOfEvent(e);
    }
    return std::nullopt;
}

std::optional<VoteComparison> comparisonAt(const ViewInput& in, const Event& e, Field decides) {
    const Event* arrival = arrivalBefore(in, e);
    const std::optional<VoteView> own = arrival ? ownVoteBefore(in, e, arrival->id) : std::nullopt;
    if (!arrival || !own || !own->leader) return std::nullopt;  // an observer has no vote of its own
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
        if (e.kind != EventKind::VoteChanged) continue;
        if (!changed && fields::Vote{e}.previous()) changed = &e;
        if (!changed || changed == &e || e.actor != changed->actor) continue;
        const VoteView own = voteOfEvent(e), received = voteOfEvent(*changed);
        if (std::tie(received.peerEpoch, received.zxid, received.leader) <=
            std::tie(own.peerEpoch, own.zxid, own.leader))
            break;
        const Field decides = own.peerEpoch != received.peerEpoch ? Field::Epoch
                              : own.zxid != received.zxid         ? Field::Zxid
                                                                  : Field::MyId;
        return VoteComparison{changed->id, changed->actor.server(), {}, own, received, decides, true};
    }
    return std::nullopt;
}

/// Higher is better: a comparison that the present candidate won, that changed a vote, that this server made.
int explanationRank(const ViewInput& in, const Event& comparison, const ServerView* subject) {
    const ServerView* server = subject ? subject : in.server(comparison.actor.server());
    const bool isForCandidate = server && server->vote.leader == fields::VoteOrder{comparison}.winner();
    const EventId next = comparison.id + 1;
    const bool changesVote = in.trace.has(next) && in.trace.at(next).kind == EventKind::VoteChanged;
    return (isForCandidate ? 4 : 0) + (changesVote ? 2 : 0) +
           (subject && comparison.actor == ActorId(subject->id) ? 1 : 0);
}

}  // namespace

const Event* handledVote(const ViewInput& in) {
    if (in.cluster.isReal())
        return in.focus && isVoteArrival(*in.focus) && in.focus->peer.isServer() ? in.focus : nullptr;
    if (in.focus) return arrivalBefore(in, *in.focus);
    EventId last = in.trace.size() - 1;
    if (in.trace.has(last) && in.trace.at(last).kind == EventKind::Say) --last;  // it tells of the step before it
    const bool isNow = in.trace.has(last) && in.trace.at(last).time == in.cluster.now;
    return isNow && !isLessonText(in.trace.at(last).kind) ? arrivalBefore(in, in.trace.at(last)) : nullptr;
}

bool isReplyWithLeader(const Event& vote) { return fields::Vote{vote}.state() != ServerState::Looking; }

const ServerView* leaderBeforeNewcomer(const ViewInput& in) {
    const ServerView* leader = in.server(in.cluster.leader);
    if (!leader || leader->life != ServerLife::Up) return nullptr;
    const auto loyal = std::ranges::count_if(in.cluster.servers, [leader](const ServerView& s) {
        return isRunning(s) && s.votes() && s.state != ServerState::Looking && s.leader == leader->id;
    });
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent() && loyal >= leader->needed; --id) {
        const Event& e = in.trace.at(id);
        if (e.kind == EventKind::RoundStarted) return leader;
        if (e.kind == EventKind::LeaderEstablished) break;
    }
    return nullptr;
}

std::optional<VoteComparison> shownComparison(const ViewInput& in) {
    if (in.cluster.isReal()) return observedComparison(in);
    const Event* handled = handledVote(in);
    const Event* step = handled ? handled : in.focus;
    const ServerView* subject = step ? in.server(step->actor.server()) : nullptr;
    std::optional<VoteComparison> best;
    int bestRank = -1;
    bool hasPassedStart = false;
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent(); --id) {
        const Event& e = in.trace.at(id);
        hasPassedStart = hasPassedStart || e.kind == EventKind::RoundStarted;
        if (e.kind == EventKind::ServerCrashed || e.kind == EventKind::QuorumLost ||
            (e.kind == EventKind::LeaderEstablished && hasPassedStart))
            break;
        const std::optional<Field> decides = decidingField(e.rule);
        if (!decides) continue;
        const bool isOfThisStep = handled && id > handled->id && e.actor == handled->actor;
        const bool isEvidence = !in.options.evidence.empty() && in.options.selected.event == id;
        const int rank = isOfThisStep || isEvidence ? INT_MAX : explanationRank(in, e, subject);
        if (rank <= bestRank) continue;
        if (const auto comparison = comparisonAt(in, e, *decides)) best = comparison, bestRank = rank;
    }
    return best;
}

}  // namespace zab
