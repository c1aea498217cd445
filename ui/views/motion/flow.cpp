// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/motion/flow.h"

#include "ui/views/motion/still.h"

namespace zab {

StageScene sceneNearer(const StageScene& shown, StageScene goal, double share) {
    QHash<QString, const ShapeGroup*> before;
    for (const ShapeGroup& thing : shown.things) before.insert(thing.key, &thing);
    for (ShapeGroup& thing : goal.things) {
        if (thing.key.isEmpty() || thing.bounds.isEmpty() || !thing.path.isEmpty()) continue;
        const ShapeGroup* was = before.value(thing.key);
        const bool glides = was && !was->bounds.isEmpty() && !isMessageThing(thing) && thing.queue == 0;
        const QPointF away = glides ? was->bounds.topLeft() - thing.bounds.topLeft() : QPointF();
        if (away.manhattanLength() > 0.5) thing.translate(away * (1 - share));
        const double faded = (thing.opacity - (was ? was->opacity : 0)) * (1 - share);
        if (faded > 0.03) thing.opacity -= faded;
    }
    return goal;
}

}  // namespace zab
