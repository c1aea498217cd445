// SPDX-License-Identifier: GPL-3.0-or-later
// A run and its script are one value, and what has left memory still counts.
#include "engine/script/player/played_run.h"
#include "tests/engine/script_of.h"

#include <QtTest>

using namespace zab;
using zab::tests::scriptOf;

class TestPlayedRun : public QObject {
    Q_OBJECT

private slots:
    void aCopyGoesOnByItself() {
        PlayedRun run(scriptOf("servers 3\nstart all\nrun until leader\nrun 1s\ncrash S3\nrun until leader S2\n"));
        run.player.seek(10);
        PlayedRun copy = run;
        QVERIFY(copy.player.play());
        QCOMPARE(run.lab.step(), 10);
        QVERIFY(run.player.play());
        QCOMPARE(run.lab.trace().digest(), copy.lab.trace().digest());
    }

    void backAndForthEndsWhereThePauseWas() {
        PlayedRun run(scriptOf("servers 3\nstart all\nrun until quiet\nC1 connect\nC1 load outstanding 5\nrun 10s\n"));
        for (std::int64_t pause = 300; pause < 900; pause += 7) {
            run.player.seek(pause);
            for (int i = 0; i < 3; ++i) run.player.stepBack(StepSize::Packet);
            for (int i = 0; i < 3; ++i) run.player.stepForward(StepSize::Packet);
            QCOMPARE(run.lab.step(), pause);
        }
    }

    void aSavedRunReachesTheMomentOfSaving() {
        PlayedRun run(scriptOf("servers 3\nstart all\nC1 connect\nrun 3s\ncrash S1\nrun 5s\n"));
        QVERIFY(run.player.play());
        PlayedRun again(scriptOf(run.player.document()));
        QVERIFY(again.player.play());
        QCOMPARE(again.lab.world().now(), sec(8));
        QCOMPARE(again.lab.trace().digest(), run.lab.trace().digest());
        QCOMPARE(again.lab.view().sample.lag, run.lab.view().sample.lag);
    }

    void expectationsSeeWhatHasLeftMemory() {
        PlayedRun run(scriptOf(R"(servers 3
start all
run until quiet
C1 connect
C1 exists /a watch
C1 create /a
C1 load outstanding 10
run 40000 events
expect rule VoteHigherIdWins
expect sync S1 DIFF
expect C1 watch NodeCreated /a
expect C1 callback NodeCreated /a
expect no rule VoteHigherIdWins
)"));
        run.lab.keepNewest(8192);
        QVERIFY(!run.player.play());
        QVERIFY(run.lab.trace().firstKept() > 20000);
        QVERIFY2(run.player.atEnd(), english(run.player.problem()).c_str());  // only the last line fails
    }
};

QTEST_GUILESS_MAIN(TestPlayedRun)
#include "tst_played_run.moc"
