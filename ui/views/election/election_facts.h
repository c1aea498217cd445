// SPDX-License-Identifier: GPL-3.0-or-later
// What the Election view shows, gathered from the engine's state and the trace.
#pragma once

#include "ui/views/kit/ballot_box.h"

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

/// The comparison of the step just taken, or the one that decided a question. Otherwise the one of this election that
/// best explains the vote of the server that the step is about.
std::optional<VoteComparison> shownComparison(const ViewInput& in);

/// The arrival of the vote that the step just taken has handled; nullptr if there is none.
const Event* handledVote(const ViewInput& in);

/// Among the events that the receiver of this vote has had since.
template <class Predicate>
bool anyEffectOf(const ViewInput& in, const Event& arrival, Predicate matches) {
    for (EventId id = arrival.id + 1; id < in.trace.size(); ++id)
        if (in.trace.at(id).actor == arrival.actor && matches(in.trace.at(id))) return true;
    return false;
}

/// Of a PacketSent or PacketDelivered of a vote: its sender is not LOOKING, and names its leader.
bool isReplyWithLeader(const Event& vote);

/// The leader, if it had its quorum before the newest server started to look for one, and still has it; else nullptr.
const ServerView* leaderBeforeNewcomer(const ViewInput& in);

}  // namespace zab
