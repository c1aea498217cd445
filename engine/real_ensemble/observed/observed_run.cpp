// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/observed/observed_run.h"

#include <algorithm>
#include <utility>

namespace zab::real {

ObservedRun::ObservedRun(ObservedInput input, Describe describe)
    : m_input(std::move(input)), m_describe(std::move(describe)), m_newest(m_input.source, m_input.servers) {
    redescribe();
    for (Observation& seen : std::exchange(m_input.observations, {})) append(std::move(seen));
}

void ObservedRun::redescribe() {
    m_trace = Trace(true, myIds());
    m_trace.keepNewest(INT32_MAX);
    m_trace.markAsObserved(0);
    m_newest = ObservedState(m_input.source, m_input.servers);
    m_checkpoints.assign(1, std::make_shared<const ObservedState>(m_newest));
    const auto all = std::exchange(m_seen, {});
    for (std::size_t i = 0; i < all.end(); ++i) append(all[i]);
}

void ObservedRun::append(Observation seen) {
    if (size() == 0) m_trace.markAsObserved(seen.at / 1000 * 1000 - (seen.at < 0 ? 1000 : 0));
    else seen.at = std::max(seen.at, at(size() - 1).at);
    Event event = eventOf(seen, m_newest);
    event.time = msec(seen.at - zero());
    event.text = m_trace.addText(m_describe(seen));
    m_trace.append(event);
    m_newest.take(seen);
    m_seen.push_back(std::move(seen));
    if (size() % kCheckpointEvery == 0) m_checkpoints.push_back(std::make_shared<const ObservedState>(m_newest));
}

SimTime ObservedRun::timeAt(EventId position) const { return position > 0 ? m_trace.at(position - 1).time : SimTime(); }

EventId ObservedRun::positionAt(SimTime time) const {
    const WallTime last = zero() + time.us / 1000;
    return static_cast<EventId>(m_seen.partitionPoint([last](const Observation& seen) { return seen.at <= last; }));
}

EventId ObservedRun::stepFrom(EventId position, StepSize size, bool isForward) const {
    const EventId end = isForward ? this->size() : 0, direction = isForward ? 1 : -1;
    while (position != end) {
        position += direction;
        if (position > 0 && endsStep(size, m_trace.at(position - 1))) break;
    }
    return position;
}

Trace ObservedRun::traceAt(EventId position) const {
    Trace trace = m_trace;
    trace.moveTo(position, Digest());
    return trace;
}

ClusterView ObservedRun::viewAt(EventId position) const {
    ObservedState state = *m_checkpoints.at(static_cast<std::size_t>(position / kCheckpointEvery));
    for (EventId id = position - position % kCheckpointEvery; id < position; ++id) state.take(at(id));
    ClusterView view = state.view(m_input.treeAt);
    view.knowsVoters = m_input.knowsVoters;
    view.step = view.events = position;
    view.now = timeAt(position);
    return view;
}

}  // namespace zab::real
