// SPDX-License-Identifier: GPL-3.0-or-later
// The leader's count of ACKs for each proposal.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

void drawAckCounters(Canvas& canvas, const ViewInput& in, const ServerView& leader, const QRectF& area);
/// Explains the two checks from the left end of `line`, and returns the x at which it ends.
double drawAckLegend(Canvas& canvas, const QRectF& line);

}  // namespace zab
