// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of the Writes view.
#pragma once

#include "ui/views/kit/parts.h"
#include "ui/views/roster/roster.h"

namespace zab {

/// Draws the newest entries within the first `width` of each lane. A zxid has the same column for all servers.
void drawRecentEntries(Canvas& canvas, const ViewInput& in, const Roster& roster, const ServerView* leader,
                       double width);

/// The learner is at the left end of `area`, and the leader at the right end.
void drawQueues(Canvas& canvas, const ViewInput& in, const ServerView& leader, const ServerView& learner,
                const QRectF& area);

/// An arm in the leader's own row reaches from the panel to `armLeft`. Servers in `skipped` get no lamps.
void drawLeaderPanel(Canvas& canvas, const ViewInput& in, const Roster& roster, const ServerView* leader,
                     const QRectF& panel, double armLeft, const std::vector<ServerId>& skipped);
/// Explains the two kinds of checks at the right end of `line`, or only the gray dot if room is short.
void drawAckLegend(Canvas& canvas, const QRectF& line);

}  // namespace zab
