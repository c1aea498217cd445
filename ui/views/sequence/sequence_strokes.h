// SPDX-License-Identifier: GPL-3.0-or-later
// The lanes and arrows of the Sequence view, and the key that explains them in a file.
#pragma once

#include "ui/views/kit/canvas.h"
#include "ui/views/sequence/sequence_story.h"

namespace zab {

void drawSequenceBand(Canvas& canvas, const LaneBand& band, double left, double right, double y);
void drawSequenceArrow(Canvas& canvas, const QLineF& line, SequenceArrow::Fate fate, const QColor& color);

/// Returns the legend for a view of `viewSize`. It is as wide as the view, and explains only what occurs in the
/// experiment.
StageScene sequenceKeyOf(const ViewInput& in, const Theme& theme, QSizeF viewSize);

}  // namespace zab
