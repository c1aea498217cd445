// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/client/traffic_job.h"

#include <algorithm>
#include <utility>

namespace zab {

void TrafficJob::start(int number) {
    m_state = State::Starting;
    m_number = number;
}

std::string TrafficJob::ownZnode() const { return std::string(kWorkers) + "/w" + std::to_string(m_number); }

// A session's calls are applied in order, so the next write need not wait for the reply to the create.
Request TrafficJob::nextConfig() {
    ++m_openWrites;
    std::string value = "v" + std::to_string(++m_version);
    if (std::exchange(m_hasZnode, true)) return Request(OpCode::SetData, kConfig, false, std::move(value));
    return createRequest(kConfig, CreateMode::Persistent, std::move(value));
}

std::vector<Request> TrafficJob::takeCalls(SimTime now, SessionId session, bool watchesWorkers) {
    constexpr SimTime kTick = msec(300);  // PROPOSALs and COMMITs then take turns in the queues
    constexpr int kMostOpenWrites = 4;
    const bool isWorker = m_number > 0;
    if (std::exchange(m_session, session) != session) {
        m_hasZnode = m_hasZnode && !isWorker;
        m_awaitsReply = false;
        m_openWrites = 0;
        m_restsUntil = now + msec(1500) * m_number;  // the first client creates /workers
    }
    // If a worker left right after it has reconnected, a class would think that the failover had deleted its znode.
    if (isWorker && m_hasZnode && now > m_nextTick) m_restsUntil = std::max(m_restsUntil, now + sec(4 + m_number));
    std::vector<Request> calls;
    if (now >= m_nextTick) {
        m_nextTick = now + kTick;
        if (!isWorker && m_openWrites < kMostOpenWrites) calls.push_back(nextConfig());
    }
    if (m_awaitsReply || now < m_restsUntil || (!isWorker && watchesWorkers)) return calls;
    m_awaitsReply = true;
    if (m_lacksParent) calls.push_back(createRequest(kWorkers));
    else if (!isWorker) calls.emplace_back(OpCode::GetChildren, kWorkers, true);
    else if (m_hasZnode) calls.emplace_back(OpCode::Delete, ownZnode());
    else calls.push_back(createRequest(ownZnode(), CreateMode::Ephemeral));
    return calls;
}

void TrafficJob::replied(SimTime now, const Request& request, ErrorCode error) {
    const bool isMissing = error == ErrorCode::NoNode;
    if (m_number == 0 && request.path() == kConfig) {
        m_openWrites = std::max(0, m_openWrites - 1);
        if (isMissing) m_hasZnode = false;
    }
    if (!m_awaitsReply || (request.path() != kWorkers && request.path() != ownZnode())) return;
    m_awaitsReply = false;
    m_lacksParent = isMissing && request.op() != OpCode::Delete;
    const bool isSettled = error == ErrorCode::Ok || error == ErrorCode::NodeExists || isMissing;
    if (!isSettled) m_restsUntil = now + sec(1);
    if (!isSettled || request.path() == kWorkers) return;
    // A znode that exists already may belong to an earlier session, so it is deleted at once and created again.
    m_hasZnode = request.op() != OpCode::Delete && !isMissing;
    if (error == ErrorCode::Ok) m_restsUntil = now + (m_hasZnode ? sec(3 + 4 * std::int64_t{m_number}) : sec(1));
}

void TrafficJob::addTo(Digest& digest) const {
    digest.add(static_cast<int>(m_state));
    digest.add(m_nextTick.us);
    digest.add(m_restsUntil.us);
    digest.add(m_version);
}

}  // namespace zab
