// SPDX-License-Identifier: GPL-3.0-or-later
// The picture of one point in the run, whose things can be found by their keys.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/lab/keyframe.h"
#include "ui/drawing/scene/shapes.h"

#include <QHash>

namespace zab {

inline bool isMessageThing(const ShapeGroup& thing) { return thing.target.kind == HitKind::Packet; }

class Still {
public:
    Still(Keyframe point, StageScene scene);

    const Keyframe& point() const { return m_point; }
    const ClusterView& view() const { return *m_point.view; }
    EventId events() const { return m_point.trace.size(); }
    const StageScene& scene() const { return *m_scene; }
    double em() const { return 16 * m_scene->scale; }
    /// Returns nullptr if there is none.
    const ShapeGroup* find(const QString& key) const { return m_things.value(key); }
    /// Returns the lowest edge of the words and queues in `area`, apart from those in `own` and those of messages, or
    /// nothing.
    std::optional<double> bottomOfWordsIn(const QRectF& area, const QRectF& own) const;

private:
    Keyframe m_point;
    std::shared_ptr<const StageScene> m_scene;
    QHash<QString, const ShapeGroup*> m_things;
};

}  // namespace zab
