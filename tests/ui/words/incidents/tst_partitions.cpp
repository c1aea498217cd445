// SPDX-License-Identifier: GPL-3.0-or-later
// Network faults and excerpts of logs, where a server's own lines mislead. tests/partitions/README.md has the truth.
#include "ui/words/incidents/recreation.h"
#include "ui/words/incidents/summary.h"

#include <QtTest>

using namespace zab;
using namespace zab::real;

class TestPartitions : public QObject {
    Q_OBJECT

    static Incident recorded(const std::string& path) {
        return loadIncident({ZAB_SOURCE_DIR "/tests/partitions/" + path}).incident;
    }
    static QString said(const Incident& incident) { return summaryAsText(summarize(incident)).simplified(); }
    static QString causeOf(const Incident& incident) { return summarize(incident).causes().findings.at(0).text; }
    static Incident pasted(const std::string& text) {
        return finishSlices(loadIncidentFromText(text, "zk.log")).incident;
    }

    /// The logs of tests/incidents/leader-paused, as if they had been rotated at that time of day.
    static Incident frozenLeaderSince(const char* time) {
        const QTemporaryDir folder;
        for (const QString name : {"zk1.log", "zk2.log", "zk3.log"}) {
            QFile whole(ZAB_SOURCE_DIR "/tests/incidents/leader-paused/logs/" + name), part(folder.filePath(name));
            if (!whole.open(QIODevice::ReadOnly) || !part.open(QIODevice::WriteOnly)) return {};
            for (bool isLate = false; !whole.atEnd();) {
                const QByteArray line = whole.readLine();
                isLate = isLate || (line.startsWith("2026") && line.mid(11, 8) >= time);
                if (isLate) part.write(line);
            }
        }
        return loadIncident({folder.path().toStdString()}).incident;
    }

    /// The findings on each recorded log alone, one per line, as if the log did not give its server's id.
    static QString sentencesOnNamelessServers() {
        QStringList sentences;
        for (const char* folder : {ZAB_SOURCE_DIR "/tests/incidents", ZAB_SOURCE_DIR "/tests/partitions"}) {
            for (QDirIterator logs(folder, {"zk*.log"}, QDir::Files, QDirIterator::Subdirectories); logs.hasNext();) {
                Incident incident = loadIncident({logs.next().toStdString()}).incident;
                for (ServerHistory& server : incident.servers) {
                    server.identity = {Certainty::Unknown, {}};
                    server.name = "stdin";
                }
                for (const SummarySection& section : summarize(incident).sections)
                    for (const real::SummaryLine& finding : section.findings) sentences << finding.text;
            }
        }
        return sentences.join('\n');
    }

private slots:
    void aLeaderThatIsCutOffExpiresNoSession() {
        const Incident incident = recorded("leader-cut-off");
        QCOMPARE(std::ssize(incident.voidExpiries), 1);
        QVERIFY(incident.sessions.at(0).why != SessionEnd::Expired);
        QVERIFY(causeOf(incident).startsWith("The network cut the leader, S3, off"));
    }

    void writesStallFromTheCutAndNotFromTheStepDown() {
        QVERIFY(said(recorded("leader-cut-off")).contains("Writes stalled for longer: about 5.6 s, from 08:01:35."));
    }

    void oneSilentFollowerStallsNothingWhileAnotherAnswers() {
        const auto line = [](const char* time, const char* thread, const char* text) {
            return std::string("2026-12-18 09:") + time + ",000 [myid:3] - INFO  [" + thread + ":Leader@1] - " + text +
                   '\n';
        };
        const auto lose = [&](const char* time, const char* thread, const char* why) {
            return line(time, thread, "Unexpected exception causing shutdown") + why + '\n' +
                   line(time, thread, "******* GOODBYE /x ********");
        };
        const auto stalls = [&](const char* why) {
            const Incident incident = pasted(
                line("00:00", "main", "tickTime set to 2000") + line("00:00", "main", "syncLimit set to 5") +
                line("00:01", "main", "LEADING") + line("00:01", "LearnerHandler-a", "Follower sid: 1 : info : a") +
                line("00:01", "LearnerHandler-b", "Follower sid: 2 : info : b") +
                line("00:02", "main",
                     "Have quorum of supporters; starting up and setting last processed zxid: 0x100000000") +
                lose("01:00", "LearnerHandler-a", "java.net.SocketTimeoutException: Read timed out") +
                lose("01:01", "LearnerHandler-b", why) + line("01:02", "main", "LOOKING") +
                line("01:09", "main", "LOOKING"));
            return incident.withoutLeader.at(0).stalledFrom.has_value();
        };
        QVERIFY(stalls("java.net.SocketTimeoutException: Read timed out"));
        QVERIFY(!stalls("java.io.EOFException"));
    }

    void connectionsThatBothSidesSeeClosedAreANetworkFault() {
        const Incident incident = recorded("leader-reset");
        QVERIFY2(causeOf(incident).startsWith("The network cut the leader, S3, off"), qPrintable(causeOf(incident)));
        const Recreation recreation = recreate(incident);
        QVERIFY(recreation.script.contains("\ncut S1-S3\n") && recreation.script.contains("\ncut S2-S3\n"));
        QVERIFY(recreation.differences.filter("Leaders").isEmpty());
    }

    void aClosedConnectionAloneMayBeTheNetwork() {
        QVERIFY(said(recorded("leader-reset/zk1.log")).contains("a network fault that closes connections"));
    }

    void aSessionExpiresWithItsServersContact() {
        const Incident incident = recorded("follower-cut-off");
        QVERIFY(causeOf(incident).startsWith("S1 lost contact with the leader"));
        const Recreation recreation = recreate(incident);
        QVERIFY(!recreation.script.contains("\nfreeze C"));
        QVERIFY2(recreation.differences.isEmpty(), qPrintable(recreation.differences.join('\n')));
    }

    void theRecreationRunsUntilAHealedLinkWorks() {
        const QStringList differences = recreate(recorded("leader-cut-off")).differences;
        QVERIFY2(differences.filter("did not happen").isEmpty(), qPrintable(differences.join('\n')));
    }

    void aFollowerThatLosesItsLeaderMakesNoElection() {
        for (const char* log : {"follower-frozen/zk1.log", "follower-cut-off/zk1.log"}) {
            const Incident incident = recorded(log);
            QCOMPARE(std::ssize(incident.elections), 1);
            QVERIFY(incident.withoutLeader.empty());
        }
        QVERIFY(said(recorded("follower-cut-off/zk1.log")).contains("S1 served no clients for about 9.6 s"));
        QVERIFY(said(recorded("follower-frozen")).contains("S1 served no clients for about 12.7 s"));
    }

    void aLogThatBeginsWithAReplacedLeaderMakesNoSecondOutage() {
        const Incident incident = frozenLeaderSince("02:47:00");
        QCOMPARE(std::ssize(incident.withoutLeader), 1);
        QCOMPARE(incident.withoutLeader.front().after, 3);
        QVERIFY2(causeOf(incident).startsWith("The leader, S2, seems to have been frozen for at least"),
                 qPrintable(causeOf(incident)));
        for (const LeaderlessPeriod& period : frozenLeaderSince("02:47:15").withoutLeader)
            QVERIFY(!period.isOfEnsemble());
    }

    void theServerWhoseConnectionBreaksWithTheLeadersIsTheLeader() {
        const Incident incident = pasted(
            "2026-12-18 09:00:00,000 [myid:1] - WARN  [RecvWorker:2:QuorumCnxManager@1] - Connection broken for id 2, "
            "my id = 1\njava.io.EOFException\n2026-12-18 09:00:00,000 [myid:1] - WARN  [main:Follower@1] - Exception "
            "when following the leader\njava.io.EOFException\n");
        QCOMPARE(causeOf(incident), "The leader, S2, crashed or was stopped.");
    }

    void aServerIsNotOutOfServiceThroughAGapInItsLog() {
        Incident incident = recorded("follower-cut-off/zk1.log");
        QVERIFY(said(incident).contains("served no clients"));
        Interval& last = incident.servers.at(0).intervals.back();
        last.servesFrom = last.to = incident.end = last.from + 86'400'000;
        QVERIFY(!said(incident).contains("served no clients"));
    }

    void aNameThatDoesNotResolveIsNoClientsFault() {
        const Incident incident = pasted(
            "2026-12-18 09:00:00,000 [myid:] - WARN  [main:o.a.z.s.q.QuorumPeer@1] - Failed to resolve address: zk2\n"
            "java.net.UnknownHostException: zk2\n");
        QCOMPARE(causeOf(incident), "The server could not resolve a host name.");
        QVERIFY(!said(incident).contains("left out"));
    }

    void aChineseSentenceHasSpacesOnlyAroundLatinNames() {
        const std::string line =
            "] - WARN  [main:o.a.z.s.q.QuorumPeer@1] - Failed to resolve address: zk2\n"
            "java.net.UnknownHostException: zk2\n";
        QTranslator chinese;
        QVERIFY(chinese.load(":/i18n/zablab_zh_CN.qm") && QCoreApplication::installTranslator(&chinese));
        QCOMPARE(causeOf(pasted("2026-12-18 09:00:00,000 [myid:" + line)), "该服务器无法解析某个主机名。");
        QCOMPARE(causeOf(pasted("2026-12-18 09:00:00,000 [myid:1" + line)), "S1 无法解析某个主机名。");
        QVERIFY(said(recorded("../incidents/leader-paused/logs/zk3.log")).contains("持续 633 ms 到"));
    }

    void aServerWithoutAnIdFitsIntoEverySentence() {
        const QString english = sentencesOnNamelessServers();
        QVERIFY(english.contains("The server served no clients"));
        QCOMPARE(QRegularExpression(R"((^|\n|\. )the server.*)").match(english).captured(), "");

        QTranslator translator;
        QVERIFY(translator.load(":/i18n/zablab_zh_CN.qm") && QCoreApplication::installTranslator(&translator));
        const QString chinese = sentencesOnNamelessServers();
        QVERIFY(chinese.contains("该服务器"));
        QCOMPARE(QRegularExpression(R"(.*\p{Han} \p{Han}.*)").match(chinese).captured(), "");
    }
};

QTEST_GUILESS_MAIN(TestPartitions)
#include "tst_partitions.moc"
