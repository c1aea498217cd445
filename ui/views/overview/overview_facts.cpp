// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/overview/overview_facts.h"

#include "engine/zookeeper/zab/quorum.h"
#include "ui/views/kit/parts.h"

namespace zab::overview {
namespace {

bool isQuorumFor(const ViewInput& in, const ServerView& server, ServerSet voters) {
    if (server.group == 0) return voters.count() >= server.needed;
    EnsembleConfig config;
    for (const ServerView& member : in.cluster.servers) {
        const bool isListed = std::ranges::count(voterListOf(server), member.id) > 0;
        config.members.push_back({member.id, member.observer, member.weight, member.group, isListed});
    }
    return isMajority(config, voters);
}

SideQuorum quorumSeenBy(const ViewInput& in, const ServerView& server, const ServerIds& side) {
    ServerSet up, reached;
    for (const ServerId id : voterListOf(server)) {
        if (std::ranges::count(side, id) == 0 || in.server(id)->life != ServerLife::Up) continue;
        up.add(id);
        const LinkView* link = linkBetween(in.cluster, server.id, id);
        if (!link || !(link->cutAB || link->cutBA)) reached.add(id);
    }
    return {up.count(), static_cast<int>(voterListOf(server).size()),
            up.has(server.id) && isQuorumFor(in, server, reached), isQuorumFor(in, server, up)};
}

/// A client that tries one dead server after the other is not drawn at each of them.
bool isAtItsServer(const ViewInput& in, const ClientView& client) {
    const ServerView* server = in.server(client.server);
    return server && (client.connected || (server->life == ServerLife::Up && server->serving));
}

/// The servers that last replied to the clients.
std::map<ClientId, ServerId> lastServersOfClients(const ViewInput& in) {
    std::map<ClientId, ServerId> servers;
    if (std::ranges::all_of(in.cluster.clients, [&in](const ClientView& c) { return isAtItsServer(in, c); }))
        return servers;
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent(); --id) {
        const Event& event = in.trace.at(id);
        const bool isReply = event.message == MessageType::ClientReply || event.message == MessageType::ClientConnected;
        if (isReply && event.actor.isClient() && event.peer.isServer())
            servers.try_emplace(event.actor.client(), event.peer.server());
    }
    return servers;
}

}  // namespace

std::vector<ServerIds> networkSides(const ClusterView& cluster) {
    std::map<ServerId, ServerId> firstOfSide;
    for (const ServerView& server : cluster.servers) firstOfSide[server.id] = server.id;
    for (const LinkView& link : cluster.links) {
        const ServerId a = firstOfSide[link.a], b = firstOfSide[link.b];
        if (a == b || (link.cutAB && link.cutBA)) continue;
        for (auto& [server, first] : firstOfSide)
            if (first == std::max(a, b)) first = std::min(a, b);
    }
    std::map<ServerId, ServerIds> members;
    for (const auto& [server, first] : firstOfSide) members[first].push_back(server);
    std::vector<ServerIds> sides;
    sides.reserve(members.size());
    for (auto& [first, side] : members) sides.push_back(std::move(side));
    return sides;
}

SideQuorum quorumOfSide(const ViewInput& in, const ServerIds& side) {
    // The lists can differ. That of a server with a quorum counts first, then that of a leader.
    SideQuorum best;
    int bestRank = -1;
    for (const ServerId id : side) {
        const ServerView& server = *in.server(id);
        const SideQuorum seen = quorumSeenBy(in, server, side);
        const int activity = !isRunning(server) ? 0 : server.state == ServerState::Leading ? 2 : 1;
        const int rank = (seen.exists ? 3 : 0) + activity;
        if (rank > bestRank) best = seen, bestRank = rank;
    }
    return best;
}

const ServerIds& voterListOf(const ServerView& server) {
    // During a reconfig, `counts` also has the voters that are only proposed.
    return isRunning(server) && std::ssize(server.counts) == server.voters ? server.counts : server.zooCfgVoters;
}

bool voterListsDiffer(const ClusterView& cluster) {
    const auto first = std::ranges::find_if(cluster.servers, &ServerView::member);
    return std::any_of(first, cluster.servers.end(), [first](const ServerView& server) {
        return server.member && voterListOf(server) != voterListOf(*first);
    });
}

Zxid newestWriteOf(const ServerView& server) {
    if (!isRunning(server)) return std::max(server.diskLast, server.diskSnapshot);
    // A counter of 0 marks a new epoch and is no write, but it is all that a server knows of a snapshot of that name.
    const bool namesData = server.lastProcessed.counter() > 0 || server.sync == SyncMode::Snap;
    return namesData ? std::max(server.lastLogged, server.lastProcessed) : server.lastLogged;
}

std::map<ServerId, std::vector<const ClientView*>> clientsByServer(const ViewInput& in,
                                                                   const std::vector<ServerIds>& sides) {
    std::map<ServerId, const ServerIds*> sideOf;
    for (const ServerIds& side : sides)
        for (const ServerId server : side) sideOf[server] = &side;
    const std::map<ClientId, ServerId> lastServers = lastServersOfClients(in);
    std::map<ServerId, std::vector<const ClientView*>> clients;
    for (const ClientView& client : in.cluster.clients) {
        const bool stays = !isAtItsServer(in, client) && lastServers.contains(client.id);
        ServerId home = stays ? lastServers.at(client.id) : client.server;
        if (client.at && sideOf[home] != sideOf[client.at]) home = client.at;
        clients[in.server(home) ? home : in.cluster.servers.front().id].push_back(&client);
    }
    return clients;
}

}  // namespace zab::overview
