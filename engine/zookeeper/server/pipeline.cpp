// SPDX-License-Identifier: GPL-3.0-or-later
// The request pipeline of one server (chapter 4): what waits behind what, and how much may be in process before clients have to wait.
#include "engine/zookeeper/ops/sessions.h"
#include "engine/zookeeper/server/server_step.h"

#include <algorithm>

namespace zab {

void Server::Step::packet(Connection& c, const Message& m) {
    if (std::holds_alternative<Disconnect>(m)) return close(c.client, false);
    const auto& packet = std::get<ClientPacket>(m);
    if (packet.type == MessageType::ClientRequest) return call(c, std::static_pointer_cast<const ClientCallBody>(packet.body));
    if (packet.type == MessageType::ClientPing) process(c, std::make_shared<ClientCallBody>(kPingXid, ops::Ping{}));
}

void Server::Step::call(Connection& c, std::shared_ptr<const ClientCallBody> body) {
    const OpCode op = body->request.op();
    if (const auto bytes = static_cast<std::int64_t>(juteSize(body->xid, op, body->request)); bytes > m_config.maxBuffer) {
        m_out.decided(RuleId::RequestTooLarge, {bytes, m_config.maxBuffer}, c.client);
        return close(c.client, true);
    }
    m_out.noteText(EventKind::RequestReceived, body->request.path(), {c.session.value, body->xid, static_cast<std::int64_t>(op)}, c.client);
    if (body->xid > 0) pauseIfTooMuch(c);
    if (routeOf(op) == Route::AtOnce || op == OpCode::CreateSession) return answerAtOnce(c, *body);
    if (m_s.isReadOnly() && goesToLeader(op)) return refuseWrite(c, *body);
    process(c, std::move(body));
}

// CommitProcessor: a request of a session that already has something queued waits, whatever it is; a ping is a request too (§4).
void Server::Step::process(Connection& c, std::shared_ptr<const ClientCallBody> body) {
    if (!touch(c.session, c.timeoutMs)) {
        m_out.ignored(RuleId::RequestOfClosingSession, {c.session.value}, c.client);
        return;
    }
    if (needsCommit(*body) || !m_s.m_submitted.empty()) return submit(c, std::move(body));
    read(c, std::move(body));
}

void Server::Step::read(Connection& c, std::shared_ptr<const ClientCallBody> body) {
    const OpCode op = body->request.op();
    if (!m_s.m_pending.contains(queueOf(c.session)) && m_s.m_committed.empty()) return answerRead(c, *body);
    const RuleId why = m_config.standalone() ? RuleId::RequestWaitsForDisk : op == OpCode::Ping ? RuleId::PingWaitsForOwnWrite : RuleId::ReadWaitsForOwnWrite;
    m_out.decided(m_s.m_committed.empty() ? why : RuleId::ReadWaitsForFinal, {c.session.value}, c.client);
    enter({c.session, c.id, std::move(body)});
}

void Server::Step::submit(Connection& c, std::shared_ptr<const ClientCallBody> body) {
    if (leading() || !m_s.m_submitted.empty()) return toPrepare({{c.session, c.id, std::move(body)}, self(), c.ids});
    enter({c.session, c.id, body});   // before it is shipped (§4)
    const ServerId leader = m_s.m_replica.leader();
    m_out.note(EventKind::RequestForwarded, {c.session.value, body->xid, static_cast<std::int64_t>(body->request.op())}, leader);
    m_out.decided(RuleId::WriteForwarded, {leader.value}, leader);
    m_s.m_replica.sendToLeader(Forwarded{MessageType::Request, std::make_shared<ForwardedCall>(c.session, std::move(body), c.ids)}, m_out);
}

void Server::Step::propose(Waiting request, ServerId owner, const std::shared_ptr<const AuthIds>& ids) {
    static const AuthIds nobody;
    const SessionId session = request.session;
    const std::shared_ptr<const ClientCallBody> call = request.call;
    enter(std::move(request));   // whoever sent it: what the session asks of the leader itself waits behind it (ProposalRequestProcessor)
    Preparing preparing{m_config, m_s.m_tree, m_s.m_prep, {m_s.m_replica.nextZxid(m_config), session, clockMs()}, ids ? *ids : nobody, m_out, &m_s.m_replica, call->isStrict};
    const auto tracked = m_s.m_tracked.find(session);
    const bool hasMoved = tracked != m_s.m_tracked.end() && tracked->second.owner && tracked->second.owner != owner;
    TxnBody body = hasMoved ? ErrorCode::SessionMoved : call->request.prepare(preparing);
    if (hasMoved) m_out.decided(RuleId::SessionMovedRefused, {session.value, tracked->second.owner.value, owner.value});
    else if (const ErrorCode error = body.error(); error != ErrorCode::Ok) m_out.decided(RuleId::RequestFails, {static_cast<std::int64_t>(call->request.op()), static_cast<std::int64_t>(error)});
    if (const auto* opens = body.op() == OpCode::CreateSession ? body.as<ops::CreateSessionTxn>() : nullptr) m_s.m_tracked[session] = {opens->timeoutMs, bucket(opens->timeoutMs), owner, false};
    if (body.op() == OpCode::CloseSession && tracked != m_s.m_tracked.end()) tracked->second.closing = true;
    const auto digest = body.op() == OpCode::Error ? std::nullopt : std::optional(m_s.m_prep.digest(m_s.m_tree));
    toReplica([&](Replica& r) { r.propose(m_config, m_now, session, call->xid, std::make_shared<TreePayload>(std::move(body), digest), m_out); });
}

void Server::Step::proposeOwn(SessionId session, Request request, ServerId owner) {
    toPrepare({{session, 0, std::make_shared<ClientCallBody>(0, std::move(request))}, owner, nullptr});
}

void Server::Step::enter(Waiting request) {
    if (request.connection != 0) ++m_s.m_inProcess;
    m_s.m_pending[queueOf(request.session)].push_back(std::move(request));
}

Server::Waiting Server::Step::leave(std::map<SessionId, Fifo<Waiting>>::iterator queue) {
    Waiting first = std::move(queue->second.front());
    queue->second.pop_front();
    if (queue->second.empty()) m_s.m_pending.erase(queue);
    if (first.connection != 0) --m_s.m_inProcess;
    return first;
}

// The request that a commit belongs to, if it came in here; by session and xid, as CommitProcessor tells its own writes from others.
Server::Waiting Server::Step::takeFinished(SessionId session, std::int32_t xid) {
    const auto queue = m_s.m_pending.find(queueOf(session));
    if (queue == m_s.m_pending.end()) return {};
    const Waiting& first = queue->second.front();
    return first.session == session && first.call->xid == xid ? leave(queue) : Waiting{};
}

// A write (or sync) came back: answered if the connection that asked is still there.
void Server::Step::completed(SessionId session, std::int32_t xid, Reply* r) {
    const Waiting own = takeFinished(session, xid);
    if (!own.call) return;
    const bool isLost = r && r->error == ErrorCode::Ok && own.call->request.op() == OpCode::Check;   // ZooKeeper fails to write its empty Stat
    if (Connection* c = isLost ? nullptr : askedBy(own)) reply(*c, *own.call, r ? std::move(*r) : answerOf(*c, *own.call));
    release(session);
}

/// What waited behind a write, up to the next one.
void Server::Step::release(SessionId session) {
    for (;;) {
        const auto queue = m_s.m_pending.find(queueOf(session));
        if (queue == m_s.m_pending.end() || needsCommit(*queue->second.front().call)) return;
        const Waiting next = leave(queue);
        if (Connection* c = askedBy(next)) answerRead(*c, *next.call);
    }
}

Server::Connection* Server::Step::askedBy(const Waiting& request) {
    Connection* c = request.connection == 0 ? nullptr : bySession(request.session);
    return c && c->id == request.connection ? c : nullptr;
}

// --- not more than the server can take (ServerCnxn, ZooKeeperServer.shouldThrottle) --------------------------------------

bool Server::Step::tooMuch(const Connection& c) const { return m_s.m_inProcess > m_config.outstandingLimit(self()) && c.outstanding > 0; }

void Server::Step::pauseIfTooMuch(Connection& c) {
    ++c.outstanding;
    if (c.paused || !tooMuch(c)) return;
    c.paused = true;
    m_out.decided(RuleId::ClientNotRead, {m_s.m_inProcess, m_config.outstandingLimit(self())}, c.client);
}

void Server::Step::answered(Connection& c) {
    --c.outstanding;
    if (c.paused && !tooMuch(c)) c.paused = false;
}

[[gnu::noinline]] void Server::Step::readUnread() {
    while (m_s.m_unread > 0) {
        const auto at = std::find_if(m_s.m_connections.begin(), m_s.m_connections.end(), [](const auto& c) { return !c.second.paused && !c.second.unread.empty(); });
        if (at == m_s.m_connections.end()) return;
        Connection& c = at->second;
        const Message next = std::move(c.unread.front());
        c.unread.pop_front();
        --m_s.m_unread;
        packet(c, next);
    }
}

}  // namespace zab
