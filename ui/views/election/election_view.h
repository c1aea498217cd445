// SPDX-License-Identifier: GPL-3.0-or-later
// The Election view. Each row shows a server's epoch, zxid and myid, its messages, and whom it votes for now.
#pragma once

#include "ui/views/roster/roster.h"

namespace zab {

void drawElection(Canvas& canvas, const ViewInput& in, const Roster& roster);

}  // namespace zab
