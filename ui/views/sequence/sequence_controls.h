// SPDX-License-Identifier: GPL-3.0-or-later
// The buttons that the Sequence view has in both its forms: with a lane for each server, and with the servers folded.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

inline constexpr double kScrollButtonsWidth = 4.3;

/// Draws the button at the right end of `line`. It lets the view begin at that event.
void drawScrollButton(Canvas& canvas, const QRectF& line, bool isLater, EventId event, bool isUrged);
/// Draws the button that leads to the other form at the right end of `line`, if there is room. Returns its width.
double drawFoldButton(Canvas& canvas, const ViewInput& in, const QRectF& line, ViewKind other);

/// A file cannot be scrolled, so it is drawn smaller if its scene has this mark.
void markAsCutOff(Canvas& canvas);
bool isSequenceCutOff(const StageScene& scene);

}  // namespace zab
