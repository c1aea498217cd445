// SPDX-License-Identifier: GPL-3.0-or-later
// Two branches that move together.
#pragma once

#include "engine/runs/compare/alignment.h"
#include "engine/script/player/played_run.h"

#include <array>
#include <functional>
#include <vector>

namespace zab {

/// Plays copies of both from `from` on, as far as they were played or their scripts go, and at most 300,000 steps.
std::optional<Parting> partingOf(const PlayedRun& a, const PlayedRun& b, SimTime from);

/// Neither run's history depends on the other. Both outlive it.
class LockStep {
public:
    /// `beside` comes to the instant of `shown`.
    LockStep(PlayedRun& shown, PlayedRun& beside);
    /// They change roles, and stay where they are.
    void swap();

    /// `shown` was moved by somebody else.
    void follow() { seek(m_runs[0]->lab.instant()); }
    void seek(Instant instant);
    /// Back on one clock, if steps of their own have led them apart.
    void join();

    // As ScriptPlayer has them. Quiet: neither has moved.
    Unit stepForward(StepSize size, Alignment alignment);
    void stepBack(StepSize size, Alignment alignment);
    Unit next(SimTime limit = kNever);
    SimTime freeUntil();
    /// Where the last step by Alignment::Moment has brought both.
    std::optional<EventKind> meeting() const { return m_meeting; }

    /// The first instant ahead at which `isIt` says yes of (shown, beside); it is asked where more than pings have
    /// happened. Nothing moves. Looks two minutes beyond both scripts, and at most 20,000 times.
    std::optional<Instant> find(const std::function<bool(const Lab&, const Lab&)>& isIt) const;

private:
    struct Place {
        std::array<std::int64_t, 2> steps;
        std::array<Instant, 2> instants;
        std::optional<EventKind> meeting;
    };
    Instant instant() const;
    Unit stepByTime(StepSize size);
    Unit stepEach(StepSize size);
    Unit stepToMeeting();

    std::array<PlayedRun*, 2> m_runs;
    std::vector<Place> m_way;  ///< before each step since they had one clock
    std::optional<EventKind> m_meeting;
};

}  // namespace zab
