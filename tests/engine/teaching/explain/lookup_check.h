// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the lookups behind a part of a bar again, by going back to each one.
#pragma once

#include "tests/engine/teaching/explain/run_facts.h"

#include <set>

namespace zab::tests {

class LookupCheck : RunFacts {
public:
    LookupCheck(const Lab& lab, const ClusterView& view, const Clause& clause, LookupShare share)
        : RunFacts(lab, view, clause), m_share(share) {}

    /// Returns nothing for a clause of another kind. A stale list can fit several causes, and is counted for only one.
    std::optional<bool> isTrue() const {
        if (m_clause.id < ListsFresh || m_clause.id > ListsRefused) return {};
        const int fitting = countFitting();
        const bool isExact = m_clause.id == ListsFresh || m_clause.id == ListsRefused;
        return number(1) > 0 && (isExact ? fitting == number(1) : fitting >= number(1));
    }

private:
    using enum ClauseId;
    using Addresses = std::set<std::string>;

    bool isEureka() const { return static_cast<Registry>(m_share.registry) == Registry::Eureka; }

    bool hasOutcome(const Event& e) const {
        if (m_clause.id == ListsRefused) return e.kind == K::LookupRefused;
        return e.rule == (m_clause.id == ListsFresh ? RuleId::LookupFresh : RuleId::LookupStale);
    }

    int countFitting() const {
        const std::optional<SimTime> partitioned = m_view.cap.score.partitioned;
        Lab past = m_lab;
        int fitting = 0;
        for (EventId id = m_trace.firstKept(); id < m_trace.size(); ++id) {
            const Event& e = m_trace.at(id);
            if (!hasOutcome(e) || e.time < partitioned.value_or(SimTime())) continue;
            const auto isSame = [&e](const Event& one) {
                return fields::Lookup{one}.number() == fields::Lookup{e}.number();
            };
            if (fields::Lookup{must(find(K::LookupStarted, e.actor, isSame, id))}.registry() != m_share.registry)
                continue;
            past.seek(m_lab.stepOf(id));
            const ServiceObserver& services = past.services();
            if (services.score().partitioned != partitioned || services.score().healed) continue;
            if (partitioned && services.sideOf(e.actor.client()) != m_share.side) continue;
            if (e.rule != RuleId::LookupStale || hasCause(e, past)) ++fitting;
        }
        return fitting;
    }

    std::set<Addresses> listsIn(const ClusterView& then) const {
        std::set<Addresses> lists;
        for (const CapServerView& server : then.cap.servers) {
            Addresses leases;
            for (const CapLeaseView& lease : server.leases) leases.insert(lease.instance);
            if (isEureka() && server.eureka) lists.insert(leases);
            if (!isEureka() && isRunning(must(serverIn(then, server.id))))
                lists.emplace(server.znodes.begin(), server.znodes.end());
        }
        return lists;
    }

    bool hasCause(const Event& judged, const Lab& past) const {
        const ClusterView then = past.view();
        const ClientView& consumer = must(clientIn(then, judged.actor));
        Addresses named;
        for (const JudgedInstance& one :
             must(must(past.services().lastAnswer(consumer.id, m_share.registry)).instances.get()))
            if (one.verdict != JudgedInstance::Verdict::Missing) named.insert(one.address);
        const std::set<Addresses> lists = listsIn(then);
        // A ZooKeeper server that lags has no say in what the ensemble has agreed on.
        const bool isAgreed = lists.contains(named) && (!isEureka() || lists.size() == 1);
        switch (m_clause.id) {
            case ListsNotExpired: return isAgreed && fields::StaleList{judged}.gone() > 0;
            case ListsNotRegistered: return isAgreed && fields::StaleList{judged}.missing() > 0;
            case ListsOldCopy: return lists.size() > lists.count(named);
            case ListsDisputed: return lists.size() > 1;
            default:
                return lists.empty() || then.cap.sides.size() > 1 || !consumer.cutFrom.empty() ||
                       (!isEureka() && !(consumer.connected && must(serverIn(then, consumer.server)).canCommit));
        }
    }

    LookupShare m_share;
};

}  // namespace zab::tests
