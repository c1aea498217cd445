// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sweep/run_log.h"

#include "engine/trace/event_fields.h"
#include "engine/world/world.h"

#include <algorithm>

namespace zab {
namespace {

bool reachesServerAfterHit(FaultKind kind) {
    return kind == FaultKind::FailWithError || kind == FaultKind::CrashBeforeCommit;
}

}  // namespace

void RunLog::observe(const Event& e, const Trace& trace, const World& world, std::int64_t steps) {
    const fields::Call call{e};
    switch (e.kind) {
        case EventKind::RequestReceived:
            if (!e.peer.isClient() || !isProgramCall(call.op()) || m_calls.size() >= kMostCalls) return;
            m_indexOfXid[{call.session(), call.xid()}] = m_calls.size();
            m_calls.push_back({call.session(), opFamily(call.op()), trace.text(e.text)});
            if (m_hit && m_hit->next + 1 == m_calls.size() && m_hit->call.session == call.session() &&
                m_hit->xid == call.xid() && m_fault && reachesServerAfterHit(m_fault->kind))
                ++m_hit->next;
            return;
        case EventKind::ReplySent:
            if (const auto at = m_indexOfXid.find({call.session(), call.xid()}); at != m_indexOfXid.end()) {
                ProgramCall& answered = m_calls[at->second];
                answered.result = call.error();
                answered.isSequential = isCreate(call.op()) && trace.text(e.text) != answered.path;
            }
            return;
        case EventKind::FaultInjected: return noteHit(e, trace.text(e.text), world, {steps, e.time});
        case EventKind::ClientSessionExpired:
            if (m_hit && fields::Session{e}.session() == m_hit->call.session) m_hit->hasLearnedOfExpiry = true;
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

void RunLog::noteHit(const Event& e, const std::string& path, const World& world, RunPlace place) {
    const fields::Injected injected{e};
    if (m_hit || !m_fault || injected.fault() != static_cast<std::int64_t>(m_fault->kind)) return;
    // The program may aim faults of its own. Ours has hit only if it no longer waits.
    const auto isOurs = [this](RequestFault waiting) { return waiting.nth = m_fault->nth, waiting == *m_fault; };
    if (!m_fault->matches(e.actor.client(), injected.op(), path) ||
        std::ranges::any_of(world.clientFaults().armed, isOurs))
        return;
    FaultHit hit{place, {injected.session(), opFamily(injected.op()), path}, injected.xid(), m_calls.size()};
    if (const auto at = m_indexOfXid.find({injected.session(), injected.xid()}); at != m_indexOfXid.end())
        hit.call = m_calls[at->second];
    for (const std::string& znode : world.host(e.peer.server()).server.tree().ephemeralsOf(injected.session()))
        hit.ephemerals.push_back(znode);
    m_hit = std::move(hit);
}

}  // namespace zab
