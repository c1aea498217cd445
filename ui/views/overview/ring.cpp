// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/overview/ring.h"

#include <QPolygonF>

#include <cmath>
#include <numbers>

namespace zab {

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

bool lineCrosses(const QLineF& line, const QRectF& rect) {
    if (rect.contains(line.p1())) return true;
    const std::array corners{rect.topLeft(), rect.topRight(), rect.bottomRight(), rect.bottomLeft()};
    for (std::size_t i = 0; i < corners.size(); ++i)
        if (line.intersects({corners.at(i), corners.at((i + 1) % 4)}, nullptr) == QLineF::BoundedIntersection)
            return true;
    return false;
}

}  // namespace zab
