// SPDX-License-Identifier: GPL-3.0-or-later
// The Locks view.
#pragma once

#include "ui/views/roster/roster.h"

namespace zab {

/// The path of its button for what can be done with the shown recipe.
inline constexpr const char* kRecipeMenu = "recipe menu";
/// In StageOptions::toggled, it compares the last handover of a lock with that of a herd.
inline constexpr const char* kHerdToggle = "herd";

void drawLocks(Canvas& canvas, const ViewInput& in, const Roster& roster);

}  // namespace zab
