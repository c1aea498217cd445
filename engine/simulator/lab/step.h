// SPDX-License-Identifier: GPL-3.0-or-later
// Steps and positions in a run, for code that names them without needing the whole Lab.
#pragma once

#include "engine/core/base/types.h"
#include "engine/simulator/lab/view_kind.h"

#include <cstdint>

namespace zab {

enum class StepSize : std::uint8_t {
    Event,
    Packet,
    VoteRound,  ///< a vote changes
    Phase,
    Commit,
    Vote,      ///< Normal, and each vote that a server counts or replies to
    Exchange,  ///< in the simulator, the same as Normal
    Round,     ///< Normal, without the lesser stages of an election
    Normal,    ///< the steps of StepTracker
    // A real ensemble's steps depend on the view. In the simulator, these are the same as Normal.
    OfElection,
    OfWrites,
    OfLogs,
    OfTree,
    OfLocks,
};

/// Whether this is the usual size of Next, which stops at each step of StepTracker.
constexpr bool isLecturePace(StepSize size) {
    switch (size) {
        case StepSize::Normal:
        case StepSize::OfElection:
        case StepSize::OfWrites:
        case StepSize::OfLogs:
        case StepSize::OfTree:
        case StepSize::OfLocks: return true;
        default: return false;
    }
}

/// Whether StepTracker decides where steps of this size end. The other sizes end at a kind of event, and `.lab` files
/// count them.
constexpr bool isTracked(StepSize size) {
    return size == StepSize::Vote || size == StepSize::Exchange || size == StepSize::Round || isLecturePace(size);
}

/// Returns the view's own step size, or Normal if it has none.
StepSize stepSizeOf(ViewKind view);

/// A position that is comparable between runs: a time, and the number of steps made at that time. Captions do not
/// count.
struct Instant {
    static constexpr std::int64_t kAll = INT64_MAX;
    SimTime time;
    std::int64_t steps = 0;
    /// No input that is due later comes before this instant.
    SimTime lastDue() const { return steps > 0 ? time : time - usec(1); }
    auto operator<=>(const Instant&) const = default;
};

}  // namespace zab
