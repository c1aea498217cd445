// SPDX-License-Identifier: GPL-3.0-or-later
// Whole scripts: where runs end, what expectations see, and what is said if they do not hold.
#include "engine/script/player/script_player.h"

#include <QtTest>

using namespace zab;

namespace {

/// "" if everything holds, "LINE: what was seen" for a failed expectation, "error: sentence" for bad input.
QString play(const char* text, Lab*& lab) {
    static std::unique_ptr<Lab> played;
    const auto parsed = parseScript(text, "t.lab");
    if (const auto* error = std::get_if<ScriptError>(&parsed)) return "error: " + QString::fromStdString(error->text());
    const Script& script = std::get<Script>(parsed);
    played = std::make_unique<Lab>(script.scenario);
    lab = played.get();
    ScriptPlayer player(script, *lab);
    if (player.play()) return {};
    const QString problem = QString::fromStdString(english(player.problem()));
    return player.isBadInput() ? "error: " + problem : QString(problem).replace(QRegularExpression("^t\\.lab:(\\d+):1: '.*' does not hold: (.*)\\.$"), "\\1: \\2");
}

constexpr const char* kThree = "servers 3\nlatency 2ms jitter 0us\nfsync 5ms jitter 0us\nstart all\nrun until leader S3\nrun 1s\n";   // 6 lines

}  // namespace

class TestPlays : public QObject {
    Q_OBJECT

private slots:
    void plays_data() {
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("outcome");
        const auto row = [](const char* name, const QString& script, const char* outcome) { QTest::newRow(name) << kThree + script << QString(outcome); };
        row("no session: the servers are asked", "C1 connect S3\nrun 1s\nlink S3-S1 latency 800ms\nC1 close\nrun 300ms\nexpect no session C1 on S1\n",
            "12: S1 knows about C1's session");
        row("session: the servers are asked", "C1 connect S3\nrun 1s\nlink S3-S1 latency 800ms\nC1 close\nrun 300ms\nexpect session C1 on S1\nrun 2s\nexpect no session C1\n", "");
        row("a client that died", "C1 connect S3\nrun 1s\nC1 crash\nrun 1s\nexpect session C1\nrun 60s\nexpect no session C1\n", "");
        row("all, state", "expect all FOLLOWING\n", "7: S3 is LEADING");
        row("all, epoch", "expect all epoch 1\nC1 connect S3\nrun 1s\nexpect all zxid 1.1\n", "");
        row("partition, who is not named", "partition S1 | S2\nrun 60s\nexpect leader S3\n", "");
        row("commit that was there before", "C1 connect S1\nrun 1s\nC1 create /a\nrun 1s\nrun until commit 1.2 within 1us\nrun until commit 1.1 within 1us\n", "");
        row("commit to come", "run until commit 1.1 within 1s\n",
            "7: expected commit 1.1 within 1s, but at 2.214020s, nothing is committed");
        row("an epoch's beginning is no commit", "crash S3\nrun until leader S2 within 60s\nrun until commit 1.7 within 1s\nexpect leader\n",
            "9: expected commit 1.7 within 1s, but at 2.428060s, nothing is committed");
        row("reply of a create", "C1 connect S1\nrun 1s\nC1 create /b \"data\"\nrun 1s\nC1 get /b\nrun 1us\nexpect C1 reply OK \"/b\"\nrun 1s\nexpect C1 reply OK \"data\"\n", "");
        row("reply of children", "C1 connect S1\nrun 1s\nC1 create /b\nrun 1s\nC1 children /\nrun 1s\nC1 create /c\nexpect C1 reply OK \"b zookeeper\"\n", "");
        row("no session: a crash is noticed by the timeout", "C1 connect S3 timeout 6s\nrun 1s\nC1 create /a ephemeral\nrun 1s\nC1 crash\nexpect znode /a\nrun until no session C1 within 9s\nexpect no znode /a on S3\n", "");
        row("no session: that of nobody else", "C1 connect S3 timeout 4s\nC2 connect S3 timeout 20s\nrun 1s\nC1 crash\nfreeze C2\nrun until no session C2 within 15s\n",
            "12: expected no session C2 within 15s, but at 17.214020s, S3 knows about C2's session");
        row("no session: there is none already", "run until no session C7 within 1us\n", "");
        row("step in an idle ensemble", "run 5s\nstep event\n", "8: no matching event occurred within 120s (steps taken: 0 of 1)");
    }
    void plays() {
        QFETCH(QString, script);
        QFETCH(QString, outcome);
        Lab* lab = nullptr;
        QCOMPARE(play(script.toUtf8().constData(), lab), outcome);
    }
    void runsUntilWhatCanBeExpected_data() {
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("outcome");
        const auto row = [](const char* name, const QString& script, const char* outcome = "") { QTest::newRow(name) << kThree + script << QString(outcome); };
        row("a client's state", "C1 connect S1\nrun until C1 CONNECTED\nrun until C1 at S1\nexpect C1 at S1\n");
        row("another server", "C1 connect S1\nrun until C1 at S1\nC1 connect S2\nrun until C1 at S2\nexpect C1 at S2\n");
        row("no leader", "crash S1\ncrash S2\nrun until no leader\nexpect no leader\nexpect S3 LOOKING\n");
        row("several servers", "crash S1\ncrash S2\nstart S1 S2\nrun until S1 S2 S3 LOOKING\nrun until leader\n");
        row("a znode", "C1 connect S1\nC1 create /a \"x\"\nrun until znode /a \"x\" on S2 S3 within 5s\nC1 delete /a\nrun until no znode /a\nrun until same trees within 1s\n");
        row("the reply of this call", "C1 connect S1\nC1 create /a\nrun until C1 reply OK\nC1 create /a\nrun until C1 reply NODEEXISTS\nC1 get /a\nrun until C1 reply OK \"\"\n", "");
        row("a session, a zxid, an epoch", "C1 connect S1\nrun until session C1\nrun until all zxid 1.1\ncrash S3\nrun until epoch 2\n");
        row("the next of its kind", "crash S1\nstart S1\nrun until sync S1 SNAP\nrun 1s\nrun until sync S1 SNAP within 1s\n", "11: expected sync S1 SNAP within 1s, but at 3.224020s, S1 has not been synchronized");
        row("a rule at a server", "crash S1\nstart S1\nrun until rule UpToDateServes at S1\nexpect S1 FOLLOWING\n");
        row("missed: a rule", "run until rule UpToDateServes within 1s\n", "7: expected rule UpToDateServes within 1s, but at 2.214020s, the rule has not been applied");
        row("missed: a callback", "C1 connect S1\nrun 1s\nrun until C1 callback SyncConnected within 1s\n", "9: expected C1 callback SyncConnected within 1s, but at 3.214020s, C1 received no such callback");
        row("missed: a state", "run until S2 LEADING within 1s\n", "7: expected S2 LEADING within 1s, but at 2.214020s, S2 is FOLLOWING");
        row("missed: a leader", "run until leader S1 within 1s\n", "7: expected leader S1 within 1s, but at 2.214020s, S3 leads");
        row("missed: a phase", "run until phase DISCOVERY within 1s\n", "7: expected phase DISCOVERY within 1s, but at 2.214020s, the phase is BROADCAST");
        row("missed: quiet, a disk", "fsync S3 5s\nC1 connect S3\nrun until quiet within 1s\n", "9: expected quiet within 1s, but at 2.214020s, S3's disk is busy");
        row("missed: quiet, a server", "crash S3\nrun until quiet within 100ms\n", "8: expected quiet within 100ms, but at 1.314020s, S1 is LOOKING and is not serving clients yet");
        row("missed: quiet, a leader", "crash S1\ncrash S2\nrun until quiet within 100ms\n", "9: expected quiet within 100ms, but at 1.314020s, S3 has lost its quorum");
        row("what does not happen", "run until no violation\n", "error: t.lab:7:11: cannot wait for something not to happen: continue the run, then check with 'expect no violation'");
    }
    void runsUntilWhatCanBeExpected() { plays(); }
    void quietWaitsForTheClientThatComesBack() {
        Lab* lab = nullptr;
        // S1 does not serve yet: it refuses, and the client tries again after a while in which nothing travels. What it is told
        // meanwhile waits for the connection; a call that was there before fails with it (ClientCnxn.cleanup).
        QCOMPARE(play("servers 3\nstart all\nrun until leader\nC1 connect S1\nrun until rule ClientServerNotServing\nrun 150ms\nC1 create /a\nrun until quiet\nexpect C1 reply OK\n", lab), QString());
        QVERIFY(lab->trace().size() > 0);
    }
    void quietWaitsForWhoFindsARole_data() {
        QTest::addColumn<QString>("script");
        const auto row = [](const char* name, const char* lines) { QTest::newRow(name) << QString(lines); };
        row("the first election", "start all\nrun until quiet\nexpect leader\nexpect S1 S2 FOLLOWING\n");
        row("the leader has died", "start all\nrun until leader\nrun until quiet\ncrash S3\nrun until quiet\nexpect leader\n");
        row("both followers come again", "start all\nrun until leader S3\nrun until quiet\ncrash S1\ncrash S2\nstart S1 S2\nrun until quiet\nexpect leader\nexpect same trees\n");
        row("two of three, and a client", "start S1 S2\nrun until quiet\nC1 connect S1\nC1 create /a\nrun until quiet\nexpect C1 reply OK\n");
        row("one comes late", "start S1 S3\nrun until quiet\nstart S2\nrun until quiet\nexpect S2 FOLLOWING\nexpect rule UpToDateServes at S2\n");
    }
    void quietWaitsForWhoFindsARole() {
        QFETCH(QString, script);
        for (int seed = 1; seed <= 40; ++seed) {
            Lab* lab = nullptr;
            QCOMPARE(play(QString("servers 3\nseed %1\n").arg(seed).toUtf8() + script.toUtf8(), lab), QString());
        }
    }
    void quietComesWhereNobodyCanLead_data() {
        QTest::addColumn<QString>("script");
        const auto row = [](const char* name, const char* lines) { QTest::newRow(name) << QString(lines); };
        row("a minority", "start S1\nrun until quiet within 5s\nexpect no leader\n");
        row("cut off", "start S1 S3\nrun until quiet\ncut S2\nstart S2\nrun until quiet within 5s\nexpect S2 LOOKING\n");
        row("not from the leader's side", "start S1 S3\nrun until quiet\ncut S2-S3\nstart S2\nrun until quiet within 5s\nexpect leader S3\n");
        row("heard, but not hearing", "start S1 S3\nrun until quiet\ncut S1-S2 one-way\ncut S3-S2 one-way\nstart S2\nrun until quiet within 5s\nexpect S2 LOOKING\n");
        row("the others stand still", "start all\nfreeze S1\nfreeze S2\nrun until quiet within 5s\nexpect no leader\n");
        row("the others are down", "start all\nrun until quiet\ncrash S1\ncrash S3\nrun until quiet within 5s\nexpect S2 LOOKING\n");
        row("too few are left to follow", "start all\nrun until quiet\ncrash S1\ncrash S2\nrun until quiet within 5s\nexpect no leader\n");
        row("they never agree: all vote for one that only its neighbour reaches", "servers 5\ncut S1-S3\ncut S1-S4\ncut S1-S5\ncut S2-S4\ncut S2-S5\ncut S3-S5\nstart all\nrun until quiet\nexpect no leader\n");
    }
    void quietComesWhereNobodyCanLead() {
        QFETCH(QString, script);
        for (int seed = 1; seed <= 10; ++seed) {
            Lab* lab = nullptr;
            QCOMPARE(play((QString("seed %1\n").arg(seed) + (script.startsWith("servers") ? "" : "servers 3\n") + script).toUtf8(), lab), QString());
        }
    }
    void quietComesThoughAServerIsRefusedForEver() {
        Lab* lab = nullptr;   // it has promised a later epoch than the leader's, and asks again and again
        QCOMPARE(play("servers 3\ndisk S2 accepted 9\nstart S1 S3\nrun until quiet\nstart S2\nrun until quiet\nexpect leader S3\n", lab), QString());
    }
    void aStepIsBoundedInVirtualTime() {
        Lab* lab = nullptr;
        QVERIFY(!play("servers 3\nstart all\nrun until leader\nrun 5s\nstep event\n", lab).isEmpty());
        QVERIFY(lab->world().now() <= sec(130));
    }
    void downIsWhoeverDoesNotRun() {
        Lab* lab = nullptr;
        QCOMPARE(play("servers 3\ndisk S1 no-snapshot log 1.1\nstart S1\nexpect refused S1\nexpect down S1 S2\n", lab), QString());
    }
    void allMeansEveryServerInAGroup() {
        Lab* lab = nullptr;
        QCOMPARE(play("servers 3\ngroup 1 all\nstart all\nrun until leader\nexpect leader S3\n", lab), QString());
    }
    void aRunThatWouldFillTheMemoryEndsWithASentence() {
        Lab* lab = nullptr;
        QCOMPARE(play("servers 1\nfsync 10us jitter 0us\nstart all\nrun until leader\nC1 connect S1\nrun 1s\nC1 load outstanding 60 bytes 1048000\nrun 1000000s\n", lab),
                 QString("error: t.lab:8:1: ZabLab limits a server's log to 512 MB, so the run ends here"));
    }
    void soManyEventsMayTakeAnyTime() {
        Lab* lab = nullptr;
        QCOMPARE(play("servers 3\nstart all\nrun 5000 events\n", lab), QString());
        QVERIFY(lab->world().now() > sec(120));
        QVERIFY(play("servers 3\nrun 5 events\n", lab).contains("nothing more can happen"));
    }
    void aLoadFitsIntoMemory() {
        Lab* lab = nullptr;
        QCOMPARE(play("servers 3\nC1 load outstanding 100000 bytes 1048575 total 0\n", lab),
                 QString("error: t.lab:2:9: a load can have at most 67108864 bytes in flight at once"));
    }
};

QTEST_APPLESS_MAIN(TestPlays)
#include "tst_plays.moc"
