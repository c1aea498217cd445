// SPDX-License-Identifier: GPL-3.0-or-later
// The end of each server's log, as the Writes view shows it.
#pragma once

#include "ui/views/roster/roster.h"

namespace zab {

/// Draws the newest entries within the first `width` of each lane. A zxid has the same column for all servers.
void drawRecentEntries(Canvas& canvas, const ViewInput& in, const Roster& roster, const ServerView* leader,
                       double width);

}  // namespace zab
