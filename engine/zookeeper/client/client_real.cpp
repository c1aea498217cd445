// SPDX-License-Identifier: GPL-3.0-or-later
// A client that is a real program: what it sends comes as commands, and the lab keeps its books as far as its socket
// shows them.
#include "engine/zookeeper/client/client.h"
#include "engine/zookeeper/ops/watches.h"

#include <algorithm>

namespace zab {

void Client::openReal(SimTime now, ServerId server, const std::string& address, const Handshake& handshake,
                      bool isStrict, Effects& out) {
    if (isLinked()) hangUp(now, out);
    m_isStrict = isStrict;
    m_address = address;
    m_server = server;
    if (handshake.session != m_lastSession) m_lastSession = {};  // another program has its number now
    m_session = handshake.session;
    m_lastZxid = handshake.lastZxidSeen;
    m_lacksPassword = handshake.password != passwordOf(handshake.session);
    m_state = State::Connecting;
    m_lastHeard = m_lastSend = now;
    out.note(EventKind::ClientConnecting, {m_session.value, m_lastZxid.value, handshake.timeoutMs}, m_server);
    out.send(m_server, ++m_connection,
             ClientPacket{MessageType::ClientConnect,
                          std::make_shared<ConnectRequest>(handshake, address.substr(0, address.rfind(':')))});
}

// Requests sent after the handshake stay in the socket until the session is established
// (ZooKeeperServer.processConnectRequest).
void Client::sendReal(SimTime now, std::int32_t xid, Request request, Effects& out) {
    const OpCode op = request.op();
    if (xid != kPingXid) m_lastCall = request;
    if (xid > 0) m_lastXid = xid;
    if (xid != kPingXid || m_state != State::Connected)
        out.noteText(EventKind::ClientRequest, request.path(), {m_session.value, xid, static_cast<std::int64_t>(op)},
                     m_server);
    Call c{std::make_shared<ClientCallBody>(xid, std::move(request), ErrorCode::Ok, m_isStrict)};
    if (m_state == State::Connected) writeReal(now, std::move(c), out);
    else m_outgoing.push_back(std::move(c));
}

void Client::writeReal(SimTime now, Call c, Effects& out) {
    const Request& request = c.body->request;
    if (c.body->xid == kPingXid && request.op() == OpCode::Ping) return ping(now, out);
    if (const auto* again = request.op() == OpCode::SetWatches || request.op() == OpCode::SetWatches2
                                ? request.as<ops::SetWatches>()
                                : nullptr) {
        again->forEachOneShot([this](const std::string& path, WatchKind kind, OpCode op) {
            m_watches.registered(Request(op, path), {}, kind == WatchKind::Exist ? ErrorCode::NoNode : ErrorCode::Ok);
        });
        again->forEachPersistent([this](const std::string& path, WatchMode mode) {
            m_watches.registered(ops::AddWatch{.path = path, .mode = mode}, {}, ErrorCode::Ok);
        });
    }
    write(now, std::move(c), out);
}

void Client::hangUp(SimTime now, Effects& out) {
    out.send(m_server, m_connection, Disconnect{});
    endReal(now, State::Waiting, out);
}

void Client::endReal(SimTime now, State state, Effects& out) {
    if (state == State::Waiting)
        out.note(m_state == State::Connecting ? EventKind::ClientRefused : EventKind::ClientDisconnected,
                 {m_session.value, m_lastZxid.value}, m_server);
    m_state = state;
    failAll(now, lossError(), out);
    m_watches = {};  // those that it wants back it says again
    if (state != State::Waiting) m_session = {};
}

void Client::receiveReal(SimTime now, const Message& m, Effects& out) {
    const auto* packet = std::get_if<ClientPacket>(&m);
    if (!packet) return endReal(now, State::Waiting, out);
    if (packet->type == MessageType::ClientConnected)
        return connectedReal(now, static_cast<const ConnectResponse&>(*packet->body), out);
    if (packet->type == MessageType::ClientReply)
        return repliedReal(now, static_cast<const ClientReplyBody&>(*packet->body), out);
    if (packet->type != MessageType::ClientWatchEvent) return;
    const auto& event = static_cast<const WatcherEventBody&>(*packet->body);
    out.noteText(EventKind::ClientWatchEvent, event.path, {m_session.value, static_cast<std::int64_t>(event.type)},
                 m_server);
    m_watches.materialize(event.type, event.path);
}

void Client::connectedReal(SimTime now, const ConnectResponse& r, Effects& out) {
    if (!r.session) {
        // Only the end of a session that it has had in this run, and asks for rightly, says something of the ensemble.
        const bool wasItsOwn = m_session == m_lastSession && !m_lacksPassword && !m_isReadOnly;
        out.note(wasItsOwn ? EventKind::ClientSessionExpired : EventKind::ClientRefused,
                 {m_session.value, m_lastZxid.value}, m_server);
        return endReal(now, State::Expired, out);
    }
    m_state = State::Connected;
    m_session = m_lastSession = r.session;
    m_negotiated = msec(r.timeoutMs);
    m_isReadOnly = r.readOnly;
    out.note(EventKind::ClientConnected, {m_session.value, m_lastZxid.value, r.timeoutMs}, m_server);
    for (; !m_outgoing.empty(); m_outgoing.pop_front()) writeReal(now, std::move(m_outgoing.front()), out);
}

void Client::repliedReal(SimTime now, const ClientReplyBody& r, Effects& out) {
    const auto asked = std::ranges::find_if(m_pending, [&r](const Call& c) {
        return c.body->xid == r.xid && c.body->request.op() == r.op;
    });  // what is answered at once overtakes
    if (asked == m_pending.end()) return;
    const Call c = std::move(*asked);
    m_pending.erase(asked);
    const Request& request = c.body->request;
    const bool isDone = r.reply.error == ErrorCode::Ok;
    if (isDone && r.op == OpCode::RemoveWatches)
        m_watches.removed(request.path(), request.as<ops::RemoveWatches>()->type);
    finish(now, c, r.reply, out);
    if (isDone && r.op == OpCode::CloseSession) endReal(now, State::Closed, out);
}

}  // namespace zab
