// SPDX-License-Identifier: GPL-3.0-or-later
// What a story of a long run must not leave out, and what goes first where even that is too much.
#pragma once

#include "engine/trace/trace.h"

#include <vector>

namespace zab {

struct TurningPoint {
    /// From the lightest to the weightiest.
    enum class Weight : std::uint8_t {
        Call,        ///< a command to a client
        FailedCall,  ///< the error that a client is told
        Deed,        ///< any other command; of several at one instant the last stands for all
        Outcome,     ///< a new or lost leader, a violation, and the last deeds before one of them
    };
    EventId event = kNoEvent;
    Weight weight = Weight::Deed;
    bool operator==(const TurningPoint&) const = default;
};

/// The command with which the deed begins that `last` ends: "crash all" is several. Never one up to `told`.
const Event& firstOfDeed(const Event& last, const Trace& trace, EventId told);

/// From event `first` on, in order. O(events).
std::vector<TurningPoint> turningPointsOf(const Trace& trace, EventId first);

/// Leaves `most` at most: the lighter go first, and of one weight the middle. Calls go all at once: one without its error would pass for done.
void thin(std::vector<TurningPoint>& points, std::size_t most);

}  // namespace zab
