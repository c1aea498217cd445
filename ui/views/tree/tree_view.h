// SPDX-License-Identifier: GPL-3.0-or-later
// The Tree view: one server's znodes, the sessions that own them, and watches on their way through a client.
#pragma once

#include "ui/views/roster/roster.h"

namespace zab {

/// Keys of two things without shapes, whose bounds tell the mouse how far the tree can be panned.
inline constexpr QLatin1String kTreeWindowKey("tree window"), kTreeExtentKey("tree extent");
/// The paths of the button that unfolds or folds the threads of its client.
inline constexpr const char *kShowThreads = "show threads", *kHideThreads = "hide threads";

void drawTree(Canvas& canvas, const ViewInput& in, const Roster& roster);

}  // namespace zab
