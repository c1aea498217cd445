// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the repeats of a server that goes in circles, so that Play shows its loop only once.
#pragma once

#include "engine/script/player/played_run.h"

#include <set>
#include <tuple>

namespace zab {

/// It knows only what Play has shown since the last action or seek. It changes neither steps nor results.
class LoopFinder {
public:
    enum class Sight : std::uint8_t {
        Usual,
        Repeat,   ///< The input is not worth a pause, but there is nothing ahead to skip to.
        Skipped,  ///< The input takes no time.
    };
    /// Judges the unit that the run has just played, which began at step `from` and event `first`.
    Sight see(const PlayedRun& run, std::int64_t from, EventId first);
    bool isSkipping(const Lab& lab) const { return m_isSkipping && lab.step() == m_step; }

private:
    void noteAttempts(const Trace& trace, EventId first);
    bool noteStep(const Lab& lab);

    std::int64_t m_step = -1, m_skipped = 0;
    std::set<ActorId> m_looked;    ///< These servers have gone LOOKING.
    std::set<ActorId> m_circling;  ///< These have done so again, and have not served since.
    std::set<std::tuple<StepTopic, ActorId, ServerId>> m_shown;  ///< Each election step has an actor and a candidate.
    bool m_hasLooped = false, m_isSkipping = false;
};

}  // namespace zab
