// SPDX-License-Identifier: GPL-3.0-or-later
// Rings that any view gets around its things: selection, the evidence for an answer, what an explanation names, and
// differences between branches.
#pragma once

#include "ui/views/kit/view_input.h"

namespace zab {

void addMarks(StageScene& scene, const ViewInput& in, const Theme& theme);
/// A lost packet leaves nothing to draw, so the step of an injected fault gets a label at its client.
void addFaultMark(StageScene& scene, const ViewInput& in, const Theme& theme);
/// Draws the sign on an item that differs in the other branch. Lengths are in pixels.
void drawDifferenceSign(ShapeGroup& thing, QPointF center, double radius, const Theme& theme);

}  // namespace zab
