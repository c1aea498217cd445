// SPDX-License-Identifier: GPL-3.0-or-later
// The All view: it can be read, its rows stay put, and everything on it is the engine's.
#include "tests/ui/views/view_fixture.h"
#include "ui/views/all/all_view.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/stage_words.h"

#include <span>

using namespace zab;

class TestAllView : public ViewFixture {
    Q_OBJECT

    static std::string busy(int servers) {
        return "servers " + std::to_string(servers) + "\nstart all\nrun 1s\ntraffic on\nrun 6s\n";
    }
    /// Steady traffic, a failover, and a restart.
    static tests::Moments failover(int servers) {
        tests::OwnPlayer player(tests::scriptOf(busy(servers)));
        player.play();
        Lab& lab = player.own;
        tests::Moments moments;
        for (int i = 0; i < 24; ++i) {
            if (i == 6) lab.execute(powerOff(ServerId{servers}), "crash");
            if (i == 20) lab.execute(StartServers{{ServerId{servers}}}, "start");
            for (const SimTime end = lab.world().now() + msec(330); lab.stepInput(end);) {}
            moments.push_back(tests::momentOf(lab, QStringLiteral("traffic%1-%2").arg(servers).arg(i)));
        }
        return moments;
    }
    const tests::Moments m_five = failover(5), m_seven = failover(7);

    /// The pictures of a window and of three projectors.
    static std::vector<StageScene> classScenesOf(const tests::Moment& moment) {
        constexpr std::array kProjectors{std::pair(QSize(1024, 620), 768), std::pair(QSize(1366, 620), 768),
                                         std::pair(QSize(1920, 880), 1080)};
        std::vector<StageScene> scenes{sceneOf(ViewKind::All, moment)};
        for (const auto& [size, screen] : kProjectors)
            scenes.push_back(sceneOf(ViewKind::All, moment, size, Theme::light(true).onScreen(screen)));
        return scenes;
    }
    /// The labels of the three vote fields in a server's row.
    static QStringList voteFieldsOf(const StageScene& scene, ServerId server) {
        const QRectF card = scene.find({HitKind::Server, server})->bounds;
        QStringList fields;
        for (const ShapeGroup& thing : scene.things)
            for (const Shape& shape : thing.shapes)
                if (thing.key.startsWith(u"field") && shape.kind == ShapeKind::Label &&
                    std::abs(shape.rect.center().y() - card.center().y()) < 1)
                    fields << shape.text;
        return fields;
    }

private slots:
    void isLegibleInRandomRuns() { expectLegible(ViewKind::All, tests::randomMoments()); }
    void isLegibleUnderTraffic() { expectLegible(ViewKind::All, m_seven); }
    void isLegibleWithFiveServers() { expectLegible(ViewKind::All, m_five); }

    void theHolderAndBothWaitersFormAChain() {
        const auto isWaiting = [](const RecipePartView& part) { return static_cast<bool>(part.waitsFor); };
        const auto isArrow = [](const ShapeGroup& thing) { return thing.key.startsWith(u"lock watch"); };
        int chains = 0;
        for (const tests::Moment& moment : m_five) {
            const std::vector<RecipePartView>& parts = moment.cluster.recipes.at(0).parts;
            if (std::ranges::count(parts, RecipeState::Holding, &RecipePartView::state) != 1 ||
                std::ranges::count_if(parts, isWaiting) != 2)
                continue;
            for (const StageScene& scene : classScenesOf(moment)) {
                QStringList states;
                for (const ShapeGroup* card : thingsOf(scene, HitKind::RecipePart)) states << card->state;
                QCOMPARE(states, QStringList({"HOLDS IT", "1 ahead of it", "2 ahead of it"}));
                const std::vector<const Shape*> shapes = tests::shapesOf(scene);
                QCOMPARE(std::ranges::count(shapes, QStringLiteral("key"), &Shape::text), 1);
                QCOMPARE(std::ranges::count_if(scene.things, isArrow), 2);
            }
            ++chains;
        }
        QVERIFY(chains > 0);
    }

    void anElectionShowsTheNumbersThatItCompares() {
        for (const char* fault : {"crash S5\n", "freeze S5\n", "partition S5 | S1 S2 S3 S4\n"}) {
            tests::OwnPlayer player(tests::scriptOf(busy(5) + fault));
            QVERIFY(player.play());
            Lab& lab = player.own;
            const auto isLooking = [](const ServerView& server) { return server.state == ServerState::Looking; };
            for (ClusterView now = lab.view(); !std::ranges::all_of(std::span(now.servers).first(4), isLooking);
                 now = lab.view())
                QVERIFY(lab.stepInput());
            const tests::Moment moment = tests::momentOf(lab, "election");
            for (const StageScene& scene : classScenesOf(moment))
                for (const ServerView& server : std::span(moment.cluster.servers).first(4)) {
                    const QStringList fields = voteFieldsOf(scene, server.id);
                    QCOMPARE(fields.mid(0, 2), QStringList({"1", zxidWord(server.lastProcessed)}));
                    QCOMPARE(fields, voteFieldsOf(sceneOf(ViewKind::Election, moment), server.id));
                    QVERIFY(scene.find({HitKind::HeardLamp, server.id, server.id}));
                }
        }
    }

    void theChartStaysWithItsTitleAndKeepsItsButtons() {
        const tests::Moment oneClient = tests::momentAfter("servers 5\nstart all\nrun 1s\nC1 connect S1\nrun 1s\n");
        for (const tests::Moment& moment : {oneClient, m_five.front(), tests::momentAfter(busy(15))}) {
            std::vector<StageScene> scenes = classScenesOf(moment);
            scenes.push_back(sceneOf(ViewKind::All, moment, {1260, 415}));
            for (const StageScene& scene : scenes) {
                const ShapeGroup* chart = chartIn(scene);
                if (!chart) continue;
                const std::vector<const Shape*> shapes = tests::shapesOf(scene);
                const auto title = std::ranges::find(shapes, QStringLiteral("Commits per second"), &Shape::text);
                QVERIFY(title != shapes.end());
                const double em = 16 * scene.scale;
                QVERIFY(chart->bounds.adjusted(0, -em, 0, em).intersects((*title)->rect));
                for (const char* toggle : {kLatencyToggle, kWholeRunToggle})
                    QVERIFY(scene.find({.kind = HitKind::Toggle, .path = toggle}));
            }
        }
    }

    void sevenServersKeepTheirRows() {
        const StageScene first = sceneOf(ViewKind::All, m_seven.front());
        for (const tests::Moment& moment : m_seven) {
            const StageScene scene = sceneOf(ViewKind::All, moment);
            QCOMPARE(thingsOf(scene, HitKind::Server).size(), 7U);
            for (const ServerView& server : moment.cluster.servers)
                QCOMPARE(scene.find({HitKind::Power, server.id})->bounds,
                         first.find({HitKind::Power, server.id})->bounds);
        }
    }

    void fifteenServersLeaveRoomForTheChart() {
        const StageScene scene = sceneOf(ViewKind::All, tests::momentAfter(busy(15) + "crash S1\n"));
        QCOMPARE(thingsOf(scene, HitKind::Server).size(), 15U);
        QCOMPARE(thingsOf(scene, HitKind::Chart).size(), 1U);
    }

    void theProjectorFollowsOneWriteUntilItsLastCommitLands() {
        tests::OwnPlayer player(tests::scriptOf(busy(5)));
        player.play();
        std::map<Zxid, QRectF> columns;
        std::map<Zxid, QStringList> counts;
        for (int input = 0; input < 600; ++input) {
            player.own.stepInput();
            tests::Moment moment = tests::momentOf(player.own, QString::number(input));
            moment.cluster.playing = true;
            const StageScene scene = buildView(ViewKind::All, moment.cluster, moment.trace, {},
                                               Theme::light(true).onScreen(768), {1350, 616});
            QVERIFY(!chartIn(scene));
            const auto heads = thingsOf(scene, HitKind::Proposal);
            QCOMPARE(heads.size(), 1U);
            const Zxid zxid = heads.front()->target.zxid;
            const ShapeGroup* band = thingWithKey(scene, keys::followed(zxid));
            const QRectF column = band ? band->bounds : QRectF();
            QVERIFY(column.isValid() && columns.try_emplace(zxid, column).first->second == column);
            const QString count = heads.front()->state;
            if (!counts[zxid].contains(count)) counts[zxid] << count;
            for (const ShapeGroup* message : thingsOf(scene, HitKind::Packet)) {
                const PacketView* packet =
                    findBy(moment.cluster.packets, message->target.sequence, &PacketView::sequence);
                if (packet->type == MessageType::Proposal || packet->type == MessageType::Commit)
                    QCOMPARE(textOf(*message).contains(" v"), packet->zxid == zxid);
            }
        }
        QVERIFY(counts.size() >= 3);
        QCOMPARE(std::next(counts.begin())->second.join('|'), "has 0, needs 3|has 1, needs 3|has 2, needs 3|committed");
    }

    void anElectionShowsNoWriteThatOnlyAMinorityHas() {
        const std::string split =
            "servers 5\nstart all\nrun until quiet\ntraffic on\n"
            "at 10.1s partition S1 S2 S3 | S4 S5\nrun until S5 LOOKING\nrun until S1 S2 S3 S4 LOOKING\n";
        const tests::Moment moment = tests::momentAfter(split);
        QVERIFY(serverIn(moment.cluster, ServerId{5})->lastProcessed >
                serverIn(moment.cluster, ServerId{3})->lastProcessed);
        QVERIFY(textOf(sceneOf(ViewKind::All, moment)).contains(QRegularExpression("Znodes on S[123]")));
        QVERIFY(moment.cluster.recipes.front().server.value <= 3);
    }

    void everyThingHasItsKeyFromASingleView() {
        std::set<QString> kinds;
        for (const tests::Moment& moment : m_five) {
            std::set<QString> keys;
            for (const ViewKind kind : {ViewKind::Writes, ViewKind::Election, ViewKind::Tree, ViewKind::Locks})
                for (const ShapeGroup& thing : sceneOf(kind, moment, kLargeSize).things) keys.insert(thing.key);
            for (const ShapeGroup& thing : sceneOf(ViewKind::All, moment).things)
                if (keys.contains(thing.key)) kinds.insert(thing.key.section(QRegularExpression(" -?\\d"), 0, 0));
        }
        for (const char* kind : {"entry", "queue", "message", "proposal", "ack", "ballot", "tally", "way of votes",
                                 "znode", "branch", "watches", "lock part", "lock watch"})
            QVERIFY2(kinds.contains(kind), kind);
    }

    void acksAreCountedOrLate() {
        int late = 0, open = 0;
        for (const tests::Moment& moment : m_seven) {
            const StageScene scene = sceneOf(ViewKind::All, moment);
            for (const ShapeGroup* lamp : thingsOf(scene, HitKind::AckLamp)) {
                late += lamp->state == u"arrived after the commit" ? 1 : 0;
                const ServerView& leader = *serverIn(moment.cluster, lamp->target.server);
                const ProposalView* proposal = findBy(leader.outstanding, lamp->target.zxid, &ProposalView::zxid);
                if (!proposal) continue;
                QCOMPARE(lamp->state == u"counted", std::ranges::count(proposal->acks, lamp->target.other) == 1);
                ++open;
            }
        }
        QVERIFY(late > 0 && open > 0);
    }

    void showsTheApplication() {
        const tests::Moment moment = tests::momentAfter(busy(5));
        const StageScene scene = sceneOf(ViewKind::All, moment);
        const QString text = textOf(scene);
        const std::string config = "config \"" + moment.cluster.servers[4].tree.find("/config")->data + '"';
        for (const char* words : {config.c_str(), "child watch: C1", "w1 C2", "200 ms"})
            QVERIFY2(text.contains(QString::fromUtf8(words)), qPrintable(text));
        QCOMPARE(thingsOf(scene, HitKind::Client).size(), 3U);
        QVERIFY(thingsOf(scene, HitKind::RecipePart).at(0)->target.client == moment.cluster.recipes[0].znodes[0].owner);
    }

    void anEmptyViewOffersTheTraffic() {
        const HitTarget offer{.kind = HitKind::Button, .path = kStartTraffic};
        QVERIFY(sceneOf(ViewKind::All, tests::momentAfter("servers 5\nstart all\nrun 1s\n")).find(offer));
        QVERIFY(!sceneOf(ViewKind::All, m_five.front()).find(offer));
    }

    void aCrashedClientKeepsItsPowerButton() {
        const StageScene scene = sceneOf(ViewKind::All, tests::momentAfter(busy(3) + "C1-C3 crash\nrun 20s\n"));
        for (int id = 1; id <= 3; ++id) QVERIFY(scene.find({.kind = HitKind::Power, .client = ClientId{id}}));
    }

    void theChartMarksFaultsAndMeasuresOutages() {
        const tests::Moment& end = m_seven.back();
        const Outage& outage = end.cluster.commits.outages.at(0);
        const QString text = textOf(sceneOf(ViewKind::All, end));
        QVERIFY2(text.contains(u"S7 crashed") && text.contains(outageText(outage.to - outage.from)), qPrintable(text));
        const RunChart commits = runChartOf(end.cluster, end.trace, ChartMeasure::Commits);
        QCOMPARE(commits.marks.faults.size(), 2U);
        for (const QPointF& point : commits.lines.at(0))
            if (point.x() > 4)
                QCOMPARE(point.y() == 0, point.x() > chartSeconds(outage.from) && point.x() <= chartSeconds(outage.to));
        const RunChart latency = runChartOf(end.cluster, end.trace, ChartMeasure::Latency);
        QCOMPARE(latency.lines.size(), 2U);
        for (const QPointF& point : latency.lines[0]) QVERIFY(point.y() > 300 && point.y() < 550);
    }

    void theWholeRunKeepsAnOldOutageAndItsFault() {
        const tests::Moment late = tests::momentAfter(busy(3) + "crash S3\nrun 300s\n");
        QVERIFY(runChartOf(late.cluster, late.trace, ChartMeasure::Commits).marks.outages.empty());
        const RunChart whole = runChartOf(late.cluster, late.trace, ChartMeasure::Commits, true);
        QVERIFY(whole.marks.outages.size() == 1 && whole.marks.faults.size() == 1);
        QVERIFY(std::ssize(late.cluster.commits.wholeRun) <= CommitHistory::kMostOfWholeRun);
        const ChartMarks::Gap& outage = whole.marks.outages[0];
        QVERIFY(whole.lines.at(0).size() > 100);
        for (const QPointF& point : whole.lines.at(0)) {
            if (point.x() >= outage.from && point.x() <= outage.to) QCOMPARE(point.y(), 0);
            if (point.x() > 20) QVERIFY(point.y() > 2 && point.y() < 10);
        }
    }

    void axesHaveRoundNumbers() {
        QCOMPARE(chartTopFor(1), 2.0);
        QCOMPARE(chartTopFor(10), 10.0);
        QCOMPARE(chartTopFor(430), 600.0);
        QStringList labels;
        for (const auto& [time, text] : chartTimeTicks(3.3, 23.3, 5)) labels << text;
        QCOMPARE(labels, QStringList({"5 s", "10 s", "15 s", "20 s"}));
    }
};

QTEST_MAIN(TestAllView)
#include "tst_all_view.moc"
