// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of the Election view, from left to right.
#pragma once

#include "ui/views/election/election_race.h"
#include "ui/views/roster/roster.h"

namespace zab {

/// A stretch of every row.
struct ElectionZone {
    double left = 0, width = 0;

    QRectF of(const QRectF& line) const { return {left, line.top(), width, line.height()}; }
    double right() const { return left + width; }
};

/// What each server has: its epoch, zxid and myid.
void drawVoteFields(Canvas& canvas, const ViewInput& in, const Roster& roster, const ElectionRace& race,
                    ElectionZone zone);
/// What it has sent, as arrows from its row on the left to its receivers' rows on the right.
void drawElectionMessages(Canvas& canvas, const ViewInput& in, const Roster& roster, const ElectionRace& race,
                          bool hasVotes, ElectionZone zone);

/// How far it has come with its leader: the new epoch, the synchronization, and serving.
void drawJoinHeads(Canvas& canvas, const QRectF& line);
void drawJoinSteps(Canvas& canvas, const ViewInput& in, const ServerView& server, const QRectF& lane);

}  // namespace zab
