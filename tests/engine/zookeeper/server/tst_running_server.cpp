// SPDX-License-Identifier: GPL-3.0-or-later
// How a running server decides: what waits behind what, whom it reads from, when it sends its vote again, when it asks for a leader.
#include "tests/engine/zookeeper/zab/paper_play.h"

#include <set>

using namespace zab;
using namespace zab::paper;

namespace {

/// So many servers, the last of them leads, C1 and C2 are connected to `at`.
Play withClients(int servers, int at, int outstandingLimit = 1000) {
    Scenario s = Play::scenario(servers, {}, 0);
    s.ensemble.globalOutstandingLimit = outstandingLimit;
    Play p(std::move(s));
    StartServers all;
    for (int i = 1; i <= servers; ++i) all.servers.push_back(ServerId{i});
    p.command(all);
    p.run(sec(2));
    p.connect(1, at);
    p.connect(2, at);
    p.run(msec(200));
    return p;
}

int count(const Play& p, EventId since, auto wanted) {
    int n = 0;
    for (EventId id = since; id < p.now(); ++id) n += wanted(p.lab.trace().at(id));
    return n;
}

int votesSent(const Play& p, EventId since, int from) {
    return count(p, since, [&](const Event& e) { return e.kind == EventKind::PacketSent && e.message == MessageType::Notification && e.actor.value == from; });
}

}  // namespace

class TestRunningServer : public QObject {
    Q_OBJECT

private slots:
    void aPingWaitsBehindAWriteOfItsSessionAndBehindNoOther_data() {
        QTest::addColumn<int>("at");
        QTest::newRow("at a follower") << 1;
        QTest::newRow("at the leader") << 3;
    }
    void aPingWaitsBehindAWriteOfItsSessionAndBehindNoOther() {
        QFETCH(int, at);
        Play p = withClients(3, at);
        p.command(SetFsync{{}, sec(9), {}});
        const EventId since = p.now();
        p.call(1, create("/a"));
        p.run(sec(8));   // two thirds of 10 s are less
        QVERIFY(p.ruled(since, RuleId::PingWaitsForOwnWrite, at) != kNoEvent);
        const EventId gaveUp = p.ruled(since, RuleId::ClientHeardNothing, -1);
        QVERIFY(gaveUp != kNoEvent);
        QCOMPARE(p.ruled(since, RuleId::ClientHeardNothing, -2), kNoEvent);
        p.run(sec(10));
        QVERIFY(p.tree(1).find("/a"));   // it was carried out all the same
        QVERIFY(p.sound());
    }
    void aSlowLeaderChecksOneWriteAfterTheOtherAndReadsKeepTheirPlace() {
        Play p = withClients(3, 3);
        p.command(SetProcessorTime{ServerId{3}, Processor::Prepare, msec(100)});
        const EventId since = p.now();
        p.call(1, create("/a"));
        p.call(1, create("/a/b"));
        p.run(msec(20));
        p.call(2, ask(OpCode::Exists, "/"));
        p.run(msec(130));
        QCOMPARE(count(p, since, [](const Event& e) { return e.kind == EventKind::ProposalMade; }), 1);
        QCOMPARE(p.find(since, EventKind::ClientReply, -2), kNoEvent);
        p.run(msec(100));
        QVERIFY(p.find(since, EventKind::ClientReply, -2) != kNoEvent && p.tree(1).find("/a/b") && p.sound());
    }
    void noPingIsAnsweredWhileAWriteIsApplied() {
        Play p = withClients(3, 1);
        p.command(SetProcessorTime{ServerId{1}, Processor::Final, sec(30)});
        const EventId since = p.now();
        p.call(1, create("/a"));
        p.run(sec(8));
        QVERIFY(p.ruled(since, RuleId::ClientHeardNothing, -2) != kNoEvent);
    }
    void aServerThatIsSlowToApplyRefusesAClientThatHasSeenMore() {
        Play p = withClients(3, 3);
        p.command(SetProcessorTime{ServerId{1}, Processor::Final, sec(5)});
        p.call(1, create("/a"));
        p.run(msec(100));
        const EventId since = p.now();
        p.connect(1, 1);
        p.run(msec(100));
        QVERIFY(p.ruled(since, RuleId::ClientAheadRefused, 1) != kNoEvent && !p.tree(1).find("/a"));
        p.command(CrashServer{ServerId{3}});   // with its role ends the wait
        p.run(sec(1));
        QVERIFY(p.tree(1).find("/a") && p.sound());
    }
    // The queue belongs to the session, not to the connection (CommitProcessor.pendingRequests).
    void whoComesBackToTheSameServerWaitsBehindItsOldWrite() {
        Play p = withClients(3, 1);
        p.command(SetFsync{{}, sec(3), {}});
        p.call(1, create("/a"));
        p.run(msec(100));
        p.connect(1, 1);   // a new connection, the same session
        p.run(msec(100));
        const EventId since = p.now();
        p.call(1, ask(OpCode::Exists, "/a"));
        p.run(sec(1));
        QVERIFY(p.ruled(since, RuleId::ReadWaitsForOwnWrite, 1) != kNoEvent);
        QCOMPARE(p.find(since, EventKind::ClientReply, -1), kNoEvent);
        p.run(sec(5));
        QCOMPARE(p.client(1).lastReply().error, ErrorCode::Ok);
    }
    // At the leader stands whatever the session has asked for, by whatever server: a follower knows only what came by itself.
    void theLeaderKnowsTheWritesThatCameByOthers_data() {
        QTest::addColumn<int>("to");
        QTest::addColumn<bool>("waits");
        QTest::newRow("to the leader") << 3 << true;
        QTest::newRow("to a follower") << 2 << false;
    }
    void theLeaderKnowsTheWritesThatCameByOthers() {
        QFETCH(int, to);
        QFETCH(bool, waits);
        Play p = withClients(3, 1);
        p.command(SetFsync{{}, sec(3), {}});
        p.call(1, create("/a"));
        p.run(msec(100));
        p.connect(1, to);
        p.run(msec(100));
        p.call(1, ask(OpCode::Exists, "/a"));
        p.run(msec(200));
        QCOMPARE(p.client(1).outstanding(), waits ? 1 : 0);
        if (!waits) QCOMPARE(p.client(1).lastReply().error, ErrorCode::NoNode);
        p.run(sec(5));
        if (waits) QCOMPARE(p.client(1).lastReply().error, ErrorCode::Ok);
    }
    void aServerAloneHasOneLineForAll() {
        Play p = withClients(1, 1);
        QCOMPARE(votesSent(p, 0, 1), 0);
        QCOMPARE(p.find(0, EventKind::RoundStarted, 1), kNoEvent);   // nobody was elected
        p.command(SetFsync{{}, sec(3), {}});
        const EventId since = p.now();
        p.call(1, create("/a"));
        p.run(msec(100));
        p.call(2, ask(OpCode::Exists, "/"));   // of another session, and it writes nothing
        p.run(sec(2));
        QVERIFY(p.ruled(since, RuleId::RequestWaitsForDisk, 1) != kNoEvent);
        QCOMPARE(p.find(since, EventKind::ClientReply, -2), kNoEvent);
        p.run(sec(1));
        const EventId written = p.find(since, EventKind::FsyncDone, 1);
        QVERIFY(written != kNoEvent && p.find(since, EventKind::ClientReply, -2) > written);
        QCOMPARE(p.client(1).lastReply().path, std::string("/a"));
        QVERIFY(p.sound());
    }
    void aServerAloneGoesOnWhereItsLogEnds() {
        Play p = withClients(1, 1);
        p.call(1, create("/a"));
        p.run(msec(100));
        const Zxid last = p.replica(1).lastProcessed();
        QCOMPARE(last.epoch(), Epoch{0});
        p.command(SetFsync{{}, sec(3), {}});
        p.call(1, create("/lost"));
        p.run(msec(100));
        p.command(CrashServer{ServerId{1}});
        p.command(SetFsync{{}, msec(5), {}});
        p.start({1});
        p.run(sec(5));
        QVERIFY(!p.tree(1).find("/lost"));
        p.call(2, create("/b"));
        p.run(msec(100));
        QCOMPARE(p.replica(1).lastProcessed().value, last.next().value);   // the number of what was lost comes again
        QVERIFY(p.tree(1).find("/a") && p.tree(1).find("/b"));
        QVERIFY(p.sound());
    }
    void aLearnerSynchronizesAsSoonAsItHasAcknowledgedTheEpoch() {
        Play p(3);
        p.start({1, 2, 3});
        p.run(sec(1));
        for (int s = 1; s <= 2; ++s) {
            const EventId acked = p.sent(0, MessageType::AckEpoch, s, 3);
            const EventId phase = p.find(0, [&](const Event& e) { return e.kind == EventKind::PhaseChanged && e.actor.value == s && e.args[0] == static_cast<std::int64_t>(Phase::Synchronization); });
            QVERIFY(acked != kNoEvent && phase != kNoEvent);
            QCOMPARE(p.at(phase).time.us, p.at(acked).time.us);   // not when the leader says how
        }
    }
    void anObserverSleepsBeforeItAsksForANewLeader() {
        std::set<std::int64_t> slept;
        for (std::uint64_t seed = 1; seed <= 6; ++seed) {
            Scenario s = Play::scenario(4, {}, 4);
            s.seed = seed;
            Play p(std::move(s));
            p.start({1, 2, 3, 4});
            p.run(sec(2));
            QCOMPARE(p.replica(4).state(), ServerState::Observing);
            const EventId since = p.now();
            p.command(CrashServer{ServerId{3}});
            p.run(sec(5));
            const EventId looks = p.find(since, EventKind::StateChanged, 4), asks = p.find(since, EventKind::RoundStarted, 4);
            QVERIFY(looks != kNoEvent && asks > looks);
            slept.insert((p.at(asks).time - p.at(looks).time).us);
            QCOMPARE(p.replica(4).state(), ServerState::Observing);   // it has found the new one
        }
        QVERIFY(slept.size() > 1 && *slept.begin() >= 0 && *slept.rbegin() < msec(200).us);
    }
    void whoHasReachedNobodySendsNothingNew() {
        Play p(3);
        p.start({1});
        p.run(sec(10));
        QCOMPARE(votesSent(p, 0, 1), 2);   // one for each of the others, which wait
        QVERIFY(p.ruled(0, RuleId::NotificationNotDelivered, 1) != kNoEvent);
        QCOMPARE(p.ruled(0, RuleId::NotificationTimeout, 1), kNoEvent);
        p.start({2});
        p.run(sec(5));
        QCOMPARE(p.replica(2).state(), ServerState::Leading);   // what waited has come
    }
    void oneWhoHearsIsEnoughToSendToAllAgain() {
        Play p(5);
        p.start({1, 2});   // no quorum
        p.run(msec(100));
        const EventId since = p.now();
        p.run(sec(5));
        QVERIFY(p.ruled(since, RuleId::NotificationTimeout, 1) != kNoEvent);
        QVERIFY(votesSent(p, since, 1) >= 4);
        QCOMPARE(p.ruled(since, RuleId::NotificationNotDelivered, 1), kNoEvent);
    }
    void aServerReadsNoMoreThanItsPart_data() {
        QTest::addColumn<int>("servers");
        QTest::addColumn<int>("limit");
        QTest::newRow("one") << 1 << 40;
        QTest::newRow("three") << 3 << 20;
        QTest::newRow("five") << 5 << 10;
    }
    void aServerReadsNoMoreThanItsPart() {
        QFETCH(int, servers);
        QFETCH(int, limit);
        Play p = withClients(servers, 1, 40);
        p.command(SetFsync{{}, sec(2), {}});
        const EventId since = p.now();
        p.command(ClientLoad{ClientId{1}, 100, 10, 100});
        p.run(sec(1));
        const EventId full = p.ruled(since, RuleId::ClientNotRead, 1);
        QVERIFY(full != kNoEvent);
        QCOMPARE(p.at(full).args[1], limit);
        const auto read = [&] { return count(p, since, [](const Event& e) { return e.kind == EventKind::RequestReceived && e.actor.value == 1 && !e.peer.isServer(); }); };
        QCOMPARE(read(), limit + 2);   // looked at before the request counts, and that request is still read
        p.call(2, ask(OpCode::Exists, "/"));   // another client: its first request is read, then it has to wait as well
        p.run(msec(100));
        QCOMPARE(read(), limit + 3);
        p.command(SetFsync{{}, msec(5), {}});
        p.run(sec(5));
        QCOMPARE(p.client(1).outstanding(), 0);
        QCOMPARE(read(), 101);
        QVERIFY(p.sound());
    }
};

QTEST_APPLESS_MAIN(TestRunningServer)
#include "tst_running_server.moc"
