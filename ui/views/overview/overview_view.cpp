// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/overview/overview_view.h"

namespace zab {

void drawOverview(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    drawServerStrip(canvas, in, lineOf(area, 0, kHeadingHeight));
}

}  // namespace zab
