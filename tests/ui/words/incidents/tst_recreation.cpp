// SPDX-License-Identifier: GPL-3.0-or-later
// Recreated incidents play, and say where they differ from the logs.
#include "engine/real_ensemble/incident/load_incident.h"
#include "engine/script/player/played_run.h"
#include "engine/simulator/trace/event_fields.h"
#include "ui/words/incidents/recreation.h"

#include <QtTest>

using namespace zab;
using namespace zab::real;

namespace {

const QString kRecordings = QStringLiteral(ZAB_SOURCE_DIR "/tests/incidents/");

Incident recorded(const QString& name, const QStringList& parts) {
    std::vector<std::string> paths;
    for (const QString& part : parts) paths.push_back((kRecordings + name + "/" + part).toStdString());
    return loadIncident(paths).incident;
}

/// The leaders and epochs of the whole script, as "S2:1 S3:2", or why it does not play.
QString leadersWhenPlayed(const Recreation& recreation) {
    const auto parsed = parseScript(recreation.script.toStdString(), "recreated.lab");
    if (const auto* error = std::get_if<ScriptError>(&parsed)) return QString::fromStdString(error->text());
    const auto& script = std::get<Script>(parsed);
    if (!script.warnings.empty()) return QString::fromStdString(script.warnings.front().text());
    PlayedRun run(script);
    if (!run.player.play()) return QString::fromStdString(english(run.player.problem()));
    QStringList leaders;
    for (EventId id = 0; id < run.lab.trace().size(); ++id)
        if (const Event& event = run.lab.trace().at(id); event.kind == EventKind::LeaderEstablished)
            leaders << QString::fromStdString(script.scenario.ensemble.myIds.name(event.actor)) + ":" +
                           QString::number(fields::Established{event}.epoch());
    return leaders.join(' ');
}

/// Three servers with the ids 0, 7 and 1001, whose logs begin while S0 leads epoch 40.
struct MadeUp {
    static constexpr WallTime kBegin = 1'800'000'000'000, kDay = 86'400'000;

    explicit MadeUp(WallTime length) {
        incident.begin = kBegin;
        incident.end = kBegin + length;
        for (const MyId id : {0, 7, 1001}) {
            ServerHistory& server = incident.servers.emplace_back();
            server.id = id;
            server.hasLog = true;
            enter(id, id == 0 ? real::Role::Leading : real::Role::Following, 0);
        }
        elect(0, 40, 0).beganEarlier = true;
    }

    void enter(MyId id, real::Role role, WallTime at) {
        std::vector<Interval>& intervals = std::ranges::find(incident.servers, id, &ServerHistory::id)->intervals;
        if (!intervals.empty()) intervals.back().to = kBegin + at;
        Interval& added = intervals.emplace_back();
        added.role = role;
        added.from = kBegin + at;
        added.to = incident.end;
        const SourceLine line{"private-folder/a \"b\"\ncrash S7 #%1.log", 12, "text"};
        added.evidence = {Certainty::Logged, {std::make_shared<const SourceLine>(line)}};
    }

    Election& elect(MyId leader, Epoch epoch, WallTime at) {
        Election& election = incident.elections.emplace_back();
        election.leader = leader;
        election.epoch = epoch;
        election.established = election.decided = kBegin + at;
        election.ended = incident.end;
        return election;
    }

    Election& replaceLeader(MyId next, WallTime from, WallTime to) {
        const Election old = incident.elections.back();
        incident.withoutLeader.push_back(
            {kBegin + from, kBegin + to, kBegin + from, kBegin + from, old.leader, next, {Certainty::Inferred}, {}});
        return elect(next, old.epoch.value_or(0) + 1, to);
    }

    Incident incident;
};

class TestRecreation : public QObject {
    Q_OBJECT

private slots:
    void recordedIncidentsPlayWithTheirLeaders_data() {
        QTest::addColumn<QString>("leaders");
        QTest::addColumn<QString>("command");
        QTest::addColumn<QStringList>("differences");
        const auto row = [](const char* name, const char* leaders, const char* command,
                            const QStringList& differences) {
            QTest::newRow(name) << leaders << command << differences;
        };
        row("client-ahead", "S3:1 S3:2 S2:1", "wipe S2", {});
        row("cold-start", "S2:1", "start S3", {});
        row("follower-away-long", "S3:1", "crash S1 keep", {});
        row("follower-away-shortly", "S2:1", "crash S1 keep", {});
        row("leader-killed-under-load", "S2:1 S3:2", "crash S2 keep", {});
        row("leader-paused", "S2:1 S3:2", "freeze S2", {});
        row("observer", "S2:1 S3:2", "observers S4", {});
        row("sessions-expire", "S3:1", "freeze C2", {});
        row("slow-disks", "S2:1 S3:2", "fsync S3 13s", {});
        row("uncommitted-tail", "S2:1 S3:2", "crash S3 keep", {});
    }

    void recordedIncidentsPlayWithTheirLeaders() {
        QFETCH(QString, leaders);
        QFETCH(QString, command);
        QFETCH(QStringList, differences);
        const QString name = QTest::currentDataTag();
        for (const QStringList& parts : {QStringList{"logs", "data"}, QStringList{"logs"}}) {
            // Only the snapshots show the small snapCount that made the leader send a SNAP.
            if (name == "follower-away-long" && parts.size() == 1)
                differences << "S1 gets a SNAP from S3. With the original script, it got a DIFF";
            const Recreation recreation = recreate(recorded(name, parts));
            QCOMPARE(recreation.problem, QString());
            QCOMPARE(leadersWhenPlayed(recreation), leaders);
            QVERIFY(recreation.script.contains("\n" + command + "\n"));
            QVERIFY(recreation.script.contains("\n# as in 3.8.0\n") && !recreation.script.contains("\nas in "));
            QVERIFY2(recreation.differences.size() == differences.size(),
                     qPrintable(recreation.differences.join('\n')));
            for (qsizetype i = 0; i < differences.size(); ++i) {
                QVERIFY2(recreation.differences[i].contains(differences[i]), qPrintable(recreation.differences[i]));
                QVERIFY(recreation.script.contains("say \"" + recreation.differences[i]));
            }
            QCOMPARE(recreation.script.contains("matched the logs"), differences.isEmpty());
            for (const char* forcing : {"\nforce ", "\nexpire ", "\ndeliver ", "\ndrop ", "\nwithout ", "\ndisk "})
                QVERIFY(!recreation.script.contains(forcing));
        }
    }

    void captionsSayWhatIsInferred() {
        const QString script = recreate(recorded("leader-paused", {"logs"})).script;
        QVERIFY(script.contains(QRegularExpression(R"(S2 freezes for 18\.\d s\. \(inferred, zk\d\.log:\d+\))")));
        QVERIFY(script.contains(QRegularExpression(R"(S3 leads epoch 2 from here on\. \(logged, zk3\.log:\d+\))")));
    }

    void aGuessIsCalledAnAssumption() {
        const QString script = recreate(recorded("slow-disks", {"logs"})).script;
        QVERIFY(script.contains("Assumption: epoch files on S3 took 13.0 s too."));
        QVERIFY(script.contains("In the logs, an fsync on S3 takes 13.0 s. (logged"));
    }

    void captionsStayTrueAfterAnEdit() {
        const QRegularExpression isTimed(R"(^say .\d\d:)"),
            isLabeled(R"(\d: (In the logs,|The logs suggest|Assumption:) )");
        for (const QString& name : QDir(kRecordings).entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            const Recreation recreation = recreate(recorded(name, {"logs"}));
            for (const QString& line : recreation.script.split('\n').filter(isTimed))
                QVERIFY2(line.contains(isLabeled), qPrintable(line));
            for (const QString& line : recreation.differences)
                QVERIFY2(line.contains("the original script"), qPrintable(line));
            QVERIFY(recreation.script.contains("They do not change when you edit it"));
        }
    }

    void onlyWhatWasComparedIsNamed() {
        const auto compared = [](const Incident& incident) {
            return recreate(incident).script.split('\n').filter("compared only these").join(' ');
        };
        const QString quiet = compared(recorded("cold-start", {"logs"}));
        QVERIFY(quiet.contains("leaders") && !quiet.contains("sync") && !quiet.contains("never committed"));
        QVERIFY(!quiet.contains("sessions") && !quiet.contains("refused"));
        QVERIFY(compared(recorded("slow-disks", {"logs"})).contains("never committed"));
        MadeUp logs(30'000);
        logs.enter(0, real::Role::Down, 5000);
        logs.replaceLeader(1001, 5000, 5300);
        QVERIFY(compared(logs.incident).contains("epochs") && !compared(logs.incident).contains("sync"));
    }

    void oneServersTimeWithoutALeaderIsNotTheEnsembles() {
        const QString script = recreate(recorded("leader-killed-under-load", {"logs/zk2.log"})).script;
        QVERIFY(script.contains("compared only these") && !script.contains("there is no leader for"));
        QVERIFY(!script.contains("time without a leader"));
    }

    void aStartIsInferredIfItsTimeIsNotThatOfItsLine() {
        const QString script = recreate(recorded("cold-start", {"logs"})).script;
        QVERIFY(script.contains("In the logs, S1 has started. (inferred, zk1.log:1)"));
    }

    void writesThatSlowFollowersNeverHadDoNotReachThem() {
        const QString script = recreate(recorded("slow-disks", {"logs"})).script;
        QVERIFY(script.contains("leaves out its known bugs"));
        for (const QString& text : {script, QString(script).replace("\n# as in", "\nas in")}) {
            PlayedRun run(std::get<Script>(parseScript(text.toStdString(), "recreated.lab")));
            QVERIFY(run.player.play());
            for (const int rank : {1, 2, 3})
                for (const LogFile& file : run.lab.world().host(ServerId{rank}).server.replica().disk().log.files())
                    for (std::size_t i = 0; i < file.readable(); ++i)
                        QVERIFY(file.records[i]->zxid != Zxid::make(1, 18));
        }
    }

    void droppedWritesThatStayOnDiskAreADifference() {
        // Without the time at which the followers left, the writes come early and wait in their queues.
        Incident incident = recorded("slow-disks", {"logs"});
        incident.lostContacts.clear();
        const Recreation recreation = recreate(incident);
        QVERIFY(recreation.script.contains("\nas in 3.8.0\n") && recreation.script.contains("they change the outcome"));
        QCOMPARE(recreation.differences.filter(QRegularExpression("stayed on disk on S1.* S3")).size(), 1);
        for (ServerHistory& server : incident.servers) server.release.clear();
        const Recreation plain = recreate(incident);
        QVERIFY(!plain.script.contains("as in 3"));
        QCOMPARE(plain.differences.filter("never committed: 2 in the logs, but 0").size(), 1);
    }

    void oneServersLogOrAFragmentPlays() {
        for (const QString& name : QDir(kRecordings).entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            for (const char* log : {"logs/zk1.log", "logs/zk2.log"}) {
                const Recreation recreation = recreate(recorded(name, {log}));
                if (!recreation.problem.isEmpty()) continue;
                const QString leaders = leadersWhenPlayed(recreation);
                QVERIFY2(leaders.contains(QRegularExpression(R"(^(S\d:\d ?)*$)")), qPrintable(name + leaders));
            }
        }
        QCOMPARE(leadersWhenPlayed(recreate(recorded("leader-paused", {"logs/zk1.log"}))), "S2:1 S3:2");
        QCOMPARE(leadersWhenPlayed(recreate(recorded("leader-killed-under-load", {"forms/tail-windows"}))),
                 "S2:1 S3:2");
    }

    void anOutcomeThatTheFaultsDoNotGiveIsADifference() {
        MadeUp logs(30'000);
        logs.enter(0, real::Role::Down, 5000);
        logs.replaceLeader(7, 5000, 9000);
        logs.incident.neverCommitted.push_back({0, Zxid::make(40, 1), Zxid::make(40, 200), std::nullopt, {}});
        const Recreation recreation = recreate(logs.incident);
        QCOMPARE(leadersWhenPlayed(recreation), "S0:40 S1001:41");
        QCOMPARE(recreation.differences.size(), 3);
        QCOMPARE(recreation.differences[0],
                 QString("Leaders in the logs: S0 → S7. With the original script: S0 → S1001."));
        QVERIFY(recreation.differences[1].contains("In the logs, there is no leader for 4.0 s"));
        QVERIFY(recreation.differences[2].contains("never committed: 200 in the logs"));
        QVERIFY(!recreation.script.contains("private-folder") && !recreation.script.contains("\ncrash S7"));
    }

    void timeoutsBecomeCutsAndLongStretchesShrink() {
        constexpr WallTime kCut = 20 * MadeUp::kDay;
        MadeUp logs(30 * MadeUp::kDay);
        for (const MyId follower : {7, 1001})
            logs.incident.lostContacts.push_back({MadeUp::kBegin + kCut + 10'000, follower, 0, false, true, {}, {}});
        logs.replaceLeader(1001, kCut, kCut + 10'300).lastZxid = Zxid::make(40, 900'000'000);
        const Recreation recreation = recreate(logs.incident);
        QCOMPARE(leadersWhenPlayed(recreation), "S0:40 S1001:41");
        for (const char* part :
             {"\ncut S0-S7\n", "\ncut S0-S1001\n", "shortened long stretches", "fewer writes", "assumed usual"})
            QVERIFY2(recreation.script.contains(part), part);

        QVERIFY2(recreation.differences.isEmpty(), qPrintable(recreation.differences.join('\n')));
    }

    void ofManyOutagesTheWorstIsRecreated() {
        constexpr WallTime kApart = 3'600'000;
        MadeUp logs(2001 * kApart);
        for (int i = 1; i <= 2000; ++i) {
            const MyId old = logs.incident.elections.back().leader;
            logs.enter(old, real::Role::Down, i * kApart);
            logs.enter(old, real::Role::Starting, i * kApart + 20'000);
            logs.enter(old, real::Role::Following, i * kApart + 21'000);
            logs.replaceLeader(old == 1001 ? 7 : 1001, i * kApart, i * kApart + (i == 1500 ? 900 : 300));
        }
        const Recreation recreation = recreate(logs.incident);
        QCOMPARE(leadersWhenPlayed(recreation), "S1001:1539 S7:1540");
        QVERIFY(recreation.differences.isEmpty() && recreation.script.contains("covers only"));
    }

    void withoutFaultsOrLogsThereIsAReason() {
        for (const Incident& incident : {Incident(), MadeUp(60'000).incident, recorded("leader-paused", {"data"})}) {
            const Recreation recreation = recreate(incident);
            QVERIFY(recreation.script.isEmpty() && !recreation.problem.isEmpty());
        }
    }
};

}  // namespace

QTEST_GUILESS_MAIN(TestRecreation)
#include "tst_recreation.moc"
