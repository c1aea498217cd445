// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/process.h"

#include <QByteArray>

#include <windows.h>
// It needs the types of windows.h.
#include <tlhelp32.h>

namespace zab::platform {
namespace {

/// Qt keeps the stack of compiled regular expressions in a thread-local variable, which MinGW frees before it runs the
/// destructor. The end of a thread can then crash with a lock held, and the process never exits. Qt reads this switch
/// once, so it is set before main().
[[maybe_unused]] const bool isRegexJitOff = qputenv("QT_ENABLE_REGEXP_JIT", "0");

/// 0 if Windows does not say.
DWORD parentProcessId() {
    const HANDLE all = CreateToolhelp32Snapshot(TH32CS_SNAPPROCESS, 0);
    if (all == INVALID_HANDLE_VALUE) return 0;
    PROCESSENTRY32W entry{};
    entry.dwSize = sizeof entry;
    BOOL hasEntry = Process32FirstW(all, &entry);
    while (hasEntry && entry.th32ProcessID != GetCurrentProcessId()) hasEntry = Process32NextW(all, &entry);
    CloseHandle(all);
    return hasEntry ? entry.th32ParentProcessID : 0;
}

FILETIME startOfProcess(HANDLE process) {
    FILETIME started{}, ended{}, kernel{}, user{};
    GetProcessTimes(process, &started, &ended, &kernel, &user);
    return started;
}

struct ParentProcess {
    HANDLE handle = nullptr;  ///< stays open, so that no other process gets its id
    bool wasGone = false;
};

ParentProcess openParentProcess() {
    const DWORD id = parentProcessId();
    if (id == 0) return {};
    const HANDLE handle = OpenProcess(SYNCHRONIZE | PROCESS_QUERY_LIMITED_INFORMATION, FALSE, id);
    if (!handle) return {.wasGone = GetLastError() == ERROR_INVALID_PARAMETER};
    // A process that is younger than this one has only inherited the parent's id.
    const FILETIME its = startOfProcess(handle), own = startOfProcess(GetCurrentProcess());
    return {.handle = handle, .wasGone = CompareFileTime(&its, &own) > 0};
}

}  // namespace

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

bool hasParentEnded() {
    static const ParentProcess parent = openParentProcess();
    return parent.wasGone || (parent.handle && WaitForSingleObject(parent.handle, 0) == WAIT_OBJECT_0);
}

}  // namespace zab::platform
