// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/cleared_servers.h"

#include <algorithm>

namespace zab {

bool canBeCleared(const ClusterView& cluster, const ServerView& server) {
    const auto countsOnIt = [&server](const ServerView& other) {
        return isRunning(other) && (other.leader == server.id || std::ranges::count(other.counts, server.id) > 0);
    };
    return !server.member && !isRunning(server) && !cluster.cap.eureka &&
           std::ranges::none_of(cluster.servers, countsOnIt);
}

ClusterView withoutCleared(ClusterView cluster, const std::set<ServerId>& servers) {
    for (const ServerId id : servers) {
        const ServerView* server = serverIn(cluster, id);
        if (!server || !canBeCleared(cluster, *server)) continue;
        std::erase_if(cluster.servers, [id](const ServerView& one) { return one.id == id; });
        std::erase_if(cluster.links, [id](const LinkView& link) { return link.a == id || link.b == id; });
        std::erase_if(cluster.packets, [id](const PacketView& packet) {
            return packet.from.server() == id || packet.to.server() == id;
        });
        for (ClientView& client : cluster.clients)
            for (ServerId* named : {&client.server, &client.at, &client.nextServer})
                if (*named == id) *named = {};
    }
    return cluster;
}

}  // namespace zab
