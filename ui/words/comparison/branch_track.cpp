// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/comparison/branch_track.h"

#include "engine/core/base/event_traits.h"
#include "engine/simulator/trace/event_fields.h"

#include <algorithm>

namespace zab {

void BranchTrack::read(const Trace& trace, int texts) {
    const auto takeMomentsUpTo = [&](EventId end) {
        const auto& all = trace.moments();
        for (std::size_t i = all.partitionPoint([this](const Event& e) { return e.id < m_next; });
             i < all.end() && all[i].id < end; ++i)
            take(all[i], texts);
    };
    takeMomentsUpTo(trace.firstKept());
    for (EventId id = std::max(m_next, trace.firstKept()); id < trace.known(); ++id) take(trace.at(id), texts);
    takeMomentsUpTo(INT64_MAX);
}

BranchTrack BranchTrack::upTo(EventId events, SimTime time) const {
    BranchTrack past = *this;
    std::erase_if(past.m_bands, [time](const Band& band) { return band.from >= time && band.from > SimTime(); });
    std::erase_if(past.m_marks, [events](const Event& mark) { return mark.id >= events; });
    std::erase_if(past.m_silences, [time](SimTime end) { return end > time; });
    return past;
}

void BranchTrack::take(const Event& e, int texts) {
    constexpr SimTime kSilence = msec(20);
    constexpr std::size_t kMostEnds = 2000;
    m_next = e.id + 1;
    if (isNoise(e)) return;
    if (e.time - m_lastHeard > kSilence && m_silences.size() < kMostEnds)
        m_silences.insert(m_silences.end(), {m_lastHeard, e.time});
    m_lastHeard = e.time;
    const bool isFirstStart = e.kind == EventKind::ServerStarted && e.time == SimTime();
    const bool isLastText = isLessonText(e.kind) && ++m_texts == texts;
    if (isLastText || (hasTrait(e.kind, trait::OnAxis) && !isFirstStart)) m_marks.push_back(e);
    switch (e.kind) {
        case EventKind::StateChanged:
            m_running[e.actor] = fields::State{e}.state();
            m_leaders.erase(e.actor);
            return setBand(e.time);
        case EventKind::LeaderEstablished: m_leaders[e.actor] = fields::Established{e}.epoch(); return setBand(e.time);
        case EventKind::ServerCrashed:
        case EventKind::ServerExited:
        case EventKind::QuorumLost:
            m_running.erase(e.actor);
            m_leaders.erase(e.actor);
            return setBand(e.time);
        default: return;
    }
}

void BranchTrack::setBand(SimTime from) {
    const auto anyIs = [this](ServerState state) {
        return std::ranges::any_of(m_running, [state](const auto& server) { return server.second == state; });
    };
    Band band{from, Band::Kind::NoLeader, m_leaders};
    if (!m_leaders.empty()) band.kind = Band::Kind::Led;
    else if (anyIs(ServerState::Leading)) band.kind = Band::Kind::Recovery;
    else if (anyIs(ServerState::Looking)) band.kind = Band::Kind::Election;
    if (m_bands.back().from == from) m_bands.pop_back();
    if (m_bands.empty() || m_bands.back().kind != band.kind || m_bands.back().leaders != band.leaders)
        m_bands.push_back(std::move(band));
}

}  // namespace zab
