// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/serve/port_facts.h"

#include "engine/simulator/world/world.h"
#include "engine/zookeeper/wire/file_records.h"

#include <algorithm>

namespace zab {

void PortTraffic::addLatency(std::int64_t ms) {
    leastMs = ++replies == 1 ? ms : std::min(leastMs, ms);
    mostMs = std::max(mostMs, ms);
    sumMs += lastMs = ms;
}

void Sizes::add(std::int64_t bytes) {
    least = last < 0 ? bytes : std::min(least, bytes);
    most = std::max(most, last = bytes);
}

void PortFacts::observe(const Host& host, SimTime now) {
    const Replica& replica = host.server.replica();
    // ZooKeeper makes a new server object, with new statistics, for each role.
    if (m_serves != host.server.serves()) m_serves = !m_serves, since = now, stats = {};
    const std::uint32_t done = host.fsyncGeneration - (replica.fsyncing() ? 1 : 0);
    if (m_hasSlowDisk && done > m_fsyncsDone) stats.slowFsyncs += done - m_fsyncsDone;
    m_fsyncsDone = done;
    if (!replica.fsyncing() || host.dataLogDir.fsync > sec(1))  // the fsync in progress keeps the time it began with
        m_hasSlowDisk = host.dataLogDir.fsync > sec(1);         // fsync.warningthresholdms
    if (m_serves && replica.lastProcessed() != m_newest) observeCommits(replica);
}

void PortFacts::forgetProcess() {
    PortFacts fresh;
    fresh.server = server;
    fresh.port = port;
    *this = std::move(fresh);
}

void PortFacts::observeCommits(const Replica& replica) {
    constexpr std::int64_t kDigestInterval = 128;
    constexpr std::size_t kMostDigests = 1024;
    while (!digests.empty() && digests.back().first > replica.lastProcessed()) digests.pop_back();
    const CommittedLog& log = replica.committedLog();
    std::size_t first = log.size();
    while (first > 0 && log[first - 1]->zxid > m_newest) --first;
    for (std::size_t i = first; i < log.size(); ++i) {
        const Txn& txn = *log[i];
        m_digest = static_cast<const TreePayload&>(*txn.payload).treeDigest.value_or(m_digest);  // an error has none
        if (txn.zxid.value % kDigestInterval == 0) digests.emplace_back(txn.zxid, m_digest);
        if (digests.size() > kMostDigests) digests.pop_front();
        if (replica.state() == ServerState::Leading && txn.zxid.epoch() == replica.lastCommitted().epoch())
            stats.proposals.add(txn.payload->sizeBytes() - static_cast<std::int64_t>(juteSize(LogRecord())));
    }
    m_newest = replica.lastProcessed();
}

}  // namespace zab
