// SPDX-License-Identifier: GPL-3.0-or-later
// How two branches are kept in step, and where they diverge.
#pragma once

#include "engine/core/base/event.h"

#include <cstdint>
#include <optional>

namespace zab {

/// What one step does to two branches. Play and jumps always have one clock.
enum class Alignment : std::uint8_t {
    Time,    ///< one clock: to the next rest of either
    Event,   ///< each makes a step of its own
    Moment,  ///< each goes to its next moment of the same kind: both have a leader, both have committed
};

/// The first events that are not the same in both. Texts of a lesson do not count.
struct Parting {
    SimTime time;
    std::int64_t steps = 0;  ///< with `time`, the Instant right behind it
    int text = 0;            ///< so many texts were said before
    bool operator==(const Parting&) const = default;
};

}  // namespace zab
