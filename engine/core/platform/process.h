// SPDX-License-Identifier: GPL-3.0-or-later
// What this process uses and may use: processor time, memory, and file descriptors. And whether its parent lives.
#pragma once

#include <cstdint>
#include <optional>

namespace zab::platform {

/// The processor time of all threads so far, however busy the computer is.
double processorSeconds();

/// The bytes that are allocated now, where the C library reports them.
std::optional<double> allocatedBytes();
/// Gives the memory that the allocator keeps for later back to the system.
void releaseFreeMemory();

struct DescriptorUse {
    std::uint64_t open = 0, limit = 0;
};
/// Nothing on Windows, which has no such limit.
std::optional<DescriptorUse> descriptorUse();
void raiseDescriptorLimit();

/// Whether the process that started this one has ended, in whatever way. The end of a thread does not count. The first
/// call notes which process that is, so make it early.
bool hasParentEnded();

}  // namespace zab::platform
