// SPDX-License-Identifier: GPL-3.0-or-later
// What a lesson's caption points at in the picture.
#pragma once

#include "engine/teaching/questions/evidence.h"

namespace zab {

struct PlayedRun;

/// Returns the spots of the `because` line of the caption at which the run rests. An answer has its Evidence instead.
std::vector<Evidence::Spot> highlightsOfCaption(const PlayedRun& run);

}  // namespace zab
