// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/followed_path.h"

#include "engine/simulator/world/command.h"
#include "ui/views/kit/leftovers.h"
#include "ui/views/kit/znode_facts.h"

#include <algorithm>

namespace zab {

std::string pathForCards(const ClusterView& cluster, const Trace& trace, const std::string& followed, bool isSelected) {
    if (cluster.isReal()) return followed;
    // An existing znode keeps its line, or a crash would resize the cards under the pointer.
    const auto hasIt = [&followed](const ServerView& s) { return isRunning(s) && s.tree.find(followed); };
    const bool isLeftOver = hasEarlierExperiments(cluster, trace) && !cluster.experiment.participants.has(followed) &&
                            std::ranges::none_of(cluster.servers, hasIt);
    return isUsersZnode(cluster, followed) && (isSelected || !isLeftOver) ? followed : std::string();
}

std::optional<WatchedServer> newestWatchedServer(const ClusterView& cluster, const Trace& trace) {
    constexpr EventId kRecent = 4096;
    if (cluster.isReal() || cluster.traffic.isOn) return std::nullopt;
    const EventId first = std::max({trace.firstShown(), trace.size() - kRecent, cluster.experiment.first});
    const Event* watch = trace.newest({{EventKind::WatchSet, EventKind::WatchFired}, {}, trace.size(), first});
    const Event* action = trace.lastMoment(EventKind::Command, trace.size());
    const bool isNewer = action && action->id >= (watch ? watch->id : first);
    const auto* call = isNewer ? std::get_if<ClientCall>(trace.command(*action)) : nullptr;
    const ClientView* client = call && call->request.watch() ? clientIn(cluster, call->client) : nullptr;
    if (client && client->server) return WatchedServer{action->id, client->server};
    return watch ? std::optional(WatchedServer{watch->id, watch->actor.server()}) : std::nullopt;
}

}  // namespace zab
