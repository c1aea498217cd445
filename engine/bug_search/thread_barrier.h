// SPDX-License-Identifier: GPL-3.0-or-later
// std::barrier of GCC 12 can miss a wake-up on systems without futexes, and then hangs. Windows is one of them.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <mutex>

namespace zab {

class ThreadBarrier {
public:
    explicit ThreadBarrier(int threads) : m_threads(threads) {}

    /// Returns when all threads have arrived. It can then be used again. False once it is canceled.
    bool arriveAndWait() {
        std::unique_lock lock(m_mutex);
        if (++m_arrived < m_threads) {
            m_opened.wait(lock, [this, round = m_round] { return m_round != round || m_isCanceled; });
        } else {
            m_arrived = 0;
            ++m_round;
            m_opened.notify_all();
        }
        return !m_isCanceled;
    }
    void cancel() {
        const std::lock_guard lock(m_mutex);
        m_isCanceled = true;
        m_opened.notify_all();
    }

private:
    const int m_threads;
    int m_arrived = 0;
    bool m_isCanceled = false;
    std::uint64_t m_round = 0;
    std::mutex m_mutex;
    std::condition_variable m_opened;
};

}  // namespace zab
