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

/// Returns the comparison of the last step, or the one that decided a question. For real logs, returns the newest
/// comparison of this election.
std::optional<VoteComparison> shownComparison(const ViewInput& in);

bool isVoteArrival(const Event& e);
bool isLookingVoter(const ServerView& server);
/// The arrival of the vote that the step just taken has handled; nullptr if there is none.
const Event* handledVote(const ViewInput& in);

/// Whether any event that the vote's arrival caused at its receiver satisfies `matches`.
template <class Predicate>
bool anyEffectOf(const ViewInput& in, const Event& arrival, Predicate matches) {
    for (EventId id = arrival.id + 1; id < in.trace.size() && in.trace.at(id).time == arrival.time &&
                                      in.trace.at(id).kind != EventKind::PacketDelivered;
         ++id)
        if (in.trace.at(id).actor == arrival.actor && matches(in.trace.at(id))) return true;
    return false;
}
bool voteLedTo(const ViewInput& in, const Event& arrival, RuleId rule);

/// Whether the vote comes from a server that is not LOOKING and names its leader. `vote` is a PacketSent or
/// PacketDelivered event.
bool isReplyWithLeader(const Event& vote);

/// The arrivals that made the servers of this step change their votes, reach a quorum, or join a leader.
std::vector<const Event*> decisiveVotes(const ViewInput& in);

/// Returns the vote that the server casts for itself. This can differ from its current history, because a server that
/// has decided may since have adopted its leader's.
std::optional<VoteView> voteForItself(const ViewInput& in, const ServerView& server);
/// Returns the vote with which the server began its latest election.
std::optional<VoteView> firstVoteOf(const ViewInput& in, ServerId server);

/// At a result, returns the event with which the last actions gave the ensemble its leader. Otherwise, returns nullptr.
const Event* termOfResult(const ViewInput& in);
/// The running voter whose election the step is about; nullptr if there is no election. Never an observer.
const ServerView* featuredVoter(const ViewInput& in);
/// Returns `voter` and the running voters whose votes can reach it, directly or through others.
ServerIds votersInReach(const ViewInput& in, const ServerView& voter);
/// Returns a leader that a quorum within the voter's reach still follows, or nullptr if there is none.
const ServerView* leaderToJoin(const ViewInput& in, const ServerView& voter);

struct CandidateRanking {
    /// The best vote comes first. Until something is decided, the votes are sorted by id.
    std::vector<VoteView> votes;
    /// The field that separates the first two votes. It is empty until a vote has changed.
    std::optional<VoteComparison::Field> decides;
};
/// Ranks the servers of `group` that take part in the voter's election, and every candidate that they vote for.
CandidateRanking rankCandidates(const ViewInput& in, const ServerView& voter, const ServerIds& group);

}  // namespace zab
