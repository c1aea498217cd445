// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/overview/overview_facts.h"

namespace zab::overview {
namespace {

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

std::map<ServerId, std::vector<const ClientView*>> clientsByServer(const ViewInput& in,
                                                                   const std::vector<ServerIds>& sides) {
    std::map<ServerId, const ServerIds*> sideOf;
    for (const ServerIds& side : sides)
        for (const ServerId server : side) sideOf[server] = &side;
    const std::map<ClientId, ServerId> lastServers = lastServersOfClients(in);
    std::map<ServerId, std::vector<const ClientView*>> clients;
    for (const ClientView& client : in.cluster.clients) {
        if (client.isLeftOver || (client.closes && !client.alive)) continue;
        const bool stays = !isAtItsServer(in, client) && lastServers.contains(client.id);
        ServerId home = stays ? lastServers.at(client.id) : client.server;
        if (client.at && sideOf[home] != sideOf[client.at]) home = client.at;
        clients[in.server(home) ? home : in.cluster.servers.front().id].push_back(&client);
    }
    return clients;
}

}  // namespace zab::overview
