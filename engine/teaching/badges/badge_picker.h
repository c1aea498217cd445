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

/// The picker remembers only when each condition began. It tests the conditions again at each update, so a badge
/// disappears as soon as it is false.
class BadgePicker {
public:
    /// Returns the most instructive badge that is true of `view`, the current view of `lab`. While the run plays, a
    /// badge must first stay unchanged for its condition's delay in virtual time, or for one real second. This is cheap
    /// enough for every frame, because no condition reads the whole trace.
    std::optional<Badge> update(const Lab& lab, const ClusterView& view, bool playing, std::int64_t wallUs);

private:
    struct Held {
        std::optional<Badge> badge;
        SimTime since;
        std::int64_t sinceWallUs = 0;
        bool isDue = false;
    };
    std::vector<Held> m_held;  ///< by condition
    std::uint64_t m_run = 0;
};

}  // namespace zab
