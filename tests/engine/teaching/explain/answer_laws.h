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

    static bool covers(ClauseId tail) {
        return tail == NotCommittedYet || tail == NotCommittedEver || tail == BeforeElection || tail == CausedElection;
    }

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
        const auto [first, last] = timeInQuestion();
        for (const Fact& fact : answer.facts) {
            if (!faults.contains(fact.clause.id)) continue;
            if (fact.event < first || fact.event > last) return "a fault outside the time in question";
            if (m_clause.id == WhyLeads && !wholeEnglishOf(fact.clause).contains("election"))
                return "a fault without its part";
        }
        return {};
    }

private:
    using enum ClauseId;

    bool isCommitted(const Event& proposed) const {
        return m_lab.checker().wasCommitted(fields::Write{proposed}.zxid(), fields::Proposal{{proposed}}.payload());
    }

    bool isPremiseTrue() const {
        const auto leader =
            std::ranges::find_if(m_view.servers, [this](const ServerView& s) { return isWorkingLeader(s); });
        if (leader == m_view.servers.end() || (m_clause.id != WhyConnected && m_clause.id != WhySessionEnded))
            return true;
        const SessionId session = client().lastSession;
        const bool isClosed =
            find(K::SessionClosed, {}, [session](const Event& e) { return fields::Session{e}.session() == session; });
        return m_clause.id == WhyConnected ? !isClosed : isClosed || !leader->tree.sessionTimeout(session);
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
