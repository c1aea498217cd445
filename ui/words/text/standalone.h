// SPDX-License-Identifier: GPL-3.0-or-later
// A server that runs alone. The engine gives it a leader's role, but nobody elected it, and nobody follows it.
#pragma once

#include "engine/simulator/lab/cluster_view.h"

namespace zab {

inline bool isStandalone(const ServerView& server) {
    return server.state == ServerState::Leading && server.serving && server.voters == 1 && server.round == 0 &&
           server.currentEpoch == 0;
}

/// Also while that server is down.
inline bool runsStandalone(const ClusterView& cluster) {
    if (cluster.servers.size() != 1) return false;
    const ServerView& only = cluster.servers.front();
    return isRunning(only) ? isStandalone(only) : only.currentEpoch == 0;
}

}  // namespace zab
