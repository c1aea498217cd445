// SPDX-License-Identifier: GPL-3.0-or-later
// The Sequence view: the present experiment as a labeled sequence diagram, with a lane in each row of the roster.
#pragma once

#include "ui/views/roster/roster.h"

namespace zab {

void drawSequence(Canvas& canvas, const ViewInput& in, const Roster& roster);

/// Whether the target is an arrow or a mark whose label says the same and leads to the same step.
bool repeatsSequenceLabel(const HitTarget& target);

}  // namespace zab
