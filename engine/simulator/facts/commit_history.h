// SPDX-License-Identifier: GPL-3.0-or-later
// How many writes were committed lately and how fast, and when none could be. Everything that times an outage
// reads it.
#pragma once

#include "engine/core/base/types.h"

#include <optional>
#include <vector>

namespace zab {

/// Begins when no running leader reaches a quorum of running followers, and ends when one does again. Under traffic,
/// it ends with the first commit after that. The time before the first leader is no outage.
struct Outage {
    SimTime from{}, to = kNever;
    ServerId before{}, after{};  ///< the leaders
    EventId end = kNoEvent;

    bool isOver() const { return to != kNever; }
    SimTime length(SimTime now) const { return (isOver() ? to : now) - from; }
    bool operator==(const Outage&) const = default;
};

struct OutageTotal {
    int count = 0;                        ///< with the present one
    SimTime length{};                     ///< with the present one
    std::optional<SimTime> present = {};  ///< how long that has lasted so far; none if writes work
};

struct CommitBucket {
    static constexpr SimTime kLength = msec(100);

    SimTime from{};
    std::int64_t commits = 0;
    SimTime latencies{};  ///< the sum, from proposal to commit
    bool operator==(const CommitBucket&) const = default;
};

struct CommitHistory {
    static constexpr SimTime kLength = sec(35);
    static constexpr std::int64_t kMostOfWholeRun = 240;

    std::vector<CommitBucket> buckets;  ///< those with commits, oldest first, for at least kLength
    /// The same for the whole run. Neighbors merge as it grows, so there are never more than kMostOfWholeRun.
    std::vector<CommitBucket> wholeRun;
    SimTime wholeRunBucket = sec(1);
    std::vector<Outage> outages;  ///< all of them, oldest first

    /// Of the outages that had not ended before `since`. O(outages).
    OutageTotal outagesSince(SimTime since, SimTime now) const;
    bool operator==(const CommitHistory&) const = default;
};

}  // namespace zab
