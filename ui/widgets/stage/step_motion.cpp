// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/stage/step_motion.h"

#include "ui/views/kit/motion.h"

#include <algorithm>
#include <cmath>

namespace zab {

int StepMotion::durationMs(qint64 sinceLastMs, bool isPlaying) {
    constexpr int kStepMs = 650, kTooQuickMs = 120;
    if (sinceLastMs < kTooQuickMs) return 0;
    return isPlaying ? static_cast<int>(std::min<qint64>(kStepMs, sinceLastMs * 9 / 10)) : kStepMs;
}

void StepMotion::start(StageScene from, bool isBack, bool isPlaying) {
    constexpr qint64 kLongAgoMs = 60'000;
    m_durationMs = durationMs(m_clock.isValid() ? m_clock.elapsed() : kLongAgoMs, isPlaying);
    m_clock.start();
    m_from = std::move(from);
    m_isBack = isBack;
}

StageScene StepMotion::frame(const StageScene& to) const {
    const double time = m_durationMs > 0 ? static_cast<double>(m_clock.elapsed()) / m_durationMs : 1;
    return m_isBack ? sceneBetween(to, m_from, 1 - time) : sceneBetween(m_from, to, time);
}

const StageScene& StepMotion::flowToward(const StageScene& to) {
    constexpr double kHalfwayMs = 35;
    const double share = m_clock.isValid() ? 1 - std::exp2(-static_cast<double>(m_clock.elapsed()) / kHalfwayMs) : 1;
    stop();
    m_clock.start();
    m_from = sceneNearer(m_from, to, share);
    return m_from;
}

}  // namespace zab
