// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/cap/cap_view.h"

namespace zab {

void drawCap(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    drawServerStrip(canvas, in, lineOf(area, 0, kHeadingHeight));
}

}  // namespace zab
