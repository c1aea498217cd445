// SPDX-License-Identifier: GPL-3.0-or-later
// Recomputes the samples of the live plots for a part of the run that was skipped.
#pragma once

#include "engine/simulator/lab/lab.h"

namespace zab {

/// Returns samples for the last `length` of virtual time, oldest first and ending with the present. It replays at most
/// 100,000 steps on a copy, so under heavy load the samples cover less time.
std::vector<PlotSample> plotHistory(const Lab& lab, SimTime length);

}  // namespace zab
