// SPDX-License-Identifier: GPL-3.0-or-later
// Connections and sessions of one server (chapter 6).
#include "engine/zookeeper/ops/sessions.h"
#include "engine/zookeeper/server/close_request.h"
#include "engine/zookeeper/server/server_step.h"

#include <algorithm>

namespace zab {

Server::Connection* Server::Step::bySession(SessionId session) {
    const auto at = m_s.m_bySession.find(session);
    if (at == m_s.m_bySession.end()) return nullptr;
    const auto c = m_s.m_connections.find(at->second);
    return c == m_s.m_connections.end() ? nullptr : &c->second;
}

// ExpiryQueue: sessions expire in buckets of one tick (§6.7).
SimTime Server::Step::bucket(std::int32_t timeoutMs) const {
    const std::int64_t tick = m_config.tickTime.us;
    return SimTime{((m_now + msec(timeoutMs)).us / tick + 1) * tick};
}

void Server::Step::clientPacket(ClientId client, ConnectionId connection, const Message& m) {
    if (const auto* packet = std::get_if<ClientPacket>(&m); packet && packet->type == MessageType::ClientConnect) {
        connect(client, connection, static_cast<const ConnectRequest&>(*packet->body));
        return;
    }
    const auto at = m_s.m_connections.find(client);
    if (at == m_s.m_connections.end() || at->second.id != connection) {
        m_out.ignored(RuleId::StaleConnection, {connection}, client);
        return;
    }
    at->second.used = m_now;
    if (at->second.paused) {
        at->second.unread.push_back(m);
        ++m_s.m_unread;
        return;
    }
    packet(at->second, m);
}

// ZooKeeperServer.processConnectRequest (§6.5).
void Server::Step::connect(ClientId client, ConnectionId connection, const ConnectRequest& request) {
    const Replica& r = m_s.m_replica;
    // A throttled connection is read up to its closeSession, which the new connection must not cancel.
    for (auto old = m_s.m_connections.find(client); old != m_s.m_connections.end(); old = m_s.m_connections.find(client)) {
        std::deque<Message>& unread = old->second.unread;
        if (std::none_of(unread.rbegin(), unread.rend(), isCloseRequest)) break;
        const Message next = std::move(unread.front());
        unread.pop_front();
        --m_s.m_unread;
        packet(old->second, next);
    }
    close(client, false);
    if (!r.serving() && !(m_s.isReadOnly() && request.readOnly.value_or(false))) {
        m_out.decided(RuleId::ClientServerNotServing, {self().value}, client);
        m_out.send(client, connection, Disconnect{});
        return;
    }
    const bool ahead = request.lastZxidSeen > m_applied;
    if (ahead && m_config.variants.holds(Seal::ClientNotAhead)) {
        m_out.decided(RuleId::ClientAheadRefused, {request.lastZxidSeen.value, m_applied.value}, client);
        m_out.send(client, connection, Disconnect{});
        return;
    }
    m_out.decided(ahead ? RuleId::WithoutClientNotAhead : RuleId::ClientAccepted, {request.lastZxidSeen.value, m_applied.value}, client);
    Connection& c = m_s.m_connections[client];
    c = Connection{client, connection, request.session, 0, false, std::make_shared<const AuthIds>(AuthIds{{"ip", request.address}}), m_now, 0, false, {}};
    c.timeoutMs = static_cast<std::int32_t>(
        std::clamp(request.timeoutMs * std::int64_t{1000}, m_config.minSession().us, m_config.maxSession().us) / 1000);
    if (request.session) reopen(c, request.password);
    else newSession(c);
}

void Server::Step::newSession(Connection& c) {
    c.session = SessionId{m_s.m_nextSession++};
    m_s.m_bySession[c.session] = c.client;
    if (hasOnlyGlobalSessions()) refuseWrite(c, ClientCallBody(0, ops::CreateSession{}));   // a reply header in place of a ConnectResponse
    else if (m_s.isReadOnly()) sessionConfirmed(c, true);   // a local one (§6.11)
    else submit(c, std::make_shared<ClientCallBody>(0, ops::CreateSession{.timeoutMs = c.timeoutMs}));
}

void Server::Step::reopen(Connection& c, const std::string& password) {
    if (hasOnlyGlobalSessions() && m_s.m_tree.sessionTimeout(c.session)) {   // ReadOnlyZooKeeperServer.validateSession (ZOOKEEPER-3863)
        m_out.decided(RuleId::ClientServerNotServing, {self().value}, c.client);
        return close(c.client, true);
    }
    if (Connection* old = bySession(c.session); old && old->client != c.client) close(old->client, true);
    if (password != passwordOf(c.session)) {
        m_out.decided(RuleId::SessionWrongPassword, {c.session.value}, c.client);
        return refuseSession(c);
    }
    m_s.m_bySession[c.session] = c.client;
    if (hasOnlyGlobalSessions()) return sessionConfirmed(c, true);   // LearnerSessionTracker.touchSession knows no expired session
    if (m_s.isReadOnly()) return sessionConfirmed(c, m_s.m_tree.sessionTimeout(c.session) || (c.session.value >= m_s.m_firstLocalSession && c.session.value < m_s.m_nextSession));
    if (!leading()) {
        m_s.m_replica.sendToLeader(
            Forwarded{MessageType::Revalidate, std::make_shared<Revalidation>(c.session, c.timeoutMs, false)}, m_out);
        return;
    }
    const auto tracked = m_s.m_tracked.find(c.session);
    const bool valid = tracked != m_s.m_tracked.end() && !tracked->second.closing;
    if (valid) tracked->second.owner = self();
    sessionConfirmed(c, valid);
}

void Server::Step::sessionConfirmed(Connection& c, bool valid) {
    if (!valid) {
        m_out.decided(RuleId::SessionUnknown, {c.session.value}, c.client);
        return refuseSession(c);
    }
    c.ready = true;
    touch(c.session, c.timeoutMs);
    m_out.note(EventKind::SessionOpened, {c.session.value, c.timeoutMs}, c.client);
    m_out.send(c.client, c.id, ClientPacket{MessageType::ClientConnected, std::make_shared<ConnectResponse>(c.timeoutMs, c.session, m_s.isReadOnly())});
}

void Server::Step::refuseSession(Connection& c) {
    m_out.send(c.client, c.id, ClientPacket{MessageType::ClientConnected, std::make_shared<ConnectResponse>(0, SessionId{})});
    close(c.client, true);
}

// NIOServerCnxnFactory.ConnectionExpirerThread has a clock of 10 s. Here it is looked at whenever the leader pings, or the leader's own tick comes.
void Server::Step::closeSilent() {
    constexpr SimTime kStep = sec(10);
    std::vector<ClientId> silent;
    for (const auto& [client, c] : m_s.m_connections) {
        const SimTime timeout = c.timeoutMs > 0 ? msec(c.timeoutMs) : kStep;
        if (m_now.us >= ((c.used + timeout).us / kStep.us + 1) * kStep.us) silent.push_back(client);
    }
    for (const ClientId client : silent) {
        const Connection& c = m_s.m_connections.at(client);
        m_out.decided(RuleId::ClientConnectionSilent, {msec(c.timeoutMs).us, (m_now - c.used).us}, client);
        close(client, true);
    }
}

void Server::Step::close(ClientId client, bool tell) {
    const auto at = m_s.m_connections.find(client);
    if (at == m_s.m_connections.end()) return;
    m_out.note(EventKind::ConnectionClosed, {at->second.id}, client);
    if (tell) m_out.send(client, at->second.id, Disconnect{});
    const auto owner = m_s.m_bySession.find(at->second.session);
    if (owner != m_s.m_bySession.end() && owner->second == client) {
        const std::size_t watches = m_s.m_watches.drop(at->second.session);   // the connection is the watcher (§7.1)
        if (watches > 0) m_out.decided(RuleId::WatchesEndWithConnection, {static_cast<std::int64_t>(watches)}, client);
        m_s.m_bySession.erase(owner);
    }
    m_s.m_unread -= static_cast<std::int64_t>(at->second.unread.size());
    m_s.m_connections.erase(at);
}

bool Server::Step::hasMoved(SessionId session) const {
    if (!leading()) return false;
    const auto at = m_s.m_tracked.find(session);
    return at != m_s.m_tracked.end() && at->second.owner && at->second.owner != self();
}

bool Server::Step::touch(SessionId session, std::int32_t timeoutMs) {
    if (!leading()) {
        m_s.m_touched[session] = timeoutMs;   // goes to the leader with the next PING reply (§6.8)
        if (!m_config.variants.holds(Seal::LeaderExpires)) m_s.m_tracked[session] = {timeoutMs, bucket(timeoutMs), self(), false};
        return true;
    }
    const auto at = m_s.m_tracked.find(session);   // SessionTrackerImpl.touchSession
    if (at == m_s.m_tracked.end() || at->second.closing) return false;
    at->second.expires = bucket(timeoutMs);
    return true;
}

void Server::Step::sessionTick() {
    if (!m_s.m_replica.serving()) return;
    m_out.timer(TimerKind::SessionTick, SimTime{(m_now.us / m_config.tickTime.us + 1) * m_config.tickTime.us});
    closeSilent();
    std::vector<SessionId> expired;
    for (auto& [session, t] : m_s.m_tracked)
        if (!t.closing && t.expires <= m_now) expired.push_back(session);
    if (!leading()) {
        for (const SessionId session : expired) endHere(session);
        return;
    }
    for (const SessionId session : expired) {
        if (!leading()) return;   // the last one used up the counter
        expire(session, RuleId::SessionExpires);
    }
}

void Server::Step::expire(SessionId session, RuleId why) {
    m_out.fromInput();
    m_out.decided(why, {session.value});
    Tracked& t = m_s.m_tracked[session];
    m_out.note(EventKind::SessionExpired, {session.value, t.timeoutMs});
    t.closing = true;   // SessionTrackerImpl.setSessionClosing: its end may have to wait
    proposeOwn(session, ops::CloseSession{}, t.owner ? t.owner : self());
}

bool Server::canExpire(SessionId session) const {
    const auto* leading = std::get_if<Leading>(&m_replica.role());
    const auto at = m_tracked.find(session);
    return leading && !leading->closing && at != m_tracked.end() && !at->second.closing;
}

void Server::expire(const EnsembleConfig& config, SimTime now, SessionId session, Effects& out) {
    Step(*this, config, now, out).expire(session, RuleId::SessionExpiresOnCommand);
}

// Without Seal::LeaderExpires: a follower believes its own clock, and no transaction tells the others.
void Server::Step::endHere(SessionId session) {
    m_out.fromInput();
    m_out.decided(RuleId::WithoutLeaderExpires, {session.value});
    m_out.note(EventKind::SessionExpired, {session.value, m_s.m_tracked[session].timeoutMs});
    TreeChanges changes;
    applyTo(m_s.m_tree, {m_applied, session, clockMs()}, ops::CloseSessionTxn{}, changes);
    fireWatches(changes);
    closed(session);
}

void Server::Step::closed(SessionId session) {
    m_s.m_tracked.erase(session);
    m_s.m_touched.erase(session);
    m_out.note(EventKind::SessionClosed, {session.value});
    if (Connection* c = bySession(session)) close(c->client, true);
}

}  // namespace zab
