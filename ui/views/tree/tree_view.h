// SPDX-License-Identifier: GPL-3.0-or-later
// The Tree view.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

void drawTree(Canvas& canvas, const ViewInput& in, const QRectF& area);

}  // namespace zab
