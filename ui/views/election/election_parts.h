// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of the Election view, from left to right.
#pragma once

#include "ui/views/election/election_race.h"
#include "ui/views/roster/roster.h"

namespace zab {

/// A horizontal range that is the same in every row.
struct ElectionZone {
    double left = 0, width = 0;

    QRectF of(const QRectF& line) const { return {left, line.top(), width, line.height()}; }
    double right() const { return left + width; }
};

/// Draws each server's epoch, zxid and myid.
void drawVoteFields(Canvas& canvas, const ViewInput& in, const Roster& roster, const ElectionRace& race,
                    ElectionZone zone);
/// Draws the messages as arrows from the senders' rows on the left to the receivers' rows on the right.
void drawElectionMessages(Canvas& canvas, const ViewInput& in, const Roster& roster, const ElectionRace& race,
                          bool hasVotes, ElectionZone zone);

/// These two draw a server's progress in joining its leader: the new epoch, the synchronization, and serving.
void drawJoinHeads(Canvas& canvas, const ViewInput& in, const QRectF& line);
void drawJoinSteps(Canvas& canvas, const ViewInput& in, const ServerView& server, const QRectF& lane);

/// How much of the width of all three fields is needed for those that are shown.
double shareOfVoteFields(const ViewInput& in);

}  // namespace zab
