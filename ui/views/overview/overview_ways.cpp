// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/overview/overview_ways.h"

#include "ui/views/overview/ring.h"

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

/// A point on the edge that faces `target`; the top or bottom if it can be. Each target has its own, so that the links
/// of a leader do not merge.
QPointF portToward(const QRectF& card, QPointF target) {
    constexpr double kHalfwayAside = 16;
    const double aside = target.x() - card.center().x();
    const double x = card.center().x() + (card.width() / 2 - 0.5) * aside / (std::abs(aside) + kHalfwayAside);
    if (target.y() > card.bottom()) return {x, card.bottom()};
    if (target.y() < card.top()) return {x, card.top()};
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

struct Spot {
    QRectF place;
    double cost = 0;
};

/// Beside the card is better than above or below it, outward better than inward, and a wire should be just long
/// enough for a message.
void addSpotsAround(std::vector<Spot>& spots, const QRectF& card, QSizeF size, const QRectF& room, QPointF outward,
                    double extraCost) {
    constexpr double kBestWire = 5.4;
    if (size.width() > room.width() || size.height() > room.height()) return;
    const auto add = [&](double cost, double x, double y) {
        const QRectF place =
            movedInto(room, centeredAt(card.center() + QPointF(x * outward.x(), y * outward.y()), size));
        if (grown(place, 1).intersects(card)) return;
        const QLineF wire = wireBetween(place, card);
        const double slant = std::min(std::abs(wire.dx()), std::abs(wire.dy()));
        spots.push_back({place, extraCost + cost + 0.7 * std::abs(wire.length() - kBestWire) + 0.5 * slant});
    };
    const QSizeF touching = (card.size() + size) / 2;
    for (const double turn : {1.0, -1.0})
        for (const double slide : {0.0, 0.5, -0.5, 1.0, -1.0, 1.6, -1.6})
            for (const double gap : {kBestWire, 3.0, 1.2}) {
                const double cost = (turn < 0 ? 4 : 0) + std::abs(slide);
                add(cost, turn * (touching.width() + gap), slide * (size.height() + 0.9));
                add(cost + 1.6, slide * touching.width() * 0.6, turn * (touching.height() + gap));
            }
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

bool Ways::cross(const QRectF& place, const QLineF& wire, bool countsLinks) const {
    const QLineF inner(wire.pointAt(0.02), wire.pointAt(0.98));  // two ways may end at the same point of a card
    for (const auto& [ends, way] : m_ways) {
        if (!countsLinks && ends.first.isServer() && ends.second.isServer()) continue;
        if (runsThrough(way, place)) return true;
        for (qsizetype i = 1; i < way.size(); ++i)
            if (inner.intersects({way[i - 1], way[i]}, nullptr) == QLineF::BoundedIntersection) return true;
    }
    return false;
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
    const double left = std::max(from.left(), to.left()), right = std::min(from.right(), to.right());
    const double top = std::max(from.top(), to.top()), bottom = std::min(from.bottom(), to.bottom());
    const QPointF middle((left + right) / 2, (top + bottom) / 2);
    if (bottom - top > 1.6)
        return from.left() < to.left() ? QLineF(right, middle.y(), left, middle.y())
                                       : QLineF(left, middle.y(), right, middle.y());
    if (right - left > 1.6)
        return from.top() < to.top() ? QLineF(middle.x(), bottom, middle.x(), top)
                                     : QLineF(middle.x(), top, middle.x(), bottom);
    return {edgeToward(from, to.center()), edgeToward(to, from.center())};
}

FreeRoom::FreeRoom(const Floor& floor) : m_floor(floor) {
    for (const auto& [server, card] : floor.cards) take(card);
    for (const auto& [client, card] : floor.clients) take(card);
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

std::optional<double> FreeRoom::shareOn(const QPolygonF& way, double wanted, QSizeF size, double limit) const {
    constexpr int kSteps = 24;
    for (int i = 0; i < 2 * kSteps; ++i) {
        const int steps = (i + 1) / 2;
        const double share = wanted + (i % 2 == 1 ? -steps : steps) / static_cast<double>(kSteps);
        if (share > 0 && share < limit && isFree(centeredAt(wayAhead(way, share).p1(), size))) return share;
    }
    return std::nullopt;
}

std::optional<QRectF> FreeRoom::placeBeside(ServerId server, std::span<const QSizeF> sizes, const Ways& ways,
                                            bool mayCoverLinks) const {
    const SidePlace& side = m_floor.sideOf(server);
    const QRectF card = m_floor.cards.at(server);
    const QPointF middle(side.servers.size() <= 2 ? m_bounds.center().x() : side.room.center().x(),
                         side.room.center().y());
    const QPointF outward(card.center().x() < middle.x() - 0.1 ? -1 : 1, card.center().y() < middle.y() - 0.1 ? -1 : 1);
    std::vector<Spot> spots;
    double extraCost = 0;
    for (const QSizeF size : sizes) {
        addSpotsAround(spots, card, size, side.room, outward, extraCost);
        extraCost += 2;
    }
    // A card that touches another server would seem to belong to that one.
    constexpr double kClearOfOthers = 1.5, kCostOfNeighbor = 6;
    for (Spot& spot : spots)
        for (const auto& [other, place] : m_floor.cards)
            if (other != server && grown(place, kClearOfOthers).intersects(spot.place)) spot.cost += kCostOfNeighbor;
    std::ranges::stable_sort(spots, {}, &Spot::cost);
    for (const Spot& spot : spots) {
        const QRectF around = grown(spot.place, 0.4) & side.room;
        const QLineF wire = wireBetween(spot.place, card);
        if (isFree(around) && isFree(wire) && !ways.cross(around, wire, !mayCoverLinks)) return spot.place;
    }
    return std::nullopt;
}

}  // namespace zab::overview
