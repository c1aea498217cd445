// SPDX-License-Identifier: GPL-3.0-or-later
// The Overview view.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

void drawOverview(Canvas& canvas, const ViewInput& in, const QRectF& area);

}  // namespace zab
