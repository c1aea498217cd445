// SPDX-License-Identifier: GPL-3.0-or-later
// Without a thread of its own, the engine spreads a long request over many turns, and ends in the same place.
#include "engine/core/base/prng.h"
#include "engine/runtime/host/lab_host.h"
#include "tests/engine/script_of.h"

#include <QtTest>

using namespace zab;

class TestTurns : public QObject {
    Q_OBJECT

    struct Engine {
        BatchSlot slot;
        LabHost host{slot};
        Batch now;
        std::uint64_t asked = 0;
        int turns = 0;

        /// With `inTurns`, each turn is as short as it can be.
        void ask(const EngineRequest& request, bool inTurns = false) {
            const QDeadlineTimer end = inTurns ? QDeadlineTimer(0) : QDeadlineTimer(QDeadlineTimer::Forever);
            ++asked;
            for (turns = 1; !host.handle(request, asked, end);) ++turns;
            now = slot.take().value_or(Batch());
            for (const auto& answer : now.answers) answer();
        }
        void enter(std::initializer_list<const char*> lines) {
            for (const char* line : lines)
                ask(RunStatement{std::get<Statement>(parseLine(line, lesson().scenario)), {}, true, asked + 1});
        }
        [[nodiscard]] QString place() const { return placeIn(now) + (now.beside ? placeIn(*now.beside) : QString()); }
    };

    static QString placeIn(const Batch& batch) {
        return QStringLiteral("step %1 at %2, digest %3, %4 branches, %5 notices. ")
            .arg(batch.view->step)
            .arg(batch.view->now.us)
            .arg(batch.trace.digest())
            .arg(batch.progress.branches.size())
            .arg(std::ranges::count(batch.notices, Notice::Kind::Stopped, &Notice::kind));
    }

    static RunStatement consoleLine(const char* line) {
        return {std::get<Statement>(parseLine(line, lesson().scenario)), {}, true};
    }

    static Vary otherSeed() { return {{Variation::Kind::Seed, 7}}; }

    static Script lesson() {
        return tests::scriptOf(
            "servers 3\nstart all\nsay \"One.\"\nrun 60s\nsay \"Two.\"\nrun 60s\nsay \"Three.\"\nrun 1s\n");
    }

    static Script quiz() {
        return tests::scriptOf(
            "servers 3\nstart all\nrun 200s\nask \"Who leads next?\"\noption \"S1\" holds leader S1\n"
            "option \"S2\" holds leader S2\ncrash S3\nrun 60s\nreveal \"S2 does.\"\n");
    }

    std::unique_ptr<Engine> m_lecture;

private slots:
    void init() {
        m_lecture = std::make_unique<Engine>();
        m_lecture->ask(OpenScript{1, lesson()});
        m_lecture->ask(SeekToCaption{2});
        m_lecture->enter({"crash S3", "run 40s", "start S3", "run 40s"});
    }

    void aSeekEndsInTheSamePlace() {
        for (const EngineRequest& request : std::vector<EngineRequest>{SeekToCaption{3}, SeekTo{700}, NextBeat{}}) {
            Engine atOnce, inTurns;
            for (Engine* engine : {&atOnce, &inTurns}) {
                engine->ask(OpenScript{1, lesson()});
                engine->ask(SeekToCaption{1});
                engine->ask(request, engine == &inTurns);
            }
            QVERIFY(inTurns.turns > 3);
            QCOMPARE(inTurns.place(), atOnce.place());
        }
    }
    void aConsoleLineEndsInTheSamePlace() {
        for (const char* line : {"step event 400", "run 5s"}) {
            Engine atOnce, inTurns;
            for (Engine* engine : {&atOnce, &inTurns}) {
                engine->ask(OpenScript{1, lesson()});
                engine->ask(SeekToCaption{1});
                engine->enter({"run 1s", "traffic on"});
                engine->ask(consoleLine(line), engine == &inTurns);
                QCOMPARE(engine->now.notices.size(), 1U);
            }
            QVERIFY(inTurns.turns > 3);
            QCOMPARE(inTurns.place(), atOnce.place());
        }
    }
    void aLongMoveOfTwoBranchesTakesTurns() {
        for (const EngineRequest& request : std::vector<EngineRequest>{
                 NextBeat{}, GoOn{StepSize::Normal}, consoleLine("run 60s"), ToViolation{}, PlayScript{}}) {
            Engine engine;
            engine.ask(OpenScript{1, lesson()});
            engine.ask(SeekToCaption{2});
            engine.ask(otherSeed(), true);
            QVERIFY(engine.turns > 3);
            engine.ask(request, true);
            QVERIFY(engine.turns > 3);
            QCOMPARE(engine.now.beside->view->now, engine.now.view->now);
        }
    }
    void twoBranchesEndInTheSamePlaces() {
        const std::vector<EngineRequest> requests = {NextBeat{},
                                                     NextBeat{true},
                                                     PreviousBeat{},
                                                     StepForwardBy{StepSize::Normal},
                                                     StepForwardBy{StepSize::Event},
                                                     StepBackBy{StepSize::Normal},
                                                     Align{Alignment::Time},
                                                     Align{Alignment::Event},
                                                     Align{Alignment::Moment},
                                                     ToDifference{},
                                                     ToParting{},
                                                     SeekTo{900},
                                                     SeekToCaption{2},
                                                     SwapShown{2},
                                                     StartOver{3},
                                                     Compare{BranchInfo::kNone},
                                                     Compare{1},
                                                     consoleLine("run 20s"),
                                                     consoleLine("crash S3")};
        for (std::uint64_t seed = 1; seed <= 12; ++seed) {
            Engine atOnce, inTurns;
            Prng random(seed);
            std::vector<EngineRequest> all = {OpenScript{1, lesson()}, SeekToCaption{1}, otherSeed()};
            while (all.size() < 25) all.push_back(requests[random.below(std::ssize(requests))]);
            for (std::size_t i = 0; i < all.size(); ++i) {
                atOnce.ask(all[i]);
                inTurns.ask(all[i], true);
                const QString where = QStringLiteral("seed %1, request %2: ").arg(seed).arg(i);
                QCOMPARE(where + inTurns.place(), where + atOnce.place());
            }
        }
    }
    void aCanceledMoveLeavesTwoBranchesOnOneClock() {
        for (const int turns : {1, 4, 8}) {
            Engine engine;
            engine.ask(OpenScript{1, lesson()});
            engine.ask(SeekToCaption{1});
            engine.ask(otherSeed());
            for (int i = 0; i < turns; ++i) QVERIFY(!engine.host.handle(NextBeat{}, 4, QDeadlineTimer(0)));
            engine.host.cancelUpTo(4);
            engine.ask(NextBeat{});
            QVERIFY(engine.now.view->now < sec(60));
            QCOMPARE(engine.now.beside->view->now, engine.now.view->now);
        }
    }
    void cancelingTheSearchForThePartingEndsTheComparison() {
        const Vary harmless{{.kind = Variation::Kind::WithoutRule, .rule = Seal::ClientNotAhead}};
        Engine engine;
        engine.ask(OpenScript{1, lesson()});
        QVERIFY(!engine.host.handle(harmless, 2, QDeadlineTimer(0)));
        engine.host.cancelUpTo(2);
        engine.ask(harmless);
        QVERIFY(!engine.now.beside);
    }
    void cancelingAMoveKeepsTheActionBeforeIt() {
        Engine engine;
        engine.ask(OpenScript{1, lesson()});
        engine.ask(SeekToCaption{2});
        engine.enter({"crash S1"});
        engine.ask(Compare{BranchInfo::kLesson});
        engine.ask(consoleLine("traffic on"));
        const std::int64_t start = engine.now.view->step;
        for (int i = 0; i < 3; ++i) QVERIFY(!engine.host.handle(consoleLine("run 60s"), 6, QDeadlineTimer(0)));
        engine.host.cancelUpTo(6);
        engine.ask(consoleLine("run 60s"));
        QVERIFY(engine.now.view->step >= start);
        QCOMPARE(engine.now.beside->view->now, engine.now.view->now);
    }
    void aCanceledLineIsNotReportedAsDone() {
        Engine engine;
        engine.ask(OpenScript{1, lesson()});
        engine.ask(SeekToCaption{1});
        engine.ask(otherSeed());
        engine.ask(consoleLine("run 60s"), true);
        for (int i = 3 * engine.turns / 4; i > 0; --i)
            QVERIFY(!engine.host.handle(consoleLine("run 60s"), 5, QDeadlineTimer(0)));
        engine.host.cancelUpTo(5);
        engine.ask(consoleLine("run 60s"));
        QVERIFY(engine.now.notices.empty() && engine.now.view->now < sec(120));
    }
    void theAnswersOfALessonAreFoundInTurns() {
        Engine engine;
        engine.ask(OpenScript{1, quiz()}, true);
        QVERIFY(engine.turns > 3 && engine.now.notices.empty());
        engine.ask(SeekToCaption{1});
        QCOMPARE(engine.now.progress.asking.value().question->right, 1U);
    }
    void aCanceledSearchForAnswersContinuesOnStartingOver() {
        Engine engine;
        QVERIFY(!engine.host.handle(OpenScript{1, quiz()}, 1, QDeadlineTimer(0)));
        engine.host.cancelUpTo(1);
        engine.ask(OpenScript{1, quiz()});
        QCOMPARE(engine.now.notices.size(), 1U);
        engine.ask(StartOver{2}, true);
        engine.ask(SeekToCaption{1});
        QCOMPARE(engine.now.progress.asking.value().question->right, 1U);
    }
    void aDocumentIsJournaledOnlyOnceItIsWhole() {
        Document document;
        m_lecture->ask(FetchDocument{[&document](Document fetched) { document = std::move(fetched); }});
        Engine engine;
        std::set<std::string> journals;
        engine.ask(KeepJournal{[&journals](const std::string& text) { journals.insert(text); }});
        engine.ask(OpenDocument{1, std::get<Document>(parseDocument(formatDocument(document), "own.lab"))}, true);
        QVERIFY(engine.turns > 3 && engine.now.notices.empty());
        QCOMPARE(engine.place(), m_lecture->place());
        QCOMPARE(journals.size(), 1U);
    }
    void aShareCodeRepeatsNoAction() {
        const std::array shipped{ShippedScript{"lessons/own", {}, m_lecture->now.progress.branches.front().script}};
        SharedMoment moment;
        m_lecture->ask(FetchMoment{shipped, [&moment](SharedMoment fetched) { moment = std::move(fetched); }});
        QCOMPARE(moment.runs.at(0).deeds.size(), 2U);
        Engine engine;
        engine.ask(OpenMoment{1, moment}, true);
        QVERIFY(engine.turns > 3 && engine.now.notices.empty());
        QCOMPARE(engine.place(), m_lecture->place());
    }
    void cancelingEndsARequestBetweenItsTurns() {
        Engine engine;
        engine.ask(OpenScript{1, lesson()});
        QVERIFY(!engine.host.handle(SeekToCaption{3}, 2, QDeadlineTimer(0)));
        engine.host.cancelUpTo(2);
        engine.ask(SeekToCaption{3});
        QCOMPARE(engine.now.answered, 2U);
        QCOMPARE(engine.now.progress.beat, 1);
    }
};

QTEST_GUILESS_MAIN(TestTurns)
#include "tst_turns.moc"
