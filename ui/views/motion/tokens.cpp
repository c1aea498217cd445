// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/motion/tokens.h"

#include "ui/views/motion/flight.h"

#include <algorithm>

namespace zab {
namespace {

ShapeGroup boxToken(const QRectF& rect, double radius, const QColor& fill, const QColor& stroke) {
    ShapeGroup token;
    token.bounds = rect;
    Shape& box = token.shapes.emplace_back();
    box.rect = rect;
    box.radius = radius;
    box.fill = fill;
    box.stroke = stroke;
    return token;
}

/// A card's own color says little, so a solid shape on it comes first.
const Shape& mostColoredShapeOf(const ShapeGroup& thing) {
    const auto isSolid = [](const Shape& shape) { return shape.fill.isValid() && shape.fill == shape.stroke; };
    const auto solid = std::ranges::find_if(thing.shapes, isSolid);
    return solid == thing.shapes.end() ? thing.shapes.front() : *solid;
}

ShapeGroup copyToken(const ShapeGroup& model, QPointF from, QPointF to) {
    ShapeGroup copy;
    copy.bounds = bodyOf(model);
    copy.shapes = model.shapes;
    copy.route = {from, to};
    return copy;
}

ShapeGroup dotToken(const ShapeGroup& origin, const QRectF& to, double em) {
    const Shape& model = mostColoredShapeOf(origin);
    const double side = 0.8 * em;
    ShapeGroup dot =
        boxToken({0, 0, side, side}, side / 2, model.stroke.isValid() ? model.stroke : model.fill, model.stroke);
    const QPointF start(bodyOf(origin).center().x(), bodyOf(origin).bottom());
    dot.route = {start, {std::clamp(start.x(), to.left(), to.right()), start.y()}};
    return dot;
}

ShapeGroup iconToken(const char* name, const QRectF& from, const ShapeGroup& result, double em) {
    const Shape& model = mostColoredShapeOf(result);
    ShapeGroup token = boxToken({0, 0, 2 * em, 2 * em}, em, model.fill, model.stroke);
    Shape& icon = token.shapes.emplace_back();
    icon.kind = ShapeKind::Icon;
    icon.rect = token.bounds - QMarginsF(1, 1, 1, 1) * (0.3 * em);
    icon.text = QLatin1String(name);
    icon.color = model.color;
    token.route = {from.center(), bodyOf(result).center()};
    return token;
}

}  // namespace

ShapeGroup tokenOf(const Handover& handover, const ShapeGroup& origin, const ShapeGroup& result, double em) {
    const QPointF from = bodyOf(origin).center(), to = bodyOf(result).center();
    if (handover.way == Handover::Way::AlongRow) return copyToken(result, {from.x(), to.y()}, to);
    if (handover.way == Handover::Way::BelowRow) return dotToken(origin, bodyOf(result), em);
    if (handover.icon) return iconToken(handover.icon, bodyOf(origin), result, em);
    return copyToken(origin, from, to);
}

ShapeGroup valueTagOf(const ShapeGroup& entry, const ShapeGroup& value, double em) {
    const Shape& words = value.shapes.front();
    ShapeGroup tag =
        boxToken(words.rect + QMarginsF(0.3, 0.1, 0.3, 0.1) * em, 0.35 * em, words.on, entry.shapes.front().stroke);
    tag.shapes.front().strokeWidth = 0.14 * em;
    tag.shapes.push_back(words);
    const QRectF from = bodyOf(entry);
    // Below a high entry, the tag would seem to pass through the next server's row.
    const double y = from.bottom() + (from.height() > 4 * em ? -0.6 : 0.45) * em;
    tag.route = {{from.center().x(), y}, {tag.bounds.center().x(), y}, tag.bounds.center()};
    return tag;
}

}  // namespace zab
