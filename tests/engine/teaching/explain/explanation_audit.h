// SPDX-License-Identifier: GPL-3.0-or-later
// Holds everything that can be asked at one point of a run against that run, as it is printed.
#pragma once

#include "engine/teaching/explain/deciding_actions.h"
#include "engine/teaching/explain/outlook.h"
#include "engine/teaching/explain/subject_explanation.h"
#include "tests/engine/script_of.h"
#include "tests/engine/simulator/verdicts/clause_english.h"
#include "tests/engine/teaching/explain/answer_laws.h"
#include "tests/engine/teaching/explain/printed_sentence.h"

#include <QtTest>

#include <set>

namespace zab::tests {

/// Unlike publicNameOf(), this tells the wordings of one fact apart.
inline QString idNameOf(ClauseId id) {
    static constexpr const char* kNames[] = {
#define ZAB_CLAUSE(id, ...) #id,
#include "engine/simulator/verdicts/clauses_list.h"
#undef ZAB_CLAUSE
    };
    return kNames[static_cast<std::size_t>(id)];
}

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
    if (s.diskSnapshot.counter() > 0) all.push_back({Kind::Snapshot, s.id});
    for (const ServerView& other : view.servers) {
        if (other.id > s.id) all.push_back({Kind::Link, s.id, other.id});
        if (isRunning(s) && !s.observer && !other.observer) all.push_back({Kind::Vote, s.id, other.id});
    }
    for (std::size_t i = s.log.size() - std::min<std::size_t>(s.log.size(), 3); i < s.log.size(); ++i)
        all.push_back({Kind::Write, s.id, {}, s.log[i].zxid});
    if (!s.log.empty() && s.id == view.leader) all.push_back({Kind::Write, s.id, ServerId{1}, s.log.back().zxid});
    if (s.id == view.leader && s.lastProcessed == Zxid::make(view.epoch, 0) && view.servers.size() > 1)
        all.push_back({Kind::Write, s.id, {}, s.lastProcessed});
    for (const ProposalView& proposal : s.outstanding) all.push_back({Kind::Write, s.id, ServerId{1}, proposal.zxid});
    if (!isRunning(s)) return;
    int znodes = 0;
    s.tree.walk("/", [&](const std::string& path, const Znode&) {
        if (!path.starts_with("/zookeeper/") && ++znodes < 12)
            all.push_back({.kind = Kind::Znode, .actor = s.id, .path = path});
    });
    for (const char* path : {"/a", "/e"})
        if (!s.tree.find(path)) all.push_back({.kind = Kind::Znode, .actor = s.id, .path = path});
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
    /// Forecasts take the most time, so look() can leave them out.
    enum class Outlooks : std::uint8_t { None, Some, All };
    using Listener = std::function<void(const Lab&, const ClusterView&, const PrintedSentence&)>;

    /// The listener gets each part of a sentence that has passed its check.
    explicit ExplanationAudit(Listener listener = {}) : m_listener(std::move(listener)) {}

    void look(const Lab& lab, const QString& place, Outlooks outlooks = Outlooks::Some) {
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
                const bool isDrawn = m_random.below(answer.goal.kind == Goal::Kind::None ? 60 : 6) == 0;
                const bool isMain = answer.goal.kind != Goal::Kind::None || subject.kind == Subject::Kind::Ensemble;
                if ((outlooks == Outlooks::Some && isDrawn) || (outlooks == Outlooks::All && isMain))
                    checkOutlook(lab, view, answer);
            }
        }
        // Any row of the events panel can be clicked, too.
        for (EventId id = std::max(lab.trace().firstKept(), view.events - 40); id < view.events; id += 3)
            for (const Answer& answer : explain(lab, {.kind = Subject::Kind::Event, .event = id}))
                checkFacts(lab, view, answer);
        for (const Repair& repair : repairsOf(lab.world())) checkLabel(lab, view, repair);
    }

    /// Checks what `zab explain` prints about the subject: the result, the story, the promise, and the answers after
    /// their replays.
    void read(const Lab& lab, const Subject& subject, const QString& place) {
        m_place = place;
        const ClusterView view = lab.view();
        const std::vector<Answer> answers = explain(lab, subject);
        for (const Answer& answer : answers)
            checkFacts(lab, view, finishSlices(withDecidingActions(lab, subject, answer)));
        if (!answers.empty() && answers.front().goal.kind != Goal::Kind::None) checkOutlook(lab, view, answers.front());
        const Explanation explanation = explanationOf(lab, subject);
        for (const StoryLine& line : explanation.story) checkFact(lab, view, {Role::Reason, line.fact}, "the story");
        checkChanges(lab, view, explanation.changes);
        if (explanation.promise) check(lab, view, {Role::Promise, {*explanation.promise}}, "the promise");
    }

    /// Checks the verdict of the run's last step, if it has one, and the other changes at that point.
    void hear(const Lab& lab, const QString& place) {
        const Verdict* verdict = lab.trace().verdictAt(lab.trace().size() - 1);
        if (!verdict || verdict->step != lab.step()) return;
        m_place = place;
        const ClusterView view = lab.view();
        for (const Clause& clause : verdict->clauses) checkResult(lab, view, clause, verdict->actions.front());
        checkChanges(lab, view, whatChanged(lab));
    }

    /// Checks each part of the bars that count lookups.
    void recount(const Lab& lab, const QString& place) {
        m_place = place;
        const ClusterView view = lab.view();
        for (const LookupTally& tally : view.cap.score.tallies) {
            std::set<LookupGrade> grades;
            for (const LookupTally::Count& count : tally.counts) {
                if (!grades.insert(gradeOf(count.kind)).second) continue;
                const LookupShare share{tally.side, static_cast<std::uint8_t>(tally.registry), count.kind};
                for (const Answer& answer : explain(lab, {.kind = Subject::Kind::Lookups, .lookups = share}))
                    checkFacts(lab, view, answer, share);
            }
        }
    }

    /// Plays the script to its end, hears its verdicts, and calls `atStep` after each step, with its caption if it is
    /// one.
    void follow(OwnPlayer& run, const QString& name, const std::function<void(const std::string&)>& atStep) {
        beginRun();
        for (std::int64_t step = -1; !run.atEnd();) {
            if (run.next() == Unit::Failed) return void(m_faults[ClauseId::Count_] << name + ": the script fails");
            if (std::exchange(step, run.own.step()) == run.own.step()) continue;
            hear(run.own, name);
            const Trace& trace = run.own.trace();
            const Event* last = trace.find(trace.size() - 1);
            atStep(last && isLessonText(last->kind) ? trace.text(last->text) : std::string());
        }
    }
    void beginRun() { m_confirmed.clear(); }

    void report(std::size_t leastKinds) const {
        int generic = 0;
        for (const auto& [question, count] : m_generic) {
            generic += count;
            qInfo("generic: %d times \"%s\"", count, qPrintable(question));
        }
        qInfo("%d subjects, %.2f%% generic; %d sentences of %zu kinds, %d lines of forecasts, %d repairs", m_subjects,
              100.0 * generic / m_subjects, m_sentences, m_kinds.size(), m_forecasts, m_repairs);
        verify();
        QVERIFY(qEnvironmentVariableIsSet("ZAB_SEED") ||
                (generic * 50 < m_subjects && m_kinds.size() >= leastKinds && m_repairs > 0));
    }

    void verify() const {
        for (const auto& [kind, faults] : m_faults)
            qWarning("%d times, first at %s", int(faults.size()), qPrintable(faults.first()));
        QVERIFY(m_faults.empty());
    }

private:
    using Role = PrintedSentence::Role;

    static bool isVerbose() {
        static const bool isSet = QCoreApplication::arguments().contains("-v1");
        return isSet;
    }
    void fail(const QString& what, ClauseId kind = ClauseId::Count_) {
        m_faults[kind] << m_place + ": " + what;
        if (isVerbose()) qWarning("%s", qPrintable(m_faults[kind].last()));
    }

    void checkPart(const Lab& lab, const ClusterView& view, const PrintedSentence& part, const QString& context) {
        const ClauseId id = part.claim().id;
        m_kinds.insert(id);
        if (!part.holds(lab, view))
            fail(QString("false %1 at %2 ms: \"%3\" in: %4")
                     .arg(idNameOf(id), QString::number(view.now.us / 1000), wholeEnglishOf(part.fact.clause), context),
                 id);
        else if (m_listener) m_listener(lab, view, part);
    }

    void check(const Lab& lab, const ClusterView& view, const PrintedSentence& sentence, const QString& context) {
        ++m_sentences;
        for (const PrintedSentence& part : sentence.parts()) checkPart(lab, view, part, context);
    }

    void checkFacts(const Lab& lab, const ClusterView& view, const Answer& answer, LookupShare lookups = {}) {
        QString whole = englishOf(answer.question);
        for (const Fact& fact : answer.facts) whole += ' ' + englishOf(fact.clause);
        if (isVerbose()) qInfo("%s: %s", qPrintable(m_place), qPrintable(whole));
        constexpr std::size_t kMostWithReplays = 8;
        if (answer.facts.empty() || answer.facts.size() > kMostWithReplays || isUnfilled(answer.question))
            fail("malformed: " + whole);
        if (const QString broken = AnswerLaws(lab, view, answer.question).brokenBy(answer); !broken.isEmpty())
            fail(broken + ": " + whole, answer.question.id);
        if (!answer.question.tail.empty()) checkPart(lab, view, {Role::Reason, {answer.question}}, whole);
        for (const Fact& fact : answer.facts)
            checkFact(lab, view, {Role::Reason, fact, answer.question, lookups}, whole);
    }

    static bool isUnfilled(const Clause& clause) {
        static const QRegularExpression unfilled(R"(%|\blab\b|nobody|-\d+ ms)");
        return englishOf(clause).contains(unfilled);
    }

    void checkFact(const Lab& lab, const ClusterView& view, const PrintedSentence& sentence, const QString& context) {
        const Fact& fact = sentence.fact;
        static const std::set quoting{ClauseId::Decided, ClauseId::Acted, ClauseId::Happened, ClauseId::Followed};
        if (!quoting.contains(fact.clause.id) && isUnfilled(fact.clause)) fail("malformed: " + context, fact.clause.id);
        check(lab, view, sentence, context);
        if (!AnswerLaws(lab, view, fact.clause).tellsDecisionFromEffect(fact))
            fail(QString("wrong about the effect of event %1: \"%2\" in: %3")
                     .arg(fact.event)
                     .arg(wholeEnglishOf(fact.clause), context),
                 fact.clause.id);
    }

    /// A line about the past stays true, so it is checked only when it first appears.
    void checkChanges(const Lab& lab, const ClusterView& view, const std::vector<ChangeLine>& lines) {
        for (const ChangeLine& line : lines) {
            const bool isKnown = !isInPresentTense(line.clause) && std::ranges::count(m_confirmed, line.clause) > 0;
            if (line.rank == Rank::Hidden || isKnown) continue;
            const bool isReason = line.rank == Rank::Reason || PastCheck::isOfMissedVote(line.clause.id);
            const std::optional<Fact> reason = isReason ? reasonAmong(lab, lines, line.clause) : std::nullopt;
            if (reason) check(lab, view, {Role::Reason, *reason}, "the result");
            else checkResult(lab, view, line.clause, INT64_MAX);
        }
    }

    /// A result may borrow its reason from an answer, which knows the event.
    static std::optional<Fact> reasonAmong(const Lab& lab, const std::vector<ChangeLine>& lines, const Clause& clause) {
        for (const ChangeLine& line : lines) {
            std::vector<Subject> subjects{subjectOfClause(line.clause)};
            if (line.clause.id == ClauseId::Created || line.clause.id == ClauseId::CreatedEmpty)
                subjects.push_back(
                    {.kind = Subject::Kind::Znode, .path = std::get<std::string>(line.clause.values.at(1))});
            for (const Subject& subject : subjects)
                for (const Answer& answer : explain(lab, subject))
                    if (const Fact* fact = findBy(answer.facts, clause, &Fact::clause)) return *fact;
        }
        return {};
    }

    /// A result may tell of any action of its experiment, so the clause has to fit one of them.
    void checkResult(const Lab& lab, const ClusterView& view, const Clause& clause, EventId oldestAction) {
        if (isVerbose()) qInfo("%s: %s", qPrintable(m_place), qPrintable(wholeEnglishOf(clause)));
        const Trace& trace = lab.trace();
        const std::size_t first = trace.actionsBefore(std::min(oldestAction, view.experiment.first));
        PrintedSentence sentence{Role::Result, {clause, 0}};
        for (std::size_t i = trace.actionsBefore(trace.size()); i-- > first;) {
            sentence.fact.event = trace.actions()[i].event;
            if (i == first ||
                std::ranges::all_of(sentence.parts(), [&](const auto& part) { return part.holds(lab, view); }))
                break;
        }
        check(lab, view, sentence, "the result");
        m_confirmed.push_back(clause);
    }

    void checkLines(const Lab& lab, const std::vector<Command>& commands, const std::vector<Clause>& lines,
                    const QString& context) {
        Lab copy = lab;
        copy.forgetFuture();
        copy.stopTrackingSteps();
        for (const Command& command : commands)
            if (!copy.execute(command).empty()) return fail("refused: " + context);
        for (const Clause& line : lines) {
            const SimTime end =
                lab.world().now() + (line.values.empty() ? SimTime() : std::get<SimTime>(line.values.front()));
            if (end < copy.world().now()) return fail("out of order: " + context);
            while (copy.stepInput(end)) {}
            copy.advanceTo(end);
            check(copy, copy.view(), {Role::Forecast, {line, lab.trace().size()}}, context);
        }
    }

    void checkLabel(const Lab& lab, const ClusterView& view, const Repair& repair) {
        check(lab, view, {.role = Role::Label, .fact = {repair.label}, .commands = repair.commands}, "a button");
    }

    void checkOutlook(const Lab& lab, const ClusterView& view, const Answer& answer) {
        const Outlook outlook = finishSlices(outlookOf(lab, answer));
        const QString question = englishOf(answer.question);
        if ((outlook.forecast.empty() && answer.goal.kind != Goal::Kind::None) || outlook.forecast.size() > 3)
            fail("no forecast for: " + question);
        m_forecasts += static_cast<int>(outlook.forecast.size());
        checkLines(lab, {}, outlook.forecast, question);
        for (const Repair& repair : outlook.repairs) {
            ++m_repairs;
            checkLabel(lab, view, repair);
            const QString context = question + ' ' + englishOf(repair.label);
            if (!isSuccess(repair.outcome.id)) fail("no repair: " + context);
            checkLines(lab, repair.commands, {repair.outcome}, context);
        }
    }

    Listener m_listener;
    QString m_place;
    Prng m_random{1};
    std::map<ClauseId, QStringList> m_faults;
    std::map<QString, int> m_generic;
    std::set<ClauseId> m_kinds;
    std::vector<Clause> m_confirmed;  ///< The present run has had these results.
    int m_subjects = 0, m_sentences = 0, m_forecasts = 0, m_repairs = 0;
};

}  // namespace zab::tests
