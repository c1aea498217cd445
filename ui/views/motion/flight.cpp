// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/motion/flight.h"

#include "ui/drawing/scene/keys.h"
#include "ui/views/kit/canvas.h"
#include "ui/views/kit/ways.h"

#include <algorithm>

namespace zab {
namespace {

/// These are in em.
constexpr double kDotSize = 0.8, kChangeLength = 3, kFarthestEnd = 40;

bool startsWithBox(const ShapeGroup& thing) {
    return !thing.shapes.empty() && thing.shapes.front().kind == ShapeKind::Rect;
}

QPointF nearestPointIn(const QRectF& rect, QPointF point) {
    return {std::clamp(point.x(), rect.left(), rect.right()), std::clamp(point.y(), rect.top(), rect.bottom())};
}

QRectF rectAroundOrigin(QSizeF size) { return {QPointF(-size.width(), -size.height()) / 2, size}; }

Shape roundBox(Shape box, double side) {
    box.rect = rectAroundOrigin({side, side});
    box.radius = side / 2;
    box.dash.clear();
    return box;
}

QColor colorBetween(const QColor& from, const QColor& to, double share) {
    if (!from.isValid() || !to.isValid()) return from.isValid() ? from : to;
    return mixed(from, to, share);
}

Shape boxBetween(const Shape& from, const Shape& to, double share) {
    Shape box = share < 0.5 ? from : to;
    box.rect = rectAroundOrigin(from.rect.size() + (to.rect.size() - from.rect.size()) * share);
    box.radius = from.radius + (to.radius - from.radius) * share;
    // Words on a half-changed fill could be unreadable, so the colors change only around the middle.
    const double tint = std::clamp((share - 0.35) / 0.3, 0.0, 1.0);
    box.fill = colorBetween(from.fill, to.fill, tint);
    box.stroke = colorBetween(from.stroke, to.stroke, tint);
    return box;
}

/// The part of the route that the traveler takes. One that has no route only passes its own place.
QPolygonF partOfRoute(const ShapeGroup& traveler, const FlightEnd& from, const FlightEnd& to) {
    const bool startsOnIt = from.kind == FlightEnd::Kind::Place, endsOnIt = to.kind == FlightEnd::Kind::Place;
    const QPolygonF route = traveler.route.isEmpty() ? QPolygonF{bodyOf(traveler).center()} : traveler.route;
    const double first = startsOnIt ? distanceAlong(route, bodyOf(*from.thing).center()) : 0;
    double last = lengthOf(route);
    if (endsOnIt || to.kind == FlightEnd::Kind::Same) {
        // A route may lead a little past the thing that the traveler turns into, and it must not have to come back.
        const double beside = distanceAlong(route, bodyOf(*to.thing).center());
        if (endsOnIt || last - beside < 2 * traveler.bounds.height()) last = beside;
    }
    QPolygonF part = partOfWay(route, first, std::max(first, last));
    if (part.size() == 1) part << part.first();
    if (startsOnIt) part.first() = bodyOf(*from.thing).center();
    if (endsOnIt) part.last() = bodyOf(*to.thing).center();
    return part;
}

}  // namespace

QRectF bodyOf(const ShapeGroup& thing) { return startsWithBox(thing) ? thing.shapes.front().rect : thing.bounds; }

FlightEnd endOfMessage(const ShapeGroup& message, const Anchors& anchors, const Still& scene, bool isResult) {
    const QPolygonF& route = message.route;
    const auto isPointedAt = [&](const ShapeGroup& thing, bool isContainer) {
        if (route.size() < 2) return true;
        const QLineF last = isResult ? QLineF(route[route.size() - 2], route.last()) : QLineF(route[1], route[0]);
        const QPointF rest = (nearestPointIn(bodyOf(thing), last.p2()) - last.p2()) / scene.em();
        const QPointF along = (last.p2() - last.p1()) / std::max(1.0, last.length());
        const double ahead = QPointF::dotProduct(rest, along),
                     aside = std::abs(rest.x() * along.y() - rest.y() * along.x());
        return ahead > -0.5 && std::abs(rest.x()) < kFarthestEnd && (!isContainer || aside < kChangeLength);
    };
    for (const Anchor& anchor : anchors) {
        const ShapeGroup* thing = scene.find(anchor.key + keys::paneOf(message.key));
        if (thing && !bodyOf(*thing).isEmpty() && isPointedAt(*thing, anchor.isContainer))
            return {anchor.isContainer ? FlightEnd::Kind::Container : FlightEnd::Kind::Same, thing};
    }
    return {};
}

Flight::Look Flight::lookOf(const ShapeGroup& thing) {
    const QRectF body = bodyOf(thing);
    ShapeGroup centered = thing;
    centered.translate(-body.center());
    Look look{.box = {}, .content = std::move(centered.shapes), .hasOwnBox = startsWithBox(thing)};
    if (look.hasOwnBox) {
        look.box = look.content.front();
        look.content.erase(look.content.begin());
        // What lies beside the box, such as an arrow or a count, does not travel with it.
        const QRectF inside = look.box.rect.adjusted(-2, -2, 2, 2);
        std::erase_if(look.content, [&inside](const Shape& shape) {
            return !inside.contains(
                (shape.kind == ShapeKind::Polyline ? shape.points.boundingRect() : shape.rect).center());
        });
    } else {
        look.box = roundBox({}, std::min(body.width(), body.height()));
        if (!look.content.empty()) look.box.fill = look.content.front().fill;
    }
    return look;
}

Flight::Approach Flight::approachTo(const FlightEnd& end, QPointF onRoute, QSizeF size, const Still& scene) {
    if (end.kind == FlightEnd::Kind::Route || end.kind == FlightEnd::Kind::Place) return {{onRoute}};
    const QRectF body = bodyOf(*end.thing);
    const QPointF goal = end.kind == FlightEnd::Kind::Container ? nearestPointIn(body, onRoute) : body.center();
    const auto bottomOfWords = [&](double height) {
        const QRectF swept(QPointF(std::min(onRoute.x(), goal.x()), onRoute.y() - height / 2),
                           QSizeF(std::abs(goal.x() - onRoute.x()), height));
        return swept.width() < kChangeLength * scene.em() ? std::nullopt : scene.bottomOfWordsIn(swept, body);
    };
    // Along a column, the traveler passes the other rows' things, and must not hide them.
    const bool crossesRows = std::abs(goal.y() - onRoute.y()) > kChangeLength * scene.em();
    if (!bottomOfWords(size.height() + scene.em())) return {{onRoute, {goal.x(), onRoute.y()}, goal}, crossesRows};
    const double dot = kDotSize * scene.em();
    const double y = std::max(onRoute.y(), bottomOfWords(dot).value_or(0) + dot / 2);
    return {{onRoute, {onRoute.x(), y}, {goal.x(), y}, goal}, true};
}

/// Returns the looks from this end to where the traveler has its own. Their distances count from the end.
std::vector<Flight::Look> Flight::looksToward(const FlightEnd& end, const Approach& approach, const Look& own,
                                              double em) const {
    // A cell has a shorter label in a full queue, and must not swell over its neighbors as it sets out.
    const bool isOtherCell = m_traveler.queue != 0 && end.thing && bodyOf(*end.thing).size() != own.box.rect.size();
    if (end.kind == FlightEnd::Kind::Place && !isOtherCell) return {own};
    // A message that has nothing to turn into keeps its words for as long as it can.
    const double usualChange = end.kind == FlightEnd::Kind::Route ? kChangeLength / 2 : kChangeLength;
    const double change = std::min(usualChange * em, m_length / 2);
    Look first{0, roundBox(own.box, 0)};
    if (end.kind == FlightEnd::Kind::Same || end.kind == FlightEnd::Kind::Place) first = lookOf(*end.thing);
    std::vector<Look> looks{first};
    double distance = change;
    if (approach.isTight) {
        distance = lengthOf(approach.points);
        // A dot that is wider than its cell would touch the next one.
        const double dot = std::min(kDotSize * em, own.box.rect.width());
        for (const double at : {std::min(change / 2, distance / 2), distance})
            looks.push_back({at, roundBox(own.box, dot)});
        distance += change / 2;
    }
    looks.push_back(own);
    looks.back().distance = distance;
    return looks;
}

Flight::Flight(const ShapeGroup& traveler, const FlightEnd& from, const FlightEnd& to, const Still& scene)
    : m_traveler(traveler) {
    m_traveler.shapes.clear();
    const Look own = lookOf(traveler);
    const QPolygonF route = partOfRoute(traveler, from, to);
    const Approach start = approachTo(from, route.first(), own.box.rect.size(), scene);
    const Approach end = approachTo(to, route.last(), own.box.rect.size(), scene);
    std::ranges::reverse_copy(start.points, std::back_inserter(m_way));
    m_way << route << end.points;
    m_length = lengthOf(m_way);
    m_width = own.box.rect.width();
    m_parts = {lengthOf(start.points), lengthOf(route), lengthOf(end.points)};
    if (!traveler.route.isEmpty()) m_parts.skipped = distanceAlong(traveler.route, route.first());
    // A very short part must not get a time of its own, in which the traveler would seem to stand.
    if (m_parts.exit < scene.em()) m_parts.skipped -= m_parts.exit;
    for (double* part : {&m_parts.exit, &m_parts.approach})
        if (*part < scene.em()) m_parts.onRoute += std::exchange(*part, 0);
    m_looks = looksToward(from, start, own, scene.em());
    // A traveler that stays in its place would take its last look at once, long before it is due.
    if (m_length < 1 && from.kind == FlightEnd::Kind::Place) {
        m_looks = {m_looks.front(), m_looks.front()};
        return;
    }
    std::vector<Look> last = looksToward(to, end, own, scene.em());
    // On a short way, the two changes share what there is of it.
    const double needed = m_looks.back().distance + last.back().distance;
    const double squeeze = needed > m_length ? m_length / needed : 1;
    for (Look& look : m_looks) look.distance *= squeeze;
    for (auto look = last.rbegin(); look != last.rend(); ++look) {
        look->distance = m_length - look->distance * squeeze;
        m_looks.push_back(std::move(*look));
    }
}

ShapeGroup Flight::at(double distance) const {
    auto next = std::ranges::upper_bound(m_looks, distance, {}, &Look::distance);
    next = std::clamp(next, std::next(m_looks.begin()), std::prev(m_looks.end()));
    const Look &from = *std::prev(next), &to = *next;
    const double span = to.distance - from.distance;
    const double change = span > 0 ? std::clamp((distance - from.distance) / span, 0.0, 1.0) : 1;
    const Look& nearer = change < 0.5 ? from : to;
    const Shape box = boxBetween(from.box, to.box, change);
    const auto fits = [&box](const Shape& shape) {
        return shape.rect.width() <= box.rect.width() + 1 && shape.rect.height() <= box.rect.height() + 1;
    };
    ShapeGroup thing = m_traveler;
    thing.bounds = box.rect;
    if (nearer.hasOwnBox && !box.rect.isEmpty()) thing.shapes.push_back(box);
    // While a message changes its size, the shorter of its two labels keeps it from being blank.
    const Look& farther = change < 0.5 ? to : from;
    const bool keepsLabel = m_traveler.queue != 0 && farther.box.fill == nearer.box.fill;
    const Look& worded = std::ranges::all_of(nearer.content, fits) || !keepsLabel ? nearer : farther;
    if (std::ranges::all_of(worded.content, fits)) std::ranges::copy(worded.content, std::back_inserter(thing.shapes));
    const QPolygonF route = std::exchange(thing.route, {});
    thing.translate(pointAlong(m_way, distance));
    thing.route = route;
    return thing;
}

}  // namespace zab
