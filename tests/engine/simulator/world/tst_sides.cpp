// SPDX-License-Identifier: GPL-3.0-or-later
// Crashes that lose a leader's queues, and partitions that include clients.
#include "engine/runs/branches/branches.h"
#include "engine/runs/compare/recast.h"
#include "tests/engine/script_of.h"

#include <QtTest>

using namespace zab;

class TestSides : public QObject {
    Q_OBJECT

    static Script after(const std::string& lines) {
        return tests::scriptOf("servers 3\nstart all\nrun until quiet\nC1 connect S3\nrun until quiet\n" + lines);
    }
    static ClusterView endOf(const std::string& lines) {
        tests::OwnPlayer player(after(lines));
        if (!player.play()) QTest::qFail(lines.c_str(), __FILE__, __LINE__);
        return player.lab().view();
    }
    static ClientView clientAfter(const std::string& lines) { return endOf(lines).clients.back(); }

private slots:
    void linesAreWrittenAsTheyAreRead() {
        const Scenario scenario = after("").scenario;
        for (const char* line : {"crash S3 drop-queued", "crash S3 keep drop-acks", "crash S3 drop-queued drop-acks",
                                 "crash S3 keep drop-queued", "crash S3 keep 2 torn drop-queued",
                                 "partition S1 C2 | S2 S3 C1 C3", "partition S1 S2 S3 | C1", "C1 connect S2 same-side"})
            QCOMPARE(formatCommand(parseCommand(line, scenario).value_or(HealAll{})), line);
        for (const char* line :
             {"partition S1 C1 | S2 C1", "partition S1 C1", "partition C1 |", "C1 connect same-side"})
            QVERIFY2(!parseCommand(line, scenario), line);
    }

    void onlyDropQueuedLosesWhatIsInFlight() {
        const std::string proposed = "link S3 latency 100ms\nC1 create /a\nrun 50ms\n";
        QVERIFY(endOf(proposed + "crash S3\nrun 3s").servers[0].tree.find("/a"));
        const ClusterView lost = endOf(proposed + "crash S3 drop-queued\nrun 3s");
        QVERIFY(lost.servers[0].serving && !lost.servers[0].tree.find("/a"));
    }

    void aVoteForAServerThatIsDownIsLostToo() {
        const std::string voted = "crash S2 S3\nforce timeout S1\n", restart = "\nstart all\nrun 50ms";
        QCOMPARE(endOf(voted + "crash S1" + restart).servers[1].round, 2);
        QCOMPARE(endOf(voted + "crash S1 drop-queued" + restart).servers[1].round, 1);
    }

    void anAckInFlightStillCounts() {
        const std::string acked = "cut S2\nlink S3 latency 100ms\nC1 create /a\nrun 150ms\n";
        QCOMPARE(endOf(acked).committed.value + 1, endOf(acked + "crash S1 drop-queued\nrun 80ms").committed.value);
    }

    void dropAcksLosesAFollowersAckButNotALeadersQueue() {
        const std::string acked = "cut S2\nlink S3 latency 100ms\nC1 create /a\nrun 150ms\n";
        const ClusterView lost = endOf(acked + "crash S1 drop-acks\nrun 80ms");
        QCOMPARE(lost.committed.value, endOf(acked).committed.value);
        QVERIFY(lost.servers[0].diskLast > lost.committed);
        const std::string proposed = "link S3 latency 100ms\nC1 create /a\nrun 50ms\n";
        QVERIFY(endOf(proposed + "crash S3 drop-acks\nrun 3s").servers[0].tree.find("/a"));
    }

    void onlyAListedClientStaysOnItsSide() {
        QVERIFY(clientAfter("partition S1 S2 | S3\nrun 18s").connected);
        QVERIFY(!clientAfter("partition S1 S2 | S3 C1\nrun 18s").connected);
        QVERIFY(!clientAfter("partition S1 S2 | S3\nC2 connect S3 same-side\nrun 30s").connected);
        QVERIFY(clientAfter("partition S1 S2 S3 | C1").cut);
        QVERIFY(clientAfter("partition S1 S2 S3 | C1\nC1 connect S1 same-side\nrun 1s").connected);
    }

    void aSideLastsAsLongAsThePartition() {
        QVERIFY(!clientAfter("partition S1 S2 | S3 C1\nheal S2-S3").at);
        QVERIFY(!clientAfter("cut S1-S3\nC1 connect S1 same-side").at);
        QCOMPARE(clientAfter("C1 at S1\npartition S1 S2 | S3 C1\nheal all").at, ServerId{1});
        QCOMPARE(clientAfter("cut C1-S1\nC1 connect S2 same-side").cutFrom.size(), 1U);
    }

    void documentsAndShareCodesKeepThem() {
        const auto never = [] { return false; };
        Branches mine, reopened, shared;
        mine.open(after("C1 create /a\nrun 3ms"));
        QVERIFY(mine.shown().player.play());
        for (const char* line : {"partition S1 | S2 S3 C1", "C2 connect S1 same-side", "crash S3 drop-queued"})
            QVERIFY(mine.execute(parseCommand(line, mine.shown().lab.scenario()).value_or(Partition{})).empty());
        const auto document = std::get<Document>(parseDocument(formatDocument(mine.document()), "saved.lab"));
        reopened.load(document);
        reopened.playSaved(document, never);
        QVERIFY(reopened.takeNotices().empty());
        shared.open(after(""));
        const auto moment = std::get<SharedMoment>(unpacked(packed(mine.moment({})), {}));
        Branches::Replay replay;
        shared.continueReplay(moment, replay, never);
        QVERIFY(shared.finishReplay(moment, replay, never));
        for (const Branches* copy : {&reopened, &shared})
            QCOMPARE(copy->shown().lab.trace().digest(), mine.shown().lab.trace().digest());
    }

    void aRunWithMoreServersKeepsThem() {
        Script script = after("partition S1 S2 | S3 C1\nC2 connect S3 same-side\ncrash S3 drop-queued");
        QVERIFY(recast(script, 5, ServerId{3}).empty());
        const std::string lines = formatStatements(script.statements);
        for (const char* words : {"| S5 C1", "C2 connect S5 same-side", "crash S5 drop-queued"})
            QVERIFY2(lines.find(words) != std::string::npos, lines.c_str());
    }
};

QTEST_GUILESS_MAIN(TestSides)
#include "tst_sides.moc"
