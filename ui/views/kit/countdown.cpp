// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/countdown.h"

#include <algorithm>

namespace zab {

void drawCountdown(Canvas& canvas, const QRectF& room, std::initializer_list<QString> wordings, double shareLeft,
                   Ink ink) {
    constexpr double kShortestBar = 1.5;
    const double thickness = std::min(0.45, room.height());
    const bool isStacked = room.height() >= kCountdownHeight - 0.01;
    const QRectF line = isStacked ? QRectF(room.topLeft(), QSizeF(room.width(), 1.3)) : room;
    const bool isRoomy = isStacked && canvas.widthOf(*wordings.begin()) <= room.width();
    const double used = canvas.text(line, wordings, {isRoomy ? TextSize::Body : TextSize::Small});
    QRectF bar(room.left(), isStacked ? room.top() + kCountdownHeight - thickness : room.center().y() - thickness / 2,
               room.width(), thickness);
    if (!isStacked && used > 0) bar.setLeft(room.left() + used + 0.5);
    if (bar.width() < kShortestBar) return;
    canvas.box(bar, {canvas.color(Ink::Surface), canvas.color(Ink::Line), {}}, Edge::Thin, thickness / 2);
    bar.setWidth(bar.width() * std::clamp(shareLeft, 0.0, 1.0));
    canvas.box(bar, {canvas.color(ink), {}, {}}, Edge::Thin, thickness / 2);
}

}  // namespace zab
