// SPDX-License-Identifier: GPL-3.0-or-later
// Paints the shapes of the timeline within a frame, however long its lines are.
#pragma once

#include "ui/drawing/paint/stage_painter.h"

namespace zab {

/// A line costs by its length: where all together are long they become thin, and then lose their smoothing. One that is
/// lit never does.
void paintTimeline(QPainter& painter, StagePainter& shapes, const StageScene& scene);

}  // namespace zab
