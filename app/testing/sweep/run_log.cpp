// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/sweep/run_log.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/world/world.h"

#include <algorithm>

namespace zab {

void RunLog::observe(const Event& e, const Trace& trace, const World& world, std::int64_t steps) {
    switch (e.kind) {
        case EventKind::ClientRequest:
        case EventKind::ReplySent:
        case EventKind::ClientReply: return observeCall(e, trace.text(e.text), world);
        case EventKind::WatchSet:
        case EventKind::WatchFired:
        case EventKind::ClientDisconnected: return observeWatch(e, trace.text(e.text));
        case EventKind::FaultInjected: return noteHit(e, trace.text(e.text), world, {steps, e.time});
        case EventKind::ClientSessionExpired:
            if (m_hit && fields::Session{e}.session() == m_hit->session) m_hit->hasLearnedOfExpiry = true;
            return;
        case EventKind::ClientConnected:
            if (const SessionId session = fields::Session{e}.session();
                m_sessions.insert(session).second && m_hit && m_hit->hasLearnedOfExpiry)
                m_hit->newSessions.insert(session);
            return;
        case EventKind::ClientClaims:
            m_hasClaims = true;
            if (e.peer.isClient() && !m_overlap) m_overlap = RunPlace{steps, e.time};
            return;
        default: return;
    }
}

void RunLog::observeCall(const Event& e, const std::string& path, const World& world) {
    const fields::Call call{e};
    const bool setsWatch = std::exchange(m_hasJustSetWatch, false);
    const std::pair key((e.kind == EventKind::ReplySent ? e.peer : e.actor).client(), call.xid());
    if (e.kind == EventKind::ClientRequest) {
        if (!isProgramCall(call.op()) || m_calls.size() >= kMostCalls) return;
        endIdling(call.session(), e.time);
        m_unanswered[key] = m_calls.size();
        m_calls.push_back({call.session(), opFamily(call.op()), path});
        return;
    }
    const auto at = m_unanswered.find(key);
    if (at == m_unanswered.end()) return;
    ProgramCall& asked = m_calls[at->second];
    if (e.kind == EventKind::ReplySent) {
        asked.session = call.session();
        asked.result = call.error();
        asked.isSequential = isCreate(call.op()) && path != asked.path;
        asked.setsWatch = setsWatch;
        return beginIdling(e, path, world, at->second);
    }
    if (call.error() == ErrorCode::ConnectionLoss && m_hit) asked.interruptedAt = m_calls.size();
    m_unanswered.erase(at);
}

void RunLog::beginIdling(const Event& reply, const std::string& path, const World& world, std::size_t call) {
    ProgramCall& asked = m_calls[call];
    endIdling(asked.session, reply.time);  // an asynchronous client gets several replies in a row
    const DataTree& tree = world.host(reply.actor.server()).server.tree();
    const auto owns = [&](const std::string& znode) {
        const Znode* node = znode.empty() ? nullptr : tree.find(znode);
        return node && node->ephemeralOwner == asked.session;
    };
    Owner& owner = m_owners[asked.session];
    const bool wasOwner = !owner.znode.empty();
    // Listing the znodes at every reply would be quadratic. The middle one outlasts deletions from either end.
    if (!owns(owner.znode)) {
        const std::vector<std::string> znodes = tree.ephemeralsOf(asked.session);
        if (znodes.empty()) {
            m_owners.erase(asked.session);
            return;
        }
        owner.znode = znodes[znodes.size() / 2];
    }
    asked.leavesOwnerIdle = true;
    owner.repliedAt = reply.time;
    const bool hasCreated = !wasOwner || (asked.op == OpCode::Create && asked.result == ErrorCode::Ok && owns(path));
    if (!hasCreated) owner.lastCall = call;
}

// An injected expiry takes no time, but a real one takes seconds. It must not hit a lock that is held for a moment.
void RunLog::endIdling(SessionId session, SimTime now) {
    constexpr SimTime kShortestPause = msec(900);  // a sleep of one second always counts
    const auto owner = m_owners.find(session);
    if (owner == m_owners.end()) return;
    if (const std::optional<std::size_t> call = std::exchange(owner->second.lastCall, std::nullopt))
        m_calls[*call].leavesOwnerIdle = now - owner->second.repliedAt >= kShortestPause;
}

void RunLog::observeWatch(const Event& e, const std::string& path) {
    std::set<std::string>& watches = m_watches[fields::Session{e}.session()];
    if (e.kind == EventKind::ClientDisconnected) {
        if (m_hit) m_hit->lostWatches.merge(watches);
        return watches.clear();
    }
    m_hasJustSetWatch = e.kind == EventKind::WatchSet;
    if (m_hasJustSetWatch) watches.insert(path);
    else watches.erase(path);
    if (m_hit) m_hit->lostWatches.erase(path);
}

void RunLog::noteHit(const Event& e, const std::string& path, const World& world, RunPlace place) {
    const fields::Injected injected{e};
    if (m_hit || !m_fault || injected.fault() != static_cast<std::int64_t>(m_fault->kind)) return;
    // The program may aim faults of its own. Ours has hit only if it no longer waits.
    const auto isOurs = [this](RequestFault waiting) { return waiting.nth = m_fault->nth, waiting == *m_fault; };
    if (!m_fault->matches(e.actor.client(), injected.op(), path) ||
        std::ranges::any_of(world.clientFaults().armed, isOurs))
        return;
    const auto call = m_unanswered.find({e.actor.client(), injected.xid()});
    FaultHit hit{place, injected.session(), call == m_unanswered.end() ? m_calls.size() : call->second};
    for (const std::string& znode : world.host(e.peer.server()).server.tree().ephemeralsOf(injected.session()))
        hit.ephemerals.push_back(znode);
    m_hit = std::move(hit);
}

}  // namespace zab
