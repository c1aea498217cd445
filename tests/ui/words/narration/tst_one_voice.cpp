// SPDX-License-Identifier: GPL-3.0-or-later
// The class never reads the log's voice. With -v1, each sentence that was met is printed once, in both languages.
#include "engine/simulator/lab/step_topics.h"
#include "engine/simulator/verdicts/clauses.h"
#include "engine/teaching/explain/explanation.h"
#include "tests/engine/simulator/verdicts/random_lecture.h"
#include "tests/sample.h"
#include "ui/words/details/answer_words.h"
#include "ui/words/details/inspection.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/narration/rule_words.h"
#include "ui/words/text/language.h"

#include <QtTest>

#include <set>

using namespace zab;

class TestOneVoice : public QObject {
    Q_OBJECT

    void hear(const std::function<QString()>& words, const QString& place) {
        static const QRegularExpression raw(R"(%[0-9APT]|  |^\[|^ | \.$|\d\.\d{4,} s|0x[0-9a-f]{8})"),
            digits(R"(\d+|/\S+)");
        const QString sentence = words();
        if (sentence.isEmpty() || sentence.contains(raw))
            m_faults.emplace(QString(sentence).remove(digits), place + ": " + sentence);
        if (!QCoreApplication::arguments().contains("-v1") ||
            !m_printed.insert(QString(sentence).remove(digits)).second)
            return;
        Language chinese;
        chinese.use("zh_CN");
        qInfo("%s\t%s", qPrintable(sentence), qPrintable(words()));
    }

    void failIfLogged(const QString& sentence, const Event& e, const Trace& trace, const QString& place) {
        const Naming naming = Narrator(trace).namingAt(e.id, true);
        if (Narrator(trace).ownSentence(e, naming).isEmpty() && sentence == narrate(e, trace, naming))
            m_faults.emplace(eventSchema(e.kind).name.data(), place + ": the log's voice: " + sentence);
    }

    void hearStep(const Lab& lab, const QString& place) {
        const Trace& trace = lab.trace();
        const StepSubject& step = lab.subject();
        const Event* e = trace.find(step.event);
        if (step.end != lab.step() || !e || isLessonText(e->kind) || step.topic == StepTopic::Countdown) return;
        if (const Verdict* verdict = step.verdict == kNoEvent ? nullptr : trace.verdictAt(step.verdict)) {
            for (const Clause& clause : verdict->clauses) hear([&] { return AnswerWords::of(clause, trace); }, place);
            return;
        }
        hear([&] { return Narrator(trace).stepSentence(step); }, place);
        failIfLogged(Narrator(trace).stepSentence(step), *e, trace, place);
    }

    void failUnlessPast(const QString& sentence, const QString& place) {
        static const QRegularExpression notPast(R"(\b(will|now|has|have|is|are|cannot|takes)\b)");
        if (sentence.contains(notPast))
            m_faults.emplace(QString(sentence).remove(QRegularExpression("\\d")),
                             place + ": not in the past: " + sentence);
    }

    void takeExplanation(const Explanation& explanation, const Trace& trace, const QString& place) {
        for (const ChangeLine& line : explanation.changes)
            hear([&] { return AnswerWords::of(line.clause, trace); }, place);
        for (const StoryLine& line : explanation.story) {
            hear([&] { return AnswerWords::of(line, trace); }, place);
            // A tail tells what has become of the event by now.
            failUnlessPast(
                AnswerWords::of(Fact{{line.fact.clause.id, line.fact.clause.values}, line.fact.event}, trace), place);
            if (line.fact.clause.id != ClauseId::Decided)
                failIfLogged(AnswerWords::of(line.fact, trace), *trace.find(line.fact.event), trace, place);
        }
    }

    void hearAnswers(const Lab& lab, const QString& place) {
        const Trace& trace = lab.trace();
        std::vector<Subject> subjects{{}};
        for (const MemberConfig& member : lab.world().config().members)
            subjects.push_back({Subject::Kind::Server, member.id});
        for (const auto& host :
             std::span(lab.world().clients()).first(std::min<std::size_t>(lab.world().clients().size(), 4)))
            subjects.push_back({Subject::Kind::Client, host->client.id()});
        subjects.push_back({.kind = Subject::Kind::Znode, .path = "/a"});
        for (const Subject& subject : subjects) {
            takeExplanation(explanationOf(lab, subject), trace, place);
            for (const Answer& answer : explain(lab, subject)) {
                hear([&] { return AnswerWords::of(answer.question, trace); }, place);
                for (const Fact& fact : answer.facts) {
                    hear([&] { return AnswerWords::of(fact, trace); }, place);
                    const Event* e = trace.find(fact.event);
                    if (fact.clause.id == ClauseId::Followed || fact.clause.id == ClauseId::Acted)
                        failIfLogged(narrate(*e, trace, Narrator(trace).namingAt(e->id, true)), *e, trace, place);
                }
            }
        }
    }

    /// A reader that does not fit an event would throw, so each sort of event goes through all that can word it.
    void readEvents(const Lab& lab) {
        const Trace& trace = lab.trace();
        const ClusterView view = lab.view();
        for (EventId id = trace.firstKept(); id < trace.size(); ++id) {
            const Event& e = trace.at(id);
            if (!m_read.emplace(e.kind, e.rule, e.message).second) continue;
            for (const Voice voice : {Voice::Log, Voice::Headline, Voice::Handout})
                QVERIFY(!Narrator(trace).sentence(e, voice).isEmpty());
            QVERIFY(!Narrator(trace).story({id, id}).isEmpty());
            QVERIFY(!inspect(Selection::ofEvent(id), trace, view).isEmpty());
            QVERIFY(!explain(lab, {.kind = Subject::Kind::Event, .event = id}).empty());
            if (e.rule != RuleId::None)
                hear([&] { return ruleWords(e, trace, Narrator(trace).namingAt(id, true)); },
                     ruleInfo(e.rule).id.data());
        }
    }

    void hearScripts(const QString& folder, int fewest) {
        constexpr std::int64_t kMostSteps = 20'000;
        int scripts = 0;
        for (QDirIterator files(folder, {"*.lab"}, QDir::Files, QDirIterator::Subdirectories); files.hasNext();
             ++scripts) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            tests::OwnPlayer run(tests::scriptOf(file.readAll().toStdString()));
            while (!run.atEnd() && run.own.step() < kMostSteps && run.next() != Unit::Failed)
                hearStep(run.own, files.fileName());
            hearAnswers(run.own, files.fileName());
            readEvents(run.own);
        }
        QVERIFY(scripts >= fewest);
        report();
    }

    void report() {
        for (const auto& [kind, fault] : m_faults) qWarning("%s", qPrintable(fault));
        QVERIFY(std::exchange(m_faults, {}).empty());
    }

    std::map<QString, QString> m_faults;  ///< the first of each kind
    std::set<QString> m_printed;
    std::set<std::tuple<EventKind, RuleId, MessageType>> m_read;

private slots:
    void everyRuleHasASentenceInThePast() {
        for (int number = 1; number < static_cast<int>(RuleId::Count_); ++number) {
            const auto rule = static_cast<RuleId>(number);
            QVERIFY2(ruleWordsOf(rule), ruleInfo(rule).id.data());
            failUnlessPast(ruleWordsOf(rule), ruleInfo(rule).id.data());
        }
        report();
    }

    void randomLecturesAreToldInIt() {
        for (const std::uint64_t seed : tests::seedsToTry(10, 100)) {
            tests::RandomLecture run(seed);
            for (int i = 0; i < 25; ++i) {
                run.act();
                hearStep(run.own, run.place());
                for (const SimTime end = run.own.world().now() + run.pause(); run.own.stepInput(end);)
                    hearStep(run.own, run.place());
                hearAnswers(run.own, run.place());
            }
        }
        report();
    }

    void theShippedScriptsAreToldInIt() { hearScripts(ZAB_SOURCE_DIR "/resources", 100); }
    void theScriptsOfAllRulesAreToldInIt() { hearScripts(ZAB_SOURCE_DIR "/tests/engine/zookeeper", 20); }
};

QTEST_GUILESS_MAIN(TestOneVoice)
#include "tst_one_voice.moc"
