// SPDX-License-Identifier: GPL-3.0-or-later
// The numbered steps of a question, as a list beside the picture that follows the run.
#pragma once

#include "ui/views/kit/canvas.h"
#include "ui/views/kit/view_input.h"

namespace zab {

/// Draws the steps from their question to its answer, if it has any. Returns what is left of `area`.
QRectF drawQuestionSteps(Canvas& canvas, const ViewInput& in, const QRectF& area);

}  // namespace zab
