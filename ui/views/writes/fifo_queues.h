// SPDX-License-Identifier: GPL-3.0-or-later
// Draws a leader's connection to one learner: the FIFO queue to the learner, and the messages coming back.
#pragma once

#include "ui/views/kit/parts.h"
#include "ui/views/kit/ping_pulse.h"

namespace zab {

/// The learner is at the left end of `area`, and the leader at the right end.
void drawQueues(Canvas& canvas, const ViewInput& in, const ServerView& leader, const ServerView& learner,
                const std::vector<PingPulse>& pulses, const QRectF& area);

}  // namespace zab
