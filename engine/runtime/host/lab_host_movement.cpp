// SPDX-License-Identifier: GPL-3.0-or-later
// LabHost tells the window how the run has moved since the last batch.
#include "engine/runs/playback/keyframes.h"
#include "engine/runtime/host/lab_host.h"

namespace zab {

// The next step does not wait for the timer, or everything in flight would stand still for a frame or two.
void LabHost::carryOutRequest(const EndMotion& r) {
    m_playback.endMotion(r.step);
    if (m_playback.isPlaying()) slice();
}

void LabHost::addMovement(Batch& batch) {
    const RunPlace place{batch.view->step, batch.view->now};
    const bool isSameRun = !m_whole && !m_observed && batch.progress.branch.id == m_shown.branch;
    const bool isOfPlay = std::exchange(m_isPlayMoving, false);
    if (!isSameRun || place != m_shown.place || m_shown.movement.flows != m_playback.flows()) {
        const bool isStep = isSameRun && (m_makesSteps || isOfPlay) && !m_playback.flows();
        m_shown.movement = {m_playback.flows(), m_playback.speed(), isStep, isOfPlay, m_playback.takeUnreadMs()};
        if (isStep) m_shown.movement.keyframes = keyframesSince(lab(), m_shown.place.step, m_shown.events);
    }
    m_shown.branch = batch.progress.branch.id;
    m_shown.place = place;
    m_shown.events = batch.trace.size();
    batch.movement = m_shown.movement;
}

}  // namespace zab
