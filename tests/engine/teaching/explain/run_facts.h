// SPDX-License-Identifier: GPL-3.0-or-later
// What the checks of facts and forecasts read: a clause's values, the view, and the trace by plain search.
#pragma once

#include "engine/simulator/lab/lab.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/verdicts/clauses.h"

#include <algorithm>
#include <functional>

namespace zab::tests {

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
    const ServerView& server(std::size_t n) const { return *serverIn(m_view, actor(n)); }
    const ClientView& client(std::size_t n = 1) const { return *clientIn(m_view, actor(n)); }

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

    const Lab& m_lab;
    const Trace& m_trace;
    const ClusterView& m_view;
    const Clause& m_clause;
};

}  // namespace zab::tests
