// SPDX-License-Identifier: GPL-3.0-or-later
// The way of one traveler through a scene, and how it looks at each point of it.
#pragma once

#include "ui/drawing/scene/shapes.h"
#include "ui/views/kit/keys.h"
#include "ui/views/motion/lineage.h"

#include <QHash>

namespace zab {

/// A scene whose things can be found by their keys. The scene must outlive it.
class KeyedScene {
public:
    explicit KeyedScene(const StageScene& scene);
    const StageScene& scene() const { return *m_scene; }
    const ShapeGroup* find(const QString& key) const { return m_things.value(key); }
    double em() const { return 16 * m_scene->scale; }
    /// Returns the lowest edge of the words and queues in `area`, apart from those in `own` and those of messages, or
    /// nothing.
    std::optional<double> bottomOfWordsIn(const QRectF& area, const QRectF& own) const;

private:
    const StageScene* m_scene;
    QHash<QString, const ShapeGroup*> m_things;
};

inline bool isMessageThing(const ShapeGroup& thing) { return thing.target.kind == HitKind::Packet; }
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

/// Returns the first of the anchors that the scene has. A server's card counts only if the route points at it, because
/// a server can also be a row's other end.
FlightEnd endOfMessage(const ShapeGroup& message, const Anchors& anchors, const KeyedScene& scene, bool isResult);

class Flight {
public:
    /// The traveler follows its route. Between that and each end, it turns once and keeps clear of the scene's words.
    Flight(const ShapeGroup& traveler, const FlightEnd& from, const FlightEnd& to, const KeyedScene& scene);

    /// In pixels.
    double length() const { return m_length; }
    /// Returns the traveler after that share of its way.
    ShapeGroup at(double share) const;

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
    static Approach approachTo(const FlightEnd& end, QPointF onRoute, QSizeF size, const KeyedScene& scene);
    std::vector<Look> looksToward(const FlightEnd& end, const Approach& approach, const Look& own, double em) const;

    ShapeGroup m_traveler;  ///< without its shapes
    QPolygonF m_way;
    double m_length = 0;
    std::vector<Look> m_looks;  ///< by distance
};

}  // namespace zab
