// SPDX-License-Identifier: GPL-3.0-or-later
// The Writes view over random runs: it can be read, and its queues and ACK counters are the engine's.
#include "tests/ui/views/expected_packets.h"
#include "tests/ui/views/view_fixture.h"
#include "ui/drawing/scene/keys.h"
#include "ui/views/kit/parts.h"
#include "ui/words/text/stage_words.h"

using namespace zab;

class TestWritesView : public ViewFixture {
    Q_OBJECT

    /// The messages from one server to another as they are drawn, the one nearest to the receiver first.
    static std::vector<std::uint64_t> drawnQueue(const StageScene& scene, const ClusterView& cluster, ActorId from,
                                                 ActorId to) {
        std::vector<const ShapeGroup*> cells = thingsOf(scene, HitKind::Packet);
        std::erase_if(cells, [&](const ShapeGroup* cell) {
            const auto packet = std::ranges::find(cluster.packets, cell->target.sequence, &PacketView::sequence);
            return packet->from != from || packet->to != to;
        });
        const double receiver = to == ActorId(cluster.leader) ? scene.size.width() : 0;
        std::ranges::sort(cells, {},
                          [receiver](const ShapeGroup* cell) { return std::abs(cell->middle().x() - receiver); });
        std::vector<std::uint64_t> sequences;
        sequences.reserve(cells.size());
        for (const ShapeGroup* cell : cells) sequences.push_back(cell->target.sequence);
        return sequences;
    }

    static std::vector<std::uint64_t> queueOfEngine(const ClusterView& cluster, ActorId from, ActorId to) {
        std::vector<std::uint64_t> sequences;
        for (const PacketView& packet : cluster.packets)
            if (packet.from == from && packet.to == to && packet.type != MessageType::Ping &&
                packet.type != MessageType::Notification)
                sequences.push_back(packet.sequence);
        std::ranges::sort(sequences, {}, [&cluster](std::uint64_t sequence) {  // the order in which they will arrive
            return std::pair(std::ranges::find(cluster.pending, sequence, &PendingView::sequence), sequence);
        });
        return sequences;
    }

    const tests::Moments m_moments = tests::randomMoments();

    static std::string settled(int servers) {
        return "servers " + std::to_string(servers) +
               "\nseed 9\nshow /a\nstart all\nrun until quiet\nC1 connect S1\nrun until quiet\n";
    }
    static StageScene sceneAfter(const std::string& script) {
        return sceneOf(ViewKind::Writes, tests::momentAfter(script));
    }
    static bool shows(const StageScene& scene, HitKind kind, Zxid zxid) {
        return std::ranges::any_of(thingsOf(scene, kind),
                                   [zxid](const ShapeGroup* t) { return t->target.zxid == zxid; });
    }
    static bool hasFocusOn(const StageScene& scene, HitKind kind) {
        return std::ranges::any_of(thingsOf(scene, kind), &ShapeGroup::isFocus);
    }

    /// The Writes view names its main leader last. In the Logs view, S1's entries come from the leader's row.
    static void expectBothViewsToShow(const tests::Moment& moment, int leader, int other) {
        const QString writes = textOf(sceneOf(ViewKind::Writes, moment));
        QVERIFY2(writes.contains(QStringLiteral("FIFO queue from S%1, S%2").arg(other).arg(leader)),
                 qPrintable(writes));
        const StageScene logs = sceneOf(ViewKind::Logs, moment);
        const ShapeGroup* entry = thingWithKey(logs, keyOf("entry", 1, Zxid::make(1, 1).value));
        const ShapeGroup* card = logs.find({.kind = HitKind::Server, .server = ServerId{leader}});
        QVERIFY(entry && card);
        QVERIFY(card->bounds.top() < entry->route.first().y() && entry->route.first().y() < card->bounds.bottom());
    }

private slots:
    void aReusedZxidShowsTheNewerWrite() {
        tests::Moments moments;
        tests::addTextsOfFile(moments, ZAB_SOURCE_DIR "/resources/exhibits/zookeeper-1277-before.lab");
        const QString text = textOf(sceneOf(ViewKind::Writes, moments.back()));
        QVERIFY2(text.contains("2.1 create /d") && !text.contains("create /c"), qPrintable(text));
        expectLegible(ViewKind::Writes, {moments.back()});
    }

    void everyPictureCanBeRead() { expectLegible(ViewKind::Writes, m_moments); }

    void writesThatCameInASnapshotLeaveNoGap() {
        const StageScene scene = sceneAfter(
            "servers 3\nstart S2 S3\nrun 1s\nC1 connect S2\nC1 create /a\nrun 1s\nstart S1\nrun 1s\nC1 set /a \"x\"\nrun 1s\n");
        QCOMPARE(textOf(scene).count("snapshot"), 1);
    }

    void everyCaptionOfItsLessonsCanBeRead() {
        tests::Moments moments;
        for (const char* name : {"05-majority-of-disks", "06-one-queue-each", "07-fourth-server", "11-old-reads"})
            tests::addTextsOfFile(moments, QStringLiteral(ZAB_SOURCE_DIR "/resources/lessons/%1.lab").arg(name));
        expectLegible(ViewKind::Writes, moments);
    }

    void theLeadersCrashMovesNoCardAndKeepsItsCommitsInFlight() {
        const std::string script = settled(5) + "C1 create /a\nrun until commit\n";
        const StageScene before = sceneAfter(script), after = sceneAfter(script + "crash S5\n");
        QCOMPARE(textOf(after).count("COMMIT 1.2"), 4);
        for (const StageScene& later : {after, sceneAfter(script + "crash S5\nrun 50ms\n")})
            for (const ShapeGroup* card : thingsOf(before, HitKind::Server))
                QCOMPARE(later.find(card->target)->bounds, card->bounds);
    }

    void theWritesAndLogsViewsChooseTheSameOfTwoLeaders() {
        // S3's slow clock keeps it from noticing that S2 has replaced it.
        const std::string script =
            "servers 3\nstart all\nrun until leader S3\nrun until quiet\nC1 connect S3\nrun until quiet\n"
            "clock S3 10%\npartition S3 | S1 S2\nrun until leader S2 within 60s\nrun 100ms\n";
        tests::Moment moment = tests::momentAfter(script + "C1 create /old async\nrun 10ms\n");
        expectBothViewsToShow(moment, 3, 2);

        // A follower that does not serve yet is still being synchronized by the new leader.
        moment.cluster.servers.front().serving = false;
        expectBothViewsToShow(moment, 2, 3);

        expectBothViewsToShow(tests::momentAfter(script + "C2 connect S1\nrun 100ms\n"), 2, 3);
    }

    void theLastCommitStaysInViewAndHiddenEntriesAreCounted() {
        std::string script = settled(5);
        for (const char name : std::string("abcdefgh")) script += std::string("C1 create /") + name + " async\n";
        const StageScene scene = sceneAfter(script + "run until commit\nrun 1 events\n");
        QVERIFY(shows(scene, HitKind::Proposal, Zxid::make(1, 2)));
        QVERIFY(shows(scene, HitKind::LogCell, Zxid::make(1, 2)));
        QVERIFY2(textOf(scene).contains("+4"), qPrintable(textOf(scene)));
    }

    void aNarrowViewShowsTheWriteInProgress() {
        const tests::Moment moment =
            tests::momentAfter(settled(5) + "C1 create /a\nrun until quiet\nC1 create /b\nrun until S5 logged 1.3\n");
        QVERIFY(shows(sceneOf(ViewKind::Writes, moment, {675, 560}), HitKind::LogCell, Zxid::make(1, 3)));
    }

    void anEntryOnASlowDiskIsDrawnAsBeingWrittenEvenAfterItsCommit() {
        const StageScene scene = sceneAfter(settled(3) + "fsync S2 2s\nC1 create /a\nrun 100ms\n");
        const auto isDashed = [&scene](int server) {
            const HitTarget entry{.kind = HitKind::LogCell, .server = ServerId{server}, .zxid = Zxid::make(1, 2)};
            return !scene.find(entry)->shapes.front().dash.isEmpty();
        };
        QVERIFY(isDashed(2) && !isDashed(1) && !isDashed(3));
    }

    void aRefusedWriteIsLabeledAsRefused() {
        QVERIFY(!textOf(sceneAfter(settled(3) + "C1 create /a\nrun until commit\n")).contains("refused"));
        QVERIFY(textOf(sceneAfter(settled(3) + "C1 create /a/b\nrun until commit\n")).contains("refused"));
    }

    void aMultiListsItsOperations() {
        const QString text = textOf(sceneAfter(settled(3) + "C1 multi create /a | delete /b\nrun until quiet\n"));
        QVERIFY2(text.contains("multi(create /a | delete /b)"), qPrintable(text));
    }

    void aRemovedVoterKeepsTheAckThatItGave() {
        const StageScene scene = sceneAfter(
            "servers 3\nset reconfigEnabled yes\nset superDigest \"super:D/InIHSb7yEEbrWz8b9l71RjZJU=\"\n"
            "start all\nrun until quiet\nC1 connect S3\nC1 auth digest \"super:test\"\n"
            "run until quiet\nlink S2-S3 latency 20ms\nC1 reconfig remove S1\nrun until C1 reply OK\n");
        const ShapeGroup* check = thingWithKey(scene, keys::ack(ServerId{3}, Zxid::make(1, 2), ServerId{1}));
        QVERIFY(check && std::ranges::count(check->shapes, ShapeKind::Icon, &Shape::kind) == 1);
    }

    void theSlotsStayWithACommitWhileTheNextWriteIsOpen() {
        const StageScene scene = sceneAfter(settled(3) + "C1 create /a\nC1 create /b\nrun until commit 1.2\n");
        QCOMPARE(textOf(*thingWithKey(scene, keyOf("quorum slots", 3))), "1.2");
    }

    void aViolationIsToldOnlyWhileItMatters() {
        const std::string script = settled(3) + "C2 connect\nC1 lock /l like kazoo\nrun 1s\nC2 lock /l\nrun 1s\n";
        const QString words = "Two clients both thought";
        QVERIFY(textOf(sceneAfter(script)).contains(words));
        QVERIFY(!textOf(sceneAfter(script + "C1 close\nrun 1s\n")).contains(words));
    }

    void cuttingALinkKeepsTheCounters() {
        const StageScene scene = sceneAfter(settled(3) + "C1 create /a\nrun until commit\ncut S1-S2\n");
        QVERIFY(shows(scene, HitKind::Proposal, Zxid::make(1, 2)));
    }

    void fifteenServersHaveTheirPowerButtons() {
        const StageScene scene = sceneAfter(settled(15) + "crash S8 S9\nrun 1s\n");
        for (int id = 1; id <= 15; ++id) {
            const ShapeGroup* power = scene.find({HitKind::Power, ServerId{id}});
            QVERIFY(power && power->command && scene.at(power->bounds.center()) == power);
            if (id == 8 || id == 9)
                QVERIFY(std::get<StartServers>(*power->command).servers == std::vector{ServerId{id}});
            else QVERIFY(std::get<CrashServer>(*power->command).server == ServerId{id});
        }
    }

    void aReadIsAnsweredByItsOwnServer() {
        const std::string script = settled(3) + "C1 create /a\nrun until quiet\n";
        QVERIFY(!textOf(sceneAfter(script)).contains("local read"));
        const StageScene scene = sceneAfter(script + "C1 get /a\nrun until rule ReadLocal\n");
        QVERIFY(textOf(scene).contains("local read"));
        QVERIFY(hasFocusOn(scene, HitKind::Value));
    }

    void theAckOfTheStepHasTheFocus() {
        const std::string script = settled(3) + "fsync S3 1s\nC1 create /a\n";
        QVERIFY(hasFocusOn(sceneAfter(script + "run until rule AckBelowQuorum\n"), HitKind::AckLamp));
        QVERIFY(hasFocusOn(sceneAfter(script + "run until rule WriteForwarded\n"), HitKind::Packet));
    }

    void eachValueIsTheOneInItsServersTree() {
        int values = 0;
        for (const tests::Moment& moment : m_moments) {
            const StageScene scene = sceneOf(ViewKind::Writes, moment);
            for (const ShapeGroup* value : thingsOf(scene, HitKind::Value)) {
                const Znode* znode = moment.cluster.servers.at(value->target.server.value - 1).tree.find("/a");
                QVERIFY2(value->state.section('\n', 0, 0) == (znode ? holdingWord("/a", znode->data) : "no /a"),
                         whereIs(moment));
                values += znode ? 1 : 0;
            }
        }
        QVERIFY(values > 0);
    }

    void eachQueueHoldsWhatWasSentAndNotYetReceivedInOrder() {
        std::size_t cells = 0;
        for (const tests::Moment& moment : m_moments) {
            const StageScene scene = sceneOf(ViewKind::Writes, moment);
            const ServerId leader = moment.cluster.leader;
            const auto leads = [](const ServerView& s) { return s.state == ServerState::Leading; };
            if (!leader || std::ranges::count_if(moment.cluster.servers, leads) > 1) continue;
            ClusterView shown = moment.cluster;
            shown.packets = tests::expectedPackets(moment.cluster, moment.trace);
            std::erase_if(shown.packets, [&](const PacketView& packet) {
                return !tests::isOfConnectionTo(leader, packet, moment.trace);
            });
            for (const ShapeGroup* link : thingsOf(scene, HitKind::Link)) {
                const ServerId follower = link->target.server == leader ? link->target.other : link->target.server;
                for (const auto& [from, to] : {std::pair(leader, follower), std::pair(follower, leader)}) {
                    std::vector<std::uint64_t> sent = queueOfEngine(shown, from, to);
                    const std::vector<std::uint64_t> drawn = drawnQueue(scene, moment.cluster, from, to);
                    const QString key = keyOf(from == leader ? "more out" : "more back", follower.value);
                    if (const ShapeGroup* rest = thingWithKey(scene, key))
                        sent.resize(sent.size() - rest->name.section(' ', 0, 0).toUInt());
                    QVERIFY2(drawn == sent, whereIs(moment));
                    cells += drawn.size();
                }
            }
        }
        QVERIFY(cells > 0);
    }

    void aRequestOfAnOldConnectionIsNotInTheNewLeadersQueue() {
        const tests::Moment moment = tests::momentAfter(
            "servers 3\nstart all\nrun 1s\nC1 connect S2\nrun 1s\npartition S1 S2 | S3\nC1 create /a\nrun 12s\n");
        const auto request = std::ranges::find(moment.cluster.packets, MessageType::Request, &PacketView::type);
        QVERIFY(moment.cluster.leader == ServerId{2} && request != moment.cluster.packets.end());
        QVERIFY(!thingWithKey(sceneOf(ViewKind::Writes, moment), keyOf("message", request->sequence)));
    }

    void openWritesGetColumnsBeforeFinishedOnes() {
        const tests::Moment moment = tests::momentAfter(
            "servers 3\nstart all\nrun 1s\nC1 connect S3\nC1 create /a\nrun 1s\nfsync S1 S2 1s\n"
            "C1 create /b\nC1 create /c\nC1 create /d\nC1 create /e\nrun 50ms\n");
        const StageScene scene = sceneOf(ViewKind::Writes, moment);
        QStringList columns;
        for (const ShapeGroup* head : thingsOf(scene, HitKind::Proposal)) columns << textOf(*head).section(' ', 0, 0);
        QCOMPARE(columns.join(' '), "1.3 1.4 1.5 1.6");
    }

    void eachCounterHasTheAcksThatTheLeaderHas() {
        int lamps = 0;
        for (const tests::Moment& moment : m_moments) {
            const StageScene scene = sceneOf(ViewKind::Writes, moment);
            for (const ShapeGroup* lamp : thingsOf(scene, HitKind::AckLamp)) {
                const ServerView& leader = moment.cluster.servers.at(lamp->target.server.value - 1);
                const auto open = std::ranges::find(leader.outstanding, lamp->target.zxid, &ProposalView::zxid);
                const bool isOpen = open != leader.outstanding.end();
                const QString counter = textOf(*std::ranges::find_if(scene.things, [lamp](const ShapeGroup& thing) {
                    return thing.target.kind == HitKind::Proposal && thing.target.zxid == lamp->target.zxid &&
                           thing.target.server == lamp->target.server;
                }));
                // A narrow counter has only its zxid, and leaves the count to its lamps.
                const QRegularExpression wanted(isOpen ? R"(needs|has \d|^[\d.]+( set)?$)"
                                                       : R"(committed|done|refused|^[\d.]+$)");
                QVERIFY2(counter.contains(wanted), whereIs(moment) + " " + counter.toUtf8());
                if (!isOpen) continue;
                QVERIFY2((lamp->state == "counted") == (std::ranges::count(open->acks, lamp->target.other) > 0),
                         whereIs(moment));
                ++lamps;
            }
        }
        QVERIFY(lamps > 0);
    }

    void theLeadersPanelIsJoinedToItsCard() {
        const StageScene scene = sceneOf(ViewKind::Writes, tests::momentAfter("servers 5\nstart all\nrun 1s\n"));
        const QRectF card = scene.find({HitKind::Server, ServerId{5}})->bounds;
        QVERIFY(thingWithKey(scene, QStringLiteral("leader panel 5 0"))->extent().intersects(card));
    }
};

QTEST_MAIN(TestWritesView)
#include "tst_writes_view.moc"
