// SPDX-License-Identifier: GPL-3.0-or-later
// What the gateway counts for the four-letter words: per connection, and per server process.
#pragma once

#include "engine/zookeeper/wire/codes.h"

#include <deque>
#include <optional>
#include <string>

namespace zab {

struct Host;
class Replica;

/// Counts the traffic of one socket, or of all sockets of a server.
struct PortTraffic {
    std::int64_t received = 0, sent = 0;
    std::int64_t replies = 0, leastMs = 0, mostMs = 0, sumMs = 0, lastMs = 0;  ///< from a request to its reply
    void addLatency(std::int64_t ms);
};

/// The sizes are in bytes, and are -1 until the first add().
struct Sizes {
    std::int64_t last = -1, least = -1, most = -1;
    void add(std::int64_t bytes);
};

/// The initial values match what `cons` shows for a session that has reconnected and sent no request yet.
struct SocketFacts {
    std::string address;  ///< with its port
    PortTraffic traffic;
    std::int64_t queued = 0, establishedMs = 0, repliedMs = 0;
    std::int64_t usedMs = 0;  ///< when a frame came or went last
    SessionId session;
    std::int32_t timeoutMs = 0, lastXid = 0;
    std::optional<OpCode> lastOp;
    Zxid lastZxid;
    bool isRead = true;     ///< This is false while the server does not read from the socket.
    bool wasReset = false;  ///< `crst` has reset these statistics.
};

/// What srst resets.
struct ServerStats {
    PortTraffic traffic;
    Sizes proposals, responses;
    std::int64_t connectRequests = 0, revalidations = 0, rejectedConnections = 0, slowFsyncs = 0;
};

class PortFacts {
public:
    ServerId server;
    int port = 0;
    SimTime since;  ///< when the server began to serve
    ServerStats stats;
    std::int64_t traceMask = 306;  ///< ZooTrace's default; ZabLab has no log that it would filter
    /// For `hash`: the tree's digest at every 128th zxid, the newest 1024.
    std::deque<std::pair<Zxid, std::uint64_t>> digests;

    /// Takes in what the server has done since the last call. O(transactions committed meanwhile).
    void observe(const Host& host, SimTime now);
    void forgetProcess();  ///< the server has exited

private:
    void observeCommits(const Replica& replica);

    Zxid m_newest;
    std::uint64_t m_digest = 0;
    std::uint32_t m_fsyncsDone = 0;
    bool m_serves = false, m_hasSlowDisk = false;
};

}  // namespace zab
