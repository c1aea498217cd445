// SPDX-License-Identifier: GPL-3.0-or-later
// May shared data be written in place?
#pragma once

#include <atomic>
#include <memory>

namespace zab {

/// Nobody else holds it, and whatever another thread has read of it is read.
template <class T>
bool isSole(const std::shared_ptr<T>& p) {
    if (p.use_count() != 1) return false;
    std::atomic_thread_fence(std::memory_order_acquire);
    return true;
}

}  // namespace zab
