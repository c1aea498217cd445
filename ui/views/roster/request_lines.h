// SPDX-License-Identifier: GPL-3.0-or-later
// To the right of a client: its last call, how far that has come, and its packets in flight.
#pragma once

#include "ui/views/roster/roster.h"

namespace zab {

/// The lines end at `right`.
void drawRequestLines(Canvas& canvas, const ViewInput& in, const Roster& roster, double right);

}  // namespace zab
