// SPDX-License-Identifier: GPL-3.0-or-later
// A leader's panel in the Writes view: a column for each write, in which every ACK lands in its sender's row.
#pragma once

#include "ui/views/roster/roster.h"

namespace zab {

/// An arm in the leader's own row reaches from the panel to `armLeft`. Servers in `skipped` get no lamps.
void drawLeaderPanel(Canvas& canvas, const ViewInput& in, const Roster& roster, const ServerView* leader,
                     const QRectF& panel, double armLeft, const std::vector<ServerId>& skipped);
/// Explains the two kinds of checks from the left end of `line`. Returns the x after it.
double drawAckLegend(Canvas& canvas, const QRectF& line);

}  // namespace zab
