// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/serve/simulated_port.h"

#include "engine/runtime/serve/four_letters.h"
#include "engine/simulator/world/world.h"

#include <algorithm>
#include <map>

namespace zab {
namespace {

using SimulatedSockets = std::map<ClientId, SocketFacts>;

std::string simulatedAddressOf(const Client& client) {
    constexpr int kFirstLocalPort = 50000;
    if (client.isReal()) return client.address();
    return "10.0.0." + std::to_string(client.id().value) + ":" + std::to_string(kFirstLocalPort + client.id().value);
}

void countClientPacket(const Event& e, SimTime asked, SocketFacts& socket, PortTraffic& ofPort) {
    const std::int64_t nowMs = e.time.us / 1000;
    const bool isReply = e.message == MessageType::ClientReply || e.message == MessageType::ClientConnected ||
                         e.message == MessageType::ClientPing;
    socket.usedMs = nowMs;
    for (PortTraffic* traffic : {&socket.traffic, &ofPort}) {
        ++(e.kind == EventKind::PacketSent ? traffic->sent : traffic->received);
        if (e.kind == EventKind::PacketSent && isReply) traffic->addLatency((e.time - asked).us / 1000);
    }
    if (e.kind == EventKind::PacketSent && isReply) socket.repliedMs = nowMs;
    if (e.message == MessageType::ClientConnected) socket.establishedMs = nowMs;
}

// ZooKeeper starts its statistics again with each role.
void countSinceServing(PortFacts& port, SimulatedSockets& sockets, const Trace& trace) {
    constexpr EventId kMostRead = 500'000;
    const Event* serving = trace.newest({{EventKind::ServerServing}, port.server});
    port.since = serving ? serving->time : SimTime();
    std::map<ClientId, SimTime> asked;
    for (EventId id = std::max({serving ? serving->id : 0, trace.firstKept(), trace.size() - kMostRead});
         id < trace.size(); ++id) {
        const Event& e = trace.at(id);
        if (e.actor != ActorId(port.server) || !e.peer.isClient()) continue;
        if (e.kind != EventKind::PacketSent && e.kind != EventKind::PacketDelivered) continue;
        const bool opens = e.message == MessageType::ClientConnect;
        if (!opens && e.message != MessageType::ClientConnected && e.message != MessageType::ClientRequest &&
            e.message != MessageType::ClientReply && e.message != MessageType::ClientPing &&
            e.message != MessageType::ClientWatchEvent)
            continue;
        SocketFacts& socket = sockets[e.peer.client()];
        if (opens) socket = {};
        if (opens) ++port.stats.connectRequests;
        if (e.kind == EventKind::PacketDelivered) asked[e.peer.client()] = e.time;
        countClientPacket(e, asked.try_emplace(e.peer.client(), e.time).first->second, socket, port.stats.traffic);
    }
}

}  // namespace

std::string answerInRun(std::string_view word, ServerId server, const World& world, const Trace& trace) {
    if (!beginsWithWord(word)) return {};
    const GatewayOptions options;
    const Host& host = world.host(server);
    PortFacts port;
    port.server = server;
    port.port = options.firstPort + server.value - 1;
    port.observe(host, world.now());
    SimulatedSockets counted;
    countSinceServing(port, counted, trace);

    std::vector<SocketFacts*> sockets;
    for (const auto& [id, connection] : host.server.clientConnections()) {
        const Client& client = world.clients()[static_cast<std::size_t>(id.value - 1)]->client;
        SocketFacts& socket = counted[id];
        socket.address = simulatedAddressOf(client);
        socket.session = host.server.sessionOf(id);
        socket.timeoutMs = static_cast<std::int32_t>(client.negotiated().us / 1000);
        socket.lastXid = client.lastXid();
        socket.lastZxid = client.lastZxid();
        socket.lastOp = client.hasReply() ? client.answered() : OpCode::CreateSession;
        sockets.push_back(&socket);
    }
    // ZooKeeper lists the connection that asks, too.
    SocketFacts asking;
    asking.address = "127.0.0.1:49152";
    asking.isRead = false;
    asking.usedMs = world.now().us / 1000;
    asking.traffic.received = 1;
    ++port.stats.traffic.received;
    sockets.push_back(&asking);
    return answerFourLetters(word, world, options, port, sockets);
}

}  // namespace zab
