// SPDX-License-Identifier: GPL-3.0-or-later
// The votes that one server has heard, and its count against the quorum.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// Returns the vote in an event that fields::Vote can read.
VoteView voteOfEvent(const Event& e);

struct BallotBox {
    std::vector<HeardVote> votes;  ///< by sender
    ServerId choice;
    int count = 0;  ///< The number of votes for `choice`.
    Round round = 0;
    bool isReported = false;  ///< Others say that `choice` already leads. That is not this server's own vote.
};

/// Returns the votes that the server has received. A server discards them when it decides, so they are then read from
/// the trace. Returns nothing if the election was too long ago.
std::optional<BallotBox> ballotBoxOf(const ViewInput& in, const ServerView& server);

/// The vote of `from` in its candidate's color, or an empty slot. `isNew` makes it the focus.
void drawBallot(Canvas& canvas, const ViewInput& in, const ServerView& server, const BallotBox& box, ServerId from,
                const QRectF& cell, bool isNew = false);
/// Draws the server's candidate and the count of its votes, such as "has 2, needs 3".
void drawTally(Canvas& canvas, const ViewInput& in, const ServerView& server, const BallotBox& box, const QRectF& room);

}  // namespace zab
