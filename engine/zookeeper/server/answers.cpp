// SPDX-License-Identifier: GPL-3.0-or-later
// The end of the pipeline (FinalRequestProcessor): what a connection is told, of its requests and of its watches
// (chapters 4 and 7).
#include "engine/zookeeper/ops/stages.h"
#include "engine/zookeeper/server/server_step.h"

#include <algorithm>

namespace zab {

class Server::Step::Asker final : public Answering {
public:
    Asker(Step& step, Connection& c, bool isStrict)
        : Answering(step.m_config, step.m_s.m_tree, step.m_s.m_watches, c.session, step.m_applied, isStrict),
          m_step(step),
          m_c(c) {}

    const AuthIds& ids() const override { return *m_c.ids; }
    void addId(AuthId id) override {
        if (std::ranges::count(ids(), id) > 0) return;
        AuthIds more = ids();  // requests on their way keep those that they had
        more.push_back(std::move(id));
        m_c.ids = std::make_shared<const AuthIds>(std::move(more));
    }
    void notify(WatchEventType type, const std::string& path) override {
        m_step.fire(m_c, type, path, RuleId::WatchMissedMeanwhile);
    }
    void noteWatch(const std::string& path, OpCode op) override {
        m_step.m_out.noteText(EventKind::WatchSet, path, {session.value, static_cast<std::int64_t>(op)}, m_c.client);
    }
    void decided(RuleId rule, std::array<std::int64_t, 6> operands, std::string text) override {
        m_step.m_out.decided(rule, operands, m_c.client);
        m_step.m_out.text(std::move(text));
    }

private:
    Step& m_step;
    Connection& m_c;
};

Reply Server::Step::answerOf(Connection& c, const ClientCallBody& call) {
    Asker asker(*this, c, call.isStrict);
    Reply r = call.request.answer(asker);
    r.zxid = m_applied;
    return r;
}

void Server::Step::answerRead(Connection& c, const ClientCallBody& body) {
    if (hasMoved(c.session)) {  // PrepRequestProcessor asks it of every request, at the leader alone
        m_out.decided(RuleId::SessionMoved, {c.session.value}, c.client);
        return close(c.client, true);
    }
    if (body.xid == kPingXid && body.request.op() == OpCode::Ping)
        return m_out.send(c.client, c.id, ClientPacket{MessageType::ClientPing, nullptr});
    reply(c, body, body.injectedError == ErrorCode::Ok ? answerOf(c, body) : Reply(body.injectedError));
}

// ZooKeeperServer.processPacket: it waits for nothing, and so its reply says nothing of the tree.
void Server::Step::answerAtOnce(Connection& c, const ClientCallBody& body) {
    Reply r = answerOf(c, body);
    const bool isAuth = body.request.op() == OpCode::Auth || body.request.op() == OpCode::Sasl,
               fails = r.error != ErrorCode::Ok;
    r.zxid = {isAuth ? 0 : -1};
    if (!isAuth) r.error = ErrorCode::Unimplemented;
    if (r.error != ErrorCode::MarshallingError) reply(c, body, std::move(r));
    if (!isAuth || fails) close(c.client, true);  // UnimplementedRequestProcessor closes too; the session stays
}

void Server::Step::refuseWrite(Connection& c, const ClientCallBody& body) {
    const bool endsLocalSession =
        body.request.op() == OpCode::CloseSession && !hasOnlyGlobalSessions() && !m_s.m_tree.sessionTimeout(c.session);
    if (!endsLocalSession)
        m_out.decided(RuleId::ReadOnlyRefuses, {static_cast<std::int64_t>(body.request.op())}, c.client);
    Reply r(endsLocalSession ? ErrorCode::Ok : ErrorCode::NotReadOnly);
    if (m_config.variants.answersAsIn) r.zxid = m_applied;
    reply(c, body, std::move(r));
    if (endsLocalSession) close(c.client, true);
}

void Server::Step::reply(Connection& c, const ClientCallBody& body, Reply r) {
    const OpCode op = body.request.op();
    m_out.noteText(EventKind::ReplySent, r.path.empty() ? body.request.path() : r.path,
                   {c.session.value, body.xid, static_cast<std::int64_t>(op), static_cast<std::int64_t>(r.outcome(op)),
                    r.zxid.value},
                   c.client);
    m_out.send(c.client, c.id,
               ClientPacket{MessageType::ClientReply, std::make_shared<ClientReplyBody>(body.xid, op, std::move(r))});
    c.used = m_now;
    if (body.xid > 0) answered(c);
}

void Server::Step::fire(Connection& c, WatchEventType type, const std::string& path, RuleId rule) {
    m_out.note(EventKind::WatchFired, {c.session.value, static_cast<std::int64_t>(type)}, c.client, rule);
    m_out.text(path);
    c.used = m_now;
    m_out.send(c.client, c.id,
               ClientPacket{MessageType::ClientWatchEvent, std::make_shared<WatcherEventBody>(type, path)});
}

void Server::Step::fireWatches(const TreeChanges& changes) {
    if (changes.empty() || m_s.m_watches.empty()) return;
    // The ACL is checked since 3.8.4 (ZOOKEEPER-4799), and by Debian's 3.8.0, which is the one that ZabLab is compared
    // with.
    const bool checksAcl =
        !m_config.variants.answersAsBefore({3, 8, 4}) || m_config.variants.answersAsBefore({3, 8, 1});
    for (const WatchTable::Fired& f : m_s.m_watches.trigger(changes)) {
        Connection* c = bySession(f.session);
        if (c && checksAcl && !allows(f.acl, AclEntry::kRead, *c->ids))
            m_out.decided(RuleId::WatchNotPermitted, {f.session.value}, c->client);
        else if (c) fire(*c, f.type, f.path, f.stays ? RuleId::PersistentWatchTriggered : RuleId::WatchTriggered);
    }
}

}  // namespace zab
