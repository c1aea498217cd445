// SPDX-License-Identifier: GPL-3.0-or-later
// The two directions of the connection between the leader and one learner.
#pragma once

#include "ui/views/kit/ping_pulse.h"

namespace zab {

/// The FIFO queue, and below it what comes back. `area` reaches from the leader's panel to the learner's card.
void drawQueues(Canvas& canvas, const ViewInput& in, const ServerView& leader, const ServerView& learner,
                const std::vector<PingPulse>& pulses, const QRectF& area);

}  // namespace zab
