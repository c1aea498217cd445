// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/timeline/timeline.h"

#include "engine/core/base/event_traits.h"
#include "engine/simulator/trace/aside.h"
#include "engine/simulator/trace/event_fields.h"
#include "ui/views/timeline/pointing.h"

#include <cmath>

namespace zab {

bool Timeline::goesOnIn(const Trace& trace) const {
    const EventId last = m_trace.size() - 1;
    return m_trace.has(last) && trace.firstKept() >= m_trace.firstKept() && trace.firstKept() <= last &&
           last < trace.known() && trace.at(last) == m_trace.at(last);
}

/// The same history, of which another stretch is in memory. Every command is a moment, so another history has other
/// moments.
bool Timeline::isToldAlready(const Trace& trace, SimTime played) const {
    const auto &before = m_trace.moments(), &now = trace.moments();
    const std::size_t count = before.end();
    if (count == 0 || now.end() < count || !(now[count - 1] == before[count - 1]) ||
        (now.end() > count && now[count].id < m_told.events))
        return false;
    return played >= m_told.time && trace.firstKept() >= m_toldFrom && trace.firstKept() <= m_told.events;
}

void Timeline::follow(const Trace& trace, const ClusterView& view, SimTime played) {
    const bool ahead = m_told.events > m_trace.size();
    const bool told = (ahead || trace.firstKept() != m_trace.firstKept()) && isToldAlready(trace, played);
    const bool goesOn = goesOnIn(trace) && (told || !ahead), anew = !goesOn && !told;
    const EventId first = goesOn ? m_trace.size() : trace.firstKept();
    if (anew) {
        *this = {};
        m_told.events = m_toldFrom = first;
    }
    if (!goesOn) m_strokes = {};
    if (trace.firstKept() > m_trace.firstKept())
        for (Strokes& strokes : m_strokes) strokes.forgetBefore(trace.firstKept());
    m_trace = trace;
    m_trace.moveTo(trace.known(), Digest());
    m_servers = static_cast<int>(view.servers.size());
    for (const ClientView& client : view.clients) expectClients(client.id.value);

    while (!m_marks.empty() && m_marks.back().event.id >= m_told.events) m_marks.pop_back();
    m_compressed.rewind(m_lastHeard);
    if (anew && first > 0) beginWithMoments();
    for (EventId id = first; id < m_trace.size(); ++id) {
        const Event& e = m_trace.at(id);
        takeStroke(e);
        if (id < m_told.events) continue;
        take(e);
        m_told = RunSpot::after(e);
    }
    m_lastHeard = m_compressed.last();
    learnFrom(view);

    // After a jump far back, only the moments are left of what came later.
    m_end.events = std::max(m_end.events, m_trace.size());
    const auto& moments = m_trace.moments();
    for (std::size_t i = moments.partitionPoint([this](const Event& e) { return e.id < m_told.events; });
         i < moments.end(); ++i) {
        takeMark(moments[i]);
        m_compressed.pass(moments[i].time);
        m_end.events = moments[i].id + 1;
    }
    m_end.time = std::max({played, view.now, m_compressed.last(),
                           m_trace.has(m_trace.size() - 1) ? m_trace.at(m_trace.size() - 1).time : SimTime()});
    if (m_end.events > m_told.events) m_compressed.pass(m_end.time);
    m_compressed.note(m_end.time);
}

void Timeline::beginWithMoments() {
    m_compressed.pass(keptFrom().time);
    const auto& moments = m_trace.moments();
    for (std::size_t i = 0; i < moments.end() && moments[i].id < m_trace.firstKept(); ++i) take(moments[i]);
    for (int lane = 0; lane < lanes(); ++lane) {
        LaneBand band = m_bands.lastBand(actorOf(lane));
        if (band.state == LaneBand::State::Down) continue;
        band.state = LaneBand::State::Unknown;
        band.from = keptFrom();
        m_bands.change(actorOf(lane)).push_back(band);
    }
}

/// A state that began before the oldest event in memory is the one that the stage shows, if it has not changed since.
void Timeline::learnFrom(const ClusterView& view) {
    if (m_trace.firstKept() == 0) return;
    const auto learn = [&](ActorId actor, LaneBand::State state, ServerId server) {
        std::vector<LaneBand>& all = m_bands.change(actor);
        auto band = std::partition_point(all.begin(), all.end(),
                                         [&](const LaneBand& b) { return b.from.events <= view.events; });
        while (band != all.begin() && (--band)->state == LaneBand::State::Unknown &&
               band->from.events > m_trace.firstKept()) {
            band->state = state;
            band->server = server;
        }
    };
    for (const ServerView& s : view.servers) learn(s.id, laneStateOf(s.state), {});
    for (const ClientView& c : view.clients)
        learn(c.id, c.connected ? LaneBand::State::Connected : LaneBand::State::Unconnected, c.server);
}

void Timeline::take(const Event& e) {
    if (!isNoise(e)) m_compressed.note(e.time);
    expectClients(std::max(e.actor.client().value, e.peer.client().value));
    m_bands.take(e, m_trace, m_servers);
    takeMark(e);
}

const Stroke* Timeline::strokeOf(const Event& e) const {
    const Strokes& strokes = m_strokes[static_cast<std::size_t>(trafficOf(e))];
    if (e.kind == EventKind::PacketDelivered) return strokes.find(e.cause);
    if (e.kind != EventKind::PacketLost) return strokes.find(e.id);
    if (const Stroke* cause = strokes.find(e.cause)) return cause;
    // The cause is a crash or a command; the packet is named by its number.
    for (std::size_t i = strokes.before(e.id); i-- > 0;)
        if (fields::Packet{m_trace.at(strokes.all()[i].begin)}.number() == fields::Packet{e}.number())
            return &strokes.all()[i];
    return nullptr;
}

void Timeline::takeStroke(const Event& e) {
    const bool ends = e.kind == EventKind::PacketDelivered || e.kind == EventKind::PacketLost;
    if (!ends && e.kind != EventKind::PacketSent && e.kind != EventKind::TimerFired && e.kind != EventKind::FsyncDone)
        return;
    Strokes& strokes = m_strokes[static_cast<std::size_t>(trafficOf(e))];
    if (ends) {
        const Stroke* sent = strokeOf(e);
        if (sent && sent->end == kNoEvent) strokes.finish(static_cast<std::size_t>(sent - strokes.all().data()), e.id);
    } else if (e.actor != ActorId()) {
        const int one = laneRank(e.actor), other = e.kind == EventKind::PacketSent ? laneRank(e.peer) : one;
        strokes.add({e.id, kNoEvent, {std::min(one, other), std::max(one, other)}});
    }
}

void Timeline::takeMark(const Event& e) {
    if (!hasTrait(e.kind, trait::OnLane) && !hasTrait(e.kind, trait::OnRuler)) return;
    if (isAside(e)) return;
    m_marks.push_back({e, (m_marks.empty() ? 0 : m_marks.back().beat) + (isLessonText(e.kind) ? 1 : 0)});
}

RunSpot Timeline::keptFrom() const {
    if (m_trace.firstKept() == 0) return {};
    return m_trace.has(m_trace.firstKept()) ? RunSpot::after(m_trace.at(m_trace.firstKept()))
                                            : RunSpot{m_trace.size(), m_lastHeard};
}

RunSpot Timeline::keptTo() const {
    if (m_end.events == m_trace.size()) return m_end;
    return m_trace.has(m_trace.size() - 1) ? RunSpot::after(m_trace.at(m_trace.size() - 1)) : keptFrom();
}

EventId Timeline::neighbour(EventId event, bool forward, TrafficSet shown) const {
    EventId best = kNoEvent;
    const auto look = [&](const auto& all, auto idOf) {
        const auto next = std::partition_point(all.begin(), all.end(),
                                               [&](const auto& one) { return idOf(one) < event + (forward ? 1 : 0); });
        if (next == (forward ? all.end() : all.begin())) return;
        const EventId id = idOf(forward ? *next : *(next - 1));
        if (best == kNoEvent || (id < best) == forward) best = id;
    };
    look(m_marks, [](const Mark& m) { return m.event.id; });
    for (int lane = 0; lane < lanes(); ++lane)
        look(bands(actorOf(lane)), [](const LaneBand& b) { return b.from.events - 1; });
    for (std::size_t kind = 0; kind < kTrafficKinds; ++kind)
        if (shown[kind]) look(m_strokes[kind].all(), [](const Stroke& s) { return s.begin; });
    return best;
}

double Timeline::placeOf(RunSpot spot, AxisMeasure measure) const {
    if (measure == AxisMeasure::Compressed) return m_compressed.placeOf(spot.time);
    return static_cast<double>(measure == AxisMeasure::Time ? spot.time.us : spot.events);
}

RunSpot Timeline::spotAt(double place, AxisMeasure measure) const {
    if (place < 0) return {};
    if (place >= placeOf(m_end, measure)) return m_end;
    const auto lastMark = [&] {
        const auto next = std::partition_point(m_marks.begin(), m_marks.end(), [&](const Mark& m) {
            return placeOf(RunSpot::after(m.event), measure) <= place;
        });
        return next == m_marks.begin() ? RunSpot() : RunSpot::after((next - 1)->event);
    };
    if (measure == AxisMeasure::Events) {
        const auto events = static_cast<EventId>(place);
        if (m_trace.has(events - 1)) return RunSpot::after(m_trace.at(events - 1));
        return {events, std::max(lastMark().time, events > m_trace.size() ? keptTo().time : SimTime())};
    }
    const SimTime time = measure == AxisMeasure::Time ? usec(std::llround(place)) : m_compressed.timeAt(place);
    if (time < keptFrom().time) return {lastMark().events, time};
    return {time > keptTo().time ? std::max(m_trace.size(), lastMark().events) : eventsUpTo(m_trace, time), time};
}

}  // namespace zab
