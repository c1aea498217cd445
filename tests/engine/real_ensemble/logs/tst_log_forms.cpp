// SPDX-License-Identifier: GPL-3.0-or-later
// The same log gives the same facts, in whatever form, order and pieces it comes.
#include "engine/core/base/prng.h"
#include "tests/engine/real_ensemble/logs/log_fixture.h"

#include <QRegularExpression>

using namespace zab;
using namespace zab::real;
using namespace zab::tests;

namespace {

const char* const kRecordedIncidents[] = {"client-ahead",
                                          "cold-start",
                                          "follower-away-long",
                                          "follower-away-shortly",
                                          "leader-killed-under-load",
                                          "leader-paused",
                                          "observer",
                                          "sessions-expire",
                                          "slow-disks",
                                          "uncommitted-tail"};

/// In `record`, \1 is the date, \2 the time, \3 its milliseconds, \4 the level, \5 the thread, \6 the class, \7 the
/// message and \8 the whole line. In `other`, \1 is a line of a stack trace.
std::string inAnotherForm(const std::string& log, const QString& record, const QString& other) {
    static const QRegularExpression parts(
        R"(^(\S+) (\S+),(\d+) \[myid:\d*\] - (\w+) +\[(.*?):[a-z.]+([\w$]+)@\d+\] - (.*)$)");
    std::string result;
    for (const std::string& line : linesOfLog(log)) {
        const QString text = QString::fromStdString(line).chopped(1);
        const QRegularExpressionMatch match = parts.match(text);
        QString made = match.hasMatch() ? record : other;
        const bool isJson = made.startsWith(u'{');
        for (int i = 1; i <= 8; ++i) {
            QString part = i == 8 || !match.hasMatch() ? text : match.captured(i);
            if (isJson) part.replace("\\", "/").replace("\"", "\\\"").replace("\t", "\\t");
            made.replace("\\" + QString::number(i), part);
        }
        result += made.toStdString() + "\n";
    }
    return result;
}

class TestLogForms : public QObject {
    Q_OBJECT

private slots:
    void everyRecordedLineIsUnderstoodAndAttributed() {
        for (const std::string incident : kRecordedIncidents) {
            const LogReading reading = readLogs({incidentPath(incident + "/logs")});
            const LogFacts& facts = reading.facts;
            QVERIFY(!reading.problem && reading.warnings.empty());
            QCOMPARE(facts.servers.size(), facts.files.size());
            QCOMPARE(facts.counts.zooKeeper, facts.counts.lines);
            QCOMPARE(facts.counts.unattributed + facts.counts.droppedFacts, 0);
            for (const ServerLog& server : facts.servers) {
                QVERIFY(server.files.size() == 1 && server.files[0].ends_with(std::to_string(server.id) + ".log"));
                QVERIFY(server.identity.certainty == Certainty::Logged && server.release == "3.8.0" && !server.hasZone);
                QCOMPARE(factsOfKind(server, FactKind::LastLine).size(), factsOfKind(server, FactKind::Started).size());
                const std::vector<std::string> lines = linesOfLog(recordedLog(incident, static_cast<int>(server.id)));
                for (const LogFact& fact : server.facts)
                    QCOMPARE(fact.line->text + "\n", lines.at(static_cast<std::size_t>(fact.line->number - 1)));
            }
        }
    }

    void recordedFormsGiveTheSameFacts() {
        const LogFacts expected = readLogs({incidentPath("leader-killed-under-load/logs")}).facts;
        for (const std::string form :
             {"docker-compose", "journald", "json-ecs", "kafka", "kubectl", "rotated", "strimzi"}) {
            const LogFacts facts = readLogs({incidentPath("leader-killed-under-load/forms/" + form)}).facts;
            COMPARE_FACTS(facts, expected);
            QCOMPARE(facts.counts.notUnderstood, 0);
            QCOMPARE(facts.servers[0].hasZone, form == "json-ecs");
        }
    }

    void aCopyInAnotherZoneCountsOnce() {
        const std::string logs = incidentPath("leader-killed-under-load/logs");
        const std::string copy = incidentPath("leader-killed-under-load/forms/zones-and-languages");
        COMPARE_FACTS(readLogs({logs, copy}).facts, readLogs({logs}).facts);
    }

    void otherFormsGiveTheSameFacts_data() {
        QTest::addColumn<QString>("record");
        QTest::addColumn<QString>("other");
        const auto layout = [](const char* name, const char* record) { QTest::newRow(name) << record << "\\1"; };
        const auto prefix = [](const char* name, const QString& front) {
            QTest::newRow(name)
                << front + "\\8"
                << QString(front).replace("\\1", "2026-12-18").replace("\\2", "02:38:01").replace("\\3", "000") + "\\1";
        };
        layout("3.3", R"(\1 \2,\3 - \4  [\5:\6@621] - \7)");
        layout("one blank", R"(\1 \2,\3 [myid:] - \4 [\5:\6@1] - \7)");
        layout("Pulsar", R"(\1T\2,\3+0000 [\5] \4  org.apache.zookeeper.server.quorum.\6 - \7)");
        layout("Hadoop", R"(\1 \2,\3 \4 quorum.\6: \7)");
        layout("HBase", R"(\1 \2,\3 \4  [\5] quorum.\6(1455): \7)");
        layout("Huawei", R"(\1 \2,\3 | \4 | \5 | \7 | org.apache.zookeeper.server.\6.run(A.java:1))");
        layout("Cloudera", R"(\1 \2,\3 \4 org.apache.zookeeper.server.\6: \7)");
        layout("colors", "\\1 \\2,\\3 [myid:] - \x1b[1;31m\\4\x1b[0;39m [\\5:\\6@1] - \\7\r");
        layout("logstash", R"({"@timestamp":"\1T\2.\3+00:00","@version":1,"message":"\7","level_value":20000,)"
                           R"("logger_name":"org.apache.zookeeper.server.\6","thread_name":"\5","level":"\4"})");
        layout("nested ECS", R"({"@timestamp":"\1T\2.\3Z","log":{"level":"\4","logger":"o.a.z.s.\6"},)"
                             R"("process":{"thread":{"name":"\5"}},"message":"\7"})");
        prefix("Compose 1", "\x1b[36mzk1_1  |\x1b[0m ");
        prefix("Docker Desktop", "\\1 11:11:11 ");
        prefix("Kibana", "December 18th 2026, \\2.\\3\t");
        prefix("Kibana 7", "Dec 18, 2026 @ \\2.\\3\t");
        prefix("timestamps", "\\1T\\2.\\3356000Z ");
        prefix("kubectl with both", "[pod/zk-0/zk] \\1T\\2.\\3356000Z ");
        prefix("containerd", "\\1T\\2.\\3356000Z stdout F ");
        prefix("rsyslog", "\\1T\\2+00:00 zk1 zkServer.sh[801]: ");
        prefix("syslog in German", "Dez  8 \\2 zk1 java[801]: ");
        prefix("quoted", "> ");
        QTest::newRow("json-file") << R"({"log": "\8\n", "stream": "stdout", "time": "\1T\2.\3000001Z"})"
                                   << R"({"log": "\1\n", "stream": "stdout", "time": "2026-12-18T02:38:01Z"})";
    }
    void otherFormsGiveTheSameFacts() {
        QFETCH(const QString, record);
        QFETCH(const QString, other);
        for (const int server : {1, 2}) {
            const std::string log = recordedLog("slow-disks", server);
            const LogFacts facts = readLogText(inAnotherForm(log, record, other), "log");
            COMPARE_FACTS(facts, readLogText(log, "log"));
            QCOMPARE(facts.counts.notUnderstood, 0);
        }
    }

    void stampsWithAZoneAreTrueTime() {
        const auto stampOf = [](const std::string& front) {
            const LogFacts facts = readLogText(front + " INFO quorum.QuorumPeer: LOOKING", "log");
            return facts.servers.empty() ? -1 : facts.servers[0].firstStamp;
        };
        QCOMPARE(stampOf("2026-12-18 02:38:01,724"), 1797561481724);
        QCOMPARE(stampOf("2026-12-18T08:08:01.724+05:30"), 1797561481724);
        QCOMPARE(stampOf("2026-12-17T18:38:01,724-0800"), 1797561481724);
        QCOMPARE(stampOf("2026-12-18T02:38:01.9Z 2026-12-18 10:38:01,724"), 1797561481724);
        QCOMPARE(stampOf("2026-02-30 02:38:01,724"), -1);
    }

    void logsMayFollowEachOtherInOneFile() {
        for (const std::string incident : kRecordedIncidents) {
            const std::string path = incidentPath(incident + "/logs/zk");
            const LogFacts expected = readLogs({path + "1.log", path + "2.log", path + "3.log"}).facts;
            const std::string all = recordedLog(incident, 2) + recordedLog(incident, 3) + recordedLog(incident, 1);
            COMPARE_FACTS(readLogText(all, "all"), expected);
            COMPARE_FACTS(readLogText(all + all, "all"), expected);
        }
    }

    void excerptsMayOverlapAndComeInAnyOrder() {
        for (std::uint64_t seed = 1; seed <= 30; ++seed) {
            Prng random(seed);
            const std::string log = recordedLog(kRecordedIncidents[seed % 10], 1 + static_cast<int>(random.below(3)));
            const std::vector<std::string> lines = linesOfLog(log);
            const auto isState = [&](std::size_t i) { return lines[i].ends_with("ING\n"); };
            std::vector<std::string> excerpts;
            // Each begins at a state and goes on for a while past the beginning of the next.
            for (std::size_t from = 0, next = 0; from < lines.size(); from = next) {
                for (next = from + 1; next < lines.size() && !isState(next);) ++next;
                const std::size_t end = std::min(lines.size(), next + 1 + static_cast<std::size_t>(random.below(80)));
                std::string excerpt = "```\n";
                for (std::size_t i = from; i < end; ++i) excerpt += lines[i];
                excerpts.insert(excerpts.begin() + random.below(std::ssize(excerpts) + 1), excerpt + "```\n");
            }
            std::string pasted;
            for (const std::string& excerpt : excerpts) pasted += excerpt;
            COMPARE_FACTS(readLogText(pasted, "pasted"), readLogText(log, "log"));
        }
    }

    void theNewestLineMayComeFirst() {
        const std::string peer = peerThread(1);
        const std::vector<std::string> lines = {
            logLine(1, peer, "LOOKING"), logLine(1, peer, "New election. My id = 1, proposed zxid=0x5"),
            logLine(2, "ListenerHandler-a", "Received connection request from /10.0.0.2:1"),
            logLine(9000, peer, "FOLLOWING"), logLine(9001, peer, "Getting a diff from the leader 0x6")};
        std::string forward, backward;
        for (const std::string& line : lines) {
            forward += line;
            backward.insert(0, line);
        }
        COMPARE_FACTS(readLogText(backward, "log"), readLogText(forward, "log"));
    }
};

}  // namespace

QTEST_GUILESS_MAIN(TestLogForms)
#include "tst_log_forms.moc"
