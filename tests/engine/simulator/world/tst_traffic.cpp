// SPDX-License-Identifier: GPL-3.0-or-later
// `traffic on`: the application keeps running through faults, and the commit history agrees with the trace.
#include "tests/engine/script_of.h"
#include "tests/engine/teaching/badges/improvisation.h"
#include "tests/sample.h"

#include <QtTest>

#include <set>

using namespace zab;

class TestTraffic : public QObject {
    Q_OBJECT

    /// Lines that make no sense at their turn are skipped.
    static void give(Lab& lab, const std::string& lines) {
        for (const QString& line : QString::fromStdString(lines).split(u'\n')) {
            const auto parsed = parseLine(line.toStdString(), lab.scenario());
            bool hasFailed = false;
            if (const auto* statement = std::get_if<Statement>(&parsed)) carryOut(*statement, lab, hasFailed);
        }
    }
    static Lab started(const std::string& setup = "servers 5\n") {
        Lab lab(tests::scriptOf(setup).scenario);
        give(lab, "start all\nrun 1s\ntraffic on\nrun 6s");
        return lab;
    }
    static int countOf(const Lab& lab, EventKind kind, EventId first = 0) {
        int count = 0;
        for (EventId id = first; id < lab.trace().size(); ++id) count += lab.trace().at(id).kind == kind ? 1 : 0;
        return count;
    }
    static const DataTree& treeOf(const Lab& lab) { return lab.world().host(lab.world().leader()).server.tree(); }

    /// The part of the application that does nothing in the next 15 s; empty if all of it runs.
    static QString stalledPart(Lab& lab) {
        const EventId first = lab.trace().size();
        if (!lab.world().leader() || !treeOf(lab).find("/config")) return "there is no /config";
        const int version = treeOf(lab).find("/config")->version;
        std::set<std::string> workers;
        for (int i = 0; i < 5; ++i) {
            give(lab, "run 3s");
            for (const std::string& name : treeOf(lab).children("/workers")) workers.insert(name);
        }
        std::set<ActorId> holders;
        int notified = 0;
        for (EventId id = first; id < lab.trace().size(); ++id) {
            const Event& e = lab.trace().at(id);
            if (e.kind == EventKind::RecipeAcquired && lab.trace().text(e.text) == kTrafficLock)
                holders.insert(e.actor);
            if (e.kind == EventKind::ClientWatchEvent && lab.trace().text(e.text) == "/workers") ++notified;
        }
        if (treeOf(lab).find("/config")->version < version + 20) return "the configuration";
        if (workers.size() != 2) return "a worker";
        if (notified < 2) return "the watcher";
        return holders.size() == 3 ? "" : "the lock";
    }

private slots:
    void runsInAnyEnsembleWithoutATimeout() {
        for (const char* setup :
             {"servers 1\n", "servers 4\nobservers S1\n", "servers 15\n", "servers 3\nsession-timeout 4s\n"}) {
            Lab lab = started(setup);
            QCOMPARE(setup + stalledPart(lab), QString(setup));
            QCOMPARE(countOf(lab, EventKind::ClientDisconnected), 0);
            QVERIFY(lab.commits().outages.empty());
        }
    }

    void theQueuesAreRarelyAllEmpty() {
        Lab lab = started();
        int empty = 0;
        for (int i = 0; i < 200; ++i) {
            give(lab, "run 37ms");
            empty += lab.view().sample.queuedPackets == 0 ? 1 : 0;
        }
        QVERIFY2(empty <= 30, qPrintable(QString::number(empty)));
    }

    void anOutageLastsUntilTheNextCommit() {
        Lab lab = started();
        give(lab, "crash S1\nrun 3s");
        QVERIFY(lab.commits().outages.empty());
        const SimTime crash = lab.world().now();
        EventId next = lab.trace().size();
        give(lab, "crash S5\nrun 10s");
        while (lab.trace().at(next).kind != EventKind::Committed) ++next;
        const Outage expected{crash, lab.trace().at(next).time, ServerId{5}, lab.world().leader(), next};
        QVERIFY(lab.commits().outages == std::vector{expected});
        QVERIFY(expected.to - crash > sec(2));
        std::int64_t commits = 0;
        for (const CommitBucket& bucket : lab.commits().buckets) commits += bucket.commits;
        QCOMPARE(commits, countOf(lab, EventKind::Committed));
    }

    void withoutTrafficItEndsWithTheNewLeader() {
        Lab lab(tests::scriptOf("servers 3\n").scenario);
        give(lab, "start all\nrun 1s\nfreeze S3\nrun 30s");
        QCOMPARE(lab.commits().outages.size(), 1U);
        QVERIFY(lab.commits().outages[0].from == sec(1));
        QVERIFY(lab.commits().outages[0].to ==
                lab.trace().lastMoment(EventKind::LeaderEstablished, lab.trace().size())->time);
    }

    void getsNewSessionsAfterALongOutage() {
        Lab lab = started("servers 3\n");
        const SessionId session = lab.view().clients[0].session;
        give(lab, "crash S2\ncrash S3\nrun 60s\nstart S2 S3\nrun 25s");
        QVERIFY(lab.view().clients[0].session != session);
        QCOMPARE(stalledPart(lab), QString());
    }

    void repairsWhatTheUserDeletesOrReleases() {
        Lab lab = started("servers 3\n");
        give(lab,
             "C4 connect\nC4 lock /lock\nrun 2s\nC4 delete /config\nC4 delete /workers/w1\nC4 delete /workers/w2\n"
             "C4 delete /workers\nC2 release /job-lock\nrun 5s");
        QVERIFY(treeOf(lab).find("/config")->version < 15);
        QCOMPARE(stalledPart(lab), QString());
    }

    void startsOnTheLargestSideOfAPartition() {
        Lab lab(tests::scriptOf("servers 5\n").scenario);
        give(lab, "start all\nrun 1s\npartition S1 S2 | S3 S4 S5\ntraffic on\nrun 15s");
        for (const ClientView& client : lab.view().clients) QVERIFY(client.at.value >= 3);
        QCOMPARE(stalledPart(lab), QString());
    }

    void stopsAndStartsAgainWithTheSameClients() {
        Lab lab = started("servers 3\n");
        give(lab, "traffic off\nrun 2s");
        QVERIFY(treeOf(lab).sessions().empty());
        const EventId stopped = lab.trace().size();
        give(lab, "run 20s");
        QCOMPARE(countOf(lab, EventKind::ClientRequest, stopped), 0);
        give(lab, "traffic on\nrun 3s\ntraffic off\ntraffic on\nrun 15s");
        QCOMPARE(lab.world().clients().size(), 3U);
        QCOMPARE(stalledPart(lab), QString());
    }

    void survivesRandomFaultsAndReplays() {
        for (const std::uint64_t seed : tests::seedsToTry(14, 200)) {
            if (seed % 4 == 0) continue;  // those seeds destroy disks
            const QByteArray repeat =
                "; repeat with: ZAB_SEED=" + QByteArray::number(quint64{seed}) + " ./lab test tst_traffic";
            const int servers = 3 + static_cast<int>(seed % 3);
            tests::Improvisation lecturer(seed, servers);
            Lab lab = started("servers " + std::to_string(servers) + "\nseed " + std::to_string(seed) + "\n");
            for (int act = 0; act < 25; ++act) {
                give(lab, act == 12 && seed % 2 == 0 ? "traffic off\ntraffic on" : lecturer.act(lab.world().leader()));
                give(lab, "run " + std::to_string(1 + lecturer.pause().us / 1000) + "ms");
            }
            give(lab, "fsync all 5ms\nheal all");
            const Lab middle = lab;
            for (int i = 1; i <= servers; ++i)
                give(lab, QString("thaw S%1\nstart S%1\nlink S%1 latency 2ms").arg(i).toStdString());
            for (int i = 1; i <= Traffic::kClients; ++i)
                give(lab, QString("thaw C%1\nC%1 connect\nC%1 callback 0ms").arg(i).toStdString());
            give(lab, "run 45s");
            const QString stalled = stalledPart(lab);
            QVERIFY2(stalled.isEmpty(), stalled.toUtf8() + repeat);
            QVERIFY2(lab.checker().violations().empty(), repeat);
            QVERIFY2(std::ranges::all_of(lab.commits().outages, &Outage::isOver), repeat);
            lab.seek(middle.step());
            QVERIFY2(lab.world().digest() == middle.world().digest() && lab.commits() == middle.commits(), repeat);
        }
    }
};

QTEST_GUILESS_MAIN(TestTraffic)
#include "tst_traffic.moc"
