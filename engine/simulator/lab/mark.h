// SPDX-License-Identifier: GPL-3.0-or-later
// A small fingerprint of what a run has come to. Saved runs carry it, and later releases compute it again: it is made of what the
// protocol defines and of nothing that is the lab's own, and it never changes.
#pragma once

#include <cstdint>

namespace zab {

class World;

/// Who runs in which state, the epochs and zxids of every server, and what every client has seen; never 0. O(servers and clients).
std::uint32_t markOf(const World& world);

}  // namespace zab
