// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/world/fault_commands.h"

#include "engine/zookeeper/zab/rules.h"

#include <algorithm>

namespace zab {

SimTime ClientFaults::delayBetween(ActorId a, ActorId b) const {
    const auto at = delays.find(a.isClient() ? a.client() : b.client());
    return at == delays.end() ? SimTime() : at->second;
}

void addFaultsTo(Digest& d, const ClientFaults& faults) {
    for (const RequestFault& one : faults.armed) {
        d.add(one.client.value), d.add(static_cast<int>(one.op)), d.add(std::string_view(one.path));
        d.add(one.nth), d.add(static_cast<int>(one.kind)), d.add(static_cast<int>(one.error));
    }
    for (const ClientFaults::AwaitedReply& one : faults.awaited) d.add(one.client.value), d.add(one.xid);
    for (const SessionId session : faults.expiring) d.add(session.value);
    for (const ServerId server : faults.refusing) d.add(server.value);
    for (const auto& [client, delay] : faults.delays) d.add(client.value), d.add(delay.us);
    for (const auto& [path, holders] : faults.claims) {
        d.add(std::string_view(path));
        for (const ClientId client : holders) d.add(client.value);
    }
}

bool ClientFaults::names(ClientId client) const {
    return delays.contains(client) || std::ranges::count(armed, client, &RequestFault::client) > 0 ||
           std::ranges::any_of(claims,
                               [client](const auto& one) { return std::ranges::count(one.second, client) > 0; });
}

const Client* FaultCommands::find(const SessionName& name) const {
    for (const auto& host : m_w.m_clients)
        if (name.client ? host->client.id() == name.client : name.session && host->client.lastSession() == name.session)
            return &host->client;
    return nullptr;
}

// --- Commands --------------------------------------------------------------------------------------------------------

Phrase FaultCommands::operator()(const ExpireSession& c) {
    const Client* client = find(c.who);
    if (c.who.client && !client) return say::noSuchClient(c.who.client);
    const ServerId leader = m_w.leader();
    if (!leader) return say::expiryNeedsLeader;
    if (m_w.host(leader).life == Life::Frozen) return say::isFrozen(leader);
    const SessionId session = client ? client->lastSession() : c.who.session;
    if (!m_w.host(leader).server.canExpire(session)) return say::hasNoLiveSession(toString(c.who));
    begin();
    expire(session);
    return {};
}

Phrase FaultCommands::operator()(const DisconnectSession& c) {
    const Client* client = find(c.who);
    if (!client || !client->isLinked()) return say::hasNoConnection(toString(c.who));
    begin();
    PendingInput connection;
    connection.from = client->id();
    connection.to = client->server();
    connection.connection = client->connection();
    m_w.breakConnection(connection, m_command, m_trace);
    return {};
}

Phrase FaultCommands::operator()(const RefuseConnections& c) {
    for (const ServerId server : c.servers)
        if (Phrase why = unknown(server); !why.empty()) return why;
    begin();
    for (const ServerId server : c.servers) {
        if (c.refuses) m_w.m_faults.refusing.insert(server);
        else m_w.m_faults.refusing.erase(server);
    }
    return {};
}

Phrase FaultCommands::operator()(const DelayClient& c) {
    if (!find({.client = c.client})) return say::noSuchClient(c.client);
    begin();
    if (c.by.us > 0) m_w.m_faults.delays[c.client] = c.by;
    else m_w.m_faults.delays.erase(c.client);
    return {};
}

Phrase FaultCommands::operator()(const RequestFault& c) {
    begin();
    m_w.m_faults.armed.push_back(c);
    return {};
}

Phrase FaultCommands::operator()(const ClaimLock& c) {
    if (!find({.client = c.client})) return say::noSuchClient(c.client);
    if (!isRealClient(c.client)) return say::onlyRealClientsClaim;
    auto& claims = m_w.m_faults.claims;
    const bool holds = claims.contains(c.path) && std::ranges::count(claims[c.path], c.client) > 0;
    if (holds == c.holds) return holds ? say::claimsAlready(c.client, c.path) : say::claimsNot(c.client, c.path);
    std::vector<ClientId>& holders = claims[c.path];
    std::erase(holders, c.client);
    Event e;
    e.kind = c.holds ? EventKind::ClientClaims : EventKind::ClientYields;
    e.actor = c.client;
    if (c.holds && !holders.empty()) e.peer = holders.front();
    e.text = m_trace.addText(c.path);
    m_w.log(m_trace, e, kNoEvent);
    if (c.holds) holders.push_back(c.client);
    return {};
}

// --- Packets ---------------------------------------------------------------------------------------------------------

// A packet for a frozen receiver comes here again when that one goes on.
bool FaultCommands::intercept(PendingInput& in) {
    const auto* packet = in.kind == InputKind::Packet ? std::get_if<ClientPacket>(&in.message) : nullptr;
    if (!packet) return false;
    if (in.to.isServer() ? m_w.host(in.to.server()).life != Life::Up || in.generation != m_w.processOf(in)
                         : m_w.m_clients[static_cast<std::size_t>(in.to.client().value - 1)]->frozen)
        return false;
    m_command = in.cause;
    const auto body = packet->body;  // outlives a replaced message
    switch (packet->type) {
        case MessageType::ClientConnect: return interceptConnect(in, static_cast<const ConnectRequest&>(*body));
        case MessageType::ClientRequest: return interceptRequest(in, static_cast<const ClientCallBody&>(*body));
        case MessageType::ClientReply: return interceptReply(in, static_cast<const ClientReplyBody&>(*body));
        default: return false;
    }
}

bool FaultCommands::interceptConnect(const PendingInput& in, const ConnectRequest& request) {
    ClientFaults& faults = m_w.m_faults;
    std::erase_if(faults.awaited, [&in](const auto& old) { return old.client == in.from.client(); });
    if (faults.refusing.contains(in.to.server())) {
        Event e = m_w.packetEvent(EventKind::PacketLost, in);
        e.rule = RuleId::ConnectionRefusedOnCommand;
        e.args = {in.to.server().value};
        Send refusal{in.from, in.connection, Disconnect{true}};
        m_w.send(in.to, refusal, m_w.log(m_trace, e, m_command), m_trace);
        return true;
    }
    const ServerId leader = m_w.leader();
    if (leader && m_w.host(leader).life == Life::Up && faults.expiring.erase(request.session) > 0)
        expire(request.session);
    return false;
}

bool FaultCommands::interceptRequest(PendingInput& in, const ClientCallBody& call) {
    ClientFaults& faults = m_w.m_faults;
    const ClientId client = in.from.client();
    const SessionId session = m_w.host(in.to.server()).server.sessionOf(client);
    // A request on a connection that either side has left behind would use up a fault that nobody notices.
    if (!session || find({.client = client})->connection() != in.connection) return false;
    for (RequestFault& one : faults.armed)
        one.nth -= one.matches(client, call.request.op(), call.request.path()) ? 1 : 0;
    // If several faults are due, the oldest hits this request, and the others wait for the next one.
    const auto due = std::ranges::find(faults.armed, 0, &RequestFault::nth);
    if (due == faults.armed.end()) return false;
    RequestFault fault = std::move(*due);
    faults.armed.erase(due);
    for (RequestFault& one : faults.armed) one.nth = std::max<std::int64_t>(one.nth, 1);
    fault.op = call.request.op();
    fault.path = call.request.path();
    if (hitsReply(fault.kind)) {
        faults.awaited.push_back({client, in.connection, call.xid, fault.kind, fault.path});
        return false;
    }
    noteHit(in, call.xid, fault);
    if (fault.kind == FaultKind::CrashBeforeCommit) {
        crashLeader();
        return false;
    }
    if (fault.kind == FaultKind::FailWithError) {
        in.message = ClientPacket{MessageType::ClientRequest,
                                  std::make_shared<ClientCallBody>(call.xid, call.request, fault.error)};
        return false;
    }
    // As in a real outage, the client learns that it is disconnected before anybody else can take its place.
    if (fault.kind == FaultKind::ExpireSession) faults.expiring.insert(session);
    lose(in);
    return true;
}

bool FaultCommands::interceptReply(const PendingInput& in, const ClientReplyBody& reply) {
    auto& awaited = m_w.m_faults.awaited;
    const auto at = std::ranges::find_if(awaited, [&](const ClientFaults::AwaitedReply& one) {
        return one.client == in.to.client() && one.connection == in.connection && one.xid == reply.xid;
    });
    if (at == awaited.end()) return false;
    const RequestFault fault{
        .op = reply.op, .path = at->path, .kind = at->kind, .error = reply.reply.outcome(reply.op)};
    awaited.erase(at);
    noteHit(in, reply.xid, fault);
    if (followsReply(fault.kind)) {
        if (fault.kind == FaultKind::ExpireAfter)
            m_w.m_faults.expiring.insert(find({.client = in.to.client()})->lastSession());
        m_w.breakConnection(in, m_command, m_trace);
        return false;
    }
    lose(in);
    if (fault.kind == FaultKind::CrashAfterCommit) crashLeader();
    return true;
}

void FaultCommands::noteHit(const PendingInput& in, std::int32_t xid, const RequestFault& fault) {
    Event e;
    e.kind = EventKind::FaultInjected;
    e.actor = in.from.isClient() ? in.from : in.to;
    e.peer = in.from.isClient() ? in.to : in.from;
    e.args = {find({.client = e.actor.client()})->lastSession().value, xid, static_cast<std::int64_t>(fault.op),
              static_cast<std::int64_t>(fault.error), static_cast<std::int64_t>(fault.kind)};
    e.text = m_trace.addText(fault.path);
    m_command = m_w.log(m_trace, e, m_command);
}

void FaultCommands::lose(const PendingInput& in) {
    Event e = m_w.packetEvent(EventKind::PacketLost, in);
    e.rule = RuleId::PacketDropped;
    e.args = {static_cast<std::int64_t>(in.sequence)};
    m_w.breakConnection(in, m_w.log(m_trace, e, m_command), m_trace);
}

void FaultCommands::crashLeader() {
    if (const ServerId leader = m_w.leader()) m_w.crash({.server = leader, .keepUnsynced = true}, m_command, m_trace);
}

void FaultCommands::expire(SessionId session) {
    const ServerId leader = m_w.leader();
    Host& host = m_w.editHost(leader);
    if (!host.server.canExpire(session)) return;
    m_w.m_effects.begin(leader);
    m_w.m_input = m_command;
    host.server.expire(m_w.configOf(leader), host.clock.at(m_w.m_now), session, m_w.m_effects);
    m_w.carry(leader, m_trace);
}

}  // namespace zab
