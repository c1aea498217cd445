// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/facts/commit_observer.h"

#include "engine/simulator/facts/reach.h"
#include "engine/simulator/trace/event_fields.h"

namespace zab {
namespace {

bool hasRunningTraffic(const World& world) {
    return world.traffic().isOn && std::ranges::any_of(world.clients(), [&world](const auto& host) {
               return world.traffic().has(host->client.id()) && !host->frozen && host->client.isAlive();
           });
}

void addToBuckets(std::vector<CommitBucket>& buckets, const CommitBucket& part, SimTime length) {
    if (buckets.empty() || part.from >= buckets.back().from + length)
        buckets.push_back({.from = part.from - usec(part.from.us % length.us)});
    buckets.back().commits += part.commits;
    buckets.back().latencies += part.latencies;
}

void addToWholeRun(CommitHistory& history, const CommitBucket& commit) {
    while (commit.from >= history.wholeRunBucket * CommitHistory::kMostOfWholeRun) {
        history.wholeRunBucket = history.wholeRunBucket * 2;
        for (const CommitBucket& part : std::exchange(history.wholeRun, {}))
            addToBuckets(history.wholeRun, part, history.wholeRunBucket);
    }
    addToBuckets(history.wholeRun, commit, history.wholeRunBucket);
}

}  // namespace

OutageTotal CommitHistory::outagesSince(SimTime since, SimTime now) const {
    OutageTotal sum;
    for (const Outage& outage : outages) {
        if (outage.to < since || outage.to == outage.from) continue;
        ++sum.count;
        sum.length += outage.length(now);
        if (!outage.isOver()) sum.present = outage.length(now);
    }
    return sum;
}

void CommitObserver::proposed(const Event& e) {
    const Zxid zxid = fields::Write{e}.zxid();
    if (m_open.empty() || m_open.back().zxid < zxid) m_open.push_back({zxid, e.time});
    else if (e.actor == ActorId(m_leader)) m_open = {};  // wiped disks have made the zxids start over
}

void CommitObserver::committed(const Event& e, const World& world) {
    std::vector<CommitBucket>& buckets = m_history.buckets;
    if (!buckets.empty() && e.time >= buckets.back().from + CommitBucket::kLength)
        std::erase_if(buckets, [&e](const CommitBucket& old) { return old.from + CommitHistory::kLength < e.time; });
    CommitBucket commit{.from = e.time, .commits = 1};
    const Zxid zxid = fields::Write{e}.zxid();
    for (; !m_open.empty() && m_open.front().zxid <= zxid; m_open.pop_front())
        if (m_open.front().zxid == zxid) commit.latencies += e.time - m_open.front().time;
    addToBuckets(buckets, commit, CommitBucket::kLength);
    addToWholeRun(m_history, commit);
    m_isUnproven = false;
    if (!isOut()) return;
    checkQuorum(e, world);
    if (isOut()) m_history.outages.back().from = e.time;  // its last ACK was in flight when the quorum was lost
}

void CommitObserver::checkQuorum(const Event& e, const World& world) {
    std::vector<Outage>& outages = m_history.outages;
    const ServerId before = std::exchange(m_leader, Reach(world).workingLeader);
    if (m_isUnproven && e.kind == EventKind::Command) m_isUnproven = m_leader && e.time == outages.back().to;
    if (!isOut() && before && !m_leader) {
        // A thaw or a heal that comes too late only seems to end the outage: the timeouts still end the leader's role.
        const bool wasTooLate =
            std::exchange(m_isUnproven, false) && e.time - outages.back().to < world.config().syncTimeout();
        if (wasTooLate) outages.back() = {.from = outages.back().from, .before = outages.back().before};
        else outages.push_back({.from = e.time, .before = before});
    } else if (isOut() && m_leader && (e.kind == EventKind::Committed || !hasRunningTraffic(world))) {
        outages.back() = {outages.back().from, e.time, outages.back().before, m_leader, e.id};
        m_isUnproven = e.kind == EventKind::Command;
    }
}

}  // namespace zab
