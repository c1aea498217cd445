// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/scene/shape_builder.h"

#include "ui/drawing/scene/text_fit.h"

#include <algorithm>
#include <cmath>

namespace zab {

namespace {
constexpr int kLeastPixels = 7;   // below this nobody reads it

/// Most things have two or three shapes: room for them is asked for once.
Shape& addShape(ShapeGroup& g, ShapeKind kind) {
    if (g.shapes.empty()) g.shapes.reserve(3);
    Shape& shape = g.shapes.emplace_back();
    shape.kind = kind;
    return shape;
}

}  // namespace

int ShapeBuilder::pixels(FontRole role) const {
    return std::max({kLeastPixels, least(), static_cast<int>(std::lround(m_theme.fontPixels(role) * m_scale))});
}

Shape& ShapeBuilder::rect(ShapeGroup& g, const QRectF& r, double radius, const QColor& fill, const QColor& stroke, double width) const {
    Shape& shape = addShape(g, ShapeKind::Rect);
    shape.rect = r;
    shape.radius = radius;
    shape.fill = fill;
    shape.stroke = stroke;
    shape.strokeWidth = width;
    return shape;
}

Shape& ShapeBuilder::ellipse(ShapeGroup& g, const QRectF& r, const QColor& fill, const QColor& stroke, double width) const {
    Shape& shape = rect(g, r, 0, fill, stroke, width);
    shape.kind = ShapeKind::Ellipse;
    return shape;
}

Shape& ShapeBuilder::line(ShapeGroup& g, const QPolygonF& points, const QColor& stroke, double width, const QVector<qreal>& dash) const {
    Shape& shape = addShape(g, ShapeKind::Polyline);
    shape.points = points;
    shape.stroke = stroke;
    shape.strokeWidth = width;
    shape.dash = dash;
    return shape;
}

Shape& ShapeBuilder::icon(ShapeGroup& g, const QRectF& r, const QString& name, const QColor& color) const {
    Shape& shape = addShape(g, ShapeKind::Icon);
    shape.rect = r;
    shape.text = name;
    shape.color = color;
    return shape;
}

double ShapeBuilder::label(ShapeGroup& g, const QRectF& box, const QString& text, const TextStyle& style) const {
    return labelAt(g, box, text, style, pixels(style.role));
}

double ShapeBuilder::labelAt(ShapeGroup& g, const QRectF& box, const QString& text, const TextStyle& style, int pixels) const {
    if (text.isEmpty() || box.width() < 3) return 0;
    const int smallest = style.important ? kLeastPixels : std::max(kLeastPixels, static_cast<int>(pixels * 0.78));
    const FittedText fitted = fitText(style.role, std::max(pixels, least()), std::max(std::min(smallest, pixels), least()), text, box.width());
    if (least() > 0 && !style.important && (fitted.elided || box.height() < least() * 0.95)) return 0;
    if (fitted.text.isEmpty() || (fitted.elided && fitted.text.size() < 2)) return 0;
    Shape& shape = addShape(g, ShapeKind::Label);
    shape.rect = box;
    shape.text = fitted.text;
    shape.font = style.role;
    shape.fontPixels = fitted.pixels;
    shape.align = style.align;
    shape.color = style.color;
    shape.on = style.on;
    shape.elided = fitted.elided;
    shape.important = style.important;
    return textWidth(style.role, fitted.pixels, fitted.text);
}

}  // namespace zab
