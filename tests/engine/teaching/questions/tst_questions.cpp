// SPDX-License-Identifier: GPL-3.0-or-later
// The run answers its own questions: conditions, options, other branches, and the run in which a wrong option is right.
#include "engine/script/player/expectation.h"
#include "engine/teaching/questions/trial.h"
#include "tests/engine/script_of.h"

#include <QtTest>

using namespace zab;
using zab::tests::scriptOf;

class TestQuestions : public QObject {
    Q_OBJECT

private slots:
    void aWriteIsLoggedThenOnDiskThenAcknowledged() {
        QCOMPARE(
            problemOf(kServing +
                      "fsync S1 S2 1s\nC1 create /a\nrun 100ms\n"
                      "expect S1 S2 S3 logged 1.2 and S3 fsynced 1.2 and S1 S2 not fsynced 1.2 and S1 not logged 1.3\n"
                      "expect acks 1.2 1 and C1 no reply\n"
                      "run until acks 1.2 2 and C1 reply OK\nexpect C1 reply OK after 1s within 1100ms\n"),
            "");
    }

    void whatDoesNotHoldSaysWhatDoes_data() {
        QTest::addColumn<QString>("condition");
        QTest::addColumn<QString>("seen");
        QTest::newRow("log") << "S1 logged 1.9"
                             << "S1 has not logged 1.9";
        QTest::newRow("disk") << "S1 not fsynced 1.2"
                              << "S1 has 1.2 on disk";
        QTest::newRow("acks") << "acks 1.2 3"
                              << "ACKs for 1.2: 2 so far";
        QTest::newRow("waits") << "C1 no reply"
                               << "C1 is not waiting";
        QTest::newRow("quick") << "C1 reply OK within 1ms"
                               << "the last reply took";
        QTest::newRow("slow") << "C1 reply OK after 1s"
                              << "the last reply took";
        QTest::newRow("second") << "leader S3 and leader S1"
                                << "S3 leads";
    }
    void whatDoesNotHoldSaysWhatDoes() {
        QFETCH(QString, condition);
        QFETCH(QString, seen);
        const QString problem =
            problemOf(kServing + "C1 create /a\nrun until quiet\nexpect " + condition.toStdString());
        QVERIFY2(problem.contains(seen), qPrintable(problem));
    }

    void callbacksAreCountedFromWhereARunBegins() {
        const std::string twice =
            "C1 set /a \"1\"\nC1 set /a \"2\"\nrun until C1 callback NodeDataChanged /a times 2\n";
        const std::string watched =
            kServing + "C1 create /a\nC1 watch /a persistent\nrun until quiet\n" + twice + twice;
        QCOMPARE(problemOf(watched + "expect C1 callback NodeDataChanged /a times 4"), "");
        QVERIFY(problemOf(watched + "expect C1 callback NodeDataChanged /a times 3").contains("4 so far"));
    }

    void theRunSaysWhichOptionIsRight() {
        for (const auto& [crashed, right] : {std::pair("S3", 1U), std::pair("S1", 2U), std::pair("S2 S3", 0U)}) {
            const Question q = questionOf(
                kServing +
                "ask \"Who?\"\noption \"Nobody\" holds otherwise\noption \"S2\" holds leader S2\noption \"S3\" holds leader S3\ncrash " +
                crashed + "\nrun 20s\nreveal \"So.\"");
            QVERIFY2(q.problem.empty() && q.right == right, crashed);
        }
    }

    void whatHappenedBeforeTheQuestionDoesNotCount() {
        const Question q = questionOf(
            kServing +
            "ask \"Again?\"\noption \"Yes\" holds rule RoundBegins\noption \"No\" holds no rule RoundBegins\nrun 1s\nreveal \"No.\"");
        QCOMPARE(q.right, 1U);
    }

    void aBrokenQuestionSaysWhy_data() {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<QString>("why");
        QTest::newRow("none") << "option \"a\" holds leader S1\noption \"b\" holds leader S2\n"
                              << "no option is correct when the answer is revealed: \"a\": S3 leads";
        QTest::newRow("two") << "option \"a\" holds leader\noption \"b\" holds leader S3\n"
                             << "are both correct";
        QTest::newRow("belief") << "option \"a\" believes \"x\" holds leader S3\noption \"b\" holds otherwise\n"
                                << "misconception";
        QTest::newRow("chance")
            << "option \"a\" holds C1 reply OK within 15ms\noption \"b\" holds otherwise\nfsync all 1ms jitter 20ms\nC1 create /a\nrun 1s\n"
            << "depends on chance";
        QTest::newRow("fails") << "option \"a\" holds leader S3\noption \"b\" holds otherwise\nexpect leader S1\n"
                               << "does not hold";
        QTest::newRow("far") << "option \"a\" holds leader S3\noption \"b\" holds otherwise\nrun 24h\n"
                             << "steps after the question";
    }
    void aBrokenQuestionSaysWhy() {
        QFETCH(QString, lines);
        QFETCH(QString, why);
        const QString problem = QString::fromStdString(
            english(questionOf(kServing + "ask \"?\"\n" + lines.toStdString() + "reveal \".\"").problem));
        QVERIFY2(problem.contains(":6:1: ") && problem.contains(why), qPrintable(problem));
    }

    void aLineOutOfPlaceIsRefused_data() {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<int>("line");
        const QString ask = "ask \"?\"\n", two = "option \"a\" holds leader\noption \"b\" holds otherwise\n";
        QTest::newRow("no question") << two << 2;
        QTest::newRow("no reveal") << ask + two << 2;
        QTest::newRow("another question") << ask + two + ask << 2;
        QTest::newRow("reveal alone") << "reveal \".\"" << 2;
        QTest::newRow("one option") << ask + "option \"a\" holds leader\nreveal \".\"" << 2;
        QTest::newRow("twice") << ask + two + "option \"c\" holds otherwise" << 5;
        QTest::newRow("late") << ask + "start all\n" + two << 4;
        QTest::newRow("try first") << ask + "try crash S1" << 3;
        QTest::newRow("try a text") << ask + two + "try say \"x\"" << 5;
        QTest::newRow("try a stranger") << ask + two + "try crash S9" << 5;
        QTest::newRow("because alone") << "because leader" << 2;
    }
    void aLineOutOfPlaceIsRefused() {
        QFETCH(QString, lines);
        QFETCH(int, line);
        const auto parsed = parseScript("servers 3\n" + lines.toStdString(), "t");
        QVERIFY(std::holds_alternative<ScriptError>(parsed));
        QCOMPARE(std::get<ScriptError>(parsed).line, line);
    }

    void theDecidingThingIsNamedByBecauseOrByTheRightOption() {
        const Question plain = questionOf(kCrash), explained = questionOf(kCrash + "because S1 S2 logged 1.1");
        QVERIFY((plain.evidence.spots == std::vector<Evidence::Spot>{{ServerId{2}}}));
        QVERIFY((explained.evidence.spots ==
                 std::vector<Evidence::Spot>{{ServerId{1}, Zxid::make(1, 1)}, {ServerId{2}, Zxid::make(1, 1)}}));
        PlayedRun run(scriptOf(kCrash));
        run.player.seek(plain.revealedStep);
        QCOMPARE(run.player.saysDone(), 2);
        QCOMPARE(run.lab.trace().at(plain.evidence.event).kind, EventKind::LeaderEstablished);
    }

    void aSavedRunAsksTheSameWhereverItWasSaved() {
        const Question first = questionOf(kCrash + "because S1 logged 1.1");
        for (const std::int64_t step :
             {std::int64_t{3}, first.askedStep, first.askedStep + 5, first.revealedStep + 1}) {
            PlayedRun run(scriptOf(kCrash + "because S1 logged 1.1\nrun 1s"));
            run.player.seek(step);
            const Question again = questionOf(run.player.document());
            QVERIFY2(again.problem.empty(), english(again.problem).c_str());
            QVERIFY(again.choices == first.choices && again.right == first.right && again.evidence == first.evidence &&
                    again.revealedStep == first.revealedStep);
        }
    }

    void aWrongOptionIsRightInAnotherRun() {
        PlayedRun run(scriptOf(kCrash));
        const Question q = questionsAhead(run).at(0);
        run.player.seek(q.revealedStep);
        const auto holdsAtTheEnd = [&](std::size_t option, const Condition& condition) {
            const auto made = trialOf(run, q, option, english);
            if (const auto* why = std::get_if<Phrase>(&made)) return qWarning("%s", english(*why).c_str()), false;
            PlayedRun tried(std::get<Script>(made));
            return tried.player.play() && tried.player.says() == 2 && script::check(condition, tried.lab).empty();
        };
        QVERIFY(holdsAtTheEnd(1, that::Leads{ServerId{1}}));  // by its lines
        QVERIFY(holdsAtTheEnd(2, that::NobodyLeads{}));       // by a change that the lab has found
        QVERIFY(english(std::get<Phrase>(trialOf(run, q, 3, english))).find("is still wrong") != std::string::npos);
    }

    void theLabMakesNoOptionRightByLettingTheQuestionsOwnCallsFail() {
        PlayedRun run(scriptOf(
            kServing +
            "ask \"C1 creates /a and freezes. Is it there?\"\noption \"Yes\" holds znode /a on S3\noption \"No\" believes \"x\" holds otherwise\n"
            "C1 create /a\nrun until C1 reply OK\nfreeze C1\nrun 1s\nreveal \"Yes.\"\n"));
        const Question q = questionsAhead(run).at(0);
        run.player.seek(q.revealedStep);
        QVERIFY(std::holds_alternative<Phrase>(trialOf(run, q, 1, english)));
    }

    void theLabCallsNoMomentLeaderlessAtWhichAServerIsLeading() {
        PlayedRun run(scriptOf(
            "servers 5\nstart all\nrun until leader\nrun until quiet\nask \"S5 crashes. Who leads?\"\noption \"S4\" holds leader S4\n"
            "option \"Nobody\" believes \"x\" holds no leader\ncrash S5\nrun until leader\nreveal \"S4.\"\n"));
        const Question q = questionsAhead(run).at(0);
        run.player.seek(q.revealedStep);
        const auto made = trialOf(run, q, 1, english);
        const auto* why = std::get_if<Phrase>(&made);
        QVERIFY2(why, why ? ""
                          : textOf(*std::ranges::find_if(std::get<Script>(made).statements, textOf))
                                ->text.c_str());  // a slow disk or a lost order only delays the leader
    }

    void aRunGoesOnWithAQuestionThatNoFileHas() {
        PlayedRun run(scriptOf(kServing + "say \"Here.\"\ncrash S1\nsay \"Never.\""));
        run.player.nextBeat();
        run.player.goOnWith(scriptOf("servers 3\n" + kCrash.substr(kServing.size())).statements);
        QCOMPARE(questionsAhead(run).at(0).right, 0U);
        QVERIFY(run.player.play() && run.player.says() == 3);
        QCOMPARE(questionOf(run.player.document()).right, 0U);
    }

private:
    inline static const std::string kServing =
        "servers 3\nstart all\nrun until quiet\nC1 connect S3\nrun until quiet\n";
    inline static const std::string kCrash =
        kServing +
        "ask \"Who?\"\noption \"S2\" holds leader S2\n"
        "option \"S1\" believes \"x\" holds leader S1\ntry crash S2\ntry C1 create /a\ntry run 50ms\ntry start S2\n"
        "option \"Nobody\" believes \"y\" holds no leader\n"
        "option \"S3\" believes \"z\" holds leader S3\ntry run 1s\n"
        "crash S3\nrun 15s\nreveal \"S2.\"\n";

    static QString problemOf(const std::string& text) {
        PlayedRun run(scriptOf(text));
        run.player.play();
        return QString::fromStdString(english(run.player.problem()));
    }
    static Question questionOf(const std::string& text) { return questionsAhead(PlayedRun(scriptOf(text))).at(0); }
};

QTEST_GUILESS_MAIN(TestQuestions)
#include "tst_questions.moc"
