// SPDX-License-Identifier: GPL-3.0-or-later
// The rules that hold for a sentence of any id, because they look only at the event that it cites.
#pragma once

#include "engine/teaching/explain/explanation.h"
#include "tests/engine/simulator/verdicts/clause_english.h"
#include "tests/engine/teaching/explain/run_facts.h"

#include <set>

namespace zab::tests {

class AnswerLaws : RunFacts {
public:
    AnswerLaws(const Lab& lab, const ClusterView& view, const Clause& clause) : RunFacts(lab, view, clause) {}

    /// A sentence about a leader's decision says "committed" exactly if the write behind that decision is not.
    bool tellsDecisionFromEffect(const Fact& fact) const {
        const Event* e = m_trace.find(fact.event);
        if (!e || (e->kind != K::SessionExpired && e->rule != RuleId::TtlIsOver && e->rule != RuleId::ContainerIsEmpty))
            return true;
        const Event* proposed = find(K::ProposalMade, e->actor, [e](const Event& one) { return one.cause == e->id; });
        if (!proposed || fact.clause.id == ExpiryNotCommitted) return true;
        return isCommitted(*proposed) != wholeEnglishOf(fact.clause).contains("committed");
    }

    /// The clause is the answer's question. Returns the rule that the answer breaks, or nothing.
    QString brokenBy(const Answer& answer) const {
        static const std::set faults{Acted,           Crashed,       WereFrozen,     WereCut,
                                     WerePartitioned, ClientCrashed, ClientWasFrozen};
        if (!isPremiseTrue()) return "a false premise";
        if (mixesWrites(answer)) return "two writes under one zxid";
        const auto [first, last] = timeInQuestion();
        for (const Fact& fact : answer.facts) {
            if (!namesOwnWrite(fact)) return "another client's write";
            if (!faults.contains(fact.clause.id)) continue;
            if (fact.event < first || fact.event > last) return "a fault outside the time in question";
            if (m_clause.id == WhyLeads && !wholeEnglishOf(fact.clause).contains("election"))
                return "a fault without its part";
        }
        return {};
    }

private:
    using enum ClauseId;

    /// The reasons for a reply may name a rival's write, but these sentences are about the client's own.
    bool namesOwnWrite(const Fact& fact) const {
        static const std::set fates{CommittedUntold, NeverCommitted, Undecided};
        const bool isOwn = m_clause.id == WhySucceeded || m_clause.id == WhyLate ||
                           (m_clause.id == WhyError && fates.contains(fact.clause.id));
        if (!isOwn) return true;
        if (fact.clause.id == WriteIs && std::get<ActorId>(fact.clause.values.at(1)) != actor(1)) return false;
        const Event* proposed = proposalOf(m_trace.find(fact.event));
        return !proposed || hasHad(actor(1), fields::Proposal{{*proposed}}.session());
    }

    bool mixesWrites(const Answer& answer) const {
        std::map<Zxid, const Event*> proposals;
        return std::ranges::any_of(answer.facts, [&](const Fact& fact) {
            const Event* proposed = proposalOf(m_trace.find(fact.event));
            return proposed && proposals.emplace(fields::Write{*proposed}.zxid(), proposed).first->second != proposed;
        });
    }

    bool isPremiseTrue() const {
        const auto leader =
            std::ranges::find_if(m_view.servers, [this](const ServerView& s) { return isWorkingLeader(s); });
        if (leader == m_view.servers.end() || (m_clause.id != WhyConnected && m_clause.id != WhySessionEnded))
            return true;
        const SessionId session = client().lastSession;
        const bool isClosed =
            find(K::SessionClosed, {}, [session](const Event& e) { return fields::Session{e}.session() == session; });
        const bool isKnown = leader->tree.sessionTimeout(session).has_value();
        return m_clause.id == WhyConnected ? !isClosed || isKnown : isClosed || !isKnown;
    }

    std::pair<EventId, EventId> timeInQuestion() const {
        const auto until = [this](K kind) {
            const Event* e = find(kind, actor(1));
            return std::pair<EventId, EventId>(0, e ? e->id : INT64_MAX);
        };
        if (m_clause.id == WhyCommitted && find(K::Committed, {}, about(zxid(1)))) return {0, 0};
        if (m_clause.id == WhyLeads) return until(K::LeaderEstablished);
        if (m_clause.id == WhyNotified) return until(K::ClientWatchEvent);
        if (m_clause.id == WhyConnected) return until(K::ClientConnected);
        if (m_clause.id == WhyError) return until(K::ClientReply);
        if (m_clause.id != WhySessionEnded) return {0, INT64_MAX};
        const Event* earlier = find(K::ClientConnected, actor(1), [this](const Event& e) {
            return fields::Session{e}.session() != client().lastSession;
        });
        return {earlier ? earlier->id : 0, INT64_MAX};
    }
};

}  // namespace zab::tests
