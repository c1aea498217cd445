// SPDX-License-Identifier: GPL-3.0-or-later
// Bringing a run to a place where it has been before, perhaps in another program.
#pragma once

#include "engine/runs/document/branch_info.h"

#include <functional>

namespace zab {

struct PlayedRun;

RunPlace placeOf(const PlayedRun& run);

/// Back, or on by its script and beyond that. What fails on the way is passed over, and a run that goes another way now
/// stops at that time. `givesUp` is asked at every step; yes leaves the run where it is, and the result is false.
bool goTo(PlayedRun& run, RunPlace place, const std::function<bool()>& givesUp = {});

/// The same to right behind that step, whenever it is made.
bool goToStep(PlayedRun& run, std::int64_t step, const std::function<bool()>& givesUp = {});

}  // namespace zab
