// SPDX-License-Identifier: GPL-3.0-or-later
// The Sequence view with its servers folded into one line: a bar for each call, and whether they are linearizable.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

void drawHistory(Canvas& canvas, const ViewInput& in, const QRectF& area);

}  // namespace zab
