// SPDX-License-Identifier: GPL-3.0-or-later
// The reconstruction from logs that are worse than the recordings: thinned out, cut, missing, or on other clocks.
#include "engine/core/base/prng.h"
#include "engine/real_ensemble/incident/incident_json.h"
#include "tests/engine/real_ensemble/incident/recordings.h"
#include "tests/sample.h"

#include <QJsonDocument>
#include <QTemporaryDir>
#include <QtTest>

using namespace zab;
using namespace zab::real;
using namespace zab::tests;

namespace {

/// By server, the records of its log, each with its stack trace.
using Records = std::map<MyId, QList<QByteArray>>;
constexpr int kStampSize = 23;
constexpr qint64 kHour = qint64{3600} * 1000;

Records recordsOf(const QString& incident) {
    Records records;
    for (const QFileInfo& file : QDir(recordingPath(incident + "/logs")).entryInfoList(QDir::Files)) {
        QList<QByteArray>& ofServer = records[file.baseName().mid(2).toInt()];
        for (const QByteArray& line : contentOf(file.filePath()).split('\n')) {
            if (line.startsWith("20")) ofServer.emplace_back();
            if (!ofServer.isEmpty() && !line.isEmpty()) ofServer.back() += line + '\n';
        }
    }
    return records;
}

void shift(QList<QByteArray>& records, qint64 ms) {
    for (QByteArray& record : records) {
        const QDateTime stamp =
            QDateTime::fromString(record.left(kStampSize).replace(' ', 'T') + 'Z', Qt::ISODateWithMs);
        record.replace(0, kStampSize, stamp.addMSecs(ms).toString("yyyy-MM-dd HH:mm:ss,zzz").toLatin1());
    }
}

Incident incidentOf(const Records& records) {
    const QTemporaryDir folder;
    for (const auto& [id, ofServer] : records) {
        QFile file(folder.filePath(QString("zk%1.log").arg(id)));
        if (file.open(QIODevice::WriteOnly)) file.write(ofServer.join());
    }
    return incidentIn({folder.path()});
}

Records onlyWarnings(Records records) {
    for (auto& [id, ofServer] : records)
        ofServer.removeIf([](const QByteArray& record) { return record.contains("] - INFO "); });
    return records;
}

/// "Starting Looking Following?": a question mark for what is not logged.
QString rolesOf(const ServerHistory& server) {
    using enum real::Role;
    const QMap<real::Role, QString> names{{Starting, "Starting"}, {Looking, "Looking"},     {Following, "Following"},
                                          {Leading, "Leading"},   {Observing, "Observing"}, {Down, "Down"},
                                          {Unknown, "Unknown"}};
    QStringList roles;
    for (const Interval& interval : server.intervals)
        roles << names[interval.role] + (interval.evidence.certainty == Certainty::Logged ? "" : "?");
    return roles.join(' ');
}

bool isBacked(const Evidence& evidence) {
    return std::ranges::count(evidence.lines, nullptr) == 0 &&
           (evidence.certainty == Certainty::Unknown || !evidence.lines.empty());
}

template <class Items>
bool areBacked(const Items& items) {
    return std::ranges::all_of(items, [](const auto& item) { return isBacked(item.evidence); });
}

/// What must hold for any input. Empty if it does.
QString flawIn(const Incident& incident) {
    for (const ServerHistory& server : incident.servers) {
        if (server.intervals.empty() || !isBacked(server.clock.evidence)) return "a server";
        WallTime at = server.intervals.front().from;
        for (const Interval& interval : server.intervals) {
            if (interval.from != at || interval.to < at || at < incident.begin)
                return "the order of " + rolesOf(server);
            if (!isBacked(interval.evidence) || !isBacked(interval.serves)) return "the lines of " + rolesOf(server);
            if (!server.hasLog && interval.evidence.certainty == Certainty::Logged) return "hearsay taken for a fact";
            if (interval.servesFrom && (interval.servesFrom < at || interval.servesFrom > interval.to))
                return "service in " + rolesOf(server);
            at = interval.to;
        }
        if (at != incident.end) return "the end of " + rolesOf(server);
    }
    WallTime at = incident.begin;
    for (const LeaderlessPeriod& period : incident.withoutLeader) {
        if (period.from < at || period.to <= period.from || period.earliestFrom > period.from ||
            period.latestFrom < period.from)
            return "the order of the periods without a leader";
        if (!isBacked(period.begin) || !isBacked(period.end)) return "the lines of a period without a leader";
        at = period.to;
    }
    for (const Election& election : incident.elections)
        if (!isBacked(election.establishedEvidence) || !areBacked(election.votes) || !areBacked(election.learners))
            return "an election";
    for (const SessionHistory& session : incident.sessions)
        if (!isBacked(session.beginEvidence) || !isBacked(session.endEvidence)) return "a session";
    if (!areBacked(incident.elections) || !areBacked(incident.paused) || !areBacked(incident.lostContacts) ||
        !areBacked(incident.voidExpiries) || !areBacked(incident.neverCommitted) || !areBacked(incident.refused))
        return "an item without a line";
    return QJsonDocument::fromJson(QByteArray::fromStdString(incidentJson(incident))).isObject() ? "" : "the JSON";
}

/// "2:1 3:2": the leaders with their epochs.
QString leadersOf(const Incident& incident) {
    QStringList leaders;
    for (const Election& election : incident.elections)
        leaders << QString("%1:%2").arg(election.leader).arg(election.epoch.value_or(-1));
    return leaders.join(' ');
}

}  // namespace

class ReconstructionTest : public QObject {
    Q_OBJECT

    static void addIncidents() {
        QTest::addColumn<QString>("name");
        for (const QString& name : foldersIn(recordingPath())) QTest::newRow(qPrintable(name)) << name;
    }

private slots:
    void anyPartOfTheLinesGivesASoundIncident_data() { addIncidents(); }
    void anyPartOfTheLinesGivesASoundIncident() {
        QFETCH(QString, name);
        const Records all = recordsOf(name);
        for (const std::uint64_t seed : tests::seedsToTry(30, 300)) {
            Prng random(seed);
            Records records = seed % 5 == 4 ? onlyWarnings(all) : all;
            const bool isThinned = seed % 2 == 1;
            for (auto& [id, ofServer] : records) {
                const qint64 dropped = isThinned ? random.below(900'000) : 0;
                ofServer.removeIf([&](const QByteArray&) { return random.chance(dropped); });
                if (random.chance(500'000)) ofServer = ofServer.mid(random.below(ofServer.size()));
                if (random.chance(500'000)) ofServer = ofServer.first(random.below(ofServer.size() + 1));
            }
            const Incident incident = incidentOf(records);
            const QString where = QString("seed %1: ").arg(seed);
            QVERIFY2(flawIn(incident).isEmpty(), qPrintable(where + flawIn(incident)));
            // Less input must not bring up what never happened.
            for (const ServerHistory& server : incident.servers)
                QVERIFY2(server.clock.offsetMs == 0, qPrintable(where + QString::number(server.clock.offsetMs)));
            if (!isThinned && name != "leader-paused" && seed % 5 != 4)
                QVERIFY2(incident.paused.empty(), qPrintable(where));
        }
    }

    void findsShiftedClocksAndZones_data() { addIncidents(); }
    void findsShiftedClocksAndZones() {
        QFETCH(QString, name);
        const Incident truth = incidentOf(recordsOf(name));
        for (int seed = 0; seed < 6; ++seed) {
            Prng random(seed);
            Records records = recordsOf(name);
            const MyId moved = 1 + seed % 3;
            const qint64 zone = seed < 4 ? (random.below(48) - 22) * kHour / 2 : 0;
            const qint64 skew =
                seed < 2 ? 0 : (400 + random.below(seed % 2 == 0 ? 1000 : 90'000)) * (random.chance(500'000) ? 1 : -1);
            shift(records[moved], zone + skew);
            const Incident incident = incidentOf(records);
            QCOMPARE(flawIn(incident), "");
            for (const ServerHistory& server : incident.servers) {
                const qint64 error = server.clock.offsetMs - (server.id == moved ? zone + skew : 0);
                QVERIFY2(qAbs(error) <= (server.id == moved && skew != 0 ? 50 : 0),
                         qPrintable(QString("seed %1: %2 ms").arg(seed).arg(error)));
                QCOMPARE(server.clock.zoneMinutes, server.id == moved ? zone / 60000 : 0);
                QCOMPARE(server.clock.evidence.certainty, Certainty::Inferred);
                QCOMPARE(rolesOf(server), rolesOf(truth.servers[server.id - 1]));
            }
            QCOMPARE(leadersOf(incident), leadersOf(truth));
            QCOMPARE(incident.withoutLeader.size(), truth.withoutLeader.size());
            QCOMPARE(incident.paused.size(), truth.paused.size());
        }
    }

    void theOthersTellOfAMissingServer_data() { addIncidents(); }
    void theOthersTellOfAMissingServer() {
        QFETCH(QString, name);
        const Incident truth = incidentOf(recordsOf(name));
        for (const ServerHistory& missing : truth.servers) {
            Records records = recordsOf(name);
            records.erase(missing.id);
            const Incident incident = incidentOf(records);
            QCOMPARE(flawIn(incident), "");
            QCOMPARE(incident.servers.size(), truth.servers.size());
            QVERIFY(!incident.servers[missing.id - 1].hasLog);
            // Only the leader logs the number of an epoch in which nothing happens.
            const bool isEpochUntold = name == "client-ahead" && missing.id == 3;
            QCOMPARE(leadersOf(incident), isEpochUntold ? "3:-1 3:2 2:1" : leadersOf(truth));
            QCOMPARE(incident.withoutLeader.size(), truth.withoutLeader.size());
            for (std::size_t i = 0; i < truth.withoutLeader.size(); ++i)
                QVERIFY(qAbs(incident.withoutLeader[i].to - truth.withoutLeader[i].to) < 100);
        }
    }

    void aCrashIsDatedByItsWitnesses() {
        Records records = recordsOf("leader-killed-under-load");
        records.erase(2);
        const Incident incident = incidentOf(records);
        QCOMPARE(rolesOf(incident.servers[1]), "Unknown? Down? Looking? Leading? Down? Looking? Following?");
        QVERIFY(qAbs(incident.withoutLeader.at(0).from - 1797561487793) < 50);
        QCOMPARE(incident.withoutLeader[0].begin.certainty, Certainty::Inferred);
    }

    void aQuietServerIsNeitherPausedNorDown() {
        Records records = recordsOf("cold-start");
        QList<QByteArray> later{records[1].back()};
        shift(later, 5 * kHour);
        records[1] += later;
        const Incident incident = incidentOf(records);
        QVERIFY(incident.paused.empty() && incident.withoutLeader.empty());
        QCOMPARE(rolesOf(incident.servers[1]), "Starting Looking Leading");
    }

    void aLongSilenceBeforeAStartIsUnknown() {
        QList<QByteArray> first = recordsOf("cold-start")[3], second = first;
        shift(second, 5 * kHour);
        const Incident incident = incidentOf({{3, first + second}});
        QCOMPARE(rolesOf(incident.servers.back()), "Starting Looking Following Unknown? Starting Looking Following");
        QVERIFY(incident.withoutLeader.empty());
    }

    void aPausedLeaderExpiresSessionsToNoEffect() {
        const Incident incident = incidentOf(recordsOf("leader-paused"));
        QCOMPARE(incident.voidExpiries.size(), 2);
        QCOMPARE(incident.paused.at(0).evidence.certainty, Certainty::Inferred);
        QVERIFY(incidentOf(recordsOf("sessions-expire")).voidExpiries.empty());
    }

    void aLeaderThatTimesOutTooWasCutOffAndNotPaused() {
        Records records = recordsOf("leader-paused");
        QList<QByteArray> awake;
        while (records[2].back() > "2026-12-18 02:47:20") awake.prepend(records[2].takeLast());
        awake.removeIf([](const QByteArray& record) {
            return record > "2026-12-18 02:47:21,012" || record.contains("Notification");
        });
        for (QByteArray& record : awake)
            record.replace("java.io.EOFException: null", "java.net.SocketTimeoutException: Read timed out");
        shift(awake, -7300);
        records[2] += awake;
        const Incident incident = incidentOf(records);
        QVERIFY(incident.paused.empty());
        QCOMPARE(incident.withoutLeader.size(), 1);
        QCOMPARE(incident.withoutLeader[0].after, 3);
        QCOMPARE(incident.voidExpiries.size(), 2);
    }

    void aLeaderThatHangsAndIsKilledStoodStillUntilThen() {
        Records records = recordsOf("leader-paused");
        for (auto& [id, ofServer] : records)
            ofServer.removeIf([](const QByteArray& record) { return record > "2026-12-18 02:47:19"; });
        records[1] << "2026-12-18 02:47:19,500 [myid:] - WARN  [RecvWorker:2:QuorumCnxManager@1402] - "
                      "Connection broken for id 2, my id = 1\njava.io.EOFException: null\n";
        QList<QByteArray> restart = records[2].first(5);
        shift(restart, 30'000);
        records[2] += restart;
        const Incident incident = incidentOf(records);
        QCOMPARE(rolesOf(incident.servers[1]), "Starting Looking Leading Down? Starting");
        QCOMPARE(incident.paused.size(), 1);
        QCOMPARE(incident.paused[0].to, 1797562039500);
        QVERIFY(qAbs(incident.withoutLeader.at(0).from - 1797562021997) < 100);
    }

    void theDeadLeadersLogAloneOnlyBoundsTheOutage() {
        const Incident incident = incidentOf({{2, recordsOf("leader-killed-under-load")[2]}});
        QCOMPARE(incident.withoutLeader.size(), 1);
        QVERIFY(incident.withoutLeader[0].isUpperBound);
        QVERIFY(incident.withoutLeader[0].earliestFrom < 1797561487793 &&
                incident.withoutLeader[0].latestFrom > 1797561487793);
        QVERIFY(!incidentOf(recordsOf("leader-killed-under-load")).withoutLeader.at(0).isUpperBound);
    }

    void thePausedLeadersLogAloneShowsThePause() {
        const Incident incident = incidentOf({{2, recordsOf("leader-paused")[2]}});
        QCOMPARE(incident.paused.size(), 1);
        QCOMPARE(incident.voidExpiries.size(), 2);
        QVERIFY(incident.withoutLeader.at(0).earliestFrom < 1797562021997 &&
                incident.withoutLeader[0].latestFrom > 1797562021997);
        QVERIFY(incidentOf({{2, recordsOf("uncommitted-tail")[2]}}).paused.empty());
    }

    void aLearnerThatIsJoiningWaitsForInitLimit() {
        const auto line = [](const char* time, const char* text) {
            return QByteArray("2026-12-18 03:") + time + ",000 [myid:1] - INFO  [main:QuorumPeer@1] - " + text + '\n';
        };
        const auto timeout = [&](const char* time) {
            return line(time, "Exception when following the leader") +
                   "java.net.SocketTimeoutException: Read timed out\n";
        };
        const Incident incident = incidentOf(
            {{1,
              {line("00:00", "tickTime set to 2000"), line("00:00", "initLimit set to 10"),
               line("00:00", "syncLimit set to 5"), line("00:01", "LOOKING"), line("00:02", "FOLLOWING"),
               line("00:03", "Learner received UPTODATE message"), timeout("01:00"), line("01:00", "LOOKING"),
               line("01:01", "FOLLOWING"), timeout("01:21"), line("01:21", "LOOKING")}}});
        QCOMPARE(std::ssize(incident.lostContacts), 2);
        QCOMPARE(incident.lostContacts[0].waitedMs, 10'000);
        QCOMPARE(incident.lostContacts[1].waitedMs, 20'000);
    }

    void aLeaderLivesAtLeastUntilItsFollowerServes() {
        const Incident incident = incidentOf({{1, recordsOf("uncommitted-tail")[1]}});
        QVERIFY(incident.withoutLeader.at(0).earliestFrom >= incident.elections.at(0).established);
    }

    void theLeadersLogAloneTellsWhatItReallySent() {
        for (const QByteArray thread : {"LearnerHandler-/10.0.0.11:4", "main"}) {
            const auto syncAfter = [&thread](const QByteArray& had, const QList<QByteArray>& sent) {
                const QByteArray head = "2026-12-18 02:00:01,000 [myid:3] - INFO  [";
                QList<QByteArray> log{head + "QuorumPeer[myid=3]:QuorumPeer@1] - LEADING\n"};
                const QByteArray compared =
                    "Synchronizing with Learner sid: 1 maxCommittedLog=0x100000009 minCommittedLog=0x100000001 "
                    "lastProcessedZxid=0x300000000 peerLastZxid=" +
                    had;
                for (const QByteArray& text : QList<QByteArray>{compared} + sent)
                    log << head + thread + ":LearnerHandler@1] - " + text + '\n';
                return incidentOf({{3, log}}).elections.at(0).learners.at(0);
            };
            const LearnerSync snap =
                syncAfter("0x0", {"Sending DIFF zxid=0x100000009  for peer sid: 1",
                                  "Sending snapshot last zxid of peer is 0x0, zxid of leader is 0x300000000, send "
                                  "zxid of db as 0x300000000, 1 concurrent snapshot sync"});
            QVERIFY(snap.sync == SyncMode::Snap && snap.got == Zxid::make(3, 0));
            QVERIFY(snap.evidence.lines.at(0)->text.find("Sending snapshot") != std::string::npos);
            const QByteArray trunc = "Sending TRUNC zxid=0x100000009  for peer sid: 1";
            const LearnerSync diff = syncAfter("0x200000000", {trunc});
            QVERIFY(diff.sync == SyncMode::Diff && diff.evidence.certainty == Certainty::Inferred);
            QVERIFY(syncAfter("0x200000000", {}).sync == SyncMode::None);
            QVERIFY(syncAfter("0x10000000a", {trunc}).sync == SyncMode::Trunc);
        }
    }

    void aFailedAttemptMakesNoSecondElection() {
        QCOMPARE(leadersOf(incidentOf({{2, recordsOf("slow-disks")[2]}})), "2:1 3:2");
    }

    void warningsAloneShowTheOutage() {
        const Incident incident = incidentOf(onlyWarnings(recordsOf("leader-killed-under-load")));
        QCOMPARE(flawIn(incident), "");
        for (const ServerHistory& server : incident.servers)
            for (const Interval& interval : server.intervals) QVERIFY(interval.evidence.certainty != Certainty::Logged);
        QCOMPARE(incident.withoutLeader.size(), 1);
        QVERIFY(qAbs(incident.withoutLeader[0].from - 1797561487793) < 50);
        QVERIFY(qAbs(incident.withoutLeader[0].to - 1797561488089) < 500);
        QVERIFY(!incident.withoutLeader[0].isOpen);
    }

    void logsThatEndInAnElectionEndWithoutALeader() {
        Records records = recordsOf("leader-killed-under-load");
        for (auto& [id, ofServer] : records)
            ofServer.removeIf([](const QByteArray& record) { return record > "2026-12-18 02:38:08"; });
        const Incident incident = incidentOf(records);
        QCOMPARE(incident.withoutLeader.size(), 1);
        QVERIFY(incident.withoutLeader[0].isOpen);
        QCOMPARE(incident.withoutLeader[0].before, 2);
    }

    void anyTextSurvivesInTheJson() {
        Incident incident;
        incident.troubles.emplace_back().text = "a\"b\\c\n\x1b[0m\x7f é";
        const QJsonDocument json = QJsonDocument::fromJson(QByteArray::fromStdString(incidentJson(incident)));
        QCOMPARE(json["troubles"][0]["text"].toString().toStdString(), incident.troubles[0].text);
    }
};

QTEST_GUILESS_MAIN(ReconstructionTest)
#include "tst_reconstruction.moc"
