// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/sweep/run_log.h"

#include "app/testing/sweep/own_client.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/world/world.h"

#include <algorithm>

namespace zab {

void RunLog::observe(const Event& e, const Trace& trace, const World& world, std::int64_t steps) {
    if (e.actor == ActorId(kOwnClient) || e.peer == ActorId(kOwnClient)) return;
    switch (e.kind) {
        case EventKind::ClientRequest:
        case EventKind::ReplySent:
        case EventKind::ClientReply: return observeCall(e, trace.text(e.text), world);
        case EventKind::WatchSet:
        case EventKind::WatchFired:
        case EventKind::ClientDisconnected: return observeWatch(e, trace.text(e.text));
        case EventKind::FaultInjected: return noteHit(e, trace.text(e.text), world, {steps, e.time});
        case EventKind::ClientSessionExpired:
        case EventKind::ClientConnected: return observeConnection(e);
        case EventKind::SessionClosed: m_ends.try_emplace(fields::Session{e}.session(), e.time); return;
        case EventKind::ClientClaims:
            m_hasClaims = true;
            if (e.peer.isClient() && !m_overlap) m_overlap = RunPlace{steps, e.time};
            return;
        default: return;
    }
}

bool RunLog::isWatching(const HeldWatch& watch) const {
    return std::ranges::any_of(m_holdings.watches, [&watch](const HeldWatch& held) {
        return held.path == watch.path && held.isOnChildren == watch.isOnChildren;
    });
}

bool RunLog::readsDataOf(const std::string& path) const {
    return std::ranges::any_of(
        m_calls, [&path](const ProgramCall& call) { return call.op == OpCode::GetData && call.path == path; });
}

SimTime RunLog::endOf(SessionId session) const {
    const auto end = m_ends.find(session);
    return end == m_ends.end() ? kNever : end->second;
}

void RunLog::observeConnection(const Event& e) {
    ++m_connectionChanges;
    const SessionId session = fields::Session{e}.session();
    const bool hasExpired = e.kind == EventKind::ClientSessionExpired;
    const bool isNew = !hasExpired && m_sessions.insert(session).second;
    if (!m_hit) return;
    if (isNew) m_hit->laterSessions.insert(session);
    if (isNew && m_hit->hasLearnedOfExpiry) m_hit->newSessions.insert(session);
    if (session != m_hit->session) return;
    if (!m_hit->reconnectedAt) m_hit->reconnectedAt = e.time;
    if (hasExpired) m_hit->hasLearnedOfExpiry = true;
}

void RunLog::noteEphemerals(const Event& reply, const std::string& path, const World& world, std::size_t call) {
    const ProgramCall& asked = m_calls[call];
    if (asked.result != ErrorCode::Ok || !isWrite(asked.op)) return;
    const Znode* znode = world.host(reply.actor.server()).server.tree().find(path);
    if (asked.op == OpCode::Create && znode && znode->isEphemeral()) {
        m_undeleted[path] = m_ephemerals.size();
        m_ephemerals.push_back({path, asked.session, call});
    } else if (const auto known = m_undeleted.find(path); !znode && known != m_undeleted.end()) {
        m_ephemerals[known->second].deletedBy = call;
        m_undeleted.erase(known);
    }
}

void RunLog::countRepeats(std::size_t call) {
    constexpr SimTime kLongest = sec(10);
    const ProgramCall& asked = m_calls[call];
    m_isRepeatingFast = false;
    if (m_busyCall || (isWrite(asked.op) && asked.result == ErrorCode::Ok)) return m_repeats.clear();
    Repeats& repeats = m_repeats[{asked.session, asked.op, asked.path}];
    if (repeats.count == 0 || asked.repliedAt - repeats.since > kLongest) repeats = {0, asked.repliedAt};
    if (++repeats.count == kBusyRepeats) m_busyCall = call;
    m_isRepeatingFast = repeats.count > kBusyRepeats / 20 &&
                        (asked.repliedAt - repeats.since).us * kBusyRepeats < kLongest.us * repeats.count;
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
        m_calls.back().asksWatch =
            world.clients()[static_cast<std::size_t>(key.first.value - 1)]->client.lastCall().watch();
        m_calls.back().repliedAt = e.time;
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
        asked.repliedAt = e.time;
        noteEphemerals(e, path, world, at->second);
        countRepeats(at->second);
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
    if (e.kind == EventKind::WatchFired && e.rule != RuleId::PersistentWatchTriggered && m_wakeUps.size() < kMostCalls)
        m_wakeUps.push_back({fields::Watch{e}.session(), path, fields::Watch{e}.type(), e.time, m_calls.size()});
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
    hit.ephemerals = world.host(e.peer.server()).server.tree().ephemeralsOf(injected.session());
    m_hit = std::move(hit);
}

}  // namespace zab
