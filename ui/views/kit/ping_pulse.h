// SPDX-License-Identifier: GPL-3.0-or-later
// A ping is in flight for a millisecond, too briefly to be seen. So its link pulses once it has arrived.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

struct PingPulse {
    ServerId a, b;     ///< a < b
    double faded = 0;  ///< from 0 to 1
};

/// Returns a pulse for each working link that has just carried a ping, or none while other messages are in flight.
std::vector<PingPulse> pingPulsesOf(const ViewInput& in);
/// Draws the pulse as a separate thing: a dot that is at most 0.8 em wide.
void drawPingPulse(Canvas& canvas, const PingPulse& pulse, QPointF center);

}  // namespace zab
