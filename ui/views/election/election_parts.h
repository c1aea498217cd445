// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of the Election view: those of its rows from left to right, and then its controls.
#pragma once

#include "ui/views/election/election_race.h"
#include "ui/views/kit/parts.h"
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
void drawJoinHeads(Canvas& canvas, const ViewInput& in, const QRectF& heads);
void drawJoinSteps(Canvas& canvas, const ViewInput& in, const ServerView& server, const QRectF& lane);

/// How much of the width of all three fields is needed for those that are shown.
double shareOfVoteFields(const ViewInput& in);

void drawElectionStrip(Canvas& canvas, const ViewInput& in, const QRectF& line);
/// Draws the step size switch at the right end of `line`, if it fits, and returns its width. Only a simulated run in
/// the window has this switch.
double drawStepBySwitch(Canvas& canvas, const ViewInput& in, const QRectF& line);
/// Draws ZAB's four phases, which a lesson can show instead of the strip's steps.
void drawPhaseStrip(Canvas& canvas, const ViewInput& in, const QRectF& line);

}  // namespace zab
