// SPDX-License-Identifier: GPL-3.0-or-later
// The votes that one server has heard, and its count against the quorum.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// Of an event that fields::Vote fits.
VoteView voteOfEvent(const Event& e);

struct BallotBox {
    std::vector<HeardVote> votes;  ///< by sender
    ServerId choice;
    int count = 0;  ///< of the votes for its choice
    Round round = 0;
};

/// Of a LOOKING server. A server that has decided throws its box away, so that one is read from the trace; none if the
/// election was too long ago.
std::optional<BallotBox> ballotBoxOf(const ViewInput& in, const ServerView& server);

/// The vote of `from` in its candidate's color, or an empty slot. `isNew` makes it the focus.
void drawBallot(Canvas& canvas, const ViewInput& in, const ServerView& server, const BallotBox& box, ServerId from,
                const QRectF& cell, bool isNew = false);
/// Its candidate, and "has 2, needs 3".
void drawTally(Canvas& canvas, const ViewInput& in, const ServerView& server, const BallotBox& box, const QRectF& room);

}  // namespace zab
