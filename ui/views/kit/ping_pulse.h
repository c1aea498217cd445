// SPDX-License-Identifier: GPL-3.0-or-later
// A ping is in flight for a millisecond, too briefly to be seen. So once it has arrived, a dot repeats
// its trip: from the leader to the learner, and back.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

struct PingPulse {
    ServerId leader, learner;
    double progress = 0;  ///< It turns back at 0.5, and is home at 1.
};

/// Returns a pulse for each working link that has just carried a ping. There is none while other messages are in
/// flight, or in a paused picture, where it would pass for one of them.
std::vector<PingPulse> pingPulsesOf(const ViewInput& in);
/// Returns the place of the dot, given the way of each direction.
QPointF placeOfPing(const PingPulse& pulse, const QPolygonF& out, const QPolygonF& back);
/// Draws the pulse as a separate thing: a dot that is at most 0.8 em wide.
void drawPingPulse(Canvas& canvas, const PingPulse& pulse, QPointF center);

}  // namespace zab
