// SPDX-License-Identifier: GPL-3.0-or-later
// The request pipeline of one server (chapter 4): what waits behind what, and how much may be in process before clients have to wait.
#include "engine/server/server_step.h"

#include <algorithm>

namespace zab {
namespace {

constexpr std::int64_t kMaxBuffer = 0xfffff;   // jute.maxbuffer

/// Of a request that carries data: its header, path and data with their lengths, and a version, or the open ACL and the flags.
std::int64_t bytesOnTheWire(const Request& r) { return 8 + 4 + std::ssize(r.path) + 4 + std::ssize(r.data) + (r.op == OpCode::SetData ? 4 : 27 + 4); }

}  // namespace

void Server::Step::packet(Connection& c, const Message& m) {
    if (std::holds_alternative<Disconnect>(m)) return close(c.client, false);
    const auto& packet = std::get<ClientPacket>(m);
    if (packet.type == MessageType::ClientRequest) return call(c, std::static_pointer_cast<const ClientCallBody>(packet.body));
    Request ping;
    ping.op = OpCode::Ping;
    if (packet.type == MessageType::ClientPing) process(c, std::make_shared<ClientCallBody>(kPingXid, std::move(ping)));
}

void Server::Step::call(Connection& c, std::shared_ptr<const ClientCallBody> body) {
    if (const std::int64_t bytes = bytesOnTheWire(body->request); bytes > kMaxBuffer) {
        m_out.decided(RuleId::RequestTooLarge, {bytes, kMaxBuffer}, c.client);
        return close(c.client, true);
    }
    m_out.noteText(EventKind::RequestReceived, body->request.path,
                   {c.session.value, body->xid, static_cast<std::int64_t>(body->request.op)}, c.client);
    if (body->xid > 0) pauseIfTooMuch(c);
    if (body->request.op == OpCode::Auth) return authenticate(c, *body);   // ZooKeeperServer.processPacket: it waits for nothing
    process(c, std::move(body));
}

// CommitProcessor: a request of a session that already has something queued waits, whatever it is; a ping is a request too (§4).
void Server::Step::process(Connection& c, std::shared_ptr<const ClientCallBody> body) {
    if (!touch(c.session, c.timeoutMs)) {
        m_out.ignored(RuleId::RequestOfClosingSession, {c.session.value}, c.client);
        return;
    }
    const OpCode op = body->request.op;
    if (needsCommit(op)) return submit(c, std::move(body));
    if (!m_s.m_pending.contains(queueOf(c.session))) return answerRead(c, *body);
    const RuleId why = m_config.standalone() ? RuleId::RequestWaitsForDisk : op == OpCode::Ping ? RuleId::PingWaitsForOwnWrite : RuleId::ReadWaitsForOwnWrite;
    m_out.decided(why, {c.session.value}, c.client);
    enter({c.session, c.id, std::move(body)});
}

void Server::Step::submit(Connection& c, std::shared_ptr<const ClientCallBody> body) {
    if (leading()) return propose({c.session, c.id, std::move(body)}, self());
    enter({c.session, c.id, body});   // before it is shipped (§4)
    const ServerId leader = m_s.m_replica.leader();
    m_out.note(EventKind::RequestForwarded, {c.session.value, body->xid, static_cast<std::int64_t>(body->request.op)}, leader);
    m_out.decided(RuleId::WriteForwarded, {leader.value}, leader);
    m_s.m_replica.sendToLeader(Forwarded{MessageType::Request, std::make_shared<ForwardedCall>(c.session, std::move(body))}, m_out);
}

void Server::Step::propose(Waiting request, ServerId owner) {
    const SessionId session = request.session;
    const std::shared_ptr<const ClientCallBody> call = request.call;
    enter(std::move(request));   // whoever sent it: what the session asks of the leader itself waits behind it (ProposalRequestProcessor)
    TxnBody body;
    const auto tracked = m_s.m_tracked.find(session);
    if (tracked != m_s.m_tracked.end() && tracked->second.owner && tracked->second.owner != owner) {
        body.type = OpCode::Error;
        body.error = ErrorCode::SessionMoved;
        m_out.decided(RuleId::SessionMovedRefused, {session.value, tracked->second.owner.value, owner.value});
    } else {
        body = m_s.m_prep.prepare(m_s.m_tree, session, m_s.m_replica.nextZxid(m_config), call->request);
        if (body.type == OpCode::Error)
            m_out.decided(RuleId::RequestFails, {static_cast<std::int64_t>(call->request.op), static_cast<std::int64_t>(body.error)});
        else if (body.parentCVersion == INT32_MIN) m_out.decided(RuleId::SequenceCounterEnds, {INT32_MAX, INT32_MIN});
        else if (body.version == INT32_MIN) m_out.decided(RuleId::VersionRunsOver, {INT32_MAX, INT32_MIN});
    }
    if (body.type == OpCode::CreateSession) m_s.m_tracked[session] = {body.timeoutMs, bucket(body.timeoutMs), owner, false};
    if (body.type == OpCode::CloseSession && tracked != m_s.m_tracked.end()) tracked->second.closing = true;
    m_s.m_replica.propose(m_config, *this, m_now, session, call->xid, std::make_shared<TreePayload>(std::move(body)), m_out);
}

void Server::Step::proposeOwn(SessionId session, Request request, ServerId owner) {
    propose({session, 0, std::make_shared<ClientCallBody>(0, std::move(request))}, owner);
}

void Server::Step::enter(Waiting request) {
    if (request.connection != 0) ++m_s.m_inProcess;
    m_s.m_pending[queueOf(request.session)].push_back(std::move(request));
}

Server::Waiting Server::Step::leave(std::map<SessionId, std::deque<Waiting>>::iterator queue) {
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
void Server::Step::completed(SessionId session, std::int32_t xid, Reply r) {
    const Waiting own = takeFinished(session, xid);
    if (!own.call) return;
    if (Connection* c = askedBy(own)) reply(*c, *own.call, std::move(r));
    release(session);
}

/// What waited behind a write, up to the next one.
void Server::Step::release(SessionId session) {
    for (;;) {
        const auto queue = m_s.m_pending.find(queueOf(session));
        if (queue == m_s.m_pending.end() || needsCommit(queue->second.front().call->request.op)) return;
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

void Server::Step::readOn() {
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
