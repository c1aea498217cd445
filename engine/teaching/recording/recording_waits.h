// SPDX-License-Identifier: GPL-3.0-or-later
// The time between two lines of a recorded lesson, said as a person would say it.
#pragma once

#include "engine/teaching/recording/recording.h"

namespace zab::recording {

/// Advances the lab, which must have no captions, to `moment`, and returns script lines that do exactly the same. The
/// lines wait for goals where possible, because goals still work with other delays, and then for a time. They count
/// events only between two inputs in the same microsecond. The clock ends between the last step and the next. The range
/// is played up to five times.
Slices<std::string> waitUntil(Lab& lab, const Moment& moment);

}  // namespace zab::recording
