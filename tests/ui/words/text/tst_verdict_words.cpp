// SPDX-License-Identifier: GPL-3.0-or-later
// The last verdict of typical experiments, word for word. A * stands for any text.
#include "engine/simulator/lab/step_topics.h"
#include "tests/engine/script_of.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/text/verdict_words.h"

#include <QtTest>

using namespace zab;
using namespace zab::tests;

class TestVerdictWords : public QObject {
    Q_OBJECT

private slots:
    void lastVerdict_data() {
        QTest::addColumn<QString>("actions");
        QTest::addColumn<QString>("words");
        const auto row = [](const char* actions, const char* words) { QTest::newRow(actions) << actions << words; };
        row("crash S1", "C1 kept its session and is connected to S3. S1 is down.");
        row("freeze S3",
            "S2 took over from S3, winning a tie with S1 by its larger id. /a is still there, because S2 had that committed write when it won.");
        row("freeze S3;run 2s;thaw S3",
            "S3 was back with its quorum before a timeout ran out, so it remains the leader.");
        row("crash S3;run 5s;start S3",
            "S3, the old leader, now follows S2. S2 remains the leader, because a server that joins does not replace a leader with a quorum.");
        row("crash S1;crash S2",
            "No leader can be elected: only 1 voter is working, and a quorum needs 2. S1 and S2 are down.");
        row("C1 delete /a;run 5ms;crash S3 drop-queued",
            "Write 1.3 was lost, because S2 won the election without it. *");
        row("C1 create /a;run 5ms;crash S3",
            "C1 got no reply, but its write had failed anyway (NODEEXISTS). S2 took over from S3, winning a tie with S1 by its larger id.");
        row("C1 delete /a;run 5ms;crash S3 keep drop-queued;crash S2", "Write 1.3 is undecided: *");
        row("crash S2;C1 delete /a;run 1s;crash S1;crash S3;wipe S1;start S1 S2",
            "/a is back, although it had been deleted. Write 1.3 was lost, even though it had been committed, because a disk lost what it had acknowledged.");
        row("fsync all lies;C1 delete /a;run 1s;crash S1;crash S2;crash S3;start all",
            "/a is back, although it had been deleted. Write 1.3 was lost, even though it had been committed, because a disk lost what it had acknowledged.");
        row("C1 create /w1 ephemeral;run 1s;C1 crash",
            "C1's session expired, so /w1 was deleted. The leader, S3, heard nothing from C1 for the session timeout of 10 s, so it expired the session.");
        row("C1 create /w1 ephemeral;run 1s;partition S1 C1 | S2 S3",
            "C1's session expired, so /w1 was deleted. S1 cannot reach S3, so it serves no clients.");
        row("freeze C1;run 2s;thaw C1", "C1 kept its session and is connected to S1.");
        row("C1 connect S2", "C1 kept its session and is connected to S2.");
        row("C1 set /a \"x\" version 7", "C1 got BADVERSION, because /a did not have the expected version.");
        row("C1 set /a \"%1<b>\"",
            "C1 wrote “%1<b>” to /a through S1. Write 1.3 was committed with ACKs from a quorum: S1 and S3.");
        row("C1 children / watch;run 1s;C1 set /a \"x\"", "* C1's child watch on / did not fire: *");
        row("C1 get /a watch;run 1s;C1 create /a/b", "* C1's data watch on /a did not fire: *");
        row("C1 children / watch;C1 get /a watch;run 1s;C1 delete /a",
            "* C1's watches fired: NodeDeleted and NodeChildrenChanged.");
        row("crash S2;wipe S2;start S2", "S2 joined S3 without any write to build on, and got a full snapshot.");
        row("fsync S2 1s",
            "Commits will be no slower, because the leader waits only for the fastest quorum. An fsync on S2 now takes 1 s, and the fastest quorum of disks needs 5 ms.");
        row("fill S2;C1 delete /a;run 13s",
            "S2's disk was full, so it stopped logging and acknowledging writes. C1 deleted /a through S1.");
        row("C1 provide /s \"a:80\";C2 connect S2;run 1s;C2 lookup /s",
            "C2 gets a correct list from ZooKeeper. C2 found a working instance through ZooKeeper.");
    }
    void lastVerdict() {
        QFETCH(QString, actions);
        QFETCH(QString, words);
        OwnPlayer run(scriptOf("servers 3\nstart all\nrun 1s\nC1 connect S1\nC1 create /a\nrun 1s\n" +
                               actions.replace(';', '\n').toStdString() + "\n"));
        QVERIFY(run.play());
        while (run.own.awaitsVerdict()) QVERIFY(run.own.stepInput(sec(200)));
        const QString text = verdictText(*run.own.trace().lastVerdict(run.own.trace().size()), MyIds());
        const QString pattern = QRegularExpression::escape(words).replace("\\*", ".*");
        QVERIFY2(text.contains(QRegularExpression(QRegularExpression::anchoredPattern(pattern))), qPrintable(text));
    }

    void aStepSaysWhichSessionHasEnded() {
        for (const auto& [then, words] :
             {std::pair("", "C1's session ended"), std::pair("C1 connect\n", "C1's old session ended")}) {
            OwnPlayer run(scriptOf(std::string("servers 3\nstart all\nrun 1s\nC1 connect\nrun 1s\nC1 crash\n") + then +
                                   "run 15s\n"));
            QVERIFY(run.play());
            const Event* end = run.own.trace().newest({{EventKind::SessionClosed}});
            QVERIFY(end);
            const QString text = Narrator(run.own.trace()).stepSentence({StepTopic::SessionEnd, end->id, {end->actor}});
            QVERIFY2(text.startsWith(words), qPrintable(text));
        }
    }

    void aCountdownRoundsUp() {
        const Countdown countdown{Countdown::Kind::GivesUpOnLeader, ServerId{1}, ServerId{5}, {}, sec(10)};
        QCOMPARE(countdownText(countdown, sec(4), MyIds()), "gives up on S5 in 6 s");
        QCOMPARE(countdownText(countdown, msec(4900), MyIds()), "gives up on S5 in 6 s");
        QCOMPARE(countdownText(countdown, msec(9999), MyIds()), "gives up on S5 in 0.1 s");
    }
};

QTEST_GUILESS_MAIN(TestVerdictWords)
#include "tst_verdict_words.moc"
