// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/overview/overview_ways.h"

#include "ui/views/kit/ring.h"

#include <cmath>

namespace zab::overview {
namespace {

bool runsThrough(const QLineF& line, const QRectF& rect) {
    return grown(QRectF(line.p1(), line.p2()).normalized(), 0.01).intersects(rect) && lineCrosses(line, rect);
}

bool runsThrough(const QPolygonF& way, const QRectF& rect) {
    for (qsizetype i = 1; i < way.size(); ++i)
        if (runsThrough(QLineF(way[i - 1], way[i]), rect)) return true;
    return false;
}

QPointF edgeToward(const QRectF& card, QPointF target) {
    const QPointF way = target - card.center();
    return card.center() + way * std::min(card.width() / 2 / std::max(std::abs(way.x()), 1e-9),
                                          card.height() / 2 / std::max(std::abs(way.y()), 1e-9));
}

/// The middle of the edge that faces `target`; the top or bottom if it can be.
QPointF portToward(const QRectF& card, QPointF target) {
    if (target.y() > card.bottom()) return {card.center().x(), card.bottom()};
    if (target.y() < card.top()) return {card.center().x(), card.top()};
    return {target.x() < card.center().x() ? card.left() : card.right(), card.center().y()};
}

QPolygonF wayAroundCards(const Floor& floor, const SidePlace& side, ServerId from, ServerId to) {
    const QRectF a = floor.cards.at(from), b = floor.cards.at(to);
    const auto isClear = [&](const QPolygonF& way) {
        return std::ranges::none_of(floor.cards, [&](const auto& card) {
            return runsThrough(way, grown(card.second, card.first == from || card.first == to ? -0.05 : 0.2));
        });
    };
    const QLineF direct(edgeToward(a, b.center()), edgeToward(b, a.center()));
    // Neighbors in a crowded row are joined by a bend, because a message needs some way to be seen on.
    const bool isInRows = side.servers.size() > 7;
    if (QPolygonF way{direct.p1(), direct.p2()}; !isInRows && direct.length() > 2 && isClear(way)) return way;
    if (QPolygonF way{portToward(a, b.center()), portToward(b, a.center())};
        QLineF(way[0], way[1]).length() > 2 && isClear(way))
        return way;
    const QLineF across = QLineF(a.center(), b.center()).normalVector().unitVector();
    const QPointF middle = (a.center() + b.center()) / 2;
    QPointF inward = across.p2() - across.p1();
    if (QPointF::dotProduct(inward, side.room.center() - middle) < 0) inward = -inward;
    const double usual = a.height() / 2 + 1.2 + direct.length() / 12;
    for (const double depth : {usual, a.height() / 2 + 0.6, 1.6 * usual, -usual, 2.4 * usual, -2 * usual}) {
        const QPointF bend = middle + inward * depth;
        if (QPolygonF way{portToward(a, bend), bend, portToward(b, bend)}; side.room.contains(bend) && isClear(way))
            return way;
    }
    const QPolygonF shortest{direct.p1(), direct.p2()};
    return isClear(shortest) ? shortest : QPolygonF();
}

/// Places around a card, each with what it costs. Beside the card is better than above or below it, and a wire with
/// room for a message is better than a short one.
std::vector<std::pair<double, QRectF>> placesAround(const QRectF& card, QSizeF size, QPointF middle) {
    const QSizeF touching = (card.size() + size) / 2;
    const QPointF outward(card.center().x() < middle.x() - 0.1 ? -1 : 1, card.center().y() < middle.y() - 0.1 ? -1 : 1);
    std::vector<std::pair<double, QRectF>> places;
    const auto add = [&](double cost, double x, double y) {
        places.emplace_back(cost, centeredAt(card.center() + QPointF(x * outward.x(), y * outward.y()), size));
    };
    for (const double turn : {1.0, -1.0})
        for (const double slide : {0.0, 0.5, -0.5, 1.0, -1.0, 2.0, -2.0})
            for (const double gap : {4.6, 2.8, 1.2}) {
                const double cost = (turn < 0 ? 1.5 : 0) + 2 * std::abs(slide) + (4.6 - gap) * 0.6;
                add(cost, turn * (touching.width() + gap), slide * (size.height() + 0.9));
                if (std::abs(slide) <= 1)
                    add(cost + 1.6, slide * (size.width() + 0.9), turn * (touching.height() + gap));
            }
    std::ranges::stable_sort(places, {}, &std::pair<double, QRectF>::first);
    return places;
}

}  // namespace

Ways::Ways(const Floor& floor) {
    for (const SidePlace& side : floor.sides)
        for (const ServerId a : side.servers)
            for (const ServerId b : side.servers)
                if (a < b) add(a, b, wayAroundCards(floor, side, a, b));
}

void Ways::add(ActorId from, ActorId to, const QPolygonF& way) {
    QPolygonF& kept = m_ways[{std::min(from, to), std::max(from, to)}] = way;
    if (to < from) std::reverse(kept.begin(), kept.end());
}

QPolygonF Ways::between(ActorId from, ActorId to) const {
    const auto found = m_ways.find({std::min(from, to), std::max(from, to)});
    if (found == m_ways.end()) return {};
    QPolygonF way = found->second;
    if (to < from) std::reverse(way.begin(), way.end());
    return way;
}

bool Ways::cross(const QRectF& rect) const {
    return std::ranges::any_of(m_ways, [&rect](const auto& way) { return runsThrough(way.second, rect); });
}

QLineF wayAhead(const QPolygonF& way, double share) {
    double left = 0;
    for (qsizetype i = 1; i < way.size(); ++i) left += share * QLineF(way[i - 1], way[i]).length();
    for (qsizetype i = 1;; ++i) {
        const QLineF piece(way[i - 1], way[i]);
        if (left < piece.length() || i + 1 == way.size())
            return {piece.pointAt(left / std::max(piece.length(), 1e-9)), piece.p2()};
        left -= piece.length();
    }
}

QLineF wireBetween(const QRectF& from, const QRectF& to) {
    const auto nearest = [](const QRectF& rect, QPointF point) {
        const QRectF inner = grown(rect, -0.8);
        const QPointF inside(std::clamp(point.x(), inner.left(), inner.right()),
                             std::clamp(point.y(), inner.top(), inner.bottom()));
        if (point.x() < rect.left()) return QPointF(rect.left(), inside.y());
        if (point.x() > rect.right()) return QPointF(rect.right(), inside.y());
        return QPointF(inside.x(), point.y() < rect.top() ? rect.top() : rect.bottom());
    };
    const QPointF end = nearest(to, from.center());
    return {nearest(from, end), end};
}

FreeRoom::FreeRoom(const Floor& floor) : m_floor(floor) {
    for (const auto& [server, card] : floor.cards) take(card);
    for (const SidePlace& side : floor.sides) {
        take(side.title);
        m_bounds |= side.frame;
    }
}

bool FreeRoom::isFree(const QRectF& rect) const {
    return m_bounds.contains(rect) &&
           std::ranges::none_of(m_taken, [&rect](const QRectF& taken) { return taken.intersects(rect); });
}

bool FreeRoom::isFree(const QLineF& line) const {
    return std::ranges::none_of(m_taken,
                                [&line](const QRectF& taken) { return runsThrough(line, grown(taken, -0.1)); });
}

std::optional<double> FreeRoom::shareOn(const QPolygonF& way, double wanted, QSizeF size) const {
    constexpr int kSteps = 24;
    for (int i = 0; i < 2 * kSteps; ++i) {
        const int steps = (i + 1) / 2;
        const double share = wanted + (i % 2 == 1 ? -steps : steps) / static_cast<double>(kSteps);
        if (share > 0 && share < 1 && isFree(centeredAt(wayAhead(way, share).p1(), size))) return share;
    }
    return std::nullopt;
}

std::optional<QRectF> FreeRoom::placeBeside(ServerId server, QSizeF size, const Ways& ways) const {
    const QRectF card = m_floor.cards.at(server), room = m_floor.sideOf(server).room;
    if (size.width() > room.width() || size.height() > room.height()) return std::nullopt;
    const bool isOneColumn = m_floor.sideOf(server).servers.size() <= 2;
    const QPointF middle(isOneColumn ? m_bounds.center().x() : room.center().x(), room.center().y());
    for (auto [cost, place] : placesAround(card, size, middle)) {
        place.moveLeft(std::clamp(place.left(), room.left(), room.right() - size.width()));
        place.moveTop(std::clamp(place.top(), room.top(), room.bottom() - size.height()));
        const QRectF around = grown(place, 0.4) & room;
        if (!grown(place, 1).intersects(card) && isFree(around) && isFree(wireBetween(place, card)) &&
            !ways.cross(around))
            return place;
    }
    return std::nullopt;
}

}  // namespace zab::overview
