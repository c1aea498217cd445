// SPDX-License-Identifier: GPL-3.0-or-later
// When a badge comes and goes.
#pragma once

#include "engine/teaching/badges/badge.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace zab {

class Lab;
struct ClusterView;

/// It remembers only since when a situation holds: whether it holds is asked again each time, so no badge outlives
/// its truth.
class BadgePicker {
public:
    /// The most instructive badge that is true of `view`, the present one of `lab`, and has been so with the same
    /// names for its own span of virtual time or for a second on the wall. While nothing plays it comes at once. For
    /// every frame: no condition reads the whole trace.
    std::optional<Badge> update(const Lab& lab, const ClusterView& view, bool playing, std::int64_t wallUs);

private:
    struct Held {
        std::optional<Badge> badge;
        SimTime since;
        std::int64_t sinceWallUs = 0;
        bool isDue = false;
    };
    std::vector<Held> m_held;  ///< by situation
    std::uint64_t m_run = 0;
};

}  // namespace zab
