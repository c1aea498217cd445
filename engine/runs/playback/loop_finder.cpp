// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/playback/loop_finder.h"

#include "engine/simulator/trace/event_fields.h"

namespace zab {
namespace {

/// Whether Play is heading for a result or a recorded action. Skipping an endless loop would only fill the memory.
bool hasDestination(const PlayedRun& run) {
    return run.lab.awaitsVerdict() || run.player.isReplaying() || !run.player.atEnd();
}

}  // namespace

void LoopFinder::noteAttempts(const Trace& trace, EventId first) {
    for (EventId id = std::max(first, trace.firstKept()); id < trace.size(); ++id) {
        const Event& e = trace.at(id);
        if (e.kind == EventKind::Command) *this = {};
        const bool looks = e.kind == EventKind::StateChanged && fields::State{e}.state() == ServerState::Looking;
        if (looks && !m_looked.insert(e.actor).second) m_circling.insert(e.actor);
        if (e.kind == EventKind::ServerServing || e.kind == EventKind::LeaderEstablished) m_circling.erase(e.actor);
        m_hasLooped = m_hasLooped || !m_circling.empty();
    }
}

/// Returns whether the step that has just ended is news.
bool LoopFinder::noteStep(const Lab& lab) {
    const StepSubject& step = lab.subject();
    bool isNews = !step.isOfElection || step.verdict != kNoEvent;
    for (const ActorId actor : step.actors)
        if (m_shown.emplace(step.topic, actor, step.election.candidate).second) isNews = true;
    return isNews;
}

LoopFinder::Sight LoopFinder::see(const PlayedRun& run, std::int64_t from, EventId first) {
    constexpr std::int64_t kMostSkipped = 100'000;
    if (from != m_step) *this = {};
    noteAttempts(run.lab.trace(), first);
    m_step = run.lab.step();
    const bool endsStep = m_step > from && run.lab.isAtStepEnd(StepSize::Normal);
    const bool isNews = endsStep && noteStep(run.lab);
    m_isSkipping = !isNews && !m_circling.empty() && m_skipped < kMostSkipped && hasDestination(run);
    if (m_isSkipping) {
        ++m_skipped;
        return Sight::Skipped;
    }
    return m_hasLooped && !isNews ? Sight::Repeat : Sight::Usual;
}

}  // namespace zab
