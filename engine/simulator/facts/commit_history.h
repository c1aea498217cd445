// SPDX-License-Identifier: GPL-3.0-or-later
// The number and latency of recent commits, and the outages. All code that times an outage reads this history.
#pragma once

#include "engine/core/base/types.h"

#include <optional>
#include <vector>

namespace zab {

/// Begins when no running leader reaches a quorum of running followers, and ends when one does again. Under traffic,
/// it ends with the first commit after that. The time before the first leader is no outage.
struct Outage {
    SimTime from{}, to = kNever;
    ServerId before{}, after{};  ///< the leaders before and after the outage
    EventId end = kNoEvent;

    bool isOver() const { return to != kNever; }
    SimTime length(SimTime now) const { return (isOver() ? to : now) - from; }
    bool operator==(const Outage&) const = default;
};

struct OutageTotal {
    int count = 0;                        ///< includes the current outage
    SimTime length{};                     ///< includes the current outage
    std::optional<SimTime> present = {};  ///< how long the current outage has lasted; none if writes work
};

struct CommitBucket {
    static constexpr SimTime kLength = msec(100);

    SimTime from{};
    std::int64_t commits = 0;
    SimTime latencies{};  ///< the sum of the times from proposal to commit
    bool operator==(const CommitBucket&) const = default;
};

struct CommitHistory {
    static constexpr SimTime kLength = sec(35);
    static constexpr std::int64_t kMostOfWholeRun = 240;

    std::vector<CommitBucket> buckets;  ///< the buckets that have commits, oldest first, covering at least kLength
    /// These buckets cover the whole run. Neighbors merge as the run grows, so there are at most kMostOfWholeRun.
    std::vector<CommitBucket> wholeRun;
    SimTime wholeRunBucket = sec(1);
    std::vector<Outage> outages;  ///< all of them, oldest first

    /// Adds up the outages that had not ended before `since`. O(outages).
    OutageTotal outagesSince(SimTime since, SimTime now) const;
    bool operator==(const CommitHistory&) const = default;
};

}  // namespace zab
