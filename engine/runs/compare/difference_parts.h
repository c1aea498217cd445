// SPDX-License-Identifier: GPL-3.0-or-later
// What the sources of differencesOf() share.
#pragma once

#include "engine/runs/compare/difference.h"
#include "engine/simulator/world/world.h"

namespace zab {

using TwoWorlds = std::array<const World*, 2>;

/// Never 0.
template <class... T>
std::uint64_t fingerprintOf(const T&... values) {
    StateDigest d = StateDigest::brief();
    d.add(values...);
    return d.value().low | 1U;
}

inline void noteDifference(Differences& d, const DifferenceKey& key, std::uint64_t a, std::uint64_t b) {
    if (a != b) d.entries[key] = {a, b};
}

/// Writes, log cells, znodes and trees.
void compareData(Differences& d, const TwoWorlds& worlds);
/// Packets, timing, and all that no view shows. After everything else.
void compareRest(Differences& d, const TwoWorlds& worlds);

}  // namespace zab
