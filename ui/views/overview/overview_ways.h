// SPDX-License-Identifier: GPL-3.0-or-later
// The ways that links and messages take between the cards, and the room that is still free around them.
#pragma once

#include "ui/views/overview/overview_layout.h"

#include <optional>
#include <span>

namespace zab::overview {

class Ways {
public:
    /// Finds a way past the other cards between every two servers of one side.
    explicit Ways(const Floor& floor);

    void add(ActorId from, ActorId to, const QPolygonF& way);
    /// Empty if there is none.
    QPolygonF between(ActorId from, ActorId to) const;
    /// Whether an existing path runs through `place` or crosses `wire`. Clients' connections always count, and links
    /// between servers count if `countsLinks` is set.
    bool cross(const QRectF& place, const QLineF& wire, bool countsLinks) const;

private:
    std::map<std::pair<ActorId, ActorId>, QPolygonF> m_ways;  ///< from the smaller id to the larger
};

/// Returns the straight segment that begins at the fraction `share` of the path's length.
QLineF wayAhead(const QPolygonF& way, double share);
/// Returns a line between two rectangles. It is horizontal or vertical where they face each other.
QLineF wireBetween(const QRectF& from, const QRectF& to);

/// Tracks the occupied areas, so that later shapes don't cover earlier ones.
class FreeRoom {
public:
    explicit FreeRoom(const Floor& floor);

    void take(const QRectF& rect) { m_taken.push_back(rect); }
    bool isFree(const QRectF& rect) const;
    bool isFree(const QLineF& line) const;
    /// Finds a free spot of `size` on the path, as a fraction of its length that is below `limit` and nearest to
    /// `wanted`.
    std::optional<double> shareOn(const QPolygonF& way, double wanted, QSizeF size, double limit = 1) const;
    /// A place next to a server that a wire can reach, and that none of `ways` crosses. The first
    /// size is preferred.
    std::optional<QRectF> placeBeside(ServerId server, std::span<const QSizeF> sizes, const Ways& ways,
                                      bool mayCoverLinks = false) const;

private:
    const Floor& m_floor;
    QRectF m_bounds;
    std::vector<QRectF> m_taken;
};

}  // namespace zab::overview
