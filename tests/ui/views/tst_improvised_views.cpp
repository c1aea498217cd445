// SPDX-License-Identifier: GPL-3.0-or-later
// Situations from unscripted lectures, in the Writes, Tree, Locks, Logs and CAP views.
#include "tests/ui/views/view_fixture.h"
#include "ui/views/kit/parts.h"
#include "ui/words/text/recipe_words.h"

using namespace zab;

class TestImprovisedViews : public ViewFixture {
    Q_OBJECT

    static constexpr QSize kQuarter{670, 270}, kBesideDrawer{990, 520};
    const std::string m_start =
        "servers 5\nseed 9\nshow /a\nstart all\nrun until quiet\nC1 connect S1\nC2 connect S2\n"
        "C3 connect S5\nrun until quiet\nC1 create /a \"1\"\nrun until quiet\n";
    const std::string m_uncommitted = "crash S3 S4\nrun 10ms\ncrash S2\nC1 set /a \"2\"\nrun 12s\n";
    const std::string m_watched = "C2 get /a watch\nrun until quiet\n";
    const std::string m_locked = "C1 lock /locks/a\nrun until quiet\nC2 lock /locks/a\nrun until quiet\n";

    tests::Moment after(const std::string& steps) const { return tests::momentAfter(m_start + steps); }
    StageScene writes(const std::string& steps, QSize size = kUsualSize) const {
        return sceneOf(ViewKind::Writes, after(steps), size);
    }
    StageScene tree(const std::string& steps, QSize size = kUsualSize) const {
        return sceneOf(ViewKind::Tree, after(steps), size);
    }
    static QRectF boundsOf(const StageScene& scene, const QString& key) {
        const ShapeGroup* thing = thingWithKey(scene, key);
        return thing ? thing->bounds : QRectF();
    }
    static QString textAt(const StageScene& scene, const QString& key) {
        const ShapeGroup* thing = thingWithKey(scene, key);
        return thing ? textOf(*thing) : QString();
    }

    /// A legend has these words too, but it has no key.
    static bool marksUncommitted(const StageScene& scene) {
        return std::ranges::any_of(scene.things, [](const ShapeGroup& thing) {
            return !thing.key.isEmpty() && textOf(thing).contains("not committed");
        });
    }

private slots:
    void aLateAckIsAGrayDot() {
        const StageScene scene = writes("crash S4\nfsync S3 50ms\nC1 set /a \"2\"\nrun 1s\n");
        QStringList looks;
        for (const ShapeGroup* lamp : thingsOf(scene, HitKind::AckLamp)) {
            if (lamp->target.zxid != Zxid::make(1, 5)) continue;
            const bool hasCheck = std::ranges::count(lamp->shapes, ShapeKind::Icon, &Shape::kind) > 0;
            looks << (hasCheck ? "check" : lamp->shapes[0].fill == lamp->shapes[0].stroke ? "dot" : "none");
        }
        QCOMPARE(looks.join(' '), "check check dot none check");
    }

    void anUncommittedValueSaysSo() {
        for (const ViewKind kind : {ViewKind::Writes, ViewKind::Tree}) {
            QVERIFY(marksUncommitted(sceneOf(kind, after(m_uncommitted))));
            QVERIFY(marksUncommitted(sceneOf(kind, after(m_uncommitted), kBesideDrawer)));
            QVERIFY(!marksUncommitted(sceneOf(kind, after(m_uncommitted + "start S2\nrun 10s\n"))));
            QVERIFY(!marksUncommitted(sceneOf(kind, after("crash S2 S3 S4\nrun 12s\n"))));
            expectLegible(kind, {after(m_uncommitted)});
        }
    }

    void heldMessagesAndErrorsKeepTheirWholeNames() {
        for (const QSize size : {kUsualSize, kBesideDrawer, kQuarter}) {
            const StageScene scene = writes("cut S4-S5\nC1 create /p\nC1 create /q\nC1 create /r\nrun 100ms\n", size);
            QVERIFY(textOf(scene).contains(size == kQuarter ? "link cut" : "link cut: 6 held"));
            QVERIFY(!thingsOf(scene, HitKind::Packet).empty());
            // Only a narrow view may leave out the zxid to keep the name whole.
            const QRegularExpression label(size == kUsualSize ? "^(PROPOSAL|COMMIT) 1" : "^(PROPOSAL|COMMIT)( 1|$)");
            for (const ShapeGroup* cell : thingsOf(scene, HitKind::Packet))
                QVERIFY2(textOf(*cell).contains(label), qPrintable(textOf(*cell)));
            QVERIFY(textAt(writes(m_uncommitted, size), keyOf("answer", 1)).contains("CONNECTIONLOSS"));
        }
    }

    void aFrozenFollowerHasUnreadProposals() {
        QVERIFY(textOf(writes("freeze S3\nC1 create /p\nC1 create /q\nrun 2s\n")).contains("but unread: 2"));
    }

    void allWhoActInOneStepAreHighlighted() {
        tests::OwnPlayer player(tests::scriptOf(m_start + "C1 set /a \"2\"\n"));
        QVERIFY(player.play());
        int shared = 0;
        for (int input = 0; input < 40; ++input) {
            player.own.stepInput();
            const tests::Moment moment = tests::momentOf(player.own, "write");
            const StepSubject& step = moment.cluster.subject;
            if (step.end != moment.cluster.step || step.actors.size() < 2) continue;
            ++shared;
            const StageScene scene = sceneOf(ViewKind::Writes, moment);
            for (const ActorId actor : step.actors)
                QVERIFY(std::ranges::any_of(scene.things, [actor](const ShapeGroup& thing) {
                    const HitTarget& t = thing.target;
                    return thing.isFocus && t.kind != HitKind::Server &&
                           (t.kind == HitKind::Packet || t.server == actor.server() || t.other == actor.server());
                }));
        }
        QVERIFY(shared >= 2);
    }

    void aSnapshotIsNoEmptyLogAndLacksWhatWasNeverCommitted() {
        const tests::Moment moment = tests::momentAfter(
            "servers 5\nstart S2 S3 S4 S5\nrun 3s\nC1 connect S5\nrun 1s\npartition S5 | S1 S2 S3 S4\nC1 create /lost\n"
            "run 100ms\nC1 crash\ncrash S5\nheal all\nrun 12s\nstart S1\nrun 2s\n");
        QVERIFY(textOf(sceneOf(ViewKind::Writes, moment)).contains("snapshot up to 2."));
        const StageScene logs = sceneOf(ViewKind::Logs, moment);
        const QRectF lost = boundsOf(logs, keyOf("entry", 5, Zxid::make(1, 2).value));
        QVERIFY(!lost.isEmpty() && textOf(logs).contains("snapshot"));
        const QPointF inRowOfS1(lost.center().x(), boundsOf(logs, keyOf("server", 1)).center().y());
        for (const ShapeGroup& thing : logs.things)
            QVERIFY(!textOf(thing).startsWith("snapshot") || !thing.bounds.contains(inRowOfS1));
    }

    void aNarrowCardTellsWhereItsLogEndsAndWhatTrafficWrites() {
        tests::Moment moment = after("traffic on\nrun 5s\ncut S3-S5\nrun 3s\n");
        moment.options.paths.clear();
        const StageScene scene = sceneOf(ViewKind::Writes, moment, {920, 420});
        QVERIFY(textAt(scene, keyOf("hidden entries", 3)).contains("1."));
        QVERIFY(textOf(scene).contains("/config = "));
    }

    void aFailoverMovesNoServer() {
        const StageScene before = writes(""), later = writes("crash S5\nrun 5s\nC1 close\nC2 close\nrun 1s\n");
        QVERIFY(textOf(later).contains("Leader S4"));
        for (const ShapeGroup* card : thingsOf(before, HitKind::Server))
            QCOMPARE(later.find(card->target)->bounds, card->bounds);
    }

    void thePowerButtonLosesWhatTheQueuesShow() {
        tests::OwnPlayer player(tests::scriptOf(m_start + "cut S4-S5\nC1 set /a \"2\"\nrun until S5 logged 1.5\n"));
        QVERIFY(player.play());
        const auto look = [&player] { return sceneOf(ViewKind::Writes, tests::momentOf(player.own, "power")); };
        const StageScene before = look();
        const EventId first = player.own.trace().size();
        QCOMPARE(textOf(before).count("PROPOSAL 1.5"), 4);
        QVERIFY(player.own.execute(*before.find({HitKind::Power, ServerId{5}})->command).empty());
        QVERIFY(!textOf(look()).contains("PROPOSAL"));
        QCOMPARE(textOf(look()).count("lost in the crash: 1"), 4);
        const StageScene falling = motionBetween(before, look(), player.own.trace(), first).frameAt(400);
        for (const ShapeGroup* cell : thingsOf(before, HitKind::Packet)) {  // Each drops, and none is seen to arrive.
            QCOMPARE(boundsOf(falling, cell->key).center().x(), cell->bounds.center().x());
            QVERIFY(boundsOf(falling, cell->key).top() > cell->bounds.top());
        }
        for (int input = 0; input < 1000; ++input) player.own.stepInput();
        const ClusterView end = player.own.view();
        QVERIFY(end.leader);
        QCOMPARE(serverIn(end, end.leader)->tree.find("/a")->data, "1");
    }

    void twoLeadersHaveAPanelEach() {
        const tests::Moment two = after("freeze S5\nrun 13s\n");
        const QString text = textOf(sceneOf(ViewKind::Writes, two));
        QVERIFY2(text.contains("Leader S4") && text.contains("S5 is frozen"), qPrintable(text));
        expectLegible(ViewKind::Writes, {two});
    }

    void anOldLeaderIsGrayAndNoQueueRunsThroughIt() {
        const StageScene scene = writes("clock S5 10%\npartition S1 S2 S3 | S4 S5\nrun 13s\n");
        const ShapeGroup* old = thingWithKey(scene, keyOf("leader panel", 5));
        QVERIFY2(old && thingWithKey(scene, keyOf("leader panel", 3)), qPrintable(textOf(scene)));
        QVERIFY(old->shapes.front().stroke == Theme::light().color(Ink::TextSoft));
        for (const int follower : {1, 2})
            for (const Shape& part : old->shapes)
                QVERIFY(!part.rect.intersects(boundsOf(scene, keys::queue(ServerId{follower}))));
    }

    void countdownsAreOnTheirOwners() {
        const std::string steps =
            m_locked + "C1 provide /shop \"a:80\"\nrun until quiet\ncut S3-S5\nC1 crash\nrun 4s\n";
        const tests::Moment moment = after(steps), healthy = after(m_locked + "run 4s\n");
        for (const ViewKind kind : {ViewKind::Writes, ViewKind::Tree, ViewKind::Locks, ViewKind::Logs, ViewKind::Cap}) {
            const StageScene scene = sceneOf(kind, moment);
            const ShapeGroup* countdown = thingWithKey(scene, keyOf("countdown", 3));
            QVERIFY(countdown && countdown->name.startsWith("gives up on S5"));
            QCOMPARE(countdown->bounds, boundsOf(scene, keyOf("server", 3)));
            QCOMPARE(boundsOf(scene, keyOf("countdown", 0, 1)), boundsOf(scene, keyOf("client", 1)));
            for (const ShapeGroup& thing : sceneOf(kind, healthy).things) QVERIFY(!thing.key.startsWith("countdown"));
            expectLegible(kind, {moment});
        }
    }

    void thePowerButtonLosesAFollowersAck() {
        tests::OwnPlayer player(
            tests::scriptOf(m_start + "link S5 latency 20ms\nC1 set /a \"2\"\nrun until S2 fsynced 1.5\n"));
        QVERIFY(player.play());
        const auto look = [&player] { return sceneOf(ViewKind::Writes, tests::momentOf(player.own, "power")); };
        const StageScene before = look();
        QVERIFY(player.own.execute(*before.find({HitKind::Power, ServerId{2}})->command).empty());
        QCOMPARE(textOf(look()).count("ACK 1.5"), textOf(before).count("ACK 1.5") - 1);
        QCOMPARE(textAt(look(), keyOf("queue labels", 2)), "its ACK was lost in the crash");
    }

    void aSmallTreeIsLargeAndItsButtonsCoverNoWatch() {
        const StageScene scene = tree(
            "C1 create /a/config \"2\"\nC1 create /a/workers \"3\"\nC1 create /a/workers/w1 \"4\"\n"
            "C1 create /a/workers/w2 \"5\"\nC1 create /a/workers/w3 \"6\"\nrun until quiet\n"
            "C2 get /a/workers watch\nC3 children /a/workers watch\nrun until quiet\n");
        QCOMPARE(znodesOf(scene).size(), 7U);
        for (const ShapeGroup* znode : znodesOf(scene)) QVERIFY(znode->shapes.at(1).fontPixels >= 20);
        const double roomBesideRoster = kUsualSize.width() - boundsOf(scene, keyOf("server", 1)).right();
        QCOMPARE_GT(boundsOf(scene, "tree extent").width(), 0.55 * roomBesideRoster);
        QVERIFY(textOf(scene).contains(QRegularExpression("data( watch)?: C2")) &&
                textOf(scene).contains(QRegularExpression("child( watch)?: C3")));
        QVERIFY(!boundsOf(scene, keyOf("fold", "/a/workers"))
                     .intersects(thingWithKey(scene, keyOf("watches", "/a/workers"))->extent()));
    }

    void quarterPanesHaveTheRootAndWholeWords() {
        const std::string steps = m_locked + "C3 lock /locks/a\nrun until quiet\n";
        QCOMPARE(znodesOf(tree(steps, kQuarter)).at(0)->target.path, "/");
        for (const ViewKind kind : {ViewKind::Writes, ViewKind::Tree, ViewKind::Locks})
            for (const ShapeGroup& thing : sceneOf(kind, after(steps), kQuarter).things)
                QVERIFY2(std::ranges::none_of(thing.shapes, &Shape::elided), qPrintable(textOf(thing)));
        QVERIFY(textOf(writes(steps, kQuarter)).contains("waits for /locks/a"));
    }

    void watchesThatAreSentAgainAreNoCallOfTheProgram() {
        const QString text = textOf(writes(m_watched + "disconnect C2\nrun until rule ClientSendsWatches\n"));
        QVERIFY2(text.contains("C2") && !text.contains("no reply yet"), qPrintable(text));
    }

    void threadsUnfoldOnlyForANotificationOrOnRequest() {
        const std::string fired = m_watched + "C2 callback 2s\nC1 set /a \"2\"\nrun 1s\n";
        QVERIFY(!textOf(tree(m_watched)).contains("EventThread"));
        QVERIFY(textOf(tree(fired)).contains("EventThread"));
        QCOMPARE(boundsOf(tree(fired), keyOf("znode", "/a")), boundsOf(tree(m_watched), keyOf("znode", "/a")));
        tests::Moment later = after(fired + "run 2s\nC1 get /a\nrun until quiet\n");
        QVERIFY(!textOf(sceneOf(ViewKind::Tree, later)).contains("EventThread"));
        later.options.opened = {ClientId{2}};
        QVERIFY(textOf(sceneOf(ViewKind::Tree, later)).contains("EventThread"));
    }

    void aWatchIsSpentUntilItIsSetAgain() {
        const std::string write = "C1 set /a \"2\"\nrun until quiet\n";
        QVERIFY(textOf(tree(m_watched + write + write)).contains("spent watch: C2"));
        QVERIFY(!textOf(tree(m_watched + write + m_watched)).contains("spent"));
        const ServerId ofC2 = after(m_watched).cluster.clients.at(1).server;
        const std::string crash = "crash S" + std::to_string(ofC2.value) + "\n";
        QVERIFY(!textOf(tree(m_watched + write + m_watched + crash)).contains("spent"));
        QVERIFY(!textOf(tree("C2 watch / recursive\nrun until quiet\n" + write)).contains("spent"));
        QVERIFY(!textOf(tree(m_watched + write + "say \"A question will follow.\"\n")).contains("spent"));
    }

    void aLabelThatGrowsIsNeverClipped() {
        const auto sceneWith = [](TextSize size) {
            const Theme theme = Theme::light();
            Canvas canvas(theme, kUsualSize, false);
            canvas.begin("state");
            canvas.text({0, 0, 20, 2}, {"SyncConnected"}, {size});
            return canvas.finish();
        };
        const StageScene small = sceneWith(TextSize::Body), large = sceneWith(TextSize::Large);
        StageScene moved = large;
        moved.things.back().translate({100, 0});
        moved.things.back().bounds = {100, 0, 1, 1};
        QCOMPARE(motionBetween(small, moved).frameAt(200).things.back().shapes[0].rect.size(),
                 large.things.back().shapes[0].rect.size());
    }

    void aCrashedHolderKeepsItsColumnThroughTheHandover() {
        tests::OwnPlayer player(tests::scriptOf(m_start + m_locked + "C1 crash\n"));
        QVERIFY(player.play());
        const StageScene first = sceneOf(ViewKind::Locks, after(m_locked));
        StageScene scene = first;
        while (!textAt(scene, keyOf("lock part", 2)).contains("HOLDS")) {
            for (const int client : {1, 2})
                QCOMPARE(boundsOf(scene, keyOf("client", client)), boundsOf(first, keyOf("client", client)));
            QVERIFY(player.own.step() < 5000);
            player.own.stepInput();
            scene = sceneOf(ViewKind::Locks, tests::momentOf(player.own, "handover"));
        }
        QCOMPARE(boundsOf(scene, keyOf("client", 2)).left(), boundsOf(first, keyOf("client", 1)).left());
    }

    void aLockOutlivesItsOnlyClient() {
        const StageScene scene = sceneOf(ViewKind::Locks, after("C1 lock /l\nrun until quiet\nC1 crash\nrun 1s\n"));
        QVERIFY(textOf(scene).contains("crashed, znode stays"));
    }
};

QTEST_MAIN(TestImprovisedViews)
#include "tst_improvised_views.moc"
