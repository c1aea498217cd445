// SPDX-License-Identifier: GPL-3.0-or-later
// The numbers of the live plots for a stretch that was jumped over.
#pragma once

#include "engine/simulator/lab/lab.h"

namespace zab {

/// Of the last `length` of virtual time, oldest first, the present last. Plays a copy again: at most 100,000 steps, so
/// under heavy load it begins later.
std::vector<PlotSample> plotHistory(const Lab& lab, SimTime length);

}  // namespace zab
