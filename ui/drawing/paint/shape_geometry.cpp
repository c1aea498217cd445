// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/paint/shape_geometry.h"

#include "ui/drawing/scene/text_fit.h"

#include <QFontMetricsF>

#include <algorithm>

namespace zab {
namespace {

bool isInsideOf(const Shape& shape, QPointF p) {
    const QRectF r = shape.rect.adjusted(1, 1, -1, -1);
    if (!r.contains(p)) return false;
    const double radius = std::min({shape.radius, r.width() / 2, r.height() / 2});
    const double x = std::max({0.0, r.left() + radius - p.x(), p.x() - r.right() + radius});
    const double y = std::max({0.0, r.top() + radius - p.y(), p.y() - r.bottom() + radius});
    return x * x + y * y <= radius * radius + 0.01;
}

}  // namespace

QList<QLineF> hatchLines(const Shape& rect) {
    const QRectF& r = rect.rect;
    QList<QLineF> lines;
    for (int i = 0; i * rect.hatchStep < r.width() + r.height(); ++i) {
        const double x = r.left() - r.height() + i * rect.hatchStep, from = std::max(0.0, r.left() - x),
                     to = std::min(r.height(), r.right() - x);
        QPointF a(x + from, r.bottom() - from), b(x + to, r.bottom() - to);
        const QPointF step(0.5, -0.5);
        while (a.x() < b.x() && !isInsideOf(rect, a)) a += step;
        while (a.x() < b.x() && !isInsideOf(rect, b)) b -= step;
        if (b.x() - a.x() > 1) lines << QLineF(a, b);
    }
    return lines;
}

double hatchWidth(const Shape& rect) { return std::max(1.0, rect.hatchStep * 0.34); }

QFont fontOf(const Shape& label) {
    static const Theme theme = Theme::light();  // fonts are the same in every theme
    return theme.font(label.font, static_cast<int>(label.fontPixels) / theme.fontPixels(label.font));
}

QLineF baselineOf(const Shape& label) {
    const QFontMetricsF metrics(fontOf(label));
    const QRectF& r = label.rect;
    const double width = textWidth(label.font, static_cast<int>(label.fontPixels), label.text);
    double x = r.left(), y = r.top();
    if (label.align & Qt::AlignRight) x = r.right() - width;
    else if (label.align & Qt::AlignHCenter) x = r.center().x() - width / 2;
    if (label.align & Qt::AlignBottom) y = r.bottom() - metrics.height();
    else if (!(label.align & Qt::AlignTop)) y = r.center().y() - metrics.height() / 2;
    return {x, y + metrics.ascent(), x + width, y + metrics.ascent()};
}

}  // namespace zab
