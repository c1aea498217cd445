// SPDX-License-Identifier: GPL-3.0-or-later
// Compares what the views draw with the simulator's state. Each claim is a row, which fails if a picture breaks it, or
// if no staged run has a telling case for it. With ZAB_PICTURES=FOLDER, the first picture of each failure is saved.
#include "engine/simulator/lab/step_ends.h"
#include "tests/ui/views/audit/acks.h"
#include "tests/ui/views/audit/branches.h"
#include "tests/ui/views/audit/buttons.h"
#include "tests/ui/views/audit/chart.h"
#include "tests/ui/views/audit/clients.h"
#include "tests/ui/views/audit/history.h"
#include "tests/ui/views/audit/logs.h"
#include "tests/ui/views/audit/network.h"
#include "tests/ui/views/audit/omissions.h"
#include "tests/ui/views/audit/recipes.h"
#include "tests/ui/views/audit/registries.h"
#include "tests/ui/views/audit/remarks.h"
#include "tests/ui/views/audit/runs.h"
#include "tests/ui/views/audit/votes.h"
#include "tests/ui/views/expected_packets.h"
#include "tests/ui/views/view_fixture.h"
#include "ui/views/comparison/comparison_scene.h"
#include "ui/views/timeline/timeline_scene.h"

using namespace zab;
namespace pictures = zab::tests::pictures;

class TestPictureAudit : public ViewFixture {
    Q_OBJECT

    struct Place {
        QSize size;
        ShownDetails details = {};
        bool isInspected = false;  ///< Pings and single votes are shown, and the views are unfolded or scrolled.
    };
    std::vector<Place> m_places;
    QString m_refused;

    static void audit(const pictures::Picture& p) {
        using enum ViewKind;
        auditServers(p);
        auditClients(p);
        auditMessages(p);
        auditButtons(p);
        auditRemarks(p);
        if (p.view == Overview) auditLeadersCount(p);
        if (p.showsElection()) auditLinksToLeaders(p);
        if (p.view == Overview) auditOverviewLinks(p);
        if (p.showsElection()) auditVotes(p);
        if (p.showsWrites()) auditQueues(p);
        if (p.showsWrites()) auditAcks(p);
        if (p.showsWrites() || p.view == Logs) auditLogs(p);
        if (p.view == Tree) auditTree(p);
        if (p.view == Locks) auditLocks(p);
        if (p.view == All) auditSmallTree(p);
        if (p.view == All) auditWaiters(p);
        if (p.view == All) auditChart(p);
        if (p.view == Cap) auditRegistries(p);
        if (p.view == Sequence) auditSequence(p);
        if (p.view == Sequence) auditRepeats(p);
        if (p.view == Sequence) auditEarlierSteps(p);
        if (p.view == Cap) auditHiddenCapClients(p);
        if (p.view == Overview) auditOverviewOmissions(p);
        if (p.view == Tree) auditFurtherWrites(p);
        if (p.view == Election) auditElectionStrip(p);
    }

    static StageScene endOfTimeline(const tests::Moment& moment) {
        Timeline line;
        line.follow(moment.trace, moment.cluster, moment.cluster.now);
        TimelineOptions options;
        options.size = {1200, 600};
        options.measure = AxisMeasure::Events;
        options.from = static_cast<double>(moment.trace.size() - 60);
        options.span = 80;
        options.cursor = line.end();
        options.words = true;
        return timelineScene(line, options, pictures::Picture::theme());
    }

    static StageScene axisOfBranch(const tests::Moment& moment, std::size_t side) {
        ComparisonTracks tracks;
        ComparisonTracks::Side& branch = tracks.sides.at(side);
        branch.track.read(moment.trace, 0);
        branch.now = branch.end = moment.cluster.now;
        StageScene scene;
        scene.things = comparisonAxisScene(tracks, {tracks, 4000, 14}, pictures::Picture::theme(), 14);
        return scene;
    }

    static void saveIfFailed(ViewKind view, const tests::Moment& moment, QSize size, const QString& name) {
        const auto isOfIt = [&name](const auto& claim) { return claim.second.firstFailure.contains(name); };
        if (!qEnvironmentVariableIsSet("ZAB_PICTURES") || std::ranges::none_of(pictures::records(), isOfIt)) return;
        StagePainter painter;
        imageOf(pictureOf(sceneOf(view, moment, size), Theme::light()), 1, painter)
            .save(qEnvironmentVariable("ZAB_PICTURES") + '/' + name + ".png");
    }

    /// A staged run has the seed 0, and is drawn in every place. A random run gets the largest place and one other.
    void look(const Lab& lab, const QString& run, std::uint64_t seed) const {
        tests::Moment moment = tests::momentOf(lab, QString("%1-step%2").arg(run).arg(lab.step()));

        moment.options.words = false;
        ClientStories stories;
        stories.take(moment.trace, 0, moment.trace.size());
        moment.options.stories[2] = stories.of(ClientId{2}, moment.trace);
        tests::Moment due = moment;
        due.cluster.packets = tests::expectedPackets(moment.cluster, moment.trace);
        const StepSubject subject = moment.cluster.subject;
        const QString repeat = QString("; repeat with: %1./lab test tst_picture_audit")
                                   .arg(seed > 0 ? QString("ZAB_SEED=%1 ").arg(seed) : QString());
        for (std::size_t i = 0; i < m_places.size(); ++i) {
            if (seed > 0 && i > 0 && i != 1 + static_cast<std::size_t>(lab.step()) % (m_places.size() - 1)) continue;
            const Place& place = m_places[i];
            moment.options.details = place.details;
            moment.options.hidePings = !place.isInspected;
            moment.options.stepByVote = place.isInspected;
            due.cluster.subject = moment.cluster.subject =
                place.isInspected ? detailOf(subject, StepSize::Vote, moment.trace) : subject;
            moment.options.toggled.clear();
            if (place.isInspected) moment.options.toggled.insert("tree all /");
            moment.options.opened.assign(i % 2 == 0 ? 1 : 0, ClientId{2});
            if (place.isInspected)
                moment.options.toggled.insert(moment.cluster.now > sec(20) ? kWholeRunToggle : kLatencyToggle);
            moment.options.sequenceStart.reset();
            if (place.isInspected) moment.options.sequenceStart = moment.trace.size() / 2;
            for (const ViewKind view : kAllViews) {
                if (view == ViewKind::History) continue;  // It shows calls and no state. See tst_history_view.
                moment.options.paths = {"/a"};
                if (view == ViewKind::Overview && i > 0 && place.details.isEverything())
                    moment.options.paths = {"/a", "/b", "/e"};
                due.options = moment.options;
                // These two views have no plain form.
                if (!place.details.isEverything() && (view == ViewKind::All || view == ViewKind::Sequence)) continue;
                const bool isBlank = (view == ViewKind::Cap && !due.cluster.cap.any) ||
                                     (view == ViewKind::Locks && due.cluster.recipes.empty());
                if (isBlank) continue;
                const QString name = QString("%1-%2-place%3").arg(moment.name, pictures::spell(viewName(view))).arg(i);
                audit({lab,
                       due,
                       view,
                       sceneOf(view, moment, place.size, pictures::Picture::theme()),
                       {name + repeat, seed == 0}});
                saveIfFailed(view, moment, place.size, name);
            }
        }
        const auto side = static_cast<std::size_t>(lab.step() % 2);
        pictures::auditBranch(
            {lab, due, ViewKind::Sequence, axisOfBranch(moment, side), {moment.name + "-branch" + repeat, seed == 0}},
            side);
        pictures::auditTimeline(
            {lab, due, ViewKind::Sequence, endOfTimeline(moment), {moment.name + "-timeline" + repeat, seed == 0}});
    }

    /// A lesson has its own view and details, and only its pictures reach the simplest forms of a card.
    static void lookAtCaption(const Lab& lab, const tests::Moment& moment) {
        tests::Moment due = moment;
        due.cluster.packets = tests::expectedPackets(moment.cluster, moment.trace);
        audit({lab,
               due,
               moment.ownView,
               sceneOf(moment.ownView, moment, kUsualSize, pictures::Picture::theme()),
               {moment.name + "; repeat with: ./lab test tst_picture_audit", true}});
        saveIfFailed(moment.ownView, moment, kUsualSize, moment.name);
    }

private slots:
    void initTestCase() {
        Language language;
        language.use("en");
        // A detail that a script names later is hidden until then.
        const auto only = [](const std::string& names) {
            return ShownDetails(tests::scriptOf("servers 3\ndetails " + names + "\n"), 1);
        };
        m_places = {{kLargeSize},
                    {kUsualSize, {}, true},
                    {{670, 270}},
                    {kUsualSize, only("logs acks\nstart all\ndetails ballots")},
                    {{390, 480}, only("zxids epochs sync packets queues ballots phases timeouts sessions threads")}};
        for (const pictures::StagedRun& run : pictures::stagedRuns()) {
            if (qEnvironmentVariableIsSet("ZAB_SEED")) break;
            Lab lab(tests::scriptOf(run.setUp + '\n').scenario);
            m_refused += pictures::play(lab, run.lines, [&](const Lab& now) { look(now, run.name, 0); });
        }
        for (const QFileInfo& lesson : QDir(ZAB_SOURCE_DIR "/resources/lessons").entryInfoList({"*.lab"}))
            if (!qEnvironmentVariableIsSet("ZAB_SEED")) tests::forEachCaption(lesson.filePath(), lookAtCaption);
        for (const std::uint64_t seed : tests::seedsToTry(8, 400))
            pictures::playRandomRun(seed, [&](const Lab& now) { look(now, QString("seed%1").arg(seed), seed); });
    }

    void everyStagedLineIsCarriedOut() { QCOMPARE(m_refused, QString()); }

    void everyPictureIsTrue_data() {
        QTest::addColumn<int>("proofs");
        QTest::addColumn<QString>("failure");
        for (const auto& [claim, record] : pictures::records())
            QTest::newRow(std::string(claim).c_str()) << record.proofs << record.firstFailure;
    }

    void everyPictureIsTrue() {
        QFETCH(int, proofs);
        QFETCH(QString, failure);
        QVERIFY2(failure.isEmpty(), qPrintable(failure));
        QVERIFY2(proofs > 0 || qEnvironmentVariableIsSet("ZAB_SEED"), "No staged run has a telling case.");
    }
};

QTEST_MAIN(TestPictureAudit)
#include "tst_picture_audit.moc"
