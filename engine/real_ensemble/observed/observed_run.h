// SPDX-License-Identifier: GPL-3.0-or-later
// A list of observations that can be stepped through like a run. Position N is after the first N of them.
#pragma once

#include "engine/real_ensemble/observed/observed_events.h"

namespace zab::real {

/// A copy shares the observations, so it is cheap. Another thread may read it while the original grows.
class ObservedRun {
public:
    /// The sentence that an observation's event gets as its text.
    using Describe = std::function<std::string(const Observation&)>;

    ObservedRun(ObservedInput input, Describe describe);

    /// An observation that is older than the last one is placed at the last one's time.
    void append(Observation seen);
    /// Regenerates the text of every event after a change of language.
    void redescribe();

    [[nodiscard]] ViewSource source() const { return m_input.source; }
    [[nodiscard]] const std::vector<ObservedServer>& servers() const { return m_input.servers; }
    [[nodiscard]] const MyIds& myIds() const { return m_newest.myIds(); }
    /// The observation behind an event; `id` is less than size().
    [[nodiscard]] const Observation& at(EventId id) const { return m_seen[static_cast<std::size_t>(id)]; }
    [[nodiscard]] EventId size() const { return m_trace.size(); }

    /// The wall time of time 0: the whole second before the first observation.
    [[nodiscard]] WallTime zero() const { return m_trace.observedSince().value_or(0); }
    [[nodiscard]] SimTime timeAt(EventId position) const;
    /// Returns the position after all observations up to `time`.
    [[nodiscard]] EventId positionAt(SimTime time) const;
    /// Where a step from `position` ends.
    [[nodiscard]] EventId stepFrom(EventId position, StepSize size, bool isForward) const;

    [[nodiscard]] Trace traceAt(EventId position) const;
    /// Costs the same however long the run is.
    [[nodiscard]] ClusterView viewAt(EventId position) const;

private:
    static constexpr EventId kCheckpointEvery = 256;

    ObservedInput m_input;  ///< its observations have moved to m_seen
    SharedLog<Observation, 8> m_seen;
    Describe m_describe;
    Trace m_trace;
    ObservedState m_newest;
    std::vector<std::shared_ptr<const ObservedState>> m_checkpoints;
};

}  // namespace zab::real
