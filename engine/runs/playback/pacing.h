// SPDX-License-Identifier: GPL-3.0-or-later
// How fast play goes. Wall time decides only how much is done before the next look at the queue, never what happens.
#pragma once

#include <cstdint>

namespace zab {

/// Simulated seconds per second at normal speed, where traffic flows instead of being played hop by hop.
inline constexpr double kTrafficSpeed = 0.5;

struct Pacing {
    enum class Mode : std::uint8_t {
        VirtualTime,  ///< rate = virtual seconds per second
        Events        ///< step by step; rate = kNormalRate at 1×
    } mode = Mode::Events;
    static constexpr double kNormalRate = 4;
    double rate = kNormalRate;
    bool unlimited = false;  ///< as fast as the machine can
    bool operator==(const Pacing&) const = default;

    bool isStepwise() const { return mode == Mode::Events && !unlimited; }
    /// The factor that the speed button shows.
    double speed() const { return isStepwise() ? rate / kNormalRate : 1; }
};

}  // namespace zab
