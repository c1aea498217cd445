// SPDX-License-Identifier: GPL-3.0-or-later
// Measures how long a program has done nothing new. A service that polls is never silent, but it repeats itself.
#pragma once

#include "app/testing/sweep/run_log.h"

#include <chrono>

namespace zab {

/// A request that the fault has made fail has been neither retried nor followed by other work, so its client may be
/// backing off. O(calls).
bool mayStillRetry(const RunLog& log);

class QuietClock {
public:
    using Time = std::chrono::milliseconds;

    /// Reads what has been added to the log. Returns 0 until the program's first request, however long its start takes.
    Time quietTime(const RunLog& log, Time now);
    void restart(Time now) { m_lastNews = now; }
    /// Returns the longest time between two new things that the program did.
    Time longestPause() const { return m_longestPause; }

private:
    bool isNews(const ProgramCall& call);

    std::size_t m_calls = 0;
    std::int64_t m_connectionChanges = 0;
    bool m_hasSeenHit = false;
    std::map<std::pair<OpCode, std::string>, std::set<std::pair<SessionId, std::string>>> m_seen;  ///< by parent
    std::optional<Time> m_lastNews;
    Time m_longestPause{};
};

}  // namespace zab
