// SPDX-License-Identifier: GPL-3.0-or-later
// The queues before the first and the last processor (§4). One that takes no time has none: it works in the step that
// brings the request.
#include "engine/zookeeper/server/server_step.h"

#include <algorithm>

namespace zab {

// Reads take no time there, but keep their place: a session's order must not change on the way to the CommitProcessor.
void Server::Step::toPrepare(Submitted s) {
    std::list<Submitted>& queue = m_s.m_submitted;
    const bool takesTime = needsCommit(*s.request.call) && m_s.timeOf(Processor::Prepare).us > 0;
    if (queue.empty() && !takesTime) return prepared(std::move(s));
    if (queue.empty()) m_out.timer(TimerKind::Prepare, m_now + m_s.timeOf(Processor::Prepare));
    else if (s.request.call->xid != kPingXid) m_out.decided(RuleId::RequestWaitsForPrepare, {std::ssize(queue)});
    m_s.m_inProcess += s.request.connection != 0;
    queue.push_back(std::move(s));
}

void Server::Step::prepareDone() {
    std::list<Submitted>& queue = m_s.m_submitted;
    for (bool isFirst = true; !queue.empty() && leading(); isFirst = false) {
        if (!isFirst && needsCommit(*queue.front().request.call) && m_s.timeOf(Processor::Prepare).us > 0)
            return m_out.timer(TimerKind::Prepare, m_now + m_s.timeOf(Processor::Prepare));
        Submitted s = std::move(queue.front());
        queue.pop_front();
        m_s.m_inProcess -= s.request.connection != 0;
        prepared(std::move(s));
    }
}

void Server::Step::prepared(Submitted s) {
    const OpCode op = s.request.call->request.op();
    if (op == OpCode::Sync && s.owner != self())
        m_s.m_replica.answerSync(
            s.owner,
            Forwarded{MessageType::Sync, std::make_shared<ForwardedCall>(s.request.session, s.request.call, s.ids)},
            m_out);
    else if (goesToLeader(*s.request.call) && op != OpCode::Sync) propose(std::move(s.request), s.owner, s.ids);
    else if (Connection* c = askedBy(s.request)) read(*c, std::move(s.request.call));
}

void Server::Step::toFinal(Committed c) {
    std::list<Committed>& queue = m_s.m_committed;
    const auto* commit = std::get_if<output::Apply>(&c);
    if (queue.empty() && (!commit || m_s.timeOf(Processor::Final).us == 0)) return finish(c);
    if (commit) m_out.decided(RuleId::CommitWaitsForFinal, {commit->txn->zxid.value, std::ssize(queue)});
    if (queue.empty()) {
        m_s.m_applied = m_applied;
        m_out.timer(TimerKind::Final, m_now + m_s.timeOf(Processor::Final));
    }
    queue.push_back(std::move(c));
}

void Server::Step::finalDone() {
    std::list<Committed>& queue = m_s.m_committed;
    for (bool isFirst = true; !queue.empty(); isFirst = false) {
        if (!isFirst && std::holds_alternative<output::Apply>(queue.front()) && m_s.timeOf(Processor::Final).us > 0)
            return m_out.timer(TimerKind::Final, m_now + m_s.timeOf(Processor::Final));
        const Committed c = std::move(queue.front());
        queue.pop_front();
        finish(c);
        m_s.m_applied = m_applied;
        releaseAll();
    }
}

// Between two commits all reads are answered that wait for no write of their own session. CommitProcessor.run may let
// fewer pass (docs/limits.md).
void Server::Step::releaseAll() {
    std::vector<SessionId> sessions;
    sessions.reserve(m_s.m_pending.size());
    for (const auto& [session, requests] : m_s.m_pending) sessions.push_back(session);
    for (const SessionId session : sessions) release(session);
}

void Server::Step::finish(const Committed& c) {
    if (const auto* sync = std::get_if<Waiting>(&c)) completed(sync->session, sync->call->xid, nullptr);
    else apply(std::get<output::Apply>(c));
}

// What was committed is in the log, and a server that ends its role reads on in it (ZKDatabase.fastForwardDataBase).
// Nobody is told.
void Server::Step::endProcessors() {
    if (m_s.m_submitted.empty() && m_s.m_committed.empty()) return;
    m_s.m_submitted.clear();
    for (Committed& c : std::exchange(m_s.m_committed, {})) {
        if (auto* commit = std::get_if<output::Apply>(&c)) {
            commit->serving = false;
            apply(*commit);
        }
    }
    for (const TimerKind kind : {TimerKind::Prepare, TimerKind::Final}) m_out.timer(kind, kNever);
}

DataTree Server::committedTree() const {
    DataTree tree = m_tree;
    TreeChanges nobodyWatches;
    for (const Committed& c : m_committed)
        if (const auto* commit = std::get_if<output::Apply>(&c))
            applyTo(tree, {commit->txn->zxid, commit->txn->session, commit->txn->timeMs}, bodyOf(*commit->txn),
                    nobodyWatches);
    return tree;
}

std::int64_t Server::unsharedEntries() const {
    std::int64_t entries =
        m_unread + std::ssize(m_submitted) + std::ssize(m_committed) + std::ssize(m_replica.syncQueue());
    for (const auto& [session, requests] : m_pending) entries += std::ssize(requests);
    return entries + std::ssize(m_watches.dataWatches()) + std::ssize(m_watches.childWatches()) +
           std::ssize(m_emptyContainers);
}

Server::Queues Server::queues(std::size_t most) const {
    Queues q;
    const auto add = [most](Queue& queue, OpCode op, const std::string& path) {
        if (queue.size++ < most) queue.first.emplace_back(op, path);
    };
    for (const Submitted& s : m_submitted) add(q.prepare, s.request.call->request.op(), s.request.call->request.path());
    for (const auto& [session, requests] : m_pending)
        for (const Waiting& w : requests) add(q.commit, w.call->request.op(), w.call->request.path());
    for (const Committed& c : m_committed) {
        if (const auto* commit = std::get_if<output::Apply>(&c))
            add(q.final, bodyOf(*commit->txn).op(), bodyOf(*commit->txn).path());
        else add(q.final, OpCode::Sync, {});
    }
    q.throttled =
        static_cast<std::size_t>(std::ranges::count_if(m_connections, [](const auto& c) { return c.second.paused; }));
    return q;
}

}  // namespace zab
