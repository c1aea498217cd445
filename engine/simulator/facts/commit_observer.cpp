// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/facts/commit_observer.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/world/world.h"

namespace zab {
namespace {

ServerId leaderThatCanCommit(const World& world) {
    const ServerId leader = world.leader();
    if (!leader || world.host(leader).life != Life::Up) return {};
    ServerSet reached;
    reached.add(leader);
    if (const auto* leading = std::get_if<Leading>(&world.host(leader).server.replica().role())) {
        for (const Learner& learner : leading->learners) {
            const Host& host = world.host(learner.id);
            const bool isCutOff = world.line(leader, learner.id).cut || world.line(learner.id, leader).cut;
            if (learner.forwarding && !isCutOff && host.life == Life::Up && host.server.replica().leader() == leader)
                reached.add(learner.id);
        }
    }
    return isQuorum(world.configOf(leader), reached) ? leader : ServerId();
}

bool hasRunningTraffic(const World& world) {
    return world.traffic().isOn && std::ranges::any_of(world.clients(), [&world](const auto& host) {
               return world.traffic().has(host->client.id()) && !host->frozen && host->client.isAlive();
           });
}

}  // namespace

void CommitObserver::proposed(const Event& e) {
    const Zxid zxid = fields::Write{e}.zxid();
    if (m_open.empty() || m_open.back().zxid < zxid) m_open.push_back({zxid, e.time});
    else if (e.actor == ActorId(m_leader)) m_open = {};  // wiped disks have made the zxids start over
}

void CommitObserver::committed(const Event& e, const World& world) {
    std::vector<CommitBucket>& buckets = m_history.buckets;
    if (buckets.empty() || e.time >= buckets.back().from + CommitBucket::kLength) {
        std::erase_if(buckets, [&e](const CommitBucket& old) { return old.from + CommitHistory::kLength < e.time; });
        buckets.push_back({.from = e.time - usec(e.time.us % CommitBucket::kLength.us)});
    }
    ++buckets.back().commits;
    const Zxid zxid = fields::Write{e}.zxid();
    for (; !m_open.empty() && m_open.front().zxid <= zxid; m_open.pop_front())
        if (m_open.front().zxid == zxid) buckets.back().latencies += e.time - m_open.front().time;
    if (!isOut()) return;
    checkQuorum(e, world);
    if (isOut()) m_history.outages.back().from = e.time;  // its last ACK was in flight when the quorum was lost
}

void CommitObserver::checkQuorum(const Event& e, const World& world) {
    std::vector<Outage>& outages = m_history.outages;
    const ServerId before = std::exchange(m_leader, leaderThatCanCommit(world));
    if (!isOut() && before && !m_leader) {
        std::erase_if(outages, [&e](const Outage& old) { return old.to + CommitHistory::kLength < e.time; });
        outages.push_back({.from = e.time, .before = before});
    } else if (isOut() && m_leader && (e.kind == EventKind::Committed || !hasRunningTraffic(world))) {
        outages.back() = {outages.back().from, e.time, outages.back().before, m_leader, e.id};
    }
}

}  // namespace zab
