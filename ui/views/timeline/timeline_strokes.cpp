// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/timeline/timeline_strokes.h"

#include "ui/drawing/theme/theme.h"

#include <utility>

namespace zab {

TrafficKind trafficOf(const Event& e) {
    if (e.kind == EventKind::TimerFired) return TrafficKind::Timers;
    if (e.kind == EventKind::FsyncDone) return TrafficKind::Disk;
    if (e.message == MessageType::Ping || e.message == MessageType::ClientPing) return TrafficKind::Pings;
    if (e.actor.isClient() || e.peer.isClient()) return TrafficKind::Clients;
    switch (Theme::packetInk(e.message)) {
        case Ink::Vote: return TrafficKind::Votes;
        case Ink::Sync: return TrafficKind::Sync;
        case Ink::Proposal: return TrafficKind::Proposals;
        case Ink::Ack: return TrafficKind::Acks;
        case Ink::Commit: return TrafficKind::Commits;
        case Ink::Ping: return TrafficKind::Connections;
        default: return TrafficKind::Clients;
    }
}

Ink trafficInk(TrafficKind kind) {
    switch (kind) {
        // Votes are drawn over the amber of LOOKING, so they take the color of its text.
        case TrafficKind::Votes: return Ink::LookingText;
        case TrafficKind::Sync: return Ink::Sync;
        case TrafficKind::Proposals: return Ink::Proposal;
        case TrafficKind::Acks: return Ink::Ack;
        case TrafficKind::Commits: return Ink::Commit;
        case TrafficKind::Clients: return Ink::OnClient;
        case TrafficKind::Connections:
        case TrafficKind::Pings: return Ink::LineStrong;
        case TrafficKind::Disk: return Ink::Text;
        case TrafficKind::Timers: break;
    }
    return Ink::TextSoft;
}

void Strokes::add(const Stroke& stroke) {
    if (m_all.size() % kBlock == 0) m_blocks.push_back(stroke);
    m_blocks.back().lanes.add(stroke.lanes);
    m_blocks.back().end = std::max(m_blocks.back().end, stroke.end);
    m_all.push_back(stroke);
}

void Strokes::finish(std::size_t index, EventId end) { m_all[index].end = m_blocks[index / kBlock].end = end; }

void Strokes::forgetBefore(EventId first) {
    const Strokes old = std::exchange(*this, {});
    for (std::size_t i = old.before(first); i < old.m_all.size(); ++i) add(old.m_all[i]);
}

std::size_t Strokes::before(EventId event) const {
    const auto earlier = [event](const Stroke& s) { return s.begin < event; };
    const auto blocks =
        static_cast<std::size_t>(std::partition_point(m_blocks.begin(), m_blocks.end(), earlier) - m_blocks.begin());
    if (blocks == 0) return 0;
    const Stroke* all = m_all.data();
    return static_cast<std::size_t>(
        std::partition_point(all + (blocks - 1) * kBlock, all + std::min(blocks * kBlock, m_all.size()), earlier) -
        all);
}

const Stroke* Strokes::find(EventId begin) const {
    const std::size_t i = before(begin);
    return i < m_all.size() && m_all[i].begin == begin ? &m_all[i] : nullptr;
}

LaneReach Strokes::reach(std::size_t first, std::size_t end) const {
    LaneReach lanes;
    while (first < end) {
        const bool whole = first % kBlock == 0 && first + kBlock <= end;
        lanes.add(whole ? m_blocks[first / kBlock].lanes : m_all[first].lanes);
        first += whole ? kBlock : 1;
    }
    return lanes;
}

void Strokes::addCrossing(EventId event, std::vector<Stroke>& found) const {
    const std::size_t end = before(event);
    for (std::size_t first = 0; first < end; first += kBlock) {
        if (m_blocks[first / kBlock].end < event) continue;
        for (std::size_t i = first; i < std::min(first + kBlock, end); ++i)
            if (m_all[i].end >= event) found.push_back(m_all[i]);
    }
}

}  // namespace zab
