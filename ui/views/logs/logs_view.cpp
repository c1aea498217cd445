// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/logs/logs_view.h"

namespace zab {

void drawLogs(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    drawServerStrip(canvas, in, lineOf(area, 0, kHeadingHeight));
}

}  // namespace zab
