// SPDX-License-Identifier: GPL-3.0-or-later
// ZooKeeper.close() blocks until its reply comes, so a program's next connection cannot overtake its closeSession.
#pragma once

#include "engine/simulator/world/world.h"
#include "engine/zookeeper/server/close_request.h"

namespace zab {

/// Returns when a client's connect request arrives. It does not wait for a close that is so late that the attempt would
/// time out.
[[gnu::noinline]] inline SimTime dueAfterClose(const PendingInput& connect, const World& world) {
    const ClientId id = connect.from.client();
    if (!world.host(connect.to.server()).server.sessionOf(id)) return connect.due;
    const Client& client = world.clients()[static_cast<std::size_t>(id.value - 1)]->client;
    const SimTime givesUp = connect.departs + client.connectTimeout();
    const PendingInput* close = world.pending().find([&](const PendingInput& sent) {
        const bool isOvertaken = sent.from == connect.from && sent.to == connect.to && sent.due > connect.due;
        return isOvertaken && sent.due < givesUp && isCloseRequest(sent.message);
    });
    return close ? close->due : connect.due;
}

}  // namespace zab
