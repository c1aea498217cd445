// SPDX-License-Identifier: GPL-3.0-or-later
// The end of each server's log, as the Writes view shows it.
#pragma once

#include "ui/views/roster/roster.h"

namespace zab {

/// In the same columns for all servers, within the first `width` of each lane.
void drawRecentEntries(Canvas& canvas, const ViewInput& in, const Roster& roster, const ServerView* leader,
                       double width);

}  // namespace zab
