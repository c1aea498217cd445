// SPDX-License-Identifier: GPL-3.0-or-later
// The one animation of all views. It matches the things of two scenes by their keys, so no view has animation code.
#pragma once

#include "ui/drawing/scene/shapes.h"

namespace zab {

/// The picture at `time`, from 0 (`before`) to 1 (`after`). Things glide to their new places, messages travel, and
/// other things fade in or out. Words change when the messages have landed. To step back, let `time` run from 1 to 0.
StageScene sceneBetween(const StageScene& before, const StageScene& after, double time);

/// Returns `goal` with each thing moved only `share` of the way from its place in `shown`. New things come from their
/// senders, or fade in.
StageScene sceneNearer(const StageScene& shown, StageScene goal, double share);

}  // namespace zab
