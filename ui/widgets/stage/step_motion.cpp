// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/stage/step_motion.h"

#include "ui/views/motion/flow.h"

#include <cmath>

namespace zab {

void StepMotion::start(Still from, Movement movement) {
    constexpr qint64 kTooQuickMs = 120;
    // A change of the view that comes just before a step must not cost that step its motion.
    const bool followsOnlyView = !std::exchange(m_wasStep, movement.isStep) && movement.isStep;
    const bool isTooQuick = m_clock.isValid() && m_clock.elapsed() < kTooQuickMs && !from.view().playing &&
                            !movement.isOfPlay && !followsOnlyView;
    stop();
    m_clock.start();
    if (isTooQuick) return;
    m_from = std::move(from);
    m_movement = std::move(movement);
}

void StepMotion::stop() {
    m_from.reset();
    m_movement = {};
    m_motion.reset();
    m_changesView = false;
    m_flowing = {};
}

bool StepMotion::isBehind() const {
    return isRunning() && m_movement.isStep && (!m_motion || elapsedMs() < m_motion->arrivalMs());
}

StageScene StepMotion::frame(const Keyframe& to, const StageScene& goal, const Motion::SceneBuilder& build) {
    if (!m_from) return goal;
    if (!m_motion) m_motion.emplace(*m_from, Still(to, goal), m_movement, build, m_changesView);
    else if (m_hasNewEnd) m_motion->retarget({to, goal});
    m_hasNewEnd = false;
    return m_motion->frameAt(elapsedMs());
}

const StageScene& StepMotion::flowToward(const StageScene& goal) {
    constexpr double kHalfwayMs = 35;
    const double share =
        m_flowing.things.empty() ? 1 : 1 - std::exp2(-static_cast<double>(m_flowClock.elapsed()) / kHalfwayMs);
    m_flowClock.start();
    m_from.reset();
    m_flowing = sceneNearer(m_flowing, goal, share);
    return m_flowing;
}

}  // namespace zab
