// SPDX-License-Identifier: GPL-3.0-or-later
// How many clients one release wakes with each kind of lock.
#pragma once

#include "engine/simulator/lab/recipe_view.h"

#include <algorithm>

namespace zab {

inline constexpr int kMostWaitingCounted = 12;

/// Returns the cost of one release in a run without faults. tst_locks_view checks each result against the simulator.
inline RecipeHandover countedHandover(bool isNaive, int waiting) {
    const int counted = std::clamp(waiting, 1, kMostWaitingCounted);
    return {.woken = isNaive ? counted : 1, .waiting = counted};
}

/// Returns the cost of the same release with the other kind of lock. It prefers a lock of the same run that has as many
/// waiting clients.
inline RecipeHandover otherHandover(const std::vector<RecipeView>& recipes, const RecipeView& lock) {
    for (const RecipeView& other : recipes)
        if (other.kind == RecipeKind::Lock && other.naive != lock.naive &&
            other.handover.waiting == lock.handover.waiting)
            return other.handover;
    return countedHandover(!lock.naive, lock.handover.waiting);
}

}  // namespace zab
