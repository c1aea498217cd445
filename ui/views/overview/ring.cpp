// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/overview/ring.h"

#include <QPolygonF>

#include <algorithm>
#include <cmath>
#include <numbers>

namespace zab {
namespace {

/// Where the line from the center of the card toward `target` leaves it, a little outside.
QPointF exitToward(const QRectF& card, QPointF target) {
    const QPointF way = target - card.center();
    const double share = std::min((card.width() / 2 + 0.15) / std::max(std::abs(way.x()), 1e-9),
                                  (card.height() / 2 + 0.15) / std::max(std::abs(way.y()), 1e-9));
    return card.center() + way * std::min(share, 0.5);
}

}  // namespace

Ring::Ring(const std::vector<ServerId>& servers, const QRectF& area, QSizeF card) {
    const auto count = static_cast<double>(servers.size());
    QPolygonF circle;
    for (std::size_t i = 0; i < servers.size(); ++i) {
        const double angle =
            2 * std::numbers::pi * (static_cast<double>(i) - (servers.size() % 2 == 0 ? 0.5 : 0)) / count;
        circle << QPointF(std::sin(angle), -std::cos(angle));
    }
    const QRectF span = circle.boundingRect();
    const auto shareOf = [](double value, double first, double length) {
        return length < 1e-6 ? 0.5 : (value - first) / length;
    };
    for (std::size_t i = 0; i < servers.size(); ++i) {
        const QPointF at = circle[static_cast<qsizetype>(i)];
        m_cards[servers[i]] = {
            area.left() + shareOf(at.x(), span.left(), span.width()) * (area.width() - card.width()),
            area.top() + shareOf(at.y(), span.top(), span.height()) * (area.height() - card.height()), card.width(),
            card.height()};
    }
}

QRectF Ring::cardOf(ServerId server) const {
    const auto found = m_cards.find(server);
    return found == m_cards.end() ? QRectF() : found->second;
}

QPointF Ring::center() const {
    QPointF sum;
    for (const auto& [server, card] : m_cards) sum += card.center();
    return sum / std::max(1.0, static_cast<double>(m_cards.size()));
}

bool Ring::touchesCard(const QRectF& rect) const {
    const QRectF around = rect.adjusted(-0.2, -0.2, 0.2, 0.2);
    return std::ranges::any_of(m_cards, [&around](const auto& entry) { return entry.second.intersects(around); });
}

QLineF Ring::wayBetween(ServerId from, ServerId to) const {
    const QRectF a = cardOf(from), b = cardOf(to);
    if (a.isNull() || b.isNull() || from == to) return {};
    const QLineF direct(exitToward(a, b.center()), exitToward(b, a.center()));
    // Seen from the inner edges, a card in between is less often in the way.
    const QLineF inner(exitToward(a, center()), exitToward(b, center()));
    for (const QLineF& way : {direct, inner})
        if (std::ranges::none_of(m_cards, [&way](const auto& entry) { return lineCrosses(way, entry.second); }))
            return way;
    return {};
}

bool lineCrosses(const QLineF& line, const QRectF& rect) {
    if (rect.contains(line.p1())) return true;
    const std::array corners{rect.topLeft(), rect.topRight(), rect.bottomRight(), rect.bottomLeft()};
    for (std::size_t i = 0; i < corners.size(); ++i)
        if (line.intersects({corners.at(i), corners.at((i + 1) % 4)}, nullptr) == QLineF::BoundedIntersection)
            return true;
    return false;
}

double shareOfWay(const PacketView& packet, SimTime now) {
    if (packet.held || packet.due <= packet.departs) return 0;
    return std::clamp(
        static_cast<double>((now - packet.departs).us) / static_cast<double>((packet.due - packet.departs).us), 0.0,
        1.0);
}

}  // namespace zab
