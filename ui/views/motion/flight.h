// SPDX-License-Identifier: GPL-3.0-or-later
// The way of one traveler through a scene, and how it looks at each point of it.
#pragma once

#include "ui/views/motion/lineage.h"
#include "ui/views/motion/still.h"

namespace zab {

/// The thing's box, without its arrow or the words beside it.
QRectF bodyOf(const ShapeGroup& thing);

struct FlightEnd {
    enum class Kind : std::uint8_t {
        Route,      ///< The traveler is a point at that end of its route.
        Place,      ///< `thing` is the traveler itself, on its way.
        Same,       ///< It has the place and the look of `thing`.
        Container,  ///< It is a point at the edge of `thing`.
    };
    Kind kind = Kind::Route;
    const ShapeGroup* thing = nullptr;
};

/// Returns the first of the anchors that the scene has and that the route points at. A server can be at both ends of a
/// row, and a message must not run along its lane the wrong way to get to the other.
FlightEnd endOfMessage(const ShapeGroup& message, const Anchors& anchors, const Still& scene, bool isResult);

class Flight {
public:
    /// The traveler follows its route. Between that and each end, it turns once and keeps clear of the scene's words.
    Flight(const ShapeGroup& traveler, const FlightEnd& from, const FlightEnd& to, const Still& scene);

    /// The way has three parts, whose lengths are in pixels.
    struct Parts {
        double exit = 0;  ///< from the origin to the route
        double onRoute = 0;
        double approach = 0;  ///< from the route to the result
        double skipped = 0;   ///< The traveler had passed this much of its route before the flight.
    };
    const Parts& parts() const { return m_parts; }
    double length() const { return m_length; }
    /// The traveler is this wide while it has its own look.
    double width() const { return m_width; }
    /// Returns the traveler at that distance from its start.
    ShapeGroup at(double distance) const;

private:
    struct Look {
        double distance = 0;
        Shape box;  ///< Like the other shapes, it has its middle at the origin.
        std::vector<Shape> content = {};
        bool hasOwnBox = true;  ///< A vote's arrowhead needs a box only to turn into something else.
    };
    struct Approach {
        QPolygonF points;  ///< from the route to the end
        bool isTight = false;
    };
    static Look lookOf(const ShapeGroup& thing);
    static Approach approachTo(const FlightEnd& end, QPointF onRoute, QSizeF size, const Still& scene);
    std::vector<Look> looksToward(const FlightEnd& end, const Approach& approach, const Look& own, double em) const;

    ShapeGroup m_traveler;  ///< without its shapes
    QPolygonF m_way;
    Parts m_parts;
    double m_length = 0, m_width = 0;
    std::vector<Look> m_looks;  ///< by distance
};

}  // namespace zab
