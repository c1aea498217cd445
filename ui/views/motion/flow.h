// SPDX-License-Identifier: GPL-3.0-or-later
// While time flows, as it does in a timeout, each frame has a new scene, and no step has a motion of its own.
#pragma once

#include "ui/drawing/scene/shapes.h"

namespace zab {

/// Returns `goal` with each thing moved only `share` of the way from its place in `shown`. New things fade in. A
/// message is where its view puts it, because that place already follows the time.
StageScene sceneNearer(const StageScene& shown, StageScene goal, double share);

}  // namespace zab
