// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/text/server_names.h"

#include <mutex>
#include <utility>

namespace zab {
namespace {

struct ShownIds {
    std::mutex mutex;
    std::shared_ptr<const MyIds> ids = std::make_shared<const MyIds>();
    std::optional<std::int64_t> wallClock;
};

ShownIds& idsOfProcess() {
    static ShownIds shown;
    return shown;
}

thread_local const std::shared_ptr<const MyIds>* idsOfThread = nullptr;

}  // namespace

void useMyIds(const MyIds& myIds) {
    const std::lock_guard lock(idsOfProcess().mutex);
    idsOfProcess().ids = std::make_shared<const MyIds>(myIds);
}

std::shared_ptr<const MyIds> shownMyIds() {
    if (idsOfThread) return *idsOfThread;
    const std::lock_guard lock(idsOfProcess().mutex);
    return idsOfProcess().ids;
}

void useWallClock(std::optional<std::int64_t> zero) {
    const std::lock_guard lock(idsOfProcess().mutex);
    idsOfProcess().wallClock = zero;
}

std::optional<std::int64_t> shownWallClock() {
    const std::lock_guard lock(idsOfProcess().mutex);
    return idsOfProcess().wallClock;
}

MyIdsScope::MyIdsScope(const MyIds& myIds)
    : m_ids(std::make_shared<const MyIds>(myIds)), m_outer(std::exchange(idsOfThread, &m_ids)) {}

MyIdsScope::~MyIdsScope() { idsOfThread = m_outer; }

}  // namespace zab
