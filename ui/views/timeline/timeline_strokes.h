// SPDX-License-Identifier: GPL-3.0-or-later
// The packets, timers and fsyncs of a run in flat arrays, one for each kind, so that a kind that is hidden costs
// nothing.
#pragma once

#include "engine/core/base/event.h"
#include "ui/drawing/theme/theme.h"

#include <algorithm>
#include <bitset>
#include <limits>
#include <vector>

namespace zab {

/// What a chip of the timeline shows or hides.
enum class TrafficKind : std::uint8_t {
    Votes,
    Sync,
    Proposals,
    Acks,
    Commits,
    Clients,
    Connections,
    Disk,
    Pings,
    Timers
};
constexpr std::size_t kTrafficKinds = 10;
using TrafficSet = std::bitset<kTrafficKinds>;
/// Returns the kind of an event about a packet, a timer or an fsync.
TrafficKind trafficOf(const Event& e);
/// The color of its arrows, in the timeline and in the Sequence view.
Ink trafficInk(TrafficKind kind);

/// The order of lanes: servers by their numbers, then clients by theirs.
constexpr int kClientRanks = 1000;
constexpr int laneRank(ActorId actor) { return actor.isClient() ? kClientRanks - actor.value : actor.value; }

/// The first and the last of some lanes, as ranks.
struct LaneReach {
    int low = std::numeric_limits<int>::max(), high = 0;
    void add(LaneReach other) { *this = {std::min(low, other.low), std::max(high, other.high)}; }
};

/// A packet from its sending to its arrival or loss; a timer or an fsync has a beginning only.
struct Stroke {
    EventId begin = kNoEvent, end = kNoEvent;
    LaneReach lanes;
};

/// Holds strokes in the order in which they begin, with a summary for every 64 of them.
class Strokes {
public:
    void add(const Stroke& stroke);
    void finish(std::size_t index, EventId end);
    void forgetBefore(EventId first);

    const std::vector<Stroke>& all() const { return m_all; }
    /// Returns how many strokes begin before `event`. O(log n).
    std::size_t before(EventId event) const;
    /// The one that begins with that event, or nullptr. O(log n).
    const Stroke* find(EventId begin) const;
    /// Returns the lanes that the strokes from `first` to `end` - 1 touch. O(n / 64).
    LaneReach reach(std::size_t first, std::size_t end) const;
    /// Adds to `found` the strokes that begin before `event` and end with it or later. It skips blocks that end
    /// earlier.
    void addCrossing(EventId event, std::vector<Stroke>& found) const;

private:
    static constexpr std::size_t kBlock = 64;
    std::vector<Stroke> m_all;
    std::vector<Stroke> m_blocks;  ///< For each block of strokes: the first beginning, the last end, and all lanes.
};

}  // namespace zab
