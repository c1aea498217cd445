// SPDX-License-Identifier: GPL-3.0-or-later
// The roster: servers stay where they are, every view says the same about them, and queues keep their order.
#include "tests/ui/views/view_fixture.h"
#include "ui/views/kit/parts.h"
#include "ui/views/motion/flow.h"

using namespace zab;

class TestRoster : public ViewFixture {
    Q_OBJECT

    static constexpr std::array kRosterViews{ViewKind::Election, ViewKind::Writes,   ViewKind::Logs, ViewKind::Tree,
                                             ViewKind::Locks,    ViewKind::Sequence, ViewKind::All};

    static std::string settled(int servers) {
        return "servers " + std::to_string(servers) +
               "\nshow /a\nstart all\nrun 1s\nC1 connect S1\nC1 create /a \"1\"\nC2 connect S1\nC2 lock /l\nrun 1s\n";
    }

    static std::string cutOffFirst(int servers) {
        std::string line = "partition S1 |";
        for (int id = 2; id <= servers; ++id) line += " S" + std::to_string(id);
        return servers > 1 ? line + "\n" : "";
    }

    /// Of each size, at rest and in a partition with a stuck write.
    static tests::Moments everySize() {
        tests::Moments moments;
        for (int servers = 1; servers <= kMaxServers; ++servers)
            for (const std::string& steps : {std::string(), cutOffFirst(servers) + "C1 set /a \"2\"\nrun 2s\n"}) {
                moments.push_back(tests::momentAfter(settled(servers) + steps));
                moments.back().name = QStringLiteral("servers%1%2").arg(servers).arg(steps.empty() ? "" : "-split");
            }
        return moments;
    }

    static std::vector<QRectF> cardsOf(const StageScene& scene) {
        std::vector<QRectF> cards;
        for (const ShapeGroup* card : thingsOf(scene, HitKind::Server)) cards.push_back(card->bounds);
        return cards;
    }

    /// Empty if no two cells of a queue overlap.
    static QString overlapInQueues(const StageScene& scene) {
        for (const ShapeGroup& a : scene.things)
            for (const ShapeGroup& b : scene.things)
                if (&a < &b && a.queue != 0 && a.queue == b.queue && (a.bounds & b.bounds).width() > 0.01 &&
                    std::abs(a.bounds.center().y() - b.bounds.center().y()) <= 1)
                    return a.name + " overlaps " + b.name;
        return {};
    }

    const tests::Moments m_sizes = everySize();

private slots:
    void noViewAndNoDrawerMovesAServer() {
        struct Place {
            QSize size;
            int presentedHeight, drawer;
        };
        Language language;
        for (const bool isChinese : {false, true}) {
            language.use(QLatin1String(isChinese ? "zh_CN" : "en"));
            for (const Place& place :
                 {Place{kUsualSize, 0, 358}, Place{{1896, 790}, 0, 408}, Place{{1896, 830}, 1080, 683}}) {
                const bool presents = place.presentedHeight > 0;
                const Theme theme =
                    (isChinese ? Theme::dark(presents) : Theme::light(presents)).onScreen(place.presentedHeight);
                for (const tests::Moment& moment : m_sizes) {
                    const std::vector<QRectF> cards = cardsOf(sceneOf(ViewKind::Logs, moment, place.size, theme));
                    QVERIFY2(cards.size() == moment.cluster.servers.size(), whereIs(moment));
                    for (const ViewKind kind : kRosterViews)
                        for (const int lost : {0, place.drawer})
                            QVERIFY2(cardsOf(sceneOf(kind, moment, place.size - QSize(lost, 0), theme, lost)) == cards,
                                     whereIs(moment) + ' ' + viewName(kind).data());
                }
            }
        }
        language.use(QStringLiteral("en"));
    }

    void onlyAThirdClientMovesAServer() {
        std::map<std::tuple<std::size_t, bool, bool>, std::vector<QRectF>> bySize;
        for (const tests::Moment& moment : tests::randomMoments()) {
            const std::vector<QRectF> cards = cardsOf(sceneOf(ViewKind::Writes, moment));
            // A disabled rule has a banner for the whole run.
            const std::tuple size(cards.size(), moment.cluster.clients.size() > 2, moment.options.variants.empty());
            QVERIFY2(bySize.try_emplace(size, cards).first->second == cards, whereIs(moment));
        }
    }

    void everySizeCanBeReadInEveryView() {
        for (const ViewKind kind : kRosterViews) expectLegible(kind, m_sizes);
    }

    void everyViewShowsTheSameTrouble() {
        const tests::Moment moment = tests::momentAfter(settled(5) + "fsync S2 500ms\ncut S3-S4\nfreeze S1\nrun 1s\n");
        for (const ViewKind kind : kRosterViews) {
            const StageScene scene = sceneOf(kind, moment);
            const auto cardOf = [&scene](int id) { return textOf(*scene.find({HitKind::Server, ServerId{id}})); };
            QCOMPARE(cardOf(1), "S1 FROZEN frozen while FOLLOWING");
            QCOMPARE(cardOf(2), "S2 FOLLOWING slow disk: 500 ms");
            QCOMPARE(cardOf(3), "S3 FOLLOWING no link to S4");
        }
    }

    void aLeadersZxidDoesNotDependOnItsFollowers() {
        const auto cardAfter = [](const std::string& steps) {
            const tests::Moment moment = tests::momentAfter("servers 3\nstart S2 S3\nrun 1s\n" + steps);
            return textOf(*sceneOf(ViewKind::Logs, moment).find({HitKind::Server, ServerId{3}}));
        };
        const std::string write = "C1 connect S2\nrun 1s\ncrash S3\nrun 10s\nstart S3\nrun 10s\n";
        QCOMPARE(cardAfter(write), "S3 LEADING epoch 2, zxid 2.0");
        QCOMPARE(cardAfter(write + "start S1\nrun 2s\n"), "S3 LEADING epoch 2, zxid 2.0");
    }

    void aValueHasNoOlderEntryBesideIt() {
        const tests::Moment moment = tests::momentAfter(
            "servers 5\nshow /a\nstart all\nrun 1s\nC1 connect S1\nC2 connect S2\nrun 1s\nC1 create /a \"1\"\nrun 1s\n"
            "C1 set /a \"2\"\nrun 1s\nsay \"Write 1.3 has made /a.\"\n");
        const StageScene scene = sceneOf(ViewKind::Locks, moment, {1342, 480});
        const ShapeGroup* value = scene.find({.kind = HitKind::Value, .server = ServerId{1}, .path = "/a"});
        const ShapeGroup* entry = thingWithKey(scene, keyOf("entry on card", 1, Zxid::make(1, 3).value));
        QVERIFY(value && textOf(scene).contains("1.3"));
        QVERIFY(!entry || entry->bounds.top() > value->bounds.center().y());
    }

    void aCardOfOneLineKeepsASignOfItsTrouble() {
        const StageScene scene = sceneOf(ViewKind::Logs, tests::momentAfter(settled(11) + "fsync S2 500ms\n"));
        QCOMPARE(thingWithKey(scene, keyOf("trouble", 2))->name, "slow disk: 500 ms");
        QVERIFY(!thingWithKey(scene, keyOf("trouble", 3)));
    }

    void eachCardCarriesItsSide() {
        const StageScene scene =
            sceneOf(ViewKind::Logs, tests::momentAfter(settled(5) + "partition S1 S5 C1 | S2 S3 S4 C2\n"));
        QString letters;
        for (const int actor : {1, 2, 3, 4, 5, -1, -2})
            letters += textOf(*thingWithKey(scene, keyOf("side of", actor)));
        QCOMPARE(letters, "BAAABBA");
        QVERIFY(textOf(scene).contains("A 3 of 5: a quorum B 2 of 5: no quorum"));
    }

    void aClientStaysWhenItLosesItsConnectionAndLeavesWhenItCloses() {
        const std::string lost =
            settled(5) + "C2 close\nrun 1s\nC1 set /a \"2\"\nrun until S5 logged 1.8\ncrash S5\nrun 150ms\n";
        const StageScene scene = sceneOf(ViewKind::Writes, tests::momentAfter(lost));
        QCOMPARE(thingsOf(scene, HitKind::Client).size(), 1U);
        QCOMPARE(textOf(*thingWithKey(scene, keyOf("answer", 1))),
                 "setData(/a, \"2\") CONNECTIONLOSS sent to S1, forwarded to S5, and numbered 1.8");
    }

    void theClientThatWaitsHasARowAndIdleOnesAreChips() {
        const StageScene scene =
            sceneOf(ViewKind::Writes, tests::momentAfter(settled(5) + "C3-C6 connect S2\nrun 1s\nC5 set /a \"2\"\n"));
        const auto widthOf = [&scene](int id) {
            return scene.find({.kind = HitKind::Client, .client = ClientId{id}})->bounds.width();
        };
        QCOMPARE(thingsOf(scene, HitKind::Client).size(), 6U);
        QVERIFY(widthOf(5) > 3 * widthOf(6));
    }

    void participantsHaveTheRowsAndTellThisExperiment() {
        const std::string earlier =
            settled(5) + "C3-C6 connect S2\nrun 1s\nC1 create /a\nrun 1s\nC3-C5 crash\nrun 60s\n";
        const tests::Moment race = tests::momentAfter(earlier + "C2 create /x\nrun 2ms\nC6 create /x\nrun 1s\n");
        for (const ViewKind kind : {ViewKind::Overview, ViewKind::Writes}) {
            const StageScene scene = sceneOf(kind, race);
            const auto answerOf = [&scene](int id) {
                const ShapeGroup* answer = thingWithKey(scene, keyOf("answer", id));
                return answer ? textOf(*answer) : QString();
            };
            QVERIFY2(answerOf(2).startsWith("create /x OK") && answerOf(6).startsWith("create /x NODEEXISTS") &&
                         answerOf(1).isEmpty(),
                     qPrintable(textOf(scene)));
        }
    }

    void noViewKeepsWhatAnEarlierExperimentHasEnded() {
        const std::string earlier =
            "session-timeout 10s\n" + settled(5) +
            "C3 connect S5\nC1 create /a\nrun 1s\npartition S5 C3 | S1 S2 S3 S4\nC3 set /a \"2\"\nrun 15s\nheal all\nrun 5s\n";
        const tests::Moment moment = tests::momentAfter(earlier + "C2 create /x\nrun 100ms\n");
        QVERIFY(findBy(moment.cluster.packets, MessageType::Proposal, &PacketView::type));
        for (const ViewKind kind : kAllViews) {
            if (kind == ViewKind::History) continue;  // It has the last dozen calls, whatever their experiment.
            const QString text = textOf(sceneOf(kind, moment));
            QVERIFY2(!text.contains(QRegularExpression("PROPOSAL 1|NODEEXISTS|CONNECTIONLOSS")), qPrintable(text));
        }
    }

    void noCardMissesAZnodeBeforeThereIsAClient() {
        const std::string started = "servers 3\nshow /app\nstart all\nrun 1s\n";
        QVERIFY(!textOf(sceneOf(ViewKind::Election, tests::momentAfter(started))).contains("/app"));
        QVERIFY(textOf(sceneOf(ViewKind::Election, tests::momentAfter(started + "C1 connect\n"))).contains("no /app"));
    }

    void goingBackNamesNoZnodeOfALaterRequest() {
        BranchInfo branch;
        branch.path = "/c";
        QCOMPARE(calledPath(branch, tests::momentAfter("servers 3\nstart all\n").trace), "");
        QCOMPARE(calledPath(branch, tests::momentAfter(settled(3) + "C1 get /a\n").trace), "/a");
        QCOMPARE(calledPath(branch, tests::momentAfter(settled(3) + "C1 create /c\n").trace), "/c");
    }

    void aSmallPaneFoldsServersButKeepsTheLeader() {
        const StageScene scene = sceneOf(ViewKind::Writes, tests::momentAfter(settled(15) + "crash S12\n"), {670, 270});
        QVERIFY(scene.find({HitKind::Server, ServerId{15}}) && scene.find({HitKind::Server, ServerId{12}}));
        QVERIFY(textOf(scene).contains(
            QStringLiteral("%1 more servers").arg(15 - thingsOf(scene, HitKind::Server).size())));
    }

    void cellsNeverSlideThroughEachOther() {
        int moving = 0;
        for (const int servers : {2, 5, 9, 15}) {
            tests::OwnPlayer player(tests::scriptOf(settled(servers) + "traffic on\nrun 2s\n"));
            QVERIFY(player.play());
            for (const ViewKind kind : {ViewKind::Writes, ViewKind::All}) {
                StageScene before = sceneOf(kind, tests::momentOf(player.own, "traffic"));
                for (int step = 0; step < 12; ++step) {
                    if (step == 6)
                        player.own.execute(kind == ViewKind::All ? Command(HealAll{})
                                                                 : Command(CutLink{ServerId{1}, ServerId{servers}}));
                    for (const SimTime end = player.own.world().now() + msec(170); player.own.stepInput(end);) {}
                    StageScene after = sceneOf(kind, tests::momentOf(player.own, "traffic"));
                    for (const double time : {0.1, 0.25, 0.4, 0.49, 0.5, 0.6, 0.75, 0.9, 1.0}) {
                        QCOMPARE(overlapInQueues(sceneNearer(before, after, time)), QString());
                    }
                    moving += static_cast<int>(
                        std::ranges::count_if(after.things, [](const ShapeGroup& one) { return one.queue != 0; }));
                    before = std::move(after);
                }
            }
        }
        QVERIFY(moving > 500);
    }

    void busyClientsHaveRowsBeforeIdleOnes() {
        const auto rowsAfter = [](const std::string& steps) {
            const StageScene scene =
                sceneOf(ViewKind::All, tests::momentAfter(settled(5) + "traffic on\nrun 2s\n" + steps));
            QStringList rows;
            for (const ShapeGroup* power : thingsOf(scene, HitKind::Power))
                if (power->target.client) rows << QString::number(power->target.client.value);
            return rows.join(u' ');
        };
        QCOMPARE(rowsAfter(""), "3 4 5");
        QCOMPARE(rowsAfter("C1 set /a \"2\"\nrun 2s\n"), "1 3 4");
    }

    void aCardOfOneLineShowsTheWaitForABetterVote() {
        const tests::Moment moment = tests::momentAfter(settled(9) + "crash S9\nrun 100ms\n");
        QVERIFY(moment.cluster.servers[0].finalizing);
        const StageScene scene = sceneOf(ViewKind::Election, moment, {1346, 470});
        const ShapeGroup& card = *scene.find({HitKind::Server, ServerId{1}});
        QVERIFY(!textOf(card).contains("waits"));
        QCOMPARE(std::ranges::count(card.shapes, Theme::light().color(Ink::Leading), &Shape::fill), 1);
    }

    void aViolationMovesNoButton() {
        tests::Moment sound = tests::momentAfter(settled(5));
        sound.options.badge.hasRow = true;
        tests::Moment violated = sound;
        violated.cluster.properties.at(0).violated = violated.trace.size() - 1;
        for (const ViewKind kind : kAllViews) {
            const StageScene before = sceneOf(kind, sound), after = sceneOf(kind, violated);
            QVERIFY2(!thingsOf(after, HitKind::Property).empty(), viewName(kind).data());
            for (const ShapeGroup& thing : before.things) {
                if (!thing.command && thing.target.kind != HitKind::Toggle) continue;
                const ShapeGroup* same = after.find(thing.target);
                QVERIFY2(same && same->bounds == thing.bounds, qPrintable(thing.name));
            }
            expectLegible(kind, {violated});
        }
    }
};

QTEST_MAIN(TestRoster)
#include "tst_roster.moc"
