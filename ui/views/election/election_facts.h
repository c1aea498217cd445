// SPDX-License-Identifier: GPL-3.0-or-later
// What the Election view shows, gathered from the engine's state and the trace.
#pragma once

#include "ui/views/kit/ballot_box.h"
#include "ui/views/kit/leadership.h"

namespace zab {

/// One call of totalOrderPredicate.
struct VoteComparison {
    enum class Field : std::uint8_t {
        Epoch,
        Zxid,
        MyId,
    };
    EventId event = kNoEvent;
    ServerId server, sender;
    VoteView own, received;
    Field decides = Field::MyId;
    bool receivedWins = false;
};

/// The comparison of the step just taken, or the one that decided a question. In logs, the newest of this election.
std::optional<VoteComparison> shownComparison(const ViewInput& in);

/// The arrival of the vote that the step just taken has handled; nullptr if there is none.
const Event* handledVote(const ViewInput& in);

/// Among the events that this vote has caused at its receiver.
template <class Predicate>
bool anyEffectOf(const ViewInput& in, const Event& arrival, Predicate matches) {
    for (EventId id = arrival.id + 1; id < in.trace.size() && in.trace.at(id).time == arrival.time &&
                                      in.trace.at(id).kind != EventKind::PacketDelivered;
         ++id)
        if (in.trace.at(id).actor == arrival.actor && matches(in.trace.at(id))) return true;
    return false;
}

/// Of a PacketSent or PacketDelivered of a vote: its sender is not LOOKING, and names its leader.
bool isReplyWithLeader(const Event& vote);

/// The arrivals that made the servers of this step change their votes, reach a quorum, or join a leader.
std::vector<const Event*> decisiveVotes(const ViewInput& in);

/// What it offers as a candidate. A server that has decided may have taken over its leader's history since.
std::optional<VoteView> voteForItself(const ViewInput& in, const ServerView& server);

/// The running voter whose election the step is about; nullptr if there is no election. Never an observer.
const ServerView* featuredVoter(const ViewInput& in);
/// The running voters whose votes can reach it, directly or through others, and itself.
ServerIds votersInReach(const ViewInput& in, const ServerView& voter);
/// A leader that a quorum in its reach still follows; nullptr if there is none.
const ServerView* leaderToJoin(const ViewInput& in, const ServerView& voter);

struct CandidateRanking {
    std::vector<VoteView> votes;                   ///< the best first; by id while nothing is decided
    std::optional<VoteComparison::Field> decides;  ///< between the first two; none until a vote has changed
};
/// The servers of `group` that are in the voter's election, and all for whom they vote.
CandidateRanking rankCandidates(const ViewInput& in, const ServerView& voter, const ServerIds& group);

}  // namespace zab
