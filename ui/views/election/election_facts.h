// SPDX-License-Identifier: GPL-3.0-or-later
// What the Election view shows, gathered from the engine's state and the trace.
#pragma once

#include "ui/views/kit/view_input.h"

namespace zab {

/// One call of totalOrderPredicate.
struct VoteComparison {
    enum class Field : std::uint8_t {
        Epoch,
        Zxid,
        MyId,
        None,  ///< the votes agree
    };
    EventId event = kNoEvent;
    ServerId server, sender;
    VoteView own, received;
    Field decides = Field::None;
    bool receivedWins = false;
};

/// The comparison of the step just taken, or else the last one of this election that had a winner.
std::optional<VoteComparison> shownComparison(const ViewInput& in);

/// The arrival of the vote that the step just taken has handled; nullptr if there is none.
const Event* handledVote(const ViewInput& in);

struct BallotBox {
    std::vector<HeardVote> votes;  ///< by sender
    ServerId choice;
    int count = 0;  ///< of the votes for its choice
};

/// Of a LOOKING server. A server that has decided throws its box away, so that one is read from the trace; none if the
/// election was too long ago.
std::optional<BallotBox> ballotBoxOf(const ViewInput& in, const ServerView& server);

}  // namespace zab
