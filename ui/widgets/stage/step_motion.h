// SPDX-License-Identifier: GPL-3.0-or-later
// The clock of the motion between two steps, and the picture that it shows.
#pragma once

#include "engine/runtime/host/animation_timer.h"
#include "ui/views/motion/motion.h"

namespace zab {

class StepMotion {
public:
    /// `from` is on the screen. Steps that follow each other too quickly to be seen, as under a held key, do not move.
    void start(Still from, Movement movement);
    /// A step has come before the first frame of the motion, which now leads there.
    void extend(Movement movement) { m_movement = std::move(movement); }
    /// The view has changed, so the motion first rearranges the picture of `from`.
    void changeView() { m_changesView = true, m_flowing = {}; }
    void stop();
    /// The picture at its end has changed.
    void retarget() { m_hasNewEnd = true; }
    bool isRunning() const { return m_from && (!m_motion || elapsedMs() < m_motion->durationMs()); }
    /// The picture has yet to reach the step, so no words may tell of that.
    bool isBehind() const;
    bool isOfPlay() const { return m_movement.isOfPlay; }
    /// Returns the picture of this instant.
    StageScene frame(const Keyframe& to, const StageScene& goal, const Motion::SceneBuilder& build);

    /// For a scene that changes in every frame: the last picture, moved toward `goal` for the time that has passed.
    const StageScene& flowToward(const StageScene& goal);

private:
    double elapsedMs() const { return static_cast<double>(m_clock.nsecsElapsed()) / 1e6; }

    std::optional<Still> m_from;
    Movement m_movement;
    bool m_changesView = false, m_hasNewEnd = false;
    bool m_wasStep = false;          ///< It tells of the last start, and outlasts that motion.
    std::optional<Motion> m_motion;  ///< It is planned for the first frame, because only then is the view known.
    AnimationTimer m_clock, m_flowClock;
    StageScene m_flowing;
};

}  // namespace zab
