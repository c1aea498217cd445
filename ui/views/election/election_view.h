// SPDX-License-Identifier: GPL-3.0-or-later
// The Election view. A row tells what its server has, what it has sent and received, and whom it votes for now.
#pragma once

#include "ui/views/roster/roster.h"

namespace zab {

void drawElection(Canvas& canvas, const ViewInput& in, const Roster& roster);

}  // namespace zab
