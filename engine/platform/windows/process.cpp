// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/platform/process.h"

#include <windows.h>

namespace zab::platform {

double processorSeconds() {
    FILETIME started{}, ended{}, kernel{}, user{};
    GetProcessTimes(GetCurrentProcess(), &started, &ended, &kernel, &user);
    const auto seconds = [](FILETIME time) {  // in units of 100 ns
        return static_cast<double>(std::uint64_t{time.dwHighDateTime} << 32 | time.dwLowDateTime) / 1e7;
    };
    return seconds(kernel) + seconds(user);
}

std::optional<double> allocatedBytes() { return std::nullopt; }

void releaseFreeMemory() {}  // the heap of Windows returns large free blocks by itself

std::optional<DescriptorUse> descriptorUse() { return std::nullopt; }

void raiseDescriptorLimit() {}

}  // namespace zab::platform
