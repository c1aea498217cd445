// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/process.h"

#include <QDir>

#include <sys/resource.h>
#include <unistd.h>
#ifdef __GLIBC__
#include <malloc.h>
#endif

#include <algorithm>
#include <climits>
#include <ctime>

namespace zab::platform {

double processorSeconds() { return static_cast<double>(std::clock()) / CLOCKS_PER_SEC; }

std::optional<double> allocatedBytes() {
#if defined(__GLIBC__) && (__GLIBC__ > 2 || __GLIBC_MINOR__ >= 33)
    const struct mallinfo2 memory = mallinfo2();
    return static_cast<double>(memory.uordblks + memory.hblkhd);
#else
    return std::nullopt;
#endif
}

void releaseFreeMemory() {
#ifdef __GLIBC__
    malloc_trim(0);
#endif
}

std::optional<DescriptorUse> descriptorUse() {
    rlimit files{};
    if (getrlimit(RLIMIT_NOFILE, &files) != 0) return std::nullopt;
    const QDir open(QStringLiteral("/dev/fd"), {}, QDir::NoSort,
                    QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot);
    return DescriptorUse{static_cast<std::uint64_t>(open.count()), files.rlim_cur};
}

void raiseDescriptorLimit() {
    rlimit files{};
    if (getrlimit(RLIMIT_NOFILE, &files) != 0) return;
    files.rlim_cur = files.rlim_max;
#ifdef __APPLE__  // its hard limit is "unlimited", which it refuses as a soft limit
    files.rlim_cur = std::min<rlim_t>(files.rlim_cur, OPEN_MAX);
#endif
    setrlimit(RLIMIT_NOFILE, &files);
}

// An orphan gets a new parent. Linux's PR_SET_PDEATHSIG would already fire when the starting thread ends.
bool hasParentEnded() {
    static const pid_t parent = getppid();
    return getppid() != parent;
}

}  // namespace zab::platform
