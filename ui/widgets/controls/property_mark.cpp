// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/controls/property_mark.h"

#include <QPainter>

namespace zab {

void paintPropertyMark(QPainter& painter, const QRectF& box, bool holds, const Theme& theme) {
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    const double r = std::min(box.width(), box.height()) / 2;
    const QPointF c = box.center();
    const auto at = [&](double x, double y) { return c + QPointF(x * r, y * r); };
    painter.setBrush(theme.color(holds ? Ink::Leading : Ink::Down));
    if (holds) painter.drawEllipse(c, r * 0.86, r * 0.86);
    else painter.drawPolygon(QPolygonF{at(0, -1.1), at(1.1, 0), at(0, 1.1), at(-1.1, 0)});
    painter.setPen(QPen(theme.color(holds ? Ink::OnLeading : Ink::OnDown), std::max(1.3, r * 0.22), Qt::SolidLine,
                        Qt::RoundCap, Qt::RoundJoin));
    if (holds) painter.drawPolyline(QPolygonF{at(-0.38, 0.04), at(-0.1, 0.32), at(0.42, -0.32)});
    else painter.drawLines({QLineF(at(-0.34, -0.34), at(0.34, 0.34)), QLineF(at(-0.34, 0.34), at(0.34, -0.34))});
    painter.restore();
}

}  // namespace zab
