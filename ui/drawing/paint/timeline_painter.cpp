// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/paint/timeline_painter.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace zab {
namespace {

constexpr double kMostWidePixels = 12'000, kMostSmoothPixels = 25'000;

bool isPlainLine(const Shape& shape) {
    return shape.kind == ShapeKind::Polyline && shape.points.size() == 2 && shape.strokeWidth <= 2 &&
           shape.dash.isEmpty();
}

/// Close in, a line crosses the whole picture in a few rows of pixels, and filling those is far quicker than a pen.
/// False for a steeper one.
bool paintAsRows(QPainter& painter, QPointF a, QPointF b, const QColor& color) {
    if (a.y() > b.y()) std::swap(a, b);
    if (std::abs(b.x() - a.x()) <= 16 * (b.y() - a.y())) return false;
    int x = qRound(a.x());
    for (int y = static_cast<int>(a.y()); y <= b.y(); ++y) {
        const int next = qRound(y + 1 > b.y() ? b.x() : std::lerp(a.x(), b.x(), (y + 1 - a.y()) / (b.y() - a.y())));
        painter.fillRect(std::min(x, next), y, std::abs(next - x), 1, color);
        x = next;
    }
    return true;
}

}  // namespace

void paintTimeline(QPainter& painter, StagePainter& shapes, const StageScene& scene) {
    double length = 0;
    for (const ShapeGroup& group : scene.things)
        if (group.target.kind == HitKind::Packet) length += std::max(group.bounds.width(), group.bounds.height());
    for (const ShapeGroup& group : scene.things) {
        for (const Shape& shape : group.shapes) {
            const bool thin = length > kMostWidePixels && isPlainLine(shape),
                       smooth = !thin || length <= kMostSmoothPixels;
            if (painter.testRenderHint(QPainter::Antialiasing) != smooth)
                painter.setRenderHint(QPainter::Antialiasing, smooth);
            if (shape.kind == ShapeKind::Rect && shape.radius == 0 && !shape.stroke.isValid()) {
                painter.fillRect(shape.rect.toRect(),
                                 shape.fill);  // bands, bars and surfaces lie on whole pixels, and need no path
            } else if (!thin) {
                shapes.paint(painter, shape);
            } else if (smooth || !paintAsRows(painter, shape.points[0], shape.points[1], shape.stroke)) {
                painter.setPen(QPen(shape.stroke, 0));
                painter.drawLine(shape.points[0], shape.points[1]);
            }
        }
    }
}

}  // namespace zab
