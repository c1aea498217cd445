// SPDX-License-Identifier: GPL-3.0-or-later
// The Locks view.
#pragma once

#include "ui/views/roster/roster.h"

namespace zab {

/// The HitTarget::path of the button that opens the menu of the shown recipe.
inline constexpr const char* kRecipeMenu = "recipe menu";
/// While this key is in StageOptions::toggled, the view compares a lock's last handover with that of a herd.
inline constexpr const char* kHerdToggle = "herd";

void drawLocks(Canvas& canvas, const ViewInput& in, const Roster& roster);

}  // namespace zab
