// SPDX-License-Identifier: GPL-3.0-or-later
// The one limit on all that is sent to a live ensemble: four-letter words, connection attempts, pings and reads.
#pragma once

#include <algorithm>
#include <cstdint>

namespace zab::real::live {

/// Milliseconds on a clock that never goes back.
using Millis = std::int64_t;

/// A token bucket: within any t seconds it allows at most perSecond × (t + ½) requests.
class RateLimiter {
public:
    explicit RateLimiter(int perSecond) : m_perSecond(std::max(perSecond, 2)), m_credit(mostCredit()) {}

    bool allows(Millis now) const { return creditAt(now) >= kRequest; }
    /// Reads leave a part of the bucket to the four-letter words, and pause after a large reply.
    bool allowsRead(Millis now) const { return now >= m_readsFrom && creditAt(now) >= kRequest + mostCredit() / 4; }
    void spend(Millis now) {
        m_credit = creditAt(now) - kRequest;
        m_at = now;
        ++m_requests;
    }
    void noteReply(std::int64_t bytes, Millis now) { m_readsFrom = std::max(m_readsFrom, now) + bytes / kBytesPerMs; }
    std::int64_t requests() const { return m_requests; }

private:
    static constexpr std::int64_t kRequest = 1000, kBytesPerMs = 1000;

    std::int64_t mostCredit() const { return m_perSecond * kRequest / 2; }
    std::int64_t creditAt(Millis now) const { return std::min(mostCredit(), m_credit + (now - m_at) * m_perSecond); }

    std::int64_t m_perSecond, m_credit, m_requests = 0;
    Millis m_at = 0, m_readsFrom = 0;
};

}  // namespace zab::real::live
