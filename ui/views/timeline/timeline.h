// SPDX-License-Identifier: GPL-3.0-or-later
// A whole run arranged for drawing, including what comes after the moment shown: states, packets, rare events, and
// three measures for the axis.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/trace/trace.h"
#include "ui/views/timeline/compressed_time.h"
#include "ui/views/timeline/lane_bands.h"
#include "ui/views/timeline/timeline_strokes.h"

namespace zab {

/// What a place on the axis counts: microseconds, events, or microseconds without the silences.
enum class AxisMeasure : std::uint8_t { Time, Events, Compressed };

class Timeline {
public:
    /// A fault, a repair, an epoch, a violation or a text of the lesson. They are never forgotten.
    struct Mark {
        Event event;
        int beat = 0;  ///< The number of lesson texts up to and including this mark, without asides.
    };

    /// Updates the timeline from the trace. `played` is how far the run has been played. This is O(new events) if the
    /// trace continues the same history, and otherwise O(kept events).
    void follow(const Trace& trace, const ClusterView& view, SimTime played);
    /// Clients that are still to come have their lanes from the start, so that no lane moves.
    void expectClients(int last) {
        last > kMostOwnClients ? m_real = std::max(m_real, last - kMostOwnClients)
                               : m_clients = std::max(m_clients, last);
    }

    /// The trace that holds all known events.
    const Trace& trace() const { return m_trace; }
    RunSpot end() const { return m_end; }
    /// The stretch whose events are in memory; outside of it there are no strokes.
    RunSpot keptFrom() const;
    RunSpot keptTo() const;
    /// Returns where the bands end. Bands and silences are kept after their events have left memory.
    RunSpot toldTo() const { return m_told.events == m_end.events ? m_end : m_told; }

    int lanes() const { return m_servers + m_clients + m_real; }
    /// Returns the actor of a lane. The servers come first, then the simulated clients, and then the real ones.
    ActorId actorOf(int lane) const {
        return lane < m_servers ? ActorId(ServerId{lane + 1})
                                : ActorId(ClientId{lane - m_servers + 1 +
                                                   (lane < m_servers + m_clients ? 0 : kMostOwnClients - m_clients)});
    }
    int laneOfRank(int rank) const {
        return rank > kClientRanks ? m_servers + rank - kClientRanks - 1 -
                                         (rank > kClientRanks + kMostOwnClients ? kMostOwnClients - m_clients : 0)
                                   : rank - 1;
    }
    int laneOf(ActorId actor) const { return laneOfRank(laneRank(actor)); }
    /// Returns the actor's bands, oldest first. There are none before its first event.
    std::span<const LaneBand> bands(ActorId actor) const { return m_bands.of(actor); }
    const std::vector<Mark>& marks() const { return m_marks; }
    const Strokes& strokes(std::size_t traffic) const { return m_strokes[traffic]; }
    /// The stroke that the event begins or ends, or nullptr.
    const Stroke* strokeOf(const Event& e) const;
    /// Returns the next or previous event that begins a band, a mark, or a stroke of a `shown` kind. Returns kNoEvent
    /// at either end of the timeline.
    EventId neighbour(EventId event, bool forward, TrafficSet shown) const;

    const CompressedTime& compressed() const { return m_compressed; }
    double placeOf(RunSpot spot, AxisMeasure measure) const;
    /// Returns the moment after everything up to `place`, limited to the run. Where events have left memory, it counts
    /// only up to the last mark. O(log events).
    RunSpot spotAt(double place, AxisMeasure measure) const;

private:
    bool goesOnIn(const Trace& trace) const;
    bool isToldAlready(const Trace& trace, SimTime played) const;
    void beginWithMoments();
    void take(const Event& e);
    void takeStroke(const Event& e);
    void takeMark(const Event& e);
    void learnFrom(const ClusterView& view);

    Trace m_trace;
    RunSpot m_end;
    EventId m_toldFrom = 0;  ///< The first event from which bands and silences were built.
    RunSpot m_told;          ///< The moment up to which bands and silences were built.
    int m_servers = 0, m_clients = 0, m_real = 0;
    std::array<Strokes, kTrafficKinds> m_strokes;
    LaneBands m_bands;
    std::vector<Mark> m_marks;
    CompressedTime m_compressed;
    SimTime m_lastHeard;  ///< The time of the newest event that ends a silence.
};

}  // namespace zab
