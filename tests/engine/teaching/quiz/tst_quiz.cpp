// SPDX-License-Identifier: GPL-3.0-or-later
// The lab asks about any moment. Known moments get their question here, and random_quiz.h judges random ones.
#include "tests/engine/teaching/quiz/quiz_judge.h"
#include "tests/engine/teaching/quiz/quiz_states.h"

#include <QtTest>

using namespace zab;
using namespace zab::tests;

class TestQuiz : public QObject {
    Q_OBJECT

private slots:
    void aKnownMomentGetsItsQuestion_data() {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<QString>("asked");
        const auto row = [](const char* name, const std::string& lines, const char* asked) {
            QTest::newRow(name) << QString::fromStdString(lines) << asked;
        };
        row("election", kThreeLogs + "start all\n", "S1 | S1 outranks S3: epoch 2 is higher than epoch 1");
        row("longest log", kThreeLogs + "start all\n", "\"S2\" believes \"The longest log wins.\"");
        row("kept", kServing + "fsync S3 1s\ncut S1\nC1 create /a\nrun 50ms\nheal S1\n",
            "The next leader commits it | The new leader S2 has 1.2");
        row("dropped", kServing + "cut S3\nC1 create /a\nrun 50ms\n", "It is permanently discarded | ");
        row("stale", kServing + "C2 connect S1\nC1 create /a \"10\"\nrun 1s\ncut S1\nC1 set /a \"20\"\nrun 50ms\n",
            "The value \"10\" | S1 serves reads from its own tree");
        row("nothing runs", "servers 15\n", "We start S1, S2, S3");
        row("a list of four", "servers 7\n", "We start S1, S2, S3, and S4");
        row("a list of six", "servers 11\n", "We start S1, S2, S3, S4, S5, and S6");
        row("alone", "servers 1\nstart S1\nrun 1s\n", "C1 connects to S1. C1 creates ephemeral znode /new and");
    }
    void aKnownMomentGetsItsQuestion() {
        QFETCH(QString, lines);
        QFETCH(QString, asked);
        const PlayedRun run = played(lines.toStdString());
        const QString all = textOfQuestion(run, std::get<std::vector<Statement>>(QuizMaker().ask(run, english)));
        QVERIFY2(all.contains(asked), qPrintable(all));
    }

    void askingAgainGivesAnotherKind() {
        const PlayedRun run = played(kServing);
        QuizMaker master;
        std::set<std::string> beginnings;
        for (int turn = 0; turn < 9; ++turn)
            beginnings.insert(std::get<std::vector<Statement>>(master.ask(run, english)).front().source.substr(0, 40));
        QCOMPARE(beginnings.size(), 9U);
        QVERIFY(std::holds_alternative<std::vector<Statement>>(master.ask(run, english)));
    }

    void whatTheVotesTellIsNotAsked() {
        QCOMPARE(quizOf(played(kThreeLogs + "start all\n"), QuizKind::Election, 1, english).outcome, Outcome::Asked);
        QCOMPARE(quizOf(played(kThreeLogs + "start all\nrun 50ms\n"), QuizKind::Election, 1, english).outcome,
                 Outcome::Unfit);
    }

    void whatAClientHasJustReadIsNotAsked() {
        const std::string behind =
            kServing + "C2 connect S1\nC1 create /a \"10\"\nrun 1s\ncut S1\nC1 set /a \"20\"\nrun 50ms\n";
        QCOMPARE(quizOf(played(behind), QuizKind::StaleRead, 1, english).outcome, Outcome::Asked);
        QCOMPARE(quizOf(played(behind + "C2 get /a\nrun 50ms\n"), QuizKind::StaleRead, 1, english).outcome,
                 Outcome::Unfit);
    }

    void whoWinsIsNotAskedWhileALogIsAboutToChange() {
        const std::string behind = kThreeLogs + "fsync S1 50ms\nfsync S2 50ms\nstart all\nrun until leader\n";
        QCOMPARE(quizOf(played(behind), QuizKind::LeaderCrash, 1, english).outcome, Outcome::Unfit);
        QCOMPARE(quizOf(played(behind + "run 2s\n"), QuizKind::LeaderCrash, 1, english).outcome, Outcome::Asked);
    }

    void whatChanceDecidesIsNotAsked() {
        std::set<Outcome> outcomes;
        for (int seed = 1; seed <= 6; ++seed)
            outcomes.insert(quizOf(played(kServing + "crash S1\nlink S2-S3 latency 1ms jitter 1s\n", seed),
                                   QuizKind::Write, 1, english)
                                .outcome);
        QVERIFY(outcomes.contains(Outcome::Chance) && !outcomes.contains(Outcome::Asked));
    }

    void aCallThatNeverReachedItsServerDoesNotWaitForTheLeader() {
        const std::string cut = "servers 3\nstart all\nrun 1s\nC1 at S2\nC1 connect S1\nrun 1s\ncut S1-S3\n";
        QVERIFY(textOfFirst(played(cut), QuizKind::Write).contains("S1 must forward every write"));
        QVERIFY(!textOfFirst(played(cut + "cut S1-S2\n"), QuizKind::Write).contains("S1 must forward every write"));
    }

    void whereNothingCanBeAskedASentenceSaysWhatToDo() {
        const auto answer = QuizMaker().ask(played(kServing + "freeze all\n"), english);
        QVERIFY(english(std::get<Phrase>(answer)).find("thaw") != std::string::npos);
    }

    void underLoadTheStepsAreBounded() {
        const PlayedRun run = played("servers 7\nstart all\nrun 1s\nC1 connect\nC1 load outstanding 20\nrun 200ms\n");
        for (std::size_t kind = 0; kind < static_cast<std::size_t>(QuizKind::Count_); ++kind) {
            const QuizAttempt attempt = quizOf(run, static_cast<QuizKind>(kind), 1, english);
            QVERIFY(attempt.steps <=
                    QuizAttempt::kMostSteps * (attempt.outcome == Outcome::Unfit ? 1 : 2 + Question::kOtherSeeds));
        }
        QVERIFY(std::holds_alternative<std::vector<Statement>>(QuizMaker().ask(run, english)));
        const PlayedRun crowd = played("servers 5\nstart all\nrun 1s\nC1-C200 connect\nrun 1s\n");
        QCOMPARE(quizOf(crowd, QuizKind::Crashes, 1, english).outcome, Outcome::Unfit);
        QCOMPARE(quizOf(crowd, QuizKind::Applied, 1, english).outcome, Outcome::Asked);
    }

    void theJudgeFindsWhatIsWrong() {
        const PlayedRun run = played(kThreeLogs + "start all\n");
        const QString lines =
            QString::fromStdString(formatStatements(quizOf(run, QuizKind::Election, 1, english).statements));
        const auto objection = [&](const char* from, const char* to) {
            return QuizJudge(run, scriptOf("servers 3\n" + QString(lines).replace(from, to).toStdString()).statements,
                             QuizKind::Election)
                .objection();
        };
        QCOMPARE(objection("", ""), "");
        QCOMPARE(objection("epoch 2", "epoch 3"), "the reason is not true");
        QCOMPARE(objection("holds leader S2", "holds leader"), "not exactly one option holds");
        QCOMPARE(objection("run until", "fsync S2 6ms\nrun until"), "the question does not tell of fsync S2 6ms");
    }

private:
    using Outcome = QuizAttempt::Outcome;
    const std::string kServing = "servers 3\nstart all\nrun until quiet\nC1 connect S3\nrun until quiet\n";
    const std::string kThreeLogs =
        "servers 3\ndisk S1 accepted 2 current 2 log 1.1-1.2 2.1\ndisk S2 accepted 1 current 1 log 1.1-1.5\ndisk S3 accepted 1 current 1 log 1.1\n";

    static PlayedRun played(const std::string& lines, int seed = 1) {
        PlayedRun run(scriptOf("seed " + std::to_string(seed) + "\n" + lines));
        if (!run.player.play()) qFatal("%s", english(run.player.problem()).c_str());
        return run;
    }

    /// Its lines, then "right option | reason".
    static QString textOfQuestion(PlayedRun run, const std::vector<Statement>& statements) {
        run.player.goOnWith(statements);
        const Question question = questionAt(run, 0);
        return QString::fromStdString(formatStatements(statements) + question.choices[question.right].text + " | " +
                                      question.reveal);
    }

    /// Of the first few variations.
    static QString textOfFirst(const PlayedRun& run, QuizKind kind) {
        std::string lines;
        for (std::uint64_t variation = 0; variation < 12; ++variation)
            lines += formatStatements(quizOf(run, kind, variation, english).statements);
        return QString::fromStdString(lines);
    }
};

QTEST_GUILESS_MAIN(TestQuiz)
#include "tst_quiz.moc"
