// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/control/ensemble_facts.h"

#include "engine/core/base/split.h"
#include "engine/runtime/serve/serving.h"
#include "engine/script/language/fault_lines.h"

#include <QJsonArray>

namespace zab {
namespace {

QJsonValue hexFact(std::int64_t number) { return QString::fromStdString(hexLiteral(number)); }

QJsonValue serverFact(const World& world, ServerId server) {
    return server ? QJsonValue(QString::fromStdString(world.config().myIds.name(server))) : QJsonValue();
}

bool hasProcess(const Host& host) { return host.life == Life::Up || host.life == Life::Frozen; }

QString stateFact(const Host& host) {
    if (host.life == Life::Up) return QString::fromStdString(std::string(stateName(host.server.replica().state())));
    return host.life == Life::Frozen ? QStringLiteral("FROZEN") : QStringLiteral("DOWN");
}

/// Of the servers that run, the one that has applied the most; nullptr if all are down.
const Server* mostAdvancedServer(const World& world) {
    const Server* best = nullptr;
    for (const MemberConfig& m : world.config().members)
        if (const Host& host = world.host(m.id); hasProcess(host) && (!best || host.server.applied() > best->applied()))
            best = &host.server;
    return best;
}

}  // namespace

std::vector<RequestFault> faultsToCome(const World& world) {
    const ClientFaults& faults = world.clientFaults();
    std::vector<RequestFault> all;
    all.reserve(faults.awaited.size() + faults.armed.size());
    for (const ClientFaults::AwaitedReply& one : faults.awaited)
        all.push_back({.client = one.client, .path = one.path, .kind = one.kind});
    all.insert(all.end(), faults.armed.begin(), faults.armed.end());
    return all;
}

QJsonObject statusOf(const Serving& serving) {
    const World& world = serving.world();
    const GatewayState gateway = serving.gateway();
    QJsonArray servers, faults;
    for (const MemberConfig& m : world.config().members) {
        const Host& host = world.host(m.id);
        const Durable& disk = host.server.replica().disk();
        servers.append(QJsonObject{{"name", serverFact(world, m.id)},
                                   {"state", stateFact(host)},
                                   {"port", gateway.options.firstPort + m.id.value - 1},
                                   {"epoch", static_cast<qint64>(disk.currentEpoch.value_or(0))},
                                   {"zxid", hexFact((hasProcess(host) ? host.server.applied() : disk.last()).value)}});
    }
    for (const RequestFault& fault : faultsToCome(world))
        faults.append(QString::fromStdString(script::faultText(fault)));
    return {{"leader", serverFact(world, world.leader())},
            {"hosts", QString::fromStdString(gateway.connectString)},
            {"servers", servers},
            {"faults", faults}};
}

QJsonObject clientsOf(const World& world) {
    const Server* server = mostAdvancedServer(world);
    QJsonArray clients;
    for (const auto& host : world.clients()) {
        const Client& client = host->client;
        const SessionId session = client.lastSession();
        const bool isConnected = client.state() == Client::State::Connected;
        if (!isConnected && !(session && server && server->tree().sessionTimeout(session))) continue;
        QJsonArray ephemerals;
        if (server)
            for (const std::string& path : server->tree().ephemeralsOf(session))
                ephemerals.append(QString::fromStdString(path));
        clients.append(QJsonObject{{"name", QString::fromStdString(toString(ActorId(client.id())))},
                                   {"session", hexFact(session.value)},
                                   {"server", serverFact(world, isConnected ? client.server() : ServerId())},
                                   {"connected", isConnected},
                                   {"ephemerals", ephemerals}});
    }
    return {{"clients", clients}};
}

}  // namespace zab
