// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/motion.h"

#include "ui/views/kit/canvas.h"
#include "ui/views/kit/lost_messages.h"

#include <QHash>

#include <algorithm>

namespace zab {
namespace {

/// Until here the old messages arrive. From here on their effects appear, and the new messages leave.
constexpr double kLanding = 0.5;

double eased(double time, double from, double to) {
    const double t = std::clamp((time - from) / (to - from), 0.0, 1.0);
    return t * t * (3 - 2 * t);
}

QRectF rectBetween(const QRectF& a, const QRectF& b, double t) {
    return {a.topLeft() + (b.topLeft() - a.topLeft()) * t, a.size() + (b.size() - a.size()) * t};
}

bool hasSameShapes(const ShapeGroup& a, const ShapeGroup& b) {
    return std::ranges::equal(a.shapes, b.shapes, [](const Shape& x, const Shape& y) {
        return x.kind == y.kind && x.points.size() == y.points.size();
    });
}

/// Colors change with the words, because text on a half-changed fill can be unreadable.
ShapeGroup thingBetween(const ShapeGroup& before, const ShapeGroup& after, double time) {
    const double t = eased(time, 0, 1);
    const bool hasLanded = time >= kLanding;
    ShapeGroup thing = hasLanded ? after : before;
    if (!hasSameShapes(before, after)) {
        thing.translate((after.bounds.topLeft() - before.bounds.topLeft()) * (hasLanded ? t - 1 : t));
        return thing;
    }
    thing.bounds = rectBetween(before.bounds, after.bounds, t);
    for (std::size_t i = 0; i < thing.shapes.size(); ++i) {
        const Shape &a = before.shapes[i], &b = after.shapes[i];
        Shape& shape = thing.shapes[i];
        // A label is clipped to its rectangle, so it must keep its size.
        if (shape.kind == ShapeKind::Label && a.text == b.text)
            shape.rect.moveCenter(rectBetween(a.rect, b.rect, t).center());
        else if (shape.kind == ShapeKind::Rect) shape.rect = rectBetween(a.rect, b.rect, t);
        else shape.rect.translate((after.bounds.topLeft() - before.bounds.topLeft()) * (hasLanded ? t - 1 : t));
        for (qsizetype k = 0; k < shape.points.size(); ++k)
            shape.points[k] = a.points[k] + (b.points[k] - a.points[k]) * t;
    }
    return thing;
}

/// `absence` goes from 0, in its place, to 1, at `end` and invisible.
ShapeGroup partlyAbsent(ShapeGroup thing, QPointF end, double absence) {
    const bool travels = !thing.route.isNull();
    if (travels) thing.translate((end - thing.bounds.center()) * absence);
    thing.opacity *= 1 - (travels ? eased(absence, 0.75, 1) : absence);
    return thing;
}

/// Cells move like the cars of a train. While they leave, each pushes the one ahead; otherwise it waits behind it.
void keepCellsApart(StageScene& scene, bool areLeaving) {
    const std::size_t count = scene.things.size();
    for (std::size_t i = 1; i < count; ++i) {
        const std::size_t behindAt = areLeaving ? count - i : i;
        ShapeGroup &ahead = scene.things[behindAt - 1], &behind = scene.things[behindAt];
        if (behind.queue == 0 || ahead.queue != behind.queue) continue;
        const double forward = ahead.route.dx() > 0 ? 1 : -1;
        const double overlap =
            forward > 0 ? behind.bounds.right() - ahead.bounds.left() : ahead.bounds.right() - behind.bounds.left();
        if (overlap <= 0) continue;
        if (areLeaving) ahead.translate({forward * overlap, 0});
        else behind.translate({-forward * overlap, 0});
    }
}

QHash<QString, const ShapeGroup*> thingsByKey(const StageScene& scene) {
    QHash<QString, const ShapeGroup*> things;
    for (const ShapeGroup& thing : scene.things)
        if (!thing.key.isEmpty()) things.insert(thing.key, &thing);
    return things;
}

}  // namespace

StageScene sceneBetween(const StageScene& before, const StageScene& after, double time) {
    if (time <= 0) return before;
    if (time >= 1) return after;
    // The scene of this half gives the order, and the things without a key.
    const bool hasLanded = time >= kLanding;
    const StageScene& shown = hasLanded ? after : before;
    const QHash<QString, const ShapeGroup*> others = thingsByKey(hasLanded ? before : after);
    StageScene scene;
    scene.size = after.size;
    scene.scale = after.scale;
    scene.things.reserve(shown.things.size());
    for (const ShapeGroup& thing : shown.things) {
        const ShapeGroup* other = others.value(thing.key);
        if (thing.key.isEmpty()) scene.things.push_back(thing);
        else if (other)
            scene.things.push_back(thingBetween(hasLanded ? *other : thing, hasLanded ? thing : *other, time));
        else if (hasLanded) scene.things.push_back(partlyAbsent(thing, thing.route.p1(), 1 - eased(time, kLanding, 1)));
        else
            scene.things.push_back(
                partlyAbsent(thing, others.contains(keyOfLoss(thing.key)) ? thing.bounds.center() : thing.route.p2(),
                             eased(time, 0, kLanding)));
    }
    keepCellsApart(scene, !hasLanded);
    return scene;
}

StageScene sceneNearer(const StageScene& shown, StageScene goal, double share) {
    const QHash<QString, const ShapeGroup*> before = thingsByKey(shown);
    for (ShapeGroup& thing : goal.things) {
        if (thing.key.isEmpty() || thing.bounds.isEmpty() || !thing.path.isEmpty()) continue;
        const ShapeGroup* was = before.value(thing.key);
        QPointF away;
        if (was && !was->bounds.isEmpty()) away = was->bounds.topLeft() - thing.bounds.topLeft();
        else if (!thing.route.isNull()) away = thing.route.p1() - thing.bounds.center();
        if (away.manhattanLength() > 0.5) thing.translate(away * (1 - share));
        const double faded = (thing.opacity - (was ? was->opacity : 0)) * (1 - share);
        if (faded > 0.03) thing.opacity -= faded;
    }
    keepCellsApart(goal, false);
    return goal;
}

}  // namespace zab
