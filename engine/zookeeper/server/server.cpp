// SPDX-License-Identifier: GPL-3.0-or-later
// The server's inputs, and what it does with its replica's output.
#include "engine/zookeeper/server/server.h"

#include "engine/zookeeper/server/server_step.h"
#include "engine/zookeeper/tree/access.h"

#include <algorithm>

namespace zab {

Server::Server(const EnsembleConfig& config, ServerId self) : m_replica(config, self) {}

void Server::start(const EnsembleConfig& config, SimTime now, Effects& out) {
    // Only the lowest byte of an id fits. Real machines differ in their uptime, which keeps id 0 from making session 0, and ids 1 and 257 apart.
    const std::int64_t uptimeMs = config.myIds.areRanks() ? 0 : std::int64_t{m_replica.self().value} << 32;
    m_nextSession = static_cast<std::int64_t>((static_cast<std::uint64_t>(config.clockStartMs + uptimeMs + now.us / 1000) << 24) >> 8) |
                    static_cast<std::int64_t>(static_cast<std::uint64_t>(config.myIds.of(m_replica.self())) << 56);   // §6.1
    Step(*this, config, now, out).toReplica([&](Replica& r) { r.start(config, now, out); });
}

void Server::receive(const EnsembleConfig& config, SimTime now, ActorId from, ConnectionId connection, const Message& m, Effects& out) {
    Step step(*this, config, now, out);
    if (from.isClient()) step.clientPacket(from.client(), connection, m);
    else step.toReplica([&](Replica& r) { r.receive(config, now, from.server(), connection, m, out); });
    step.readOn();
}

void Server::timer(const EnsembleConfig& config, SimTime now, TimerKind kind, Effects& out, bool votesDelivered) {
    Step step(*this, config, now, out);
    if (kind == TimerKind::SessionTick) step.sessionTick();
    else if (kind == TimerKind::ContainerCheck) step.containerCheck();
    else if (kind == TimerKind::ReadOnlyStart) step.startReadOnly();
    else if (kind == TimerKind::Prepare) step.prepareDone();
    else if (kind == TimerKind::Final) step.finalDone();
    else step.toReplica([&](Replica& r) { r.timer(config, now, kind, out, votesDelivered); });
    step.readOn();
}

void Server::fsyncDone(const EnsembleConfig& config, SimTime now, Effects& out) {
    Step step(*this, config, now, out);
    step.toReplica([&](Replica& r) { r.fsyncDone(config, now, out); });
    step.readOn();
}

void Server::snapshotDone(const EnsembleConfig& config, SimTime now, Zxid name, Effects& out) {
    Step step(*this, config, now, out);
    step.toReplica([&](Replica& r) { r.snapshotDone(config, name, out); });
    step.readOn();
}

void Server::fileWritten(const EnsembleConfig& config, SimTime now, Effects& out) {
    Step step(*this, config, now, out);
    step.toReplica([&](Replica& r) { r.fileWritten(config, now, out); });
    step.readOn();
}

void Server::forceTimeout(const EnsembleConfig& config, SimTime now, Effects& out, bool votesDelivered) {
    Step(*this, config, now, out).toReplica([&](Replica& r) { r.forceTimeout(config, now, out, votesDelivered); });
}

void Server::crash(std::size_t lost, bool torn, bool power) {
    m_replica.crash(lost, torn, power);
    m_tree = DataTree();
    m_prep.clear();
    m_watches = WatchTable();
    m_connections.clear();
    m_bySession.clear();
    m_pending.clear();
    m_submitted.clear();
    m_committed.clear();
    m_inProcess = m_unread = m_firstLocalSession = 0;
    m_tracked.clear();
    m_touched.clear();
    m_containerCheck = kNever;
    m_emptyContainers.clear();
}

std::vector<std::pair<ClientId, ConnectionId>> Server::clientConnections() const {
    std::vector<std::pair<ClientId, ConnectionId>> all;
    for (const auto& [id, c] : m_connections) all.emplace_back(id, c.id);
    return all;
}

std::vector<std::string> Server::authOf(ClientId client) const {
    const auto at = m_connections.find(client);
    std::vector<std::string> proved;
    if (at == m_connections.end()) return proved;
    for (const AuthId& id : *at->second.ids)
        if (id.scheme != "ip") proved.push_back(id.id.empty() ? id.scheme : id.scheme + " " + userOf(id));
    return proved;
}

std::vector<std::pair<SessionId, SimTime>> Server::expiries() const {
    std::vector<std::pair<SessionId, SimTime>> all;
    for (const auto& [session, tracked] : m_tracked) all.emplace_back(session, tracked.expires);
    return all;
}

SessionId Server::sessionOf(ClientId client) const {
    const auto at = m_connections.find(client);
    return at == m_connections.end() ? SessionId() : at->second.session;
}

void Server::Step::takeOutput(std::size_t from) {
    std::vector<Effect>& list = m_out.list();
    const auto first = std::find_if(list.begin() + static_cast<std::ptrdiff_t>(from), list.end(), [](const Effect& e) { return std::holds_alternative<Output>(e); });
    const auto takeAny = [this](const Output& output) { std::visit([this](const auto& o) { take(o); }, output); };
    if (list.end() - first == 1) {   // the usual case, without a second list
        const Output output = std::get<Output>(std::move(*first));
        list.pop_back();
        takeAny(output);
    } else if (first != list.end()) {
        std::vector<Effect> rest(std::make_move_iterator(first), std::make_move_iterator(list.end()));
        list.erase(first, list.end());
        for (Effect& effect : rest) {
            if (const auto* output = std::get_if<Output>(&effect)) takeAny(*output);
            else list.push_back(std::move(effect));
        }
    }
    m_applied = m_s.applied();
}

void Server::Step::take(const output::Apply& o) {
    if (o.serving) return toFinal(o);
    endProcessors();
    apply(o);
}

void Server::Step::apply(const output::Apply& o) {
    const Txn& txn = *o.txn;
    TreeChanges changes;
    changes.areWanted = o.serving && !m_s.m_watches.empty();
    Reply reply = applyTo(m_s.m_tree, {txn.zxid, txn.session, txn.timeMs}, bodyOf(txn), changes);
    m_applied = o.lastProcessed;
    const std::uint64_t state = o.serving ? m_s.m_tree.digest() + m_s.m_tree.sessionsDigest() : 0;
    m_out.note(o.serving ? EventKind::TxnApplied : EventKind::TxnReplayed,
               {txn.zxid.value, static_cast<std::int64_t>(txn.digest), static_cast<std::int64_t>(o.history), o.serving, static_cast<std::int64_t>(state)});
    if (!o.serving) return;
    m_s.m_prep.applied(txn.zxid);
    tell(txn, reply, changes);
}

void Server::Step::tell(const Txn& txn, Reply& reply, const TreeChanges& changes) {
    const TxnBody& body = bodyOf(txn);
    fireWatches(changes);   // before any reply that could show the new state (§7.2)
    if (body.op() == OpCode::CreateSession) {
        if (leading()) {
            Tracked& t = m_s.m_tracked[txn.session];
            t.timeoutMs = *m_s.m_tree.sessionTimeout(txn.session);
            if (t.expires.us == 0) t.expires = bucket(t.timeoutMs);
        }
        if (Connection* c = askedBy(takeFinished(txn.session, txn.xid))) sessionConfirmed(*c, true);
        return release(txn.session);
    }
    if (reply.error == ErrorCode::SessionMoved) {
        // Only the connection whose own request this was; the one that the session moved to is the rightful one (§6.10).
        if (const Connection* c = askedBy(takeFinished(txn.session, txn.xid))) {
            m_out.decided(RuleId::SessionMoved, {txn.session.value}, c->client);
            close(c->client, true);
        }
        return release(txn.session);
    }
    planContainerCheck();
    reply.zxid = m_applied;
    completed(txn.session, txn.xid, &reply);
    if (body.op() == OpCode::CloseSession) closed(txn.session);
}

void Server::Step::take(const output::Picture& o) { o.snapshot->content = std::make_shared<TreeContent>(m_s.committedTree()); }

void Server::Step::take(const output::Restore& o) { m_s.m_tree = o.snapshot ? treeOf(*o.snapshot) : DataTree(); }

// QuorumPeer.initConfigInZKDatabase: each server writes its own list there, with no transaction.
void Server::Step::showMembers() {
    TreeChanges nobodyWatches;
    const Membership list = m_s.m_replica.disk().activeList ? *m_s.m_replica.disk().activeList : Membership::of(m_config);
    const std::string text = list.text();
    if (!m_config.standalone() && m_s.m_tree.find(kConfigPath)->data != text) m_s.m_tree.setData({list.version}, kConfigPath, text, false, -1, nobodyWatches);
}

// QuorumPeer.run: beside the election a ReadOnlyZooKeeperServer starts after a while, and ends with it.
void Server::Step::take(const output::Looks& o) {
    if (!m_config.readOnlyMode) return;
    m_out.timer(TimerKind::ReadOnlyStart, o.begins ? m_now + std::max(sec(2), m_config.tickTime) : kNever);
    if (std::exchange(m_s.m_firstLocalSession, 0) != 0) take(output::StopServing{});
}

void Server::Step::startReadOnly() {
    m_s.m_firstLocalSession = m_s.m_nextSession;
    showMembers();
    m_out.decided(RuleId::ReadOnlyServes, {m_applied.value});
}

void Server::Step::take(const output::StartServing& o) {
    m_s.m_prep.clear();
    showMembers();
    const auto sessionTick = [&] { m_out.timer(TimerKind::SessionTick, SimTime{(m_now.us / m_config.tickTime.us + 1) * m_config.tickTime.us}); };
    if (o.role != ServerState::Leading) {
        if (!m_config.variants.holds(Seal::LeaderExpires)) sessionTick();
        return;
    }
    m_s.m_tracked.clear();
    for (const auto& [session, timeoutMs] : m_s.m_tree.sessions()) m_s.m_tracked[session] = {timeoutMs, bucket(timeoutMs), {}, false};
    m_out.decided(RuleId::SessionsRestarted, {static_cast<std::int64_t>(m_s.m_tracked.size())});   // §6.8
    sessionTick();
    m_s.m_leadsSince = m_now;
    planContainerCheck();
}

void Server::Step::take(const output::StopServing&) {
    endProcessors();
    m_s.m_pending.clear();
    m_s.m_inProcess = 0;
    for (const auto& [client, connection] : m_s.clientConnections()) close(client, true);
    m_s.m_prep.clear();
    m_s.m_tracked.clear();
    m_s.m_touched.clear();
    m_s.m_containerCheck = kNever;
    m_s.m_emptyContainers.clear();
}

void Server::Step::take(const output::Carried& o) {
    const auto& [from, packet] = o;
    switch (packet.type) {
    case MessageType::Request: {
        const auto& f = static_cast<const ForwardedCall&>(*packet.body);
        const Request& request = f.call->request;
        m_out.noteText(EventKind::RequestReceived, request.path(), {f.session.value, f.call->xid, static_cast<std::int64_t>(request.op())}, from);
        toPrepare({{f.session, 0, f.call}, from, f.ids});
        break;
    }
    case MessageType::Sync: {
        const auto& f = static_cast<const ForwardedCall&>(*packet.body);
        toFinal(Waiting{f.session, 0, f.call});
        break;
    }
    case MessageType::Ping:
        for (const auto& [session, timeoutMs] : static_cast<const TouchedSessions&>(*packet.body).sessions) touch(session, timeoutMs);
        break;
    case MessageType::Revalidate: revalidate(from, static_cast<const Revalidation&>(*packet.body)); break;
    default: break;   // nothing else is carried
    }
}

void Server::Step::revalidate(ServerId from, const Revalidation& r) {
    if (std::holds_alternative<Leading>(m_s.m_replica.role())) {
        const auto tracked = m_s.m_tracked.find(r.session);
        const bool known = tracked != m_s.m_tracked.end();
        const bool valid = known ? !tracked->second.closing : !leading() && m_s.m_tree.sessionTimeout(r.session).has_value();   // its server has ended, its tracker answers
        if (known && valid) {
            tracked->second.owner = from;
            touch(r.session, r.timeoutMs);
        }
        m_s.m_replica.sendToLearner(from, Forwarded{MessageType::Revalidate, std::make_shared<Revalidation>(r.session, r.timeoutMs, valid)}, m_out);
    } else if (Connection* c = bySession(r.session); c && !c->ready) {
        sessionConfirmed(*c, r.valid);
    } else {
        m_out.ignored(RuleId::RevalidationClientGone, {r.session.value}, from);
    }
}

void Server::Step::take(const output::Pinged& o) {
    closeSilent();
    OpaqueRef touched;
    if (!m_s.m_touched.empty()) touched = std::make_shared<TouchedSessions>(std::vector<std::pair<SessionId, std::int32_t>>(m_s.m_touched.begin(), m_s.m_touched.end()));
    m_s.m_touched.clear();
    m_out.send(o.leader, o.connection, Ping{o.zxid, std::move(touched)});
}

}  // namespace zab
