// SPDX-License-Identifier: GPL-3.0-or-later
// What one release costs with the other kind of lock, counted in a small run of its own.
#pragma once

#include "engine/simulator/lab/recipe_view.h"

namespace zab {

/// The run of a herd takes quadratic time, and has to fit into a frame.
inline constexpr int kMostWaitingInTrial = 12;

/// Plays a run in which that many clients (at most kMostWaitingInTrial) wait for a lock and the holder releases it.
/// Each run is played once, and its result is kept. Any thread may call this.
RecipeHandover handoverInTrial(bool isNaive, int waiting);

}  // namespace zab
