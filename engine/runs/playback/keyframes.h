// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the moments within a step, by replaying it on a copy of the run.
#pragma once

#include "engine/simulator/lab/keyframe.h"

#include <vector>

namespace zab {

class Lab;

inline constexpr std::size_t kMostKeyframes = 24;

/// Returns the values of Lab::step() after which something has happened, from the event `first` up to the present step.
/// Of too many, it returns a choice in which the last messages are each in flight once.
std::vector<std::int64_t> keyframeSteps(const Lab& lab, EventId first);
/// The run was at `step` and had `events` events, which may be before or after its present place.
std::vector<Keyframe> keyframesSince(const Lab& lab, std::int64_t step, EventId events);

}  // namespace zab
