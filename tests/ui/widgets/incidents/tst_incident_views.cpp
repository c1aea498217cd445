// SPDX-License-Identifier: GPL-3.0-or-later
// The views of recorded incidents are legible, and mark what is only inferred or unknown.
#include "engine/real_ensemble/incident/incident_observations.h"
#include "engine/real_ensemble/incident/load_incident.h"
#include "engine/real_ensemble/observed/observed_run.h"
#include "tests/ui/views/view_fixture.h"

using namespace zab;

class TestIncidentViews : public ViewFixture {
    Q_OBJECT

    static real::ObservedRun runOf(const QString& path) {
        const real::LoadedIncident loaded =
            real::loadIncident({ZAB_SOURCE_DIR "/tests/incidents/" + path.toStdString()});
        return {real::observationsOf(loaded.incident).input, [](const real::Observation&) { return std::string(); }};
    }
    static tests::Moment momentOf(const real::ObservedRun& run, EventId position) {
        tests::Moment moment;
        moment.name = QString::number(position);
        moment.cluster = run.viewAt(position);
        moment.trace = run.traceAt(position);
        return moment;
    }
    static QString textAt(ViewKind kind, const real::ObservedRun& run, real::WallTime time) {
        return textOf(sceneOf(kind, momentOf(run, run.positionAt(msec(time - run.zero())))));
    }

private slots:
    void theOverviewMarksAnInferredState() {
        const QString text = textAt(ViewKind::Overview, runOf("leader-paused/logs"), 1797562025000);
        QVERIFY2(text.contains("Leader S2 is frozen (inferred)") && text.contains("FROZEN?"), qPrintable(text));
        QVERIFY2(!text.contains("no writes yet"), qPrintable(text));
    }

    void aServerWithoutALogIsNotShownAsDown() {
        const real::ObservedRun run = runOf("leader-paused/logs/zk1.log");
        const QString text = textOf(sceneOf(ViewKind::Overview, momentOf(run, 3)));
        QVERIFY2(text.contains("UNKNOWN") && !text.contains("DOWN"), qPrintable(text));
    }

    void theElectionViewShowsWhichFieldDecided() {
        const QString text = textAt(ViewKind::Election, runOf("leader-paused/logs"), 1797562032300);
        QVERIFY2(text.contains("round 2") && text.contains("S3 is better"), qPrintable(text));
        QVERIFY2(text.contains("equal") && text.contains("S3 has 2"), qPrintable(text));
    }

    void theLogsViewShowsTheWritesThatNeverCommitted() {
        const QString text = textAt(ViewKind::Logs, runOf("leader-paused"), 1797562041020);
        QVERIFY2(text.contains("1.41") && text.contains("never commits"), qPrintable(text));
    }

    void theLastZxidInALogLineIsNotTheEndOfTheLog() {
        const QString text = textAt(ViewKind::Logs, runOf("leader-paused/logs"), 1797562041043);
        QVERIFY2(text.contains("committed up to at least 2.46") && text.contains("unknown"), qPrintable(text));
        QVERIFY(!textAt(ViewKind::Logs, runOf("leader-paused"), 1797562041043).contains("at least"));
    }

    void writesThatATruncRemovedAreShownWhileTheirServerIsDown() {
        for (const char* path : {"uncommitted-tail", "uncommitted-tail/logs"}) {
            const QString text = textAt(ViewKind::Logs, runOf(path), 1797561576000);
            QVERIFY2(text.contains("1.32") && text.contains("never commits"), qPrintable(text));
        }
    }

    void aReplacedLeaderIsNoSecondLeader() {
        const real::ObservedRun run = runOf("leader-paused/logs");
        const QString text = textAt(ViewKind::Overview, run, 1797562035000);
        QVERIFY2(text.contains("S3 leads") && text.contains("S2 may still think that it leads"), qPrintable(text));
        QVERIFY(textAt(ViewKind::Overview, run, 1797562041005).contains("S3 leads S2 is stepping down"));
        const QString votes = textAt(ViewKind::Election, run, 1797562031979);
        QVERIFY2(votes.contains("still thinks it leads") && !votes.contains("a quorum"), qPrintable(votes));
    }

    void aQuorumThatRestsOnGuessesIsMarked() {
        const QString text = textAt(ViewKind::Overview, runOf("follower-away-shortly/logs"), 1797561503000);
        QVERIFY2(text.contains("2 of 3 voters up: a quorum (inferred)"), qPrintable(text));
    }

    void anOldVoteSaysNothingOnceThereIsALeader() {
        const QString text = textAt(ViewKind::Overview, runOf("leader-paused/logs/zk1.log"), 1797562021000);
        QVERIFY2(text.contains("UNKNOWN") && !text.contains("LOOKING"), qPrintable(text));
    }

    void neighboringEntriesHaveNothingBetweenThem() {
        const real::ObservedRun run = runOf("slow-disks");
        const QString text = textOf(sceneOf(ViewKind::Logs, momentOf(run, run.size())));
        QCOMPARE(text.count(QStringLiteral("… more")), 3);  // one for each server, before its oldest entry
    }

    void allViewsAreLegible_data() {
        QTest::addColumn<ViewKind>("kind");
        for (const ViewKind kind : kAllViews) QTest::newRow(viewName(kind).data()) << kind;
    }
    void allViewsAreLegible() {
        QFETCH(ViewKind, kind);
        const EventId samples = qEnvironmentVariableIsSet("ZAB_ALL") ? 200 : 6;
        tests::Moments moments;
        for (const char* name :
             {"leader-paused", "slow-disks/logs", "uncommitted-tail/logs", "observer/logs/zk1.log"}) {
            const real::ObservedRun run = runOf(name);
            for (EventId at = 0; at <= run.size(); at += std::max<EventId>(1, run.size() / samples))
                moments.emplace_back(momentOf(run, at)).name.prepend(QString(name).replace('/', '-') + '-');
        }
        expectLegible(kind, moments);
    }
};

QTEST_MAIN(TestIncidentViews)
#include "tst_incident_views.moc"
