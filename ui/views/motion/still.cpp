// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/motion/still.h"

#include "ui/drawing/scene/keys.h"

namespace zab {

Still::Still(Keyframe point, StageScene scene)
    : m_point(std::move(point)), m_scene(std::make_shared<const StageScene>(std::move(scene))) {
    m_things.reserve(std::ssize(m_scene->things));
    for (const ShapeGroup& thing : m_scene->things)
        if (!thing.key.isEmpty()) m_things.insert(thing.key, &thing);
}

std::optional<double> Still::bottomOfWordsIn(const QRectF& area, const QRectF& own) const {
    std::optional<double> bottom;
    for (const ShapeGroup& thing : m_scene->things) {
        const bool isElsewhere = !thing.bounds.isEmpty() && !thing.bounds.intersects(area);
        if (isElsewhere || isMessageThing(thing) || thing.givesWay) continue;
        // In a low row, the way back begins behind the queue, which is for the other direction.
        if (keys::isOfQueue(thing.key) && !thing.bounds.isEmpty())
            bottom = std::max(bottom.value_or(0), thing.bounds.bottom());
        for (const Shape& shape : thing.shapes)
            if (shape.kind == ShapeKind::Label && shape.rect.intersects(area) && !own.contains(shape.rect.center()))
                bottom = std::max(bottom.value_or(0), shape.rect.bottom());
    }
    return bottom;
}

}  // namespace zab
