// SPDX-License-Identifier: GPL-3.0-or-later
// The Cap view.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

void drawCap(Canvas& canvas, const ViewInput& in, const QRectF& area);

}  // namespace zab
