// SPDX-License-Identifier: GPL-3.0-or-later
// The clock of the motion between two steps.
#pragma once

#include "engine/runtime/host/animation_timer.h"
#include "ui/drawing/scene/shapes.h"

namespace zab {

class StepMotion {
public:
    /// How long a step moves if the one before it came `sinceLastMs` ago. While a run plays, a motion ends before the
    /// next step is due, and steps that follow each other too quickly to be seen do not move at all.
    static int durationMs(qint64 sinceLastMs, bool isPlaying);

    /// `from` is the scene on the screen. A step back plays the motion of the step forward in reverse.
    void start(StageScene from, bool isBack, bool isPlaying);
    void stop() { m_durationMs = 0; }
    bool isRunning() const { return m_durationMs > 0 && m_clock.elapsed() < m_durationMs; }
    /// The picture of this instant, on the way to `to`.
    StageScene frame(const StageScene& to) const;
    /// For a scene that changes in every frame: the last picture, moved toward `to` for the time that has passed.
    const StageScene& flowToward(const StageScene& to);

private:
    StageScene m_from;
    AnimationTimer m_clock;
    int m_durationMs = 0;
    bool m_isBack = false;
};

}  // namespace zab
