// SPDX-License-Identifier: GPL-3.0-or-later
// The Overview over random runs and the shipped scripts: it can be read, and its servers, sides, clients and messages
// are the engine's.
#include "engine/simulator/world/command.h"
#include "tests/ui/views/expected_packets.h"
#include "tests/ui/views/view_fixture.h"
#include "ui/views/kit/parts.h"
#include "ui/words/text/stage_words.h"

using namespace zab;

class TestOverviewView : public ViewFixture {
    Q_OBJECT

    static constexpr std::array kSizes{kUsualSize, QSize(670, 270), QSize(640, 700)};

    static StageScene overviewOf(const tests::Moment& moment, QSize size = kUsualSize) {
        return sceneOf(ViewKind::Overview, moment, size);
    }
    static tests::Moment runningThen(const std::string& header, const std::string& commands) {
        return tests::momentAfter(header + "\nstart all\nrun until leader\nrun until quiet\n" + commands + "\n");
    }
    /// nullptr without a partition.
    static const ShapeGroup* sideAround(const StageScene& scene, const HitTarget& target) {
        const auto side = std::ranges::find_if(scene.things, [&](const ShapeGroup& thing) {
            return thing.key.startsWith(u"side") && thing.bounds.contains(scene.find(target)->bounds);
        });
        return side == scene.things.end() ? nullptr : &*side;
    }
    static QString titleOfSide(const StageScene& scene, int server) {
        const ShapeGroup* side = sideAround(scene, {HitKind::Server, ServerId{server}});
        return side ? textOf(*side) : QString();
    }
    static bool cardsAreInsideAndApart(const StageScene& scene) {
        std::vector<const ShapeGroup*> cards = thingsOf(scene, HitKind::Server);
        std::ranges::copy(thingsOf(scene, HitKind::Client), std::back_inserter(cards));
        return std::ranges::all_of(cards, [&](const ShapeGroup* card) {
            const auto touches = [card](const ShapeGroup* other) { return other->bounds.intersects(card->bounds); };
            return QRectF({}, scene.size).contains(card->bounds) && std::ranges::count_if(cards, touches) == 1;
        });
    }
    /// The sum of the numbers that precede these words.
    static std::size_t counted(const StageScene& scene, const QString& words) {
        std::size_t sum = 0;
        for (const auto& match : QRegularExpression("(\\d+) " + words).globalMatch(textOf(scene)))
            sum += match.captured(1).toUInt();
        return sum;
    }

    const tests::Moments m_moments = tests::randomMoments();

private slots:
    void everyPictureCanBeRead() { expectLegible(ViewKind::Overview, m_moments); }

    void everyCaptionThatUsesItCanBeRead() {
        tests::Moments moments = tests::lessonMoments();
        if (!qEnvironmentVariableIsSet("ZAB_ALL"))
            std::erase_if(moments, [](const tests::Moment& moment) { return moment.ownView != ViewKind::Overview; });
        expectLegible(ViewKind::Overview, moments);
    }

    void everyServerHasACardWithItsStateAndValue() {
        for (const tests::Moment& moment : m_moments) {
            const StageScene scene = overviewOf(moment);
            QCOMPARE(thingsOf(scene, HitKind::Server).size(), moment.cluster.servers.size());
            for (const ServerView& server : moment.cluster.servers)
                QVERIFY2(textOf(*scene.find({HitKind::Server, server.id})).contains(stateWord(server)),
                         whereIs(moment));
            for (const ShapeGroup* value : thingsOf(scene, HitKind::Value)) {
                const ServerView& server = moment.cluster.servers.at(value->target.server.value - 1);
                const std::string& path = value->target.path;
                const Znode* znode = server.tree.find(path);
                const QString held = znode ? holdingWord(path, znode->data) : QString::fromStdString("no " + path);
                QVERIFY2(!isRunning(server) || value->state.startsWith(held), whereIs(moment));
            }
        }
    }

    void cardsNeverOverlapWhereverTheyAreDragged() {
        Prng random(1);
        const auto share = [&random] { return static_cast<double>(random.below(11)) / 10; };
        for (tests::Moment moment : m_moments)
            for (const QSize size : kSizes) {
                const StageScene scene = overviewOf(moment, size);
                QVERIFY2(cardsAreInsideAndApart(scene), whereIs(moment));
                for (const ShapeGroup* link : thingsOf(scene, HitKind::Link))
                    QVERIFY2(!tests::passesBehindServer(*link, scene), whereIs(moment));
                for (int id = 1; id <= 3; ++id) moment.options.moved[id] = {share(), share()};
            }
    }

    void aDraggedServerIsWhereItWasDroppedAndTheOthersStay() {
        tests::Moment moment = runningThen("servers 3", "");
        const StageScene before = overviewOf(moment);
        moment.options.moved[1] = {0.2, 0.4};
        const StageScene after = overviewOf(moment);
        const QPointF center = after.find({HitKind::Server, ServerId{1}})->bounds.center();
        QVERIFY(QLineF(center, {0.2 * kUsualSize.width(), 0.4 * kUsualSize.height()}).length() < 1);
        const HitTarget other{HitKind::Server, ServerId{2}};
        QCOMPARE(after.find(other)->bounds, before.find(other)->bounds);
    }

    void serversShareASideUnlessTheirLinkIsCut() {
        int apart = 0;
        for (const tests::Moment& moment : m_moments) {
            const StageScene scene = overviewOf(moment);
            for (const LinkView& link : moment.cluster.links) {
                if (sideAround(scene, {HitKind::Server, link.a}) == sideAround(scene, {HitKind::Server, link.b}))
                    continue;
                QVERIFY2(link.cutAB && link.cutBA, whereIs(moment));
                ++apart;
            }
        }
        QVERIFY(apart > 0);
    }

    void aSideCountsOnlyVotersThatAreUp() {
        const std::string split = "C1 at S5\nC1 connect S5\nrun until quiet\npartition S1 S2 S3 | S4 S5";
        const StageScene scene = overviewOf(runningThen("servers 5", split));
        QCOMPARE(titleOfSide(scene, 1), "3 of 5: a quorum");
        QCOMPARE(titleOfSide(scene, 5), "2 of 5: no quorum");
        QCOMPARE(sideAround(scene, {.kind = HitKind::Client, .client = ClientId{1}}),
                 sideAround(scene, {HitKind::Server, ServerId{5}}));
        QVERIFY(std::holds_alternative<HealAll>(*thingsOf(scene, HitKind::Button).at(0)->command));
        QCOMPARE(titleOfSide(overviewOf(runningThen("servers 5", split + "\ncrash S2")), 1), "2 of 5: no quorum");
        QVERIFY(textOf(overviewOf(runningThen("servers 3", "cut S1-S2\ncrash S3"))).contains("leave no quorum"));
    }

    void fifteenServersFitInAnyNumberOfSides() {
        tests::Moments moments;
        for (const int first : {1, 2, 3, 9, 14})
            for (const int others : {1, 2, 3, 7}) {
                std::string partition = "partition";
                for (int i = 0; i < 15; ++i)
                    partition += (i >= first && (i - first) % others == 0 ? " | S" : " S") + std::to_string(i + 1);
                moments.push_back(tests::momentAfter("servers 15\nstart all\n" + partition + "\n"));
                moments.back().name = QStringLiteral("sides-%1-%2").arg(first).arg(others);
                for (const QSize size : kSizes)
                    QVERIFY2(cardsAreInsideAndApart(overviewOf(moments.back(), size)), partition.c_str());
            }
        expectLegible(ViewKind::Overview, moments);
    }

    void everyMessageAndClientIsDrawnOrCounted() {
        std::size_t drawn = 0;
        for (const tests::Moment& moment : m_moments) {
            const StageScene scene = overviewOf(moment);
            if (textOf(scene).contains("hidden") || sideAround(scene, {HitKind::Server, ServerId{1}})) continue;
            ClusterView shown = moment.cluster;
            shown.packets = tests::expectedPackets(moment.cluster, moment.trace);
            const std::size_t sent = std::ranges::count_if(shown.packets, std::not_fn(isPing));
            drawn += thingsOf(scene, HitKind::Packet).size();
            QVERIFY2(thingsOf(scene, HitKind::Packet).size() + counted(scene, "packet") == sent, whereIs(moment));
            const std::size_t unclosed =
                std::ranges::count_if(moment.cluster.clients, [](const ClientView& c) { return c.alive || !c.closes; });
            QVERIFY2(thingsOf(scene, HitKind::Client).size() + counted(scene, "client") == unclosed, whereIs(moment));
        }
        QVERIFY(drawn > 0);
    }

    void noMessageOvertakesAnother() {
        int pairs = 0;
        for (const tests::Moment& moment : m_moments) {
            const StageScene scene = overviewOf(moment);
            std::map<std::pair<ActorId, ActorId>, double> ahead;
            for (const PacketView& packet : moment.cluster.packets) {
                const ShapeGroup* message =
                    scene.find({.kind = HitKind::Packet, .sequence = packet.sequence, .event = packet.event});
                if (!message) continue;
                const double left = QLineF(message->bounds.center(), message->route.last()).length();
                const auto [before, isFirst] = ahead.try_emplace({packet.from, packet.to}, left);
                QVERIFY2(left >= before->second, whereIs(moment));
                before->second = left;
                pairs += isFirst ? 0 : 1;
            }
        }
        QVERIFY(pairs > 0);
    }

    void manyClientsAreCounted() {
        std::string commands;
        for (int id = 1; id <= 40; ++id) commands += "C" + std::to_string(id) + " connect S1\n";
        const StageScene scene = overviewOf(runningThen("servers 3", commands + "run until quiet"));
        QCOMPARE(thingsOf(scene, HitKind::Client).size(), 2U);  // The caption names these.
        QCOMPARE(textOf(*thingsOf(scene, HitKind::ClientPile).at(0)), "+38 clients");
    }

    void aClientShowsItsLastReplyAndStaysWhenItCrashes() {
        const std::string read = "C1 connect S2\nC1 create /a \"7\"\nC1 get /a\nrun until quiet";
        const StageScene before = overviewOf(runningThen("servers 3", read));
        QCOMPARE(textOf(*thingsOf(before, HitKind::Answer).at(0)), "getData(/a) read “7”");
        const StageScene after = overviewOf(runningThen("servers 3", read + "\nC1 crash\nrun 1s"));
        QCOMPARE(textOf(*thingsOf(after, HitKind::Client).at(0)), "C1 DOWN");
        QVERIFY(thingsOf(before, HitKind::Client)
                    .at(0)
                    ->bounds.contains(thingsOf(after, HitKind::Client).at(0)->bounds.center()));
    }

    void aPartitionKeepsTheServersInTheirPlaces() {
        const StageScene before = overviewOf(runningThen("servers 5", ""));
        const StageScene after = overviewOf(runningThen("servers 5", "partition S1 S2 S3 | S4 S5"));
        for (const ShapeGroup* card : thingsOf(before, HitKind::Server))
            QVERIFY(after.find(card->target)->bounds.contains(card->bounds.center()));
    }

    void cuttingOffOneServerKeepsTheRing() {
        const StageScene before = overviewOf(runningThen("show /a\nservers 5", ""));
        const StageScene after = overviewOf(runningThen("show /a\nservers 5", "partition S1 S2 S3 S5 | S4"));
        for (const ShapeGroup* card : thingsOf(before, HitKind::Server))
            QVERIFY(std::abs(after.find(card->target)->bounds.top() - card->bounds.top()) < 8);
    }

    void aClientStaysOnItsSideWhileItTriesOtherServers() {
        for (const std::string time : {"1s", "9s", "14s", "30s"}) {
            const StageScene scene = overviewOf(
                runningThen("servers 5", "C1 connect S5\nrun 1s\npartition S1 S2 S3 | S4 S5 C1\nrun " + time));
            QCOMPARE(textOf(*sideAround(scene, {.kind = HitKind::Client, .client = ClientId{1}})), "2 of 5: no quorum");
        }
    }

    void aTimeoutCountsDownWithoutMovingThePowerButton() {
        const tests::Moment moment = runningThen("servers 5", "freeze S5\nrun 4s");
        const StageScene before = overviewOf(runningThen("servers 5", "")), after = overviewOf(moment);
        QCOMPARE(textOf(after).count("gives up on S5 in"), 4);
        for (const ShapeGroup* power : thingsOf(before, HitKind::Power))
            QCOMPARE(after.find(power->target)->bounds, power->bounds);
    }

    void onlyLinksThatCarryPingsPulse() {
        QSet<QString> pulses;
        for (const std::string time : {"2000ms", "2400ms"}) {
            tests::Moment moment = runningThen("servers 3", "freeze S1\nrun " + time);
            for (const bool plays : {false, true}) {
                moment.cluster.playing = plays;
                for (const ShapeGroup& thing : overviewOf(moment).things)
                    if (thing.key.startsWith(u"ping")) pulses << thing.key + (plays ? "" : " while paused");
            }
        }
        QCOMPARE(pulses, QSet<QString>{"ping 3 2"});
    }

    void theHeadingNamesAFrozenLeaderThatWasReplaced() {
        QVERIFY(textOf(overviewOf(runningThen("servers 3", "freeze S3\nrun 20s")))
                    .startsWith("Overview the old leader, S3, is frozen"));
    }

    void aServerThatLooksShowsItsVote() {
        const StageScene scene = overviewOf(runningThen("servers 3", "crash S3\nrun 50ms"));
        QVERIFY(textOf(*scene.find({HitKind::Server, ServerId{1}})).contains("S2 votes for"));
    }

    void anObserverHasNoVoteAndIsNotCounted() {
        const tests::Moment moment = runningThen("servers 6\nobservers S6", "crash S1 S2 S3\nrun 5s");
        const StageScene scene = overviewOf(moment);
        QVERIFY(textOf(*scene.find({HitKind::Server, ServerId{4}})).contains("vote"));
        QVERIFY(!textOf(*scene.find({HitKind::Server, ServerId{6}})).contains("vote"));
        QVERIFY(!serverStateSentence(moment.cluster.servers.back(), moment.cluster.myIds).contains("vote"));
        QVERIFY(textOf(scene).contains("2 of 5 voters up"));
        QCOMPARE(textOf(*sceneOf(ViewKind::Writes, moment).find({HitKind::Server, ServerId{6}})).section(' ', 0, 2),
                 "S6 LOOKING observer");
        const QString writes = textOf(sceneOf(ViewKind::Writes, runningThen("servers 6\nobservers S6", "crash S1")));
        QVERIFY2(writes.contains(QRegularExpression("4( of |/)5 voters")), qPrintable(writes));
    }

    void aLockHolderSaysSoAndAnIdleClientIsSmall() {
        const StageScene scene = overviewOf(runningThen(
            "servers 3", "C1 connect S1\nC2 connect S2\nC3 connect S3\nC1 lock /lock\nrun 1s\nC2 lock /lock\nrun 1s"));
        QCOMPARE(textOf(*thingsOf(scene, HitKind::Answer).at(0)), "lock #0 holds /lock");
        QCOMPARE(textOf(*thingsOf(scene, HitKind::Answer).at(1)), "lock #1 waits for /lock");
        const QRectF busy = thingsOf(scene, HitKind::Client).at(0)->bounds,
                     idle = thingsOf(scene, HitKind::Client).at(2)->bounds;
        QVERIFY(3 * idle.width() * idle.height() < busy.width() * busy.height());
    }

    void eachOfTwoLeadersHasCommittedItsOwnWrite() {
        tests::Moments moments;
        tests::addTextsOfFile(moments, ZAB_SOURCE_DIR "/resources/lessons/20-rolling-change.lab");
        const QString picture = textOf(sceneOf(ViewKind::Overview, moments.at(4)));
        QVERIFY2(picture.contains("/b = 2") && !picture.contains("not committed"), qPrintable(picture));
    }

    void theLinesOfClientsNeverCross() {
        std::string commands;
        for (int id = 1; id <= 8; ++id)
            commands += "C" + std::to_string(id) + " connect S" + std::to_string(1 + id % 3) + "\n";
        for (const char* header : {"servers 3", "servers 5", "servers 8\nobservers S8"}) {
            std::vector<QLineF> wires;
            for (const ShapeGroup& thing : overviewOf(runningThen(header, commands + "run 1s")).things) {
                if (!thing.key.startsWith(u"wire")) continue;
                const QLineF wire(thing.shapes[0].points[0], thing.shapes[0].points[1]);
                for (const QLineF& other : wires)
                    QVERIFY2(other.intersects(wire) != QLineF::BoundedIntersection, header);
                wires.emplace_back(wire.p1(), wire.pointAt(0.95));
            }
            QVERIFY(wires.size() >= 5);
        }
    }

    void faultsOfLinksAreNamedAndAWorkingLinkOffersScissors() {
        tests::Moment moment = runningThen("servers 3", "cut S1-S2 one-way\nlink S1-S3 latency 400ms");
        QVERIFY(textOf(overviewOf(moment)).contains("cut from S1 to S2"));
        QVERIFY(textOf(overviewOf(moment)).contains("slow, 400 ms"));
        const HitTarget scissors{HitKind::Scissors, ServerId{2}, ServerId{3}};
        QVERIFY(!overviewOf(moment).find(scissors));
        moment.options.hovered = {HitKind::Link, ServerId{2}, ServerId{3}};
        QVERIFY(std::holds_alternative<CutLink>(*overviewOf(moment).find(scissors)->command));
    }
};

QTEST_MAIN(TestOverviewView)
#include "tst_overview_view.moc"
