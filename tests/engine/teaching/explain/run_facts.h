// SPDX-License-Identifier: GPL-3.0-or-later
// What the checks of facts and forecasts read: a clause's values, the view, and the trace by plain search.
#pragma once

#include "engine/simulator/lab/lab.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/verdicts/clauses.h"

#include <algorithm>
#include <functional>

namespace zab::tests {

/// A sentence about something that the run does not have is false, so its check ends with an exception.
template <class T>
const T& must(const T* found) {
    ZAB_CHECK(found);
    return *found;
}

/// Reads an operand for which the product needs no reader, by its name in the trace.
inline std::int64_t operandNamed(const Event& e, std::string_view name) {
    const std::span<const Operand> schema = e.rule == RuleId::None ? operandsOf(e) : ruleInfo(e.rule).operands;
    std::size_t index = 0;
    for (const std::int64_t value : fields::all(e))
        if (index < schema.size() && schema[index++].name == name) return value;
    throw BrokenPromise("The event has no operand " + std::string(name));
}

/// No commit takes longer than the slowest fsync, plus two trips over the slowest link.
inline SimTime longestCommitIn(const World& world, const ClusterView& view) {
    SimTime disk, link;
    for (const ServerView& s : view.servers) disk = std::max(disk, s.fsyncLatency + world.host(s.id).dataLogDir.jitter);
    for (const LinkView& one : view.links) link = std::max(link, one.latency + one.jitter);
    return disk + link * 2;
}

/// It shares no code with the explainer, and does not use Reach.
class RunFacts {
protected:
    using K = EventKind;
    using Is = std::function<bool(const Event&)>;
    using IsServer = std::function<bool(const ServerView&)>;

    RunFacts(const Lab& lab, const ClusterView& view, const Clause& clause)
        : m_lab(lab), m_trace(lab.trace()), m_view(view), m_clause(clause) {}

    template <class T>
    const T& get(std::size_t n) const {
        return std::get<T>(m_clause.values.at(n - 1));
    }
    ActorId actor(std::size_t n) const { return get<ActorId>(n); }
    Zxid zxid(std::size_t n) const { return get<Zxid>(n); }
    int number(std::size_t n) const { return get<int>(n); }
    const std::string& text(std::size_t n) const { return get<std::string>(n); }
    const ServerView& server(std::size_t n) const { return must(serverIn(m_view, actor(n))); }
    const ClientView& client(std::size_t n = 1) const { return must(clientIn(m_view, actor(n))); }

    int count(const IsServer& is) const { return static_cast<int>(std::ranges::count_if(m_view.servers, is)); }
    /// The servers of the set that is value `n`, which must not be empty.
    bool each(const IsServer& is, std::size_t n = 1) const {
        const ServerSet named = get<ServerSet>(n);
        return named.count() > 0 &&
               count([&](const ServerView& s) { return named.has(s.id) && is(s); }) == named.count();
    }
    static bool isUp(const ServerView& s) { return s.life == ServerLife::Up; }
    bool blocks(ActorId from, ActorId to) const {
        const auto own = [this](ActorId c) -> const ClientHost& {
            return *m_lab.world().clients().at(c.client().value - 1);
        };
        if (from.isClient() && (own(from).cutUp >> to.value & 1U) != 0) return true;
        if (to.isClient() && (own(to).cutDown >> from.value & 1U) != 0) return true;
        const ServerId a = from.isServer() ? from.server() : own(from).at, b = to.isServer() ? to.server() : own(to).at;
        return a && b && a != b && m_lab.world().line(a, b).cut;
    }
    bool isCut(ActorId a, ActorId b) const { return blocks(a, b) || blocks(b, a); }
    static bool counts(const ServerView& s, ServerId other) { return std::ranges::count(s.counts, other) > 0; }
    /// The voters that serve or synchronize under it and are in touch with it, and itself.
    int teamOf(const ServerView& leader) const {
        return count([&](const ServerView& s) {
            const bool follows =
                s.state == ServerState::Following && s.leader == leader.id && s.phase >= Phase::Synchronization;
            return isUp(s) && counts(leader, s.id) && (s.id == leader.id || (follows && !isCut(s.id, leader.id)));
        });
    }
    bool isWorkingLeader(const ServerView& s) const {
        return isUp(s) && s.state == ServerState::Leading && s.serving && teamOf(s) >= s.needed;
    }

    /// The newest such event before `before`. No actor means any.
    const Event* find(K kind, ActorId who, const Is& is = {}, EventId before = INT64_MAX) const {
        for (EventId id = std::min(before, m_trace.size()); id-- > m_trace.firstKept();) {
            const Event& e = m_trace.at(id);
            if (e.kind == kind && (who == ActorId() || e.actor == who) && (!is || is(e))) return &e;
        }
        return nullptr;
    }
    static Is about(Zxid zxid) {
        return [zxid](const Event& e) { return fields::Write{e}.zxid() == zxid; };
    }

    static Is after(const Event& earlier) {
        return [id = earlier.id](const Event& e) { return e.id > id; };
    }
    static Is byRule(RuleId rule) {
        return [rule](const Event& e) { return e.rule == rule; };
    }
    static Is ofSession(SessionId session) {
        return [session](const Event& e) { return fields::Session{e}.session() == session; };
    }

    /// Zxids can repeat, so a write is identified by its proposal. Returns nullptr for an event of another kind.
    const Event* proposalOf(const Event* e) const {
        if (!e || (e->kind != K::ProposalMade && e->kind != K::Committed)) return nullptr;
        return find(K::ProposalMade, e->actor, about(fields::Write{*e}.zxid()), e->id + 1);
    }
    /// Searches all logs, and the proposals that a leader has not logged yet.
    const Txn* findTxn(Zxid zxid, const Event* proposed = nullptr) const {
        const auto isIt = [&](const Txn& txn) {
            if (txn.zxid != zxid || !proposed) return txn.zxid == zxid;
            const fields::Proposal proposal{{*proposed}};
            return txn.digest == proposal.payload() && txn.session == proposal.session();
        };
        for (const ServerView& s : m_view.servers) {
            const Replica& replica = m_lab.world().host(s.id).server.replica();
            for (const LogFile& file : replica.disk().log.files())
                for (std::size_t i = file.readable(); i-- > 0;)
                    if (isIt(*file.records[i])) return file.records[i].get();
            if (const auto* role = std::get_if<Leading>(&replica.role()))
                for (const Outstanding& o : role->outstanding)
                    if (isIt(*o.txn)) return o.txn.get();
        }
        return nullptr;
    }
    const Txn* txnOf(const Event& proposed) const { return findTxn(fields::Write{proposed}.zxid(), &proposed); }
    /// Whether the proposer has committed the write, or a later leader has adopted it.
    bool isCommitted(const Event& proposed) const {
        const Zxid zxid = fields::Write{proposed}.zxid();
        return m_lab.checker().wasCommitted(zxid, fields::Proposal{{proposed}}.payload()) ||
               find(K::Committed, proposed.actor,
                    [&](const Event& e) { return fields::Write{e}.zxid() == zxid && proposalOf(&e) == &proposed; });
    }
    bool hasHad(ActorId c, SessionId session) const {
        const auto isIt = [&](const Event& e) { return e.peer == c && fields::Session{e}.session() == session; };
        const auto hasIt = [&](const ConnectionView& one) { return one.client == c && one.session == session; };
        return must(clientIn(m_view, c)).lastSession == session || find(K::SessionOpened, {}, isIt) ||
               count([&](const ServerView& s) { return std::ranges::any_of(s.connections, hasIt); }) > 0 ||
               std::ranges::any_of(m_view.servers, [&](const ServerView& s) {
                   return m_lab.world().host(s.id).server.sessionOf(c.client()) == session;
               });
    }
    bool hasDiskFailed() const {
        return find(K::DiskWiped, {}) || find(K::DiskRestored, {}) || find(K::Command, {}, [this](const Event& e) {
                   return std::get_if<SetLying>(m_trace.command(e)) != nullptr;
               });
    }

    const Lab& m_lab;
    const Trace& m_trace;
    const ClusterView& m_view;
    const Clause& m_clause;
};

}  // namespace zab::tests
