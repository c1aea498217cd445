// SPDX-License-Identifier: GPL-3.0-or-later
// Holds everything that can be asked at one point of a run against that run, as it is printed.
#pragma once

#include "engine/teaching/explain/deciding_actions.h"
#include "engine/teaching/explain/outlook.h"
#include "engine/teaching/explain/subject_explanation.h"
#include "tests/engine/simulator/verdicts/clause_check.h"
#include "tests/engine/simulator/verdicts/clause_english.h"
#include "tests/engine/teaching/explain/answer_laws.h"
#include "tests/engine/teaching/explain/fact_check.h"
#include "tests/engine/teaching/explain/forecast_check.h"

#include <QtTest>

#include <set>

namespace zab::tests {

/// Whether a forecast that ends in this clause has reached its goal.
inline bool isSuccess(ClauseId id) {
    using enum ClauseId;
    static const std::set successes{WillLead,    WillStartLeading, WillHaveQuorum, WillServe,    WillConnect,
                                    WillCommit,  WillSurvive,      WillApply,      WillSucceed,  WillGet,
                                    WillReadNew, WillAcquire,      WillDelete,     WillNotify,   WillLearn,
                                    WillArrive,  KeepsLeading,     KeepsServing,   KeepsSession, ServesAlone};
    return successes.contains(id);
}

inline void addSubjectsOn(const ServerView& s, const ClusterView& view, std::vector<Subject>& all) {
    using Kind = Subject::Kind;
    all.push_back({Kind::Server, s.id});
    for (const ServerView& other : view.servers) {
        if (other.id > s.id) all.push_back({Kind::Link, s.id, other.id});
        if (isRunning(s) && !s.observer && !other.observer) all.push_back({Kind::Vote, s.id, other.id});
    }
    for (std::size_t i = s.log.size() - std::min<std::size_t>(s.log.size(), 3); i < s.log.size(); ++i)
        all.push_back({Kind::Write, s.id, {}, s.log[i].zxid});
    for (const ProposalView& proposal : s.outstanding) all.push_back({Kind::Write, s.id, ServerId{1}, proposal.zxid});
    if (!isRunning(s)) return;
    int znodes = 0;
    s.tree.walk("/", [&](const std::string& path, const Znode&) {
        if (!path.starts_with("/zookeeper/") && ++znodes < 12)
            all.push_back({.kind = Kind::Znode, .actor = s.id, .path = path});
    });
    if (!s.tree.find("/e")) all.push_back({.kind = Kind::Znode, .actor = s.id, .path = "/e"});
}

/// What the views draw at this moment.
inline std::vector<Subject> subjectsOf(const ClusterView& view) {
    using Kind = Subject::Kind;
    constexpr std::size_t kMostOfAKind = 8;
    std::vector<Subject> all{{}};
    for (const ServerView& s : view.servers) addSubjectsOn(s, view, all);
    for (const ClientView& c : std::span(view.clients).first(std::min(view.clients.size(), kMostOfAKind)))
        all.insert(all.end(), {{Kind::Client, c.id}, {Kind::Reply, c.id}});
    for (std::size_t i = 0; i < view.packets.size(); i += 1 + view.packets.size() / kMostOfAKind)
        all.push_back({.kind = Kind::Event, .event = view.packets[i].event});
    for (const RecipeView& recipe : view.recipes)
        for (const RecipePartView& part : std::span(recipe.parts).first(std::min(recipe.parts.size(), kMostOfAKind)))
            for (const Kind kind : {Kind::Waiter, Kind::Watch})
                all.push_back({.kind = kind, .actor = part.client, .path = recipe.path});
    for (const CapServerView& server : view.cap.servers) all.push_back({Kind::Eureka, server.id});
    return all;
}

class ExplanationAudit {
public:
    void look(const Lab& lab, const QString& place) {
        m_place = place;
        const ClusterView view = lab.view();
        std::vector<Answer> checked;
        for (const Subject& subject : subjectsOf(view)) {
            const std::vector<Answer> answers = explain(lab, subject);
            ++m_subjects;
            if (answers.empty())
                fail(QString("no answer about a subject of kind %1").arg(static_cast<int>(subject.kind)));
            else if (answers.front().isGeneric()) ++m_generic[englishOf({answers.front().question.id})];
            for (const Answer& answer : answers) {
                if (std::ranges::count(checked, answer) > 0) continue;
                checked.push_back(answer);
                checkFacts(lab, view, answer);
                if (m_random.below(answer.goal.kind == Goal::Kind::None ? 60 : 6) == 0) checkOutlook(lab, answer);
            }
        }
        // Any row of the events panel can be clicked, too.
        for (EventId id = std::max(lab.trace().firstKept(), view.events - 40); id < view.events; id += 3)
            for (const Answer& answer : explain(lab, {.kind = Subject::Kind::Event, .event = id}))
                checkFacts(lab, view, answer);
    }

    /// Checks what `zab explain` prints about the subject: the result, the story, and the answers after their replays.
    void read(const Lab& lab, const Subject& subject, const QString& place) {
        m_place = place;
        const ClusterView view = lab.view();
        const std::vector<Answer> answers = explain(lab, subject);
        for (const Answer& answer : answers)
            checkFacts(lab, view, finishSlices(withDecidingActions(lab, subject, answer)));
        if (!answers.empty() && answers.front().goal.kind != Goal::Kind::None) checkOutlook(lab, answers.front());
        const Explanation explanation = explanationOf(lab, subject);
        for (const StoryLine& line : explanation.story) checkFact(lab, view, line.fact, "the story");
        for (const ChangeLine& line : explanation.changes)
            if (line.rank < Rank::Hidden && line.rank != Rank::Reason && isInPresentTense(line.clause))
                checkResult(lab, line.clause, INT64_MAX);
    }

    /// Checks the verdict of the run's last step, if it has one.
    void hear(const Lab& lab, const QString& place) {
        const Verdict* verdict = lab.trace().verdictAt(lab.trace().size() - 1);
        if (!verdict || verdict->step != lab.step()) return;
        m_place = place;
        for (const Clause& clause : verdict->clauses) checkResult(lab, clause, verdict->actions.front());
    }

    const std::set<ClauseId>& audited() const { return m_kinds; }

    void report(std::size_t leastKinds) const {
        int generic = 0;
        for (const auto& [question, count] : m_generic) {
            generic += count;
            qInfo("generic: %d times \"%s\"", count, qPrintable(question));
        }
        qInfo("%d subjects, %.2f%% generic; %d facts of %zu kinds, %d lines of forecasts, %d repairs", m_subjects,
              100.0 * generic / m_subjects, m_facts, m_kinds.size(), m_forecasts, m_repairs);
        for (const auto& [kind, faults] : m_faults)
            qWarning("%d times, first at %s", int(faults.size()), qPrintable(faults.first()));
        QVERIFY(m_faults.empty());
        QVERIFY(qEnvironmentVariableIsSet("ZAB_SEED") ||
                (generic * 50 < m_subjects && m_kinds.size() >= leastKinds && m_repairs > 0));
    }

private:
    void fail(const QString& what, ClauseId kind = ClauseId::Count_) { m_faults[kind] << m_place + ": " + what; }

    void checkFacts(const Lab& lab, const ClusterView& view, const Answer& answer) {
        QString whole = englishOf(answer.question);
        for (const Fact& fact : answer.facts) whole += ' ' + englishOf(fact.clause);
        if (QCoreApplication::arguments().contains("-v1")) qInfo("%s: %s", qPrintable(m_place), qPrintable(whole));
        constexpr std::size_t kMostWithReplays = 7;
        if (answer.facts.empty() || answer.facts.size() > kMostWithReplays || isUnfilled(answer.question))
            fail("malformed: " + whole);
        if (const QString broken = AnswerLaws(lab, view, answer.question).brokenBy(answer); !broken.isEmpty())
            fail(broken + ": " + whole, answer.question.id);
        for (const Fact& fact : answer.facts) checkFact(lab, view, fact, whole);
    }

    static bool isUnfilled(const Clause& clause) {
        static const QRegularExpression unfilled(R"(%|\blab\b|nobody|-\d+ ms)");
        return englishOf(clause).contains(unfilled);
    }

    void noteAudited(const Clause& clause) {
        m_kinds.insert(clause.id);
        for (const Clause& tail : clause.tail) noteAudited(tail);
    }

    void checkFact(const Lab& lab, const ClusterView& view, const Fact& fact, const QString& context) {
        ++m_facts;
        const AnswerLaws laws(lab, view, fact.clause);
        m_kinds.insert(fact.clause.id);
        static const std::set quoting{ClauseId::Decided, ClauseId::Acted, ClauseId::Happened, ClauseId::Followed};
        if (fact.event >= view.events || (!quoting.contains(fact.clause.id) && isUnfilled(fact.clause)) ||
            !FactCheck(lab, view, fact).isTrue())
            fail(QString("false: \"%1\" in: %2").arg(englishOf(fact.clause), context), fact.clause.id);
        for (const Clause* part = &fact.clause; !part->tail.empty(); part = &part->tail.front()) {
            const Clause& tail = part->tail.front();
            const std::optional<bool> holds = ConditionCheck(lab, view, fact.clause).isTailTrue(tail);
            if (holds || AnswerLaws::covers(tail.id)) m_kinds.insert(tail.id);
            if (holds == false)
                fail(QString("false: \"%1\" in: %2").arg(wholeEnglishOf(fact.clause), context), tail.id);
        }
        if (!laws.tellsDecisionFromEffect(fact))
            fail(QString("wrong about the effect of event %1: \"%2\" in: %3")
                     .arg(fact.event)
                     .arg(wholeEnglishOf(fact.clause), context),
                 fact.clause.id);
    }

    void checkResult(const Lab& lab, const Clause& clause, EventId oldestAction) {
        noteAudited(clause);
        if (!ClauseCheck::isTrueInExperiment(lab, clause, oldestAction))
            fail("false result: " + wholeEnglishOf(clause), clause.id);
    }

    void checkLines(const Lab& lab, const std::vector<Command>& commands, const std::vector<Clause>& lines,
                    const QString& context) {
        Lab copy = lab;
        copy.forgetFuture();
        copy.stopTrackingSteps();
        for (const Command& command : commands)
            if (!copy.execute(command).empty()) return fail("refused: " + context);
        for (const Clause& line : lines) {
            const SimTime end = lab.world().now() + std::get<SimTime>(line.values.front());
            if (end < copy.world().now()) return fail("out of order: " + context);
            while (copy.stepInput(end)) {}
            copy.advanceTo(end);
            noteAudited(line);
            if (!ForecastCheck(copy, copy.view(), line, lab.trace().size()).isTrue())
                fail(QString("wrong: \"%1\" after: %2").arg(englishOf(line), context), line.id);
        }
    }

    void checkOutlook(const Lab& lab, const Answer& answer) {
        const Outlook outlook = finishSlices(outlookOf(lab, answer));
        const QString question = englishOf(answer.question);
        if ((outlook.forecast.empty() && answer.goal.kind != Goal::Kind::None) || outlook.forecast.size() > 3)
            fail("no forecast for: " + question);
        m_forecasts += static_cast<int>(outlook.forecast.size());
        checkLines(lab, {}, outlook.forecast, question);
        for (const Repair& repair : outlook.repairs) {
            ++m_repairs;
            noteAudited(repair.label);
            const QString context = question + ' ' + englishOf(repair.label);
            if (!isSuccess(repair.outcome.id)) fail("no repair: " + context);
            checkLines(lab, repair.commands, {repair.outcome}, context);
        }
    }

    QString m_place;
    Prng m_random{1};
    std::map<ClauseId, QStringList> m_faults;
    std::map<QString, int> m_generic;
    std::set<ClauseId> m_kinds;
    int m_subjects = 0, m_facts = 0, m_forecasts = 0, m_repairs = 0;
};

}  // namespace zab::tests
