// SPDX-License-Identifier: GPL-3.0-or-later
// The mark in the bottom left corner that says whether time runs. A class may see the picture without the Play button.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// Returns the room that the mark wants at the left end of the last line, or 0 if the picture has none.
double timeMarkWidth(const Canvas& canvas, const ViewInput& in);
/// Adds the mark with the longest words that cover nothing. `overlay` is a blank canvas with the scale of `scene`.
void addTimeMark(StageScene& scene, Canvas& overlay, const ViewInput& in);
bool isTimeMark(const ShapeGroup& thing);

}  // namespace zab
