// SPDX-License-Identifier: GPL-3.0-or-later
// Challenges without a window: their lines, their goals, and what documents, share codes and zab check make of them.
#include "engine/core/base/prng.h"
#include "engine/script/player/played_run.h"
#include "engine/teaching/lesson_check/challenge_check.h"
#include "tests/app/zab_process.h"
#include "tests/engine/script_of.h"
#include "tests/sample.h"
#include "ui/bridge/replay.h"
#include "ui/bridge/share_code.h"
#include "ui/features/course/challenges.h"

#include <QtTest>

using namespace zab;
using namespace zab::tests;

namespace {

constexpr const char* kRunning = "title \"Own\";servers 3;start all;run until quiet;";
constexpr const char* kWithPrice =
    "C1 connect S3;C2 connect S1;run until quiet;C1 create /price \"10\";run until quiet;";

std::string linesOf(QString text) { return text.replace(';', '\n').append('\n').toStdString(); }

Script own(const QString& lines) { return scriptOf(linesOf(kRunning + lines)); }

Script shipped(const char* name) {
    return *std::ranges::find_if(courseChallenges(), [name](const CourseChallenge& c) {
                return c.path.contains(name);
            })->script;
}

class Student : public Replay {
public:
    explicit Student(const Script& script) { ask(OpenScript{1, script}); }
    explicit Student(const QString& code) { ask(OpenMoment{1, std::get<SharedMoment>(readMoment(code)), true}); }
    explicit Student(const Document& document) { ask(OpenDocument{1, document}); }

    Student& does(const QString& lines) {
        for (const QString& line : lines.split(';')) {
            const auto parsed = parseTyped(line.toStdString(), now().progress.branch.script->scenario);
            for (const Statement& statement : std::get<std::vector<Statement>>(parsed))
                ask(RunStatement{statement, {}, true});
        }
        return *this;
    }
    Student& solves() {
        const std::vector<Statement> solution = attempt().challenge->solution;
        for (const Statement& statement : solution) ask(RunStatement{statement, {}, true});
        return does("run 40s");
    }
    const Attempt& attempt() const { return now().progress.attempt.value(); }
    bool hasWon() const { return attempt().win != nullptr; }
    bool wasRefused() const { return std::ranges::count(now().notices, Notice::Kind::Refused, &Notice::kind) > 0; }
    QString code() {
        QString text;
        ask(FetchMoment{shippedScripts(), [&](const SharedMoment& moment) { text = momentText(moment); }});
        return text;
    }
    Document saved() {
        std::string text;
        ask(FetchDocument{[&](const Document& document) { text = formatDocument(document); }});
        return std::get<Document>(parseDocument(text, "saved.lab"));
    }
};

QString problemOfCode(const QString& code, const Script& challenge) {
    const ToldRun run = std::get<SharedMoment>(readMoment(code)).runs.front();
    return QString::fromStdString(english(checkSolution(run, {&challenge, 1}).problem));
}

}  // namespace

class TestChallenges : public QObject {
    Q_OBJECT

private slots:
    void aMistakeIsToldWithItsLine_data() {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<QString>("problem");
        const QString goal = "goal \"g\" holds leader S2;allow crash;";
        QTest::newRow("no goal") << "allow crash"
                                 << ":5:1: this line must come after a 'goal' line";
        QTest::newRow("no allow") << "goal \"g\" holds leader S2"
                                  << ":5:1: a challenge needs a line";
        QTest::newRow("unknown action") << goal + "allow kick" << ":7:7: expected crash, start";
        QTest::newRow("late command") << goal + "crash S3" << ":7:1: the setup ends";
        QTest::newRow("two goals") << goal + goal << ":7:1: there is already a 'goal' line";
        QTest::newRow("caption") << "say \"s\";" + goal << ":5:1: a challenge cannot have captions";
        QTest::newRow("absence") << "goal \"g\" holds no violation"
                                 << ":5:16: a goal cannot be";
        QTest::newRow("nested") << goal + "solution solution crash S3" << ":7:10: 'solution' must be";
        QTest::newRow("no solution") << goal << ":5:1: there is no 'solution' line";
        QTest::newRow("wrong solution") << goal + "solution crash S1"
                                        << ":7:1: the solution does not reach the goal: S3 leads";
        QTest::newRow("forbidden") << goal + "solution freeze S3" << ":7:1: This challenge does not allow that";
        QTest::newRow("too long") << goal + "moves 1;solution crash S1 S3" << ":8:1: That is over the limit";
        QTest::newRow("wins by waiting") << "cut S3;" + goal + "solution crash S3"
                                         << ":6:1: the goal is reached without";
        QTest::newRow("won from the start") << "crash all;run 1s;goal \"g\" holds no leader;allow start"
                                            << ":7:1: the goal is reached without";
        QTest::newRow("possible") << goal + "impossible \"i\" rule vote-order;solution crash S3"
                                  << ":7:1: the solution reaches the goal even";
    }
    void aMistakeIsToldWithItsLine() {
        QFETCH(QString, lines);
        QFETCH(QString, problem);
        const auto parsed = parseScript(linesOf(kRunning + lines), "own.lab");
        const auto* script = std::get_if<Script>(&parsed);
        const std::vector<ScriptError> found =
            script ? checkChallenge(*script) : std::vector{std::get<ScriptError>(parsed)};
        QCOMPARE(std::ssize(found), 1);
        QVERIFY2(QString::fromStdString(found.front().text()).contains(problem), found.front().text().c_str());
    }

    void anAnomalyIsNotConfusedWithItsNeighbor_data() {
        QTest::addColumn<QString>("moves");
        QTest::addColumn<QString>("anomalies");
        const QString write = "C1 set /price \"20\";run 100ms;", read = "C2 get /price;run 100ms;",
                      watch = "C2 get /price watch;run 100ms;";
        QTest::newRow("healthy") << watch + write + read + "crash S3;" << "";
        QTest::newRow("read during the write") << "C1 set /price \"20\";" + read << "";
        QTest::newRow("behind") << read + "cut S1;" + write + read << "stale-read";
        QTest::newRow("behind on another znode") << "cut S1;C1 create /other;run 100ms;" + read << "";
        QTest::newRow("two writes") << watch + write + write + read << "missed-value";
        QTest::newRow("two writes, no watch") << read + write + write + read << "";
        QTest::newRow("its own write") << watch + "C2 set /price \"30\";run 100ms;" + write + read << "";
        QTest::newRow("lost reply") << "on C1 setData lose reply;" + write << "unacknowledged-write";
        QTest::newRow("lost request") << "on C1 setData lose request;" + write << "";
        QTest::newRow("lost error") << "on C1 create lose reply;C1 create /price;"
                                    << "";
        QTest::newRow("inherited") << "link S3 latency 80ms;" + write + "crash S3;" << "unacknowledged-write";
        QTest::newRow("on one disk") << "cut S3;" + write << "lost-write";
        QTest::newRow("on no disk") << "fsync S3 1s;cut S3;" + write + "crash S3;" << "";
        QTest::newRow("wiped") << "crash S2;" + write + "crash S1 S3;wipe S1;start S1 S2;"
                               << "lost-write lost-acknowledged-write";
        QTest::newRow("wiped after the next leader had it")
            << "crash S1;" + write + "crash S3;start S3;run 20s;crash S2 S3;wipe S2;start S1 S2;"
            << "lost-write lost-acknowledged-write";
    }
    void anAnomalyIsNotConfusedWithItsNeighbor() {
        QFETCH(QString, moves);
        QFETCH(QString, anomalies);
        for (const char* check : {"run 30s;expect %1", "run until %1 within 30s"}) {
            QStringList found;
            for (const char* word : {"stale-read", "backward-read", "missed-value", "unacknowledged-write",
                                     "lost-write", "lost-acknowledged-write"}) {
                const QString upToLastMove = moves.endsWith("100ms;") ? moves.chopped(10) : moves;
                if (PlayedRun(own(kWithPrice + upToLastMove + QString(check).arg(word))).player.play()) found << word;
            }
            QCOMPARE(found.join(' '), anomalies);
        }
    }

    void aGoalMustLastWithoutABreak() {
        Student student(own("goal \"g\" holds down S1 for 10s;allow crash start"));
        QVERIFY(!student.does("crash S1;run 8s;start S1;crash S1;run 8s").hasWon());
        QVERIFY(student.does("run 4s").hasWon());
    }

    void theSetupNeitherWinsNorTakesMoves() {
        Student student(own(QString(kWithPrice) + "goal \"g\" holds sync S1 DIFF;allow crash start;moves 2"));
        QVERIFY(!student.does("run 5s").hasWon());
        student.ask(SeekTo{10});
        QVERIFY(student.does("crash S1").wasRefused());
        student.ask(StartOver{2});
        QVERIFY(student.does("freeze S1").wasRefused());
        QVERIFY(student.does("crash S1;start S1;crash S2").wasRefused());
        QVERIFY(student.does("run 5s").hasWon());
        QCOMPARE(student.attempt().moves, 2);
    }

    void goingBackTakesTheWinBack() {
        Student student(shipped("new-leader"));
        const std::int64_t step = student.does("crash S3;run 600s").attempt().win->step;
        QVERIFY(!student.ask(SeekTo{step - 1}).progress.attempt->win);
        QVERIFY(student.ask(SeekTo{step + 1500}).progress.attempt->win);
        student.ask(UndoAction{2});
        QVERIFY(!student.does("run 60s").hasWon());
        QCOMPARE(student.attempt().moves, 0);
    }

    void aWinIsExplainedSavedAndShared_data() {
        QTest::addColumn<int>("number");
        QTest::addColumn<bool>("isCopy");
        for (const CourseChallenge& each : courseChallenges())
            for (const bool isCopy : {false, true})
                QTest::addRow("%d%s", each.number, isCopy ? " copied" : "") << each.number << isCopy;
    }
    void aWinIsExplainedSavedAndShared() {
        QFETCH(int, number);
        QFETCH(bool, isCopy);
        Script script = *courseChallenges().at(number - 1).script;
        if (isCopy) script.title = "A lecturer's copy";
        Student student(withRuleDisabled(script).value_or(script));
        QVERIFY(problemOfCode(student.code(), script).startsWith("the goal is not reached"));
        QVERIFY(Student(student.code()).solves().hasWon());
        QVERIFY(student.solves().hasWon());
        const Win win = *student.attempt().win;
        QVERIFY(!win.answers.empty());
        QVERIFY(isCopy || student.code().size() < 200);
        Student reopened(student.saved()), pasted(student.code());
        for (Student* again : {&student, &reopened, &pasted}) {
            QVERIFY(again->hasWon());
            QVERIFY(again->attempt().win->step == win.step && again->attempt().win->answers == win.answers);
            QCOMPARE(problemOfCode(again->code(), script), "");
            QCOMPARE(courseChallengeOf(*again->now().progress.branch.script) == nullptr, isCopy);
            again->ask(StartOver{2});
            Student fresh(again->saved());
            QVERIFY(!fresh.does("run 40s").hasWon());
            fresh.ask(StartOver{2});
            QCOMPARE(problemOfCode(fresh.solves().code(), script), "");
        }
    }

    void editingTheChallengeDoesNotHelp() {
        const QString goal = "goal \"g\" holds leader S2;allow crash";
        const auto problemOf = [&](const QString& edited, const char* moves) {
            Student cheat(own(edited));
            return cheat.does(moves).hasWon() ? problemOfCode(cheat.code(), own(goal)) : "it does not even win its own";
        };
        QCOMPARE(problemOf(goal, "crash S3;run 2s"), "");
        QCOMPARE(problemOf("goal \"g\" holds down S1;allow crash", "crash S1"), "the goal is not reached: S3 leads");
        QVERIFY(problemOf(goal + " freeze", "freeze S3;run 20s").contains("does not allow"));
        QVERIFY(problemOf("freeze S3;" + goal, "run 20s").contains("does not allow"));
        Script other = own(goal);
        other.scenario.seed = 2;
        QVERIFY(problemOfCode(Student(other).does("crash S3;run 2s").code(), own(goal)).contains("setup differs"));
    }

    // A sample, and no proof. Without the rule, the same moves must win sometimes, or the sample would show nothing.
    void randomMovesDoNotWinTheImpossible() {
        const QString write = "C1 set /price \"x\";run 30ms";
        const QStringList common{write, write, "cut S%1", "heal all", "run 20ms"};
        for (const auto& [name, more] :
             {std::pair("acknowledged-write", QStringList{"crash S%1", "start S%1", "crash all;start all;run 3s",
                                                          "fsync S%1 500ms", "run 12s"}),
              std::pair("back-in-time",
                        QStringList{"run 5s", "C1 get /price;run 20ms;C1 connect S%1;C1 get /price;run 3s"})}) {
            const Script script = shipped(name);
            const QStringList moves = common + more;
            int winsWithoutRule = 0;
            for (const std::uint64_t seed : tests::seedsToTry(40, 5000)) {
                Prng random(seed);
                QStringList lines;
                while (lines.size() < 25)
                    lines << QString(moves[random.below(moves.size())])
                                 .replace("%1", QString::number(1 + random.below(3)));
                QVERIFY2(!Student(script).does(lines.join(';')).hasWon(), qPrintable(lines.join(';')));
                winsWithoutRule += Student(withRuleDisabled(script).value()).does(lines.join(';')).hasWon() ? 1 : 0;
            }
            QVERIFY2(winsWithoutRule > 0, name);
        }
    }

    void everyLineOfAClassListGetsARow() {
        const QString won = Student(shipped("new-leader")).solves().code(),
                      lost = Student(shipped("new-leader")).does("crash S1").code();
        const QString foreign = Student(own("goal \"g\" holds down S1;allow crash")).does("crash S1").code();
        const QTemporaryDir folder;
        const auto check = [&](const QString& list) {
            return callZab({"check", "--codes", fileWith(folder, list.toUtf8(), "codes.csv")});
        };
        const Called called =
            check(QString("\ufeff甲,\"%1\",%2\r\n\r\nB,\r\nC %3\r\n%4;D").arg(won, lost, won.chopped(2), foreign));
        QStringList rows;
        for (const QString& row : called.out.trimmed().split('\n')) rows << row.section('\t', 0, 2).simplified();
        QCOMPARE(rows, QStringList({"1 甲 won", "1 甲 not won", "3 B not checked", "4 C not checked", "5 D not checked",
                                    "Won: 1 of 4."}));
        QCOMPARE(called.code, 1);
        QCOMPARE(check("# name, code\nA: " + won).code, 0);
        QCOMPARE(check("").code, 2);
    }

    void aListOfCodesIsReadAsSpreadsheetsSaveIt_data() {
        QTest::addColumn<QByteArray>("list");
        QTest::addColumn<QString>("rows");
        QTest::newRow("UTF-8 of two bytes") << QByteArray("Größer Пётр,@\n") << "1 Größer Пётр won|Won: 1 of 1.";
        QTest::newRow("a form") << QByteArray("Timestamp,Your name,Your codes\n2026/10/01 10:00,Bo,@\n")
                                << "2 Bo won|Won: 1 of 1.";
        QTest::newRow("only one header") << QByteArray("Name,Code\nAda,Code\nBo,@\n")
                                         << "2 Ada Code not checked|3 Bo won|Won: 1 of 2.";
        QTest::newRow("a role is no header")
            << QByteArray("Cy,student,\nBo,student,@\n") << "1 Cy student not checked|2 Bo student won|Won: 1 of 2.";
        QTest::newRow("a role and a remark are no header")
            << QByteArray("Cy,student,no code\nBo,student,@\n")
            << "1 Cy student no code not checked|2 Bo student won|Won: 1 of 2.";
        QTest::newRow("a numbered student is no header")
            << QByteArray("Student 1,no code\nBo,@\n") << "1 Student 1 no code not checked|2 Bo won|Won: 1 of 2.";
        QTest::newRow("an unknown first heading")
            << QByteArray("Section,Name,Code\nA,Bo,@\n") << "2 A Bo won|Won: 1 of 1.";
        QTest::newRow("a numbered header") << QByteArray("No.,Name,Code\n1,Bo,@\n") << "2 1 Bo won|Won: 1 of 1.";
        QTest::newRow("a Markdown fence") << QByteArray("```csv\nBo,@\n```\n") << "2 Bo won|Won: 1 of 1.";
        QTest::newRow("a lone heading") << QByteArray("Code\nBo,@\n") << "2 Bo won|Won: 1 of 1.";
        QTest::newRow("a header of one column") << QByteArray("Code\n@\n") << "2 won|Won: 1 of 1.";
        QTest::newRow("a cell of two lines")
            << QByteArray("Ada,\"Here:\n@\"\nBo \"B,@\n") << "1 Ada won|3 Bo B won|Won: 2 of 2.";
        QTest::newRow("a title and a header") << QByteArray("Week 3,\nName,Code\nAda,@\n") << "3 Ada won|Won: 1 of 1.";
        QTest::newRow("no header") << QByteArray("Ada,\nBo,@\n") << "1 Ada not checked|2 Bo won|Won: 1 of 2.";
        QTest::newRow("one win twice") << QByteArray("Ada,@ @\n") << "1 Ada won|1 Ada won|Won: 1 of 1.";
        QTest::newRow("formulas") << QByteArray("=1+1,@\n007,@\n") << "1 '=1+1 won|2 '007 won|Won: 2 of 2.";
    }
    void aListOfCodesIsReadAsSpreadsheetsSaveIt() {
        QFETCH(QByteArray, list);
        QFETCH(QString, rows);
        const QTemporaryDir folder;
        list.replace("@", Student(shipped("new-leader")).solves().code().toUtf8());
        QStringList printed;
        for (const QString& row :
             callZab({"check", "--codes", fileWith(folder, list, "codes.csv")}).out.trimmed().split('\n'))
            printed << row.section('\t', 0, 2).simplified();
        QCOMPARE(printed.join('|'), rows);
    }

    void checkingStopsAtTheLimitOfSteps() {
        const QTemporaryDir folder;
        const auto check = [&folder](const QString& lines) {
            return callZab({"check", "--one-language",
                            fileWith(folder, QByteArray::fromStdString(linesOf(kRunning + lines)), "long.lab")})
                .out;
        };
        QVERIFY(check("C1 connect;run 1s;C1 load outstanding 10 bytes 100 total 0;run 10h;"
                      "goal \"g\" holds no quorum;allow crash;solution crash S1 S2")
                    .contains("1000000"));
        QVERIFY(check("traffic on;goal \"g\" holds no quorum;allow crash;solution run 10h;solution crash S1 S2")
                    .contains("2000000"));
    }
};

QTEST_GUILESS_MAIN(TestChallenges)
#include "tst_challenges.moc"
