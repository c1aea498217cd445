// SPDX-License-Identifier: GPL-3.0-or-later
// A whole run, also what lies after the moment of the stage, arranged for drawing: states, packets, rare events, and
// three ways to measure.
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
        int beat = 0;  ///< texts of the lesson up to it, itself included
    };

    /// Takes in all that the trace knows; `played`: how far the run has come. O(new events) where it is the same
    /// history, else O(kept events).
    void follow(const Trace& trace, const ClusterView& view, SimTime played);
    /// Clients that are still to come have their lanes from the start, so that no lane moves.
    void expectClients(int last) {
        last > kMostOwnClients ? m_real = std::max(m_real, last - kMostOwnClients)
                               : m_clients = std::max(m_clients, last);
    }

    /// All known events have happened in it.
    const Trace& trace() const { return m_trace; }
    RunSpot end() const { return m_end; }
    /// The stretch whose events are in memory; outside of it there are no strokes.
    RunSpot keptFrom() const;
    RunSpot keptTo() const;
    /// Where the bands end. They and the silences outlast their events.
    RunSpot toldTo() const { return m_told.events == m_end.events ? m_end : m_told; }

    int lanes() const { return m_servers + m_clients + m_real; }
    /// The real clients stand right behind those of the lab that there are.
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
    /// Oldest first; none before the first thing that happens to it.
    std::span<const LaneBand> bands(ActorId actor) const { return m_bands.of(actor); }
    const std::vector<Mark>& marks() const { return m_marks; }
    const Strokes& strokes(std::size_t traffic) const { return m_strokes[traffic]; }
    /// The stroke that the event begins or ends, or nullptr.
    const Stroke* strokeOf(const Event& e) const;
    /// The timeline as a list: the next or the previous event that begins a stroke of these kinds, a band or a mark.
    /// kNoEvent at its ends.
    EventId neighbour(EventId event, bool forward, TrafficSet shown) const;

    const CompressedTime& compressed() const { return m_compressed; }
    double placeOf(RunSpot spot, AxisMeasure measure) const;
    /// After all that happens up to that place, within the run. Where events have left memory, it counts to the last
    /// mark. O(log events).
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
    EventId m_toldFrom = 0;  ///< bands and silences are made of all events from here ...
    RunSpot m_told;          ///< ... up to here
    int m_servers = 0, m_clients = 0, m_real = 0;
    std::array<Strokes, kTrafficKinds> m_strokes;
    LaneBands m_bands;
    std::vector<Mark> m_marks;
    CompressedTime m_compressed;
    SimTime m_lastHeard;  ///< the newest of those events that ends a silence
};

}  // namespace zab
