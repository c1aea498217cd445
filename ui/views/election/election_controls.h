// SPDX-License-Identifier: GPL-3.0-or-later
// The strip of an election's stages, and the switch for the size of its steps.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

void drawElectionStrip(Canvas& canvas, const ViewInput& in, const QRectF& line);
/// Draws the step size switch at the right end of `line`, if it fits, and returns its width. Only a simulated run in
/// the window has this switch.
double drawStepBySwitch(Canvas& canvas, const ViewInput& in, const QRectF& line);
/// Draws ZAB's four phases, which a lesson can show instead of the strip's steps.
void drawPhaseStrip(Canvas& canvas, const ViewInput& in, const QRectF& line);

}  // namespace zab
