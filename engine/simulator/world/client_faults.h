// SPDX-License-Identifier: GPL-3.0-or-later
// What a test of a client program has set up in the world. In most runs, all of it is empty.
#pragma once

#include "engine/simulator/world/request_fault.h"
#include "engine/zookeeper/zab/effects.h"

#include <map>
#include <set>
#include <vector>

namespace zab {

struct ClientFaults {
    /// A request that has triggered a fault, and whose reply has not arrived yet.
    struct AwaitedReply {
        ClientId client{};
        ConnectionId connection = 0;
        std::int32_t xid = 0;
        FaultKind kind = FaultKind::LoseReply;
        std::string path{};
    };

    std::vector<RequestFault> armed;  ///< the faults that wait for a request; each match lowers `nth`
    std::vector<AwaitedReply> awaited;
    std::set<SessionId> expiring;  ///< each expires when its client tries to connect again
    std::set<ServerId> refusing;
    std::map<ClientId, SimTime> delays;
    /// The clients whose programs say that they hold the lock or the leadership at a path, in the order of saying so.
    /// A path stays when its last client yields, so that a view still knows it as a lock.
    std::map<std::string, std::vector<ClientId>> claims;

    bool watchesPackets() const { return !armed.empty() || !awaited.empty() || !expiring.empty() || !refusing.empty(); }
    /// Returns the extra delay of each packet between `a` and `b`. O(log delayed clients).
    SimTime delayBetween(ActorId a, ActorId b) const;
    /// A delay, a waiting fault, or a claim belongs to this client, so no other program may get its number.
    bool names(ClientId client) const;
};

}  // namespace zab
