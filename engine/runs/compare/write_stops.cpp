// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/compare/write_stops.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/zab/rules.h"

#include <algorithm>

namespace zab {
namespace {

bool changesMembership(const Event& e) { return e.kind == EventKind::ZooCfgChanged || e.rule == RuleId::ListInForce; }

bool bearsOnLeader(const Event& e) {
    switch (e.kind) {
        case EventKind::LinkCut:
        case EventKind::LinkHealed: return e.actor.isServer() && e.peer.isServer();
        case EventKind::ServerStarted:
        case EventKind::ServerCrashed:
        case EventKind::ServerExited:
        case EventKind::ServerFrozen:
        case EventKind::ServerThawed:
        case EventKind::StateChanged:
        case EventKind::LeaderEstablished:
        case EventKind::QuorumLost: return e.actor.isServer();
        default: return changesMembership(e);
    }
}

std::size_t slotOf(ServerId server) { return static_cast<std::size_t>(server.value); }

}  // namespace

void WriteStopLog::Entry::apply(const Event& e) {
    event = e.id;
    time = e.time;
    isReconfigured = isReconfigured || changesMembership(e);
    const ServerId server = e.actor.server(), peer = e.peer.server();
    switch (e.kind) {
        case EventKind::LinkCut:  // one direction is enough: either the proposals or the ACKs do not arrive
            cutFrom.at(slotOf(server)).add(peer);
            return cutFrom.at(slotOf(peer)).add(server);
        case EventKind::LinkHealed:
            cutFrom.at(slotOf(server)).remove(peer);
            return cutFrom.at(slotOf(peer)).remove(server);
        case EventKind::ServerStarted: leaderOf.at(slotOf(server)).reset(); return running.add(server);
        case EventKind::ServerFrozen: return frozen.add(server);
        case EventKind::ServerThawed: return frozen.remove(server);
        case EventKind::LeaderEstablished: return established.add(server);
        case EventKind::StateChanged:
            leaderOf.at(slotOf(server)) = fields::State{e}.leader();
            return established.remove(server);
        case EventKind::ServerCrashed:
        case EventKind::ServerExited:
            running.remove(server);
            frozen.remove(server);
            [[fallthrough]];
        case EventKind::QuorumLost: return established.remove(server);
        default: return;
    }
}

bool WriteStopLog::Entry::hasWorkingLeader(const EnsembleConfig& config) const {
    bool works = false;
    established.forEach([&](ServerId leader) {
        ServerSet reached;
        running.forEach([&](ServerId server) {
            if (!frozen.has(server) && !cutFrom.at(slotOf(leader)).has(server) &&
                leaderOf.at(slotOf(server)).value_or(leader) == leader)
                reached.add(server);
        });
        works = works || (reached.has(leader) && isQuorum(config, votersOf(config, reached)));
    });
    return works;
}

void WriteStopLog::take(const Event& e, const EnsembleConfig& config) {
    if (!bearsOnLeader(e)) return;
    Entry next = m_entries.back();
    next.apply(e);
    if (next.hasWorkingLeader(config)) {
        if (const SimTime from = next.stoppedAt.value_or(e.time); from < e.time) {
            ++next.endedStops;
            next.endedTotal = next.endedTotal + (e.time - from);
        }
        next.stoppedAt.reset();
        next.hasHadLeader = true;
    } else if (next.hasHadLeader && !next.stoppedAt) {
        next.stoppedAt = e.time;
    }
    m_entries.push_back(next);
}

void WriteStopLog::follow(const Trace& trace, EventId firstChanged, const EnsembleConfig& config) {
    m_next = std::min({m_next, firstChanged, trace.size()});
    while (m_entries.back().event >= m_next) m_entries.pop_back();
    const auto& moments = trace.moments();
    for (std::size_t i = moments.partitionPoint([this](const Event& e) { return e.id < m_next; });
         i < moments.end() && moments[i].id < trace.firstKept(); ++i) {
        m_entries.back().leaderOf = {};
        take(moments[i], config);
    }
    for (m_next = std::max(m_next, trace.firstKept()); m_next < trace.size(); ++m_next) take(trace.at(m_next), config);
}

std::optional<WriteStops> WriteStopLog::stops(SimTime since, SimTime now) const {
    const Entry& last = m_entries.back();
    if (!last.hasHadLeader || last.isReconfigured) return std::nullopt;
    const Entry& before = *std::prev(std::partition_point(m_entries.begin() + 1, m_entries.end(),
                                                          [since](const Entry& entry) { return entry.time < since; }));
    WriteStops result{last.endedStops - before.endedStops, last.endedTotal - before.endedTotal, std::nullopt};
    if (last.stoppedAt) {
        result.present = now - *last.stoppedAt;
        result.total = result.total + *result.present;
        ++result.count;
    }
    return result;
}

}  // namespace zab
