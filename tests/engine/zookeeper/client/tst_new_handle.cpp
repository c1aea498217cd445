// SPDX-License-Identifier: GPL-3.0-or-later
// What a program's new handle takes over after a close or AUTH_FAILED, over many seeds.
#include "engine/script/player/played_run.h"
#include "tests/engine/script_of.h"

#include <QtTest>

using namespace zab;

class TestNewHandle : public QObject {
    Q_OBJECT

    static void playWithSeeds(int seeds, const QString& lines, const QString& setup = {}) {
        for (int seed = 1; seed <= seeds; ++seed) {
            const QString start =
                "servers 3;seed %1;%2;start all;run until quiet;C1 connect S1;C2 connect S2;C3 connect S3;run 1s;";
            const QString text = QString(start.arg(seed).arg(setup) + lines).replace(';', '\n');
            PlayedRun run(tests::scriptOf(text.toStdString()));
            while (!run.player.atEnd())
                QVERIFY2(run.player.next() != Unit::Failed,
                         (english(run.player.problem()) + '\n' + text.toStdString()).c_str());
        }
    }

private slots:
    void noWaitCarriesOver_data() {
        QTest::addColumn<QString>("ending");
        for (const char* ending :
             {"C2 close", "C2 close;run 1s", "crash all;run 1s;C2 close;run 2s;start all;run 3s",
              "C2 auth nope \"x\";run 1s", "C2 callback 1s;C2 connect S3;run 50ms;C2 auth nope \"x\";run 9ms"})
            QTest::newRow(ending) << QString(ending) + ";C2 connect S2;run 2s;";
    }
    void noWaitCarriesOver() {
        QFETCH(QString, ending);
        for (const QString library : {"", " like kazoo"})
            for (const QString recipe : {"lock /l", "lock /l write", "elect /l"}) {
                const QString lines =
                    "C1 %1;run 1s;C2 %1;run 1s;C3 %1;run 1s;%2C1 %3 /l;run 20s;expect holder /l C3;expect children /l 1;C2 %1;C3 %3 /l;run 3s;expect holder /l C2";
                playWithSeeds(5, lines.arg(recipe + library, ending, recipe == "elect /l" ? "resign" : "release"));
            }
        playWithSeeds(2, "C2 lock /l hold 30s times 3;run 1s;" + ending + "run 20s;expect no holder /l");
        playWithSeeds(2, "C2 take /q;run 1s;" + ending + "C1 offer /q \"x\";run 3s;expect children /q 1");
        playWithSeeds(2, "C1 create /b;run 1s;C2 barrier /b;run 1s;" + ending + "expect C2 done /b");
    }

    void aHolderDoesNotHoldWhileItsNewHandleConnects() {
        playWithSeeds(
            3, "C1 lock /l;run 1s;C3 lock /l;run 1s;freeze S2;C1 close;C1 connect S2;run 1s;expect holder /l C3");
    }

    void aClientOfTheTrafficTakesTurnsAgain() {
        playWithSeeds(1,
                      "traffic on;run until C5 waiting /job-lock;C5 close;C5 connect;run until C5 holding /job-lock");
    }

    void aQuickConnectDoesNotCancelAClose() {
        const QString lines = "C2 create /e ephemeral;run 1s;%1;run 3s;expect no znode /e;expect session C2";
        for (const char* moves :
             {"C2 close;C2 connect S2", "C2 close;C2 connect S1;C2 connect S2",
              "cut C2;C2 close;C2 connect S2;run 50ms;heal C2", "freeze S2;C2 close;C2 connect S2;run 50ms;thaw S2"})
            playWithSeeds(20, lines.arg(moves));
        playWithSeeds(5, lines.arg("C2 load outstanding 20 bytes 1 total 20;C2 close;C2 connect S2"),
                      "set globalOutstandingLimit 2");
    }
};

QTEST_APPLESS_MAIN(TestNewHandle)
#include "tst_new_handle.moc"
