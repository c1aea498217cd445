// SPDX-License-Identifier: GPL-3.0-or-later
// What messages mean in each release, who wrote them, and what is kept of a flood.
#include "engine/real_ensemble/logs/log_collector.h"
#include "tests/engine/real_ensemble/logs/log_fixture.h"

using namespace zab;
using namespace zab::real;
using namespace zab::tests;

namespace {

std::vector<LogFact> factsOfMessage(const std::string& message) {
    std::vector<LogFact> facts = readLogText(logLine(0, peerThread(1), message, "WARN "), "log").servers.at(0).facts;
    facts.pop_back();
    for (LogFact& fact : facts) fact.stamp = 0;
    return facts;
}

struct Wording {
    const char* message;
    FactValues values;
    const char* text = "";
    std::vector<MyId> servers = {};
};

std::vector<Wording> olderAndNewerWordings() {
    using enum FactKind;
    const Zxid zxid = Zxid::make(1, 0x65), had = Zxid::make(1, 0x1a);
    const SessionId session{static_cast<std::int64_t>(0xff00003aa3e90000)};
    const FactValues vote{.kind = Notification,
                          .state = ServerState::Following,
                          .myState = ServerState::Leading,
                          .peer = 3,
                          .candidate = 2,
                          .zxid = zxid,
                          .epoch = 10,
                          .round = 11};
    const FactValues compared{.kind = SyncCompared, .peer = 2, .zxid = zxid, .had = had};
    const FactValues refused{.kind = ClientRefused, .zxid = zxid, .had = had};
    return {
        {"Notification: 2 (n.leader), 0x100000065 (n.zxid), 0xb (n.round), FOLLOWING (n.state), 3 "
         "(n.sid), 0xa (n.peerEPoch), LEADING (my state)",
         vote},
        {"Notification: 1 (message format version), 2 (n.leader), 0x100000065 (n.zxid), 0xb "
         "(n.round), FOLLOWING (n.state), 3 (n.sid), 0xa (n.peerEpoch) LEADING (my state)",
         vote},
        {"Notification: 2 (message format version), 2 (n.leader), 0x100000065 (n.zxid), 0xb "
         "(n.round), FOLLOWING (n.state), 3 (n.sid), 0xa (n.peerEPoch), LEADING (my state)0 (n.config version)",
         vote},
        {"Notification: my state:LEADING; n.sid:3, n.state:FOLLOWING, n.leader:2, n.round:0xb, "
         "n.peerEpoch:0xa, n.zxid:0x100000065, message format version:0x2, n.config version:0x0",
         vote},
        {"New election. My id =  1, Proposed zxid = 4294967397", {.kind = NewElection, .zxid = zxid}},
        {"Notification time out: 400", {.kind = NewElection, .number = 400}},
        {"Synchronizing with Follower sid: 2 maxCommittedLog =100000065 minCommittedLog = 1 peerLastZxid = 10000001a",
         compared},
        {"Synchronizing with Follower sid: 2 maxCommittedLog=0x100000065 minCommittedLog=0x1 peerLastZxid=0x10000001a",
         compared},
        {"Sending TRUNC", {.kind = SyncSent, .sync = SyncMode::Trunc}},
        {"Sending TRUNC zxid=0x100000065 for peer sid: 2",
         {.kind = SyncSent, .sync = SyncMode::Trunc, .peer = 2, .zxid = zxid}},
        {"Sending snapshot last zxid of peer is 0x10000001a  zxid of leader is 0x200000000sent zxid "
         "of db as 0x100000065",
         {.kind = SyncSent, .sync = SyncMode::Snap, .zxid = zxid, .had = had}},
        {"Getting a snapshot from leader", {.kind = SyncReceived, .sync = SyncMode::Snap}},
        {"Have quorum of supporters, sids: [ [1, 3],[1, 4] ]; starting up and setting last processed zxid: 0x100000065",
         {.kind = QuorumFormed, .zxid = zxid},
         "",
         {1, 3, 4}},
        {"Shutdown called\njava.lang.Exception: shutdown Leader! reason: Only 0 followers, need 1",
         {.kind = LeaderShutdown},
         "Only 0 followers, need 1"},
        {"Unexpected exception, tries=0, connecting to /10.0.0.2:2888", {.kind = SeekingLeader}, "/10.0.0.2:2888"},
        {"Established session 0xff00003aa3e90000 with negotiated timeout 6000 for client /10.0.0.9:7",
         {.kind = SessionOpened, .session = session, .number = 6000},
         "/10.0.0.9:7"},
        {"Closed socket connection for client /10.0.0.9:7 which had sessionid 0xff00003aa3e90000",
         {.kind = SessionDropped, .session = session},
         "/10.0.0.9:7"},
        {"Refusing session request for client /[::1]:5 as it has seen zxid 0x100000065 our last zxid is 0x10000001a",
         refused, "/[::1]:5"},
        {"Refusing session(0x0) request for client /[::1]:5 as it has seen zxid 0x100000065 our "
         "last zxid is 0x10000001a",
         refused, "/[::1]:5"},
        {"Detected pause in JVM or host machine (eg GC): pause of approximately 12000 ms, total pause",
         {.kind = JvmPause, .number = 12000}},
    };
}

std::string idsOf(const LogFacts& facts) {
    std::string ids;
    for (const ServerLog& server : facts.servers)
        ids += std::to_string(server.id) +
               std::array{" ", "? ", "?? "}[static_cast<std::size_t>(server.identity.certainty)];
    return ids;
}

class TestLogMessages : public QObject {
    Q_OBJECT

private slots:
    void eachReleaseHasItsWords() {
        for (const auto& [message, values, text, servers] : olderAndNewerWordings()) {
            const std::vector<LogFact> facts = factsOfMessage(message);
            QVERIFY2(facts.size() == 1, message);
            QCOMPARE(textOfFact(facts[0]).c_str(), textOfFact({values, servers, text}).c_str());
        }
        for (const char* noise : {"LOOKING for trouble", "Close of session 0x0", "Shutting down",
                                  "Processing ruok command", "Connection broken for id 188978561024, my id = 1"})
            QVERIFY2(factsOfMessage(noise).empty(), noise);
    }

    void aLeaderSaysWhomItLostAndWhy() {
        const LogFacts facts = readLogText(recordedLog("slow-disks", 2), "log");
        const std::vector<LogFact> lost = factsOfKind(facts.servers.at(0), FactKind::LostLearner);
        QVERIFY(lost.size() == 2 && lost[0].peer == 1 && lost[1].peer == 3);
        QCOMPARE(lost[0].text, "Closing connection to peer due to transaction timeout.");
        QVERIFY(lost[0].before->text.ends_with(lost[0].text));
    }

    void gapsAndEndsAreMarked() {
        const std::string peer = peerThread(1);
        const LogFacts facts =
            readLogText(logLine(0, peer, "a") + logLine(1999, peer, "b") + logLine(20'000, peer, "c") +
                            logLine(90'000, "main", "Reading configuration from: x") +
                            logLine(90'001, "main", "Starting quorum peer, myid=1"),
                        "log");
        const std::vector<LogFact>& all = facts.servers.at(0).facts;
        QCOMPARE(all.size(), 4U);
        QVERIFY(all[0].kind == FactKind::Silence && all[0].number == 18'001 && all[0].before->number == 2);
        QVERIFY(all[1].kind == FactKind::LastLine && all[1].line->number == 3 && all[1].stamp == all[0].stamp);
        QVERIFY(all[2].kind == FactKind::Started && all[3].kind == FactKind::LastLine && all[3].line->number == 5);
    }

    void anIdIsLoggedInferredOrAStandIn() {
        const std::string line = logLine(0, "a", "Cannot open channel to 1 at election address x");
        QCOMPARE(idsOf(readLogText(logLine(0, peerThread(0), "LOOKING"), "zk3.log")), "0 ");
        QCOMPARE(idsOf(readLogText(line, "outage7/zk3/zookeeper.log.2")), "3? ");
        QCOMPARE(idsOf(readLogText(line, "outage7/zookeeper.log.5")), "2?? ");
        QCOMPARE(idsOf(readLogText(line, "zk1.log")), "2?? ");
        QCOMPARE(idsOf(readLogText("[pod/zk-2/zk] " + line, "log")), "3? ");
        QCOMPARE(idsOf(readLogText("zk-4 | " + line + "zk-6 | " + logLine(0, peerThread(7), "LOOKING"), "log")),
                 "5? 7 ");
        const LogFacts blocks =
            readLogText("```\n" + logLine(0, peerThread(2), "LOOKING") + "```\n```\n" + line, "log");
        QCOMPARE(idsOf(blocks), "2 3?? ");
        QCOMPARE(blocks.counts.unattributed, 0);
        QCOMPARE(factsOfKind(blocks.servers[1], FactKind::CannotReach).size(), 1U);
    }

    void interleavedLinesWithoutAnIdAreNotGuessed() {
        std::string log;
        for (int i = 0; i < 6; ++i) {
            log += logLine(10 * i, peerThread(1 + i % 2), i % 2 == 0 ? "LEADING" : "FOLLOWING");
            log += logLine(10 * i + 1, "NIOWorkerThread-1", "Revalidating client: 0x1");
        }
        const LogFacts facts =
            readLogText(log + logLine(99, "SessionTracker", "Expiring session 0x1, timeout of 6ms"), "log");
        QCOMPARE(idsOf(facts), "1 2 ");
        QCOMPARE(facts.counts.unattributed, 6);
        for (const ServerLog& server : facts.servers) {
            QCOMPARE(factsOfKind(server, FactKind::State).size(), 3U);
            QCOMPARE(factsOfKind(server, FactKind::SessionSeen).size(), 0U);
            QCOMPARE(factsOfKind(server, FactKind::SessionExpiring).size(), server.id == 1 ? 1U : 0U);
        }
    }

    void aStandaloneServerIsNoEnsemble() {
        const std::string start = logLine(0, "main", "Reading configuration from: x");
        const LogFacts facts = readLogText(
            start + logLine(0, "main", "Either no config or no quorum defined in config", "WARN ") + start +
                logLine(1, "main", "Starting server") + logLine(2, "SyncThread:0", "Creating new log file: log.1"),
            "log");
        QCOMPARE(idsOf(facts), "1?? ");
        QVERIFY(facts.servers[0].isStandalone && facts.counts.unattributed == 0);
        QCOMPARE(factsOfKind(facts.servers[0], FactKind::Started).size(), 1U);
    }

    void otherProgramsAreNoServers() {
        const LogFacts facts = readLogText(
            "\tat a.B.c(B.java:1)\n"
            "[2026-12-18 02:38:01,724] INFO Starting server (kafka.server.KafkaServer)\n"
            "[2026-12-18 02:38:01,725] INFO Client environment:a=b (org.apache.zookeeper.ZooKeeper)\n\n"
            "2026-12-18 02:38:01,726 [myid:] - INFO  [main-SendThread(a:2181):ClientCnxn$SendThread@1] - Opening\n"
            "2026-12-18 02:38:01,727 INFO Shutdown called\n"
            "java.io.IOException: No space left on device\n",
            "log");
        QVERIFY(facts.servers.empty());
        QVERIFY(facts.counts.notUnderstood == 4 && facts.counts.client == 2 && facts.problems.empty());
        QCOMPARE(facts.firstNotUnderstood->number, 1);
    }

    void repeatsAreFoldedWithinOneState() {
        std::string log;
        for (int i = 0; i < 1000; ++i) {
            if (i % 500 == 0) log += logLine(i * 3000, peerThread(1), "LOOKING");
            log += logLine(i * 3000, "a",
                           "Refusing session request for client /10.0.0.9:" + std::to_string(i) +
                               " as it has seen zxid 0x2 our last zxid is 0x1");
        }
        const LogFacts facts = readLogText(log, "log");
        const std::vector<LogFact> refused = factsOfKind(facts.servers.at(0), FactKind::ClientRefused);
        QCOMPARE(refused.size(), 40U);
        QVERIFY(refused[19].repeats == 481 && refused[39].repeats == 481);
        QCOMPARE(refused[39].lastStamp, facts.servers[0].lastStamp);
        COMPARE_FACTS(readLogText(log + log, "log"), facts);
    }

    void aFloodOfSessionsDoesNotPushOutRareFacts() {
        LogCollector collector(100'000);
        collector.beginFile("log");
        std::int64_t number = 0;
        const auto add = [&](const std::string& line) { collector.addLine(line.substr(0, line.size() - 1), ++number); };
        for (int i = 0; i < 5000; ++i) {
            if (i == 4000) add(logLine(i * 500, peerThread(1), "LOOKING"));
            std::string line = logLine(i * 500, peerThread(1),
                                       i % 500 == 0 ? "fsync-ing the write ahead log in x took 9ms"
                                                    : "Committing global session 0x" + std::to_string(i));
            add(line);
        }
        collector.endFile(0, true);
        const LogFacts facts = collector.finish();
        const std::vector<LogFact> sessions = factsOfKind(facts.servers.at(0), FactKind::SessionOpened);
        QCOMPARE(factsOfKind(facts.servers[0], FactKind::SlowFsync).size(), 10U);
        QVERIFY(sessions.size() > 20 && sessions.size() < 250 && sessions.back().session.value == 0x4240);
        QCOMPARE(facts.counts.droppedFacts + std::ssize(sessions), 4990);
    }
};

}  // namespace

QTEST_GUILESS_MAIN(TestLogMessages)
#include "tst_log_messages.moc"
