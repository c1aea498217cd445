// SPDX-License-Identifier: GPL-3.0-or-later
// How long a run has had no working leader: none that is established, runs, and reaches a quorum that follows it.
#pragma once

#include "engine/simulator/trace/trace.h"
#include "engine/zookeeper/zab/quorum.h"

#include <array>
#include <optional>
#include <vector>

namespace zab {

/// The time before the first leader is no stop.
struct WriteStops {
    int count = 0;                   ///< with the present one
    SimTime total{};                 ///< with the present one
    std::optional<SimTime> present;  ///< how long it has lasted so far; none: writes work
};

class WriteStopLog {
public:
    /// Reads the events from `firstChanged` on, in place of those that were there. O(those events).
    void follow(const Trace& trace, EventId firstChanged, const EnsembleConfig& config);
    /// The stops that had not ended before `since`. None if there has been no leader yet, or if the membership has
    /// changed, because the trace does not tell which servers make a quorum then. O(log changes).
    std::optional<WriteStops> stops(SimTime since, SimTime now) const;

private:
    /// The state after an event that has changed it.
    struct Entry {
        EventId event = kNoEvent;
        SimTime time{};
        ServerSet running{}, frozen{}, established{};
        std::array<ServerSet, kMaxServers + 1> cutFrom{};
        /// No value fits any leader: of events that have left memory, only the moments are known.
        std::array<std::optional<ServerId>, kMaxServers + 1> leaderOf{};
        bool hasHadLeader = false, isReconfigured = false;
        std::optional<SimTime> stoppedAt;
        int endedStops = 0;
        SimTime endedTotal{};

        void apply(const Event& e);
        bool hasWorkingLeader(const EnsembleConfig& config) const;
    };
    void take(const Event& e, const EnsembleConfig& config);

    std::vector<Entry> m_entries = std::vector<Entry>(1);
    EventId m_next = 0;
};

}  // namespace zab
