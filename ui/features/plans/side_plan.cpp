// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/plans/side_plan.h"

#include <algorithm>

namespace zab {

bool hasCutLink(const ClusterView& view) {
    return std::ranges::any_of(view.links, [](const LinkView& link) { return link.cutAB || link.cutBA; });
}

bool areLinked(const ClusterView& view, ServerId a, ServerId b) {
    return std::ranges::none_of(view.links, [a, b](const LinkView& link) {
        return link.a == std::min(a, b) && link.b == std::max(a, b) && (link.cutAB || link.cutBA);
    });
}

std::vector<ServerId> sideAround(const ClusterView& view, ServerId server) {
    std::vector<ServerId> side{server};
    for (std::size_t i = 0; i < side.size(); ++i)
        for (const ServerView& other : view.servers)
            if (std::ranges::count(side, other.id) == 0 && areLinked(view, side[i], other.id)) side.push_back(other.id);
    return side;
}

ServerId homeServer(const ClientView& client) {
    if (client.at) return client.at;
    return client.server ? client.server : client.nextServer;
}

ConnectClient connectionTo(const ClusterView& view, ClientId client, ServerId server) {
    const ClientView* known = clientIn(view, client);
    ConnectClient connect{client, server, {}};
    connect.sameSide = (known && known->cut) || sideAround(view, server).size() < view.servers.size();
    return connect;
}

SplitOff completeSplit(const ClusterView& view, SplitOff split) {
    for (const ServerView& server : view.servers) split.emplace(server.id, false);
    for (const ClientView& client : view.clients) {
        if (isRealClient(client.id)) split.erase(client.id);
        else if (const ServerId home = homeServer(client)) split.emplace(client.id, split.at(home));
    }
    return split;
}

std::optional<Partition> partitionFor(const ClusterView& view, const SplitOff& split) {
    const SplitOff all = completeSplit(view, split);
    Partition partition;
    partition.sides.resize(2);
    for (const auto& [actor, isOff] : all) {
        const std::size_t side = isOff == all.at(ServerId{1}) ? 0 : 1;
        if (actor.isServer()) {
            partition.sides[side].push_back(actor.server());
        } else {
            partition.clients.resize(2);
            partition.clients[side].push_back(actor.client());
        }
    }
    for (std::vector<ClientId>& clients : partition.clients) std::ranges::sort(clients);
    if (partition.sides[1].empty() && partition.clientsOn(1).empty()) return std::nullopt;
    return partition;
}

std::optional<Partition> isolationWithClients(const ClusterView& view, ServerId server) {
    const auto isItsClient = [server](const ClientView& client) {
        return client.alive && !isRealClient(client.id) && homeServer(client) == server;
    };
    return std::ranges::any_of(view.clients, isItsClient) ? partitionFor(view, {{server, true}}) : std::nullopt;
}

}  // namespace zab
