// SPDX-License-Identifier: GPL-3.0-or-later
// The one animation of all views, for the window and for videos. Each of its frames shows one moment of the run.
#pragma once

#include "engine/runs/playback/movement.h"
#include "ui/drawing/scene/stage_options.h"
#include "ui/views/motion/changes.h"

#include <functional>

namespace zab {

/// Returns the options for the stills inside a step, given those of its ends. They tell nothing of the later end.
StageOptions optionsInsideStep(const StageOptions& earlier, const StageOptions& later);

class Motion {
public:
    /// It draws a point of the run in the view of `to`, with optionsInsideStep().
    using SceneBuilder = std::function<StageScene(const Keyframe&)>;

    /// `to` may be the earlier point, and then the motion of the step forward plays in reverse. If `from` is of another
    /// view, the picture is rearranged before anything else moves.
    Motion(Still from, Still to, const Movement& movement, const SceneBuilder& build, bool changesView = false);
    /// The last picture has changed, as it does under the pointer.
    void retarget(Still to);

    /// These are milliseconds on the screen. The duration is 0 if nothing moves.
    double durationMs() const { return m_holdMs + (m_viewChangeMs + m_schedule.msOf(m_schedule.end())) / m_speed; }
    /// From this time on, the picture shows all that the step has done, so words may tell of it.
    double arrivalMs() const { return m_holdMs + m_arrivalMs / m_speed; }
    StageScene frameAt(double ms) const;

private:
    void plan();
    void keepEventsApart();
    StageScene momentAt(double ms) const;

    Still m_from, m_to;
    Movement m_movement;
    bool m_isBack = false;
    /// The stills between the two ends, the earliest first. A picture at rest may leave out messages that have to
    /// travel, so the ends are here again.
    std::vector<Still> m_inside;
    std::optional<Still> m_rearranged;  ///< This is `from` in the new view.

    std::vector<Still> m_stills;
    Schedule m_schedule, m_viewSchedule;
    Handovers m_handovers;
    Journeys m_journeys;
    Changes m_changes, m_viewChange;
    double m_viewChangeMs = 0, m_arrivalMs = 0, m_holdMs = 0, m_speed = 1;
};

}  // namespace zab
