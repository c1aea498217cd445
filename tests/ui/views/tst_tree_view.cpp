// SPDX-License-Identifier: GPL-3.0-or-later
// The Tree view: it can be read, and its znodes, watches and sessions are the engine's.
#include "tests/ui/views/view_fixture.h"
#include "ui/views/tree/tree_facts.h"

using namespace zab;

class TestTreeView : public ViewFixture {
    Q_OBJECT

    static tests::Moment after(const std::string& steps) {
        return tests::momentAfter(
            "servers 3\nseed 23\nstart all\nrun until leader S3\nrun until quiet\n"
            "C1 connect S1 timeout 6s\nC2 connect S2\nrun until quiet\n" +
            steps);
    }
    static StageScene treeOf(const tests::Moment& moment) { return sceneOf(ViewKind::Tree, moment); }
    static const ShapeGroup* znode(const StageScene& scene, const std::string& path) {
        return scene.find({.kind = HitKind::Value, .server = ServerId{1}, .path = path});
    }
    static QString textOfKey(const StageScene& scene, const char* key) {
        const auto found = std::ranges::find(scene.things, QString::fromLatin1(key), &ShapeGroup::key);
        return found == scene.things.end() ? QString() : textOf(*found);
    }
    static tests::Moment withChildren(int count) {
        tests::Moment moment = after("C1 create /big\nrun until quiet\n");
        TreeChanges changes;
        DataTree& tree = moment.cluster.servers[0].tree;
        for (int i = 0; i < count; ++i) tree.create("/big/n" + std::to_string(i), {}, -1, changes);
        return moment;
    }
    static tests::Moment lockOf(int clients) {
        std::string steps;
        for (int i = 1; i <= clients; ++i)
            steps += (i > 2 ? "C" + std::to_string(i) + " connect S3\n" : "") + "C" + std::to_string(i) +
                     " lock /lock\nrun until quiet\n";
        return after(steps);
    }

    /// Four clients with watches of all kinds in a small tree.
    static std::string randomWatches(Prng& random) {
        constexpr std::array kPaths{"/", "/a", "/a/x", "/b"};
        std::string steps =
            "C3 connect S3\nC4 connect S1\nC1 create /a\nC1 create /a/x\nC1 create /b\nrun until quiet\n";
        for (int i = 0; i < 6; ++i) {
            const std::string path = kPaths.at(random.below(4));
            const std::array calls{"get " + path + " watch",        "children " + path + " watch",
                                   "children " + path + " watch",   std::string("exists /c watch"),
                                   "watch " + path + " persistent", "watch " + path + " recursive"};
            steps += "C" + std::to_string(1 + i % 4) + ' ' + calls.at(random.below(i < 2 || i > 3 ? 4 : 6)) +
                     "\nrun until quiet\n";
        }
        return steps;
    }
    /// Whom a write notifies, by the bands in the picture and the rules of its legend.
    static std::set<int> notifiedByPicture(const StageScene& scene, const std::string& op, const std::string& path) {
        enum Band { Data, Child, Persistent, Recursive };
        std::set<int> clients;
        const auto read = [&](Band band, std::string_view on) {
            const std::string key = "watches " + std::to_string(band) + " 0" + std::string(on);
            for (auto names = QRegularExpression("C(\\d)").globalMatch(textOfKey(scene, key.c_str())); names.hasNext();)
                clients.insert(names.next().captured(1).toInt());
        };
        for (const Band band : {Data, Persistent}) read(band, path);
        for (std::string_view above = path; !above.empty(); above = parentPath(above)) read(Recursive, above);
        if (op == "delete") read(Child, path);
        if (op != "set")
            for (const Band band : {Child, Persistent}) read(band, parentPath(path));
        return clients;
    }

    const tests::Moments m_moments = tests::randomMoments();
    const std::string m_watched = "C1 create /a \"1\"\nrun until quiet\nC2 get /a watch\nrun until quiet\n";

private slots:
    void besideAContainerEachZnodeNamesItsType() {
        const std::string usual = "C1 create /a\nC1 create /b- sequential\nrun until quiet\n";
        QVERIFY(!textOf(treeOf(after(usual + "C2 lock /l\nrun until quiet\n"))).contains("persistent"));
        const QString all = textOf(
            treeOf(after(usual + "C1 create /c container\nC1 create /e- ephemeral sequential\nrun until quiet\n")));
        for (const char* type : {"a persistent", "persistent sequential", "ephemeral sequential", "c container"})
            QVERIFY2(all.contains(type), qPrintable(all));
    }

    void aLongValueIsCutBetweenItsCharacters() {
        for (const char* first : {"", "x"}) {
            const QString value = first + QString("😀").repeated(30);
            const StageScene scene = treeOf(after("C1 create /a \"" + value.toStdString() + "\"\nrun until quiet\n"));
            QVERIFY2(textOf(*znode(scene, "/a")).contains("😀…"), qPrintable(textOf(*znode(scene, "/a"))));
            for (const Shape* shape : tests::shapesOf(scene)) QVERIFY(QStringView(shape->text).isValidUtf16());
        }
    }

    void theServerKeepsAConnectionAndTheClientItsWatchers() {
        const std::string opened =
            "servers 3\nshow C1\nstart all\nrun until quiet\nC1-C2 connect S1\nrun until quiet\n"
            "C1 create /a\nrun until quiet\n";
        const std::string watched = opened + "C1 get /a watch \"w1\"\nC1 get /a watch \"w2\"\nrun until quiet\n";
        tests::Moments moments;
        const auto tablesAfter = [&moments](const std::string& lines) {
            QStringList tables;
            for (const ShapeGroup& thing :
                 sceneOf(ViewKind::Tree, moments.emplace_back(tests::momentAfter(lines))).things)
                if (thing.key.startsWith("watch table")) tables << thing.name + ": " + thing.state;
            return tables.join(" | ");
        };
        QCOMPARE(tablesAfter(opened), "");
        QCOMPARE(tablesAfter(watched),
                 R"(S1's WatchManager: /a → C1's ServerCnxn | C1's ZKWatchManager: /a → "w1", "w2")");
        QVERIFY(tablesAfter(watched + "C2 get /a watch\nrun until quiet\n").contains("/a → 2 connections |"));
        QCOMPARE(tablesAfter(watched + "C2 set /a \"2\"\nrun until quiet\n"),
                 "S1's WatchManager: no watches | C1's ZKWatchManager: no watches");
        const std::string more = "C1 exists /b watch\nC1 exists /c watch\nC1 exists /d watch\nrun until quiet\n";
        QCOMPARE(tablesAfter(watched + more).count("2 more"), 2);
        expectLegible(ViewKind::Tree, moments);
    }

    void aSmallCardShowsTheNotificationInsteadOfTheOlderReply() {
        const tests::Moment moment = after(m_watched + "C1 delete /a\nrun until quiet\n");
        const QString text = textOf(sceneOf(ViewKind::Tree, moment, {1024, 620}, Theme::light(true).onScreen(768)));
        QVERIFY2(text.contains("NodeDeleted"), qPrintable(text));
    }

    void everyPictureCanBeRead() { expectLegible(ViewKind::Tree, m_moments); }

    void aClientsListCallsAFiredWatchSpent() {
        const std::string script =
            "servers 3\nshow C1\nstart all\nrun 1s\nC1 connect\nC1 create /a\nC1 get /a watch\nrun 1s\n";
        QVERIFY(textOf(sceneOf(ViewKind::Tree, tests::momentAfter(script))).contains("/a data watch"));
        const QString fired = textOf(sceneOf(ViewKind::Tree, tests::momentAfter(script + "C1 set /a \"x\"\nrun 1s\n")));
        QVERIFY2(fired.contains("/a spent watch") && !fired.contains("/a data watch"), qPrintable(fired));
    }

    void aWriteWithAReusedZxidMarksItsOwnZnode() {
        tests::Moments moments;
        tests::addTextsOfFile(moments, ZAB_SOURCE_DIR "/resources/exhibits/zookeeper-1277-before.lab");
        const tests::Moment& end = moments.back();
        const Event* applied = end.trace.newest({.kinds = {EventKind::TxnApplied}, .actor = ServerId{1}});
        QCOMPARE(QString::fromStdString(znodeInFocus({end.cluster, end.trace, end.options, false, {applied}})), "/d");
    }

    void itsLessonsCanBeRead() {
        tests::Moments moments;
        for (const char* folder : {"lessons", "questions", "scenarios"})
            for (const QFileInfo& info : QDir(ZAB_SOURCE_DIR "/resources/" + QString(folder)).entryInfoList({"*.lab"}))
                if (QFile file(info.filePath());
                    file.open(QIODevice::ReadOnly) && file.readAll().contains("\nview tree"))
                    tests::addTextsOfFile(moments, info.filePath());
        std::erase_if(moments, [](const tests::Moment& moment) { return moment.ownView != ViewKind::Tree; });
        QVERIFY(moments.size() > 30);
        expectLegible(ViewKind::Tree, moments);
    }

    void crowdedTreesCanBeReadAtEveryZoom() {
        const tests::Moment deep = after(
            "C1 create /a\nC1 create /a/b\nC1 create /a/b/c\nC1 create /a/b/c/d\nC1 create /a/b/c/d/a-very-long-name-for-a-znode "
            "\"and a value that is much longer than its card\" ephemeral\nrun until quiet\nC2 children /a watch\nC2 children / watch\n"
            "run until quiet\nC1 create /a/x\nrun until rule WatchTriggered\n");
        tests::Moments moments;
        for (tests::Moment moment : {deep, lockOf(14), withChildren(300)})
            for (int zoom = -1; zoom <= 2; ++zoom) {
                moment.name = QStringLiteral("crowded%1").arg(moments.size());
                moment.options.treeZoom = zoom;
                moments.push_back(moment);
                moments.push_back(moment);
                moments.back().options.toggled = {"tree all /big", "tree all /lock", "tree open /a/b/c/d"};
                moments.back().options.treePan = QPointF(45, 77);
            }
        expectLegible(ViewKind::Tree, moments);
    }

    void eachZnodeIsDrawnAsItsServerHasIt() {
        int values = 0, dissents = 0;
        for (const tests::Moment& moment : m_moments) {
            const StageScene scene = treeOf(moment);
            for (const ShapeGroup* thing : znodesOf(scene)) {
                const ServerView& shown = moment.cluster.servers.at(thing->target.server.value - 1);
                const Znode* node = shown.tree.find(thing->target.path);
                QVERIFY2(shown.life == ServerLife::Up || shown.life == ServerLife::Frozen, whereIs(moment));
                QVERIFY2(thing->state.contains(u"does not exist") == !node, whereIs(moment));
                if (node && !node->data.empty() && node->data.size() < 10) {
                    const QString value = '"' + QString::fromStdString(node->data) + '"', drawn = textOf(*thing);
                    QVERIFY2(thing->state.startsWith(value), whereIs(moment));
                    QVERIFY2(drawn.contains(value) || !drawn.contains(u'"') || drawn.contains(u'…'), whereIs(moment));
                    values += drawn.contains(value) ? 1 : 0;
                }
                for (const ServerView& other : moment.cluster.servers) {
                    const Znode* theirs = other.tree.find(thing->target.path);
                    const bool differs = node && theirs ? node->mzxid != theirs->mzxid : node != theirs;
                    if (other.life != ServerLife::Up || !differs) continue;
                    QVERIFY2(thing->state.contains(QStringLiteral("S%1: ").arg(other.id.value)), whereIs(moment));
                    ++dissents;
                }
            }
        }
        QVERIFY(qEnvironmentVariableIsSet("ZAB_SEED") || qEnvironmentVariableIsSet("ZAB_LAB") ||
                (values > 0 && dissents > 0));
    }

    void aWatchSitsFiresTravelsAndVanishes() {
        QCOMPARE(textOfKey(treeOf(after(m_watched)), "watches 0 0/a"), QStringLiteral("data watch: C2 on S2"));
        const std::string fired = m_watched + "C2 callback 5s\nC1 set /a \"2\"\nrun until rule WatchTriggered\n";
        const StageScene flying = treeOf(after(fired)), called = treeOf(after(fired + "run 1s\n"));
        QCOMPARE(textOfKey(flying, "watches 0 0/a"), QString());
        const ShapeGroup* notification = thingsOf(flying, HitKind::Packet).front();
        QVERIFY(textOf(*notification).startsWith("NodeDataChanged") &&
                notification->state.startsWith("NodeDataChanged /a"));
        QVERIFY(thingsOf(called, HitKind::Packet).empty());
        QVERIFY(textOf(*thingsOf(called, HitKind::ClientCallback).at(0)).startsWith("NodeDataChanged"));
    }

    void theBandsTellWhoIsNotified() {
        const std::array<std::pair<std::string, std::string>, 6> writes{{{"set", "/a"},
                                                                         {"set", "/a/x"},
                                                                         {"create", "/a/y"},
                                                                         {"create", "/c"},
                                                                         {"delete", "/a/x"},
                                                                         {"delete", "/b"}}};
        tests::Moments moments;
        std::size_t notifications = 0;
        for (std::uint64_t seed = 0; seed < 18; ++seed) {
            Prng random(seed);
            const auto& [op, path] = writes.at(seed % writes.size());
            std::string steps = randomWatches(random);
            steps.append("C1 ").append(op).append(" ").append(path).append(op == "set" ? " \"1\"\n" : "\n");
            moments.push_back(after(steps));
            moments.back().name = QStringLiteral("watches%1").arg(seed);
            const tests::Moment later = after(steps + "run until quiet\n");
            std::set<int> notified;
            for (EventId id = moments.back().trace.size(); id < later.trace.size(); ++id)
                if (const Event& e = later.trace.at(id); e.kind == EventKind::WatchFired)
                    notified.insert(e.peer.client().value);
            QVERIFY2(notifiedByPicture(treeOf(moments.back()), op, path) == notified, steps.c_str());
            notifications += notified.size();
        }
        QVERIFY(notifications > 10);
        expectLegible(ViewKind::Tree, moments);
    }

    void aWriteIsPendingUntilTheShownServerAppliesIt() {
        const auto markOn = [](int server, const std::string& steps, const char* key = "pending write 0 0/a") {
            tests::Moment moment = after("C1 create /a\nrun until quiet\n" + steps);
            moment.options.treeServer = ServerId{server};
            return textOfKey(treeOf(moment), key);
        };
        const QString mark = QStringLiteral("pending: setData by C2");
        QCOMPARE(markOn(1, "C2 get /a\n"), QString());
        QCOMPARE(markOn(1, "C2 set /a \"2\"\n"), QString());  // No server has the request yet.
        QCOMPARE(markOn(1, "C2 set /a \"2\"\nrun 4ms\n"), mark);
        QCOMPARE(markOn(1, "C2 create /new\nrun 4ms\n", "pending write 0 0/new"),
                 QStringLiteral("pending: create by C2"));
        const std::string answered = "link S1-S3 latency 400ms\nC2 set /a \"2\"\nrun 100ms\nexpect C2 reply OK\n";
        QCOMPARE(markOn(1, answered), mark);
        QCOMPARE(markOn(2, answered), QString());
        const std::string unanswered = "link S2-S3 latency 400ms\nC2 set /a \"2\"\nrun 600ms\n";
        QCOMPARE(markOn(1, unanswered), QString());
        QCOMPARE(markOn(2, unanswered), mark);
        QCOMPARE(markOn(1, "fsync all 1s\nC2 set /a \"2\" version 7\nrun 100ms\n"), QString());
    }

    void anEventThreadExitsOnceItHasDeliveredExpired() {
        const auto threadAfter = [](const std::string& steps) {
            tests::Moment moment = after("C1 create /e ephemeral\nrun until quiet\ncut C1\nrun 10s\n" + steps);
            moment.options.opened = {ClientId{1}};
            return textOf(treeOf(moment)).section("EventThread ", 1);
        };
        QVERIFY(threadAfter("").startsWith("idle"));
        QVERIFY(threadAfter("heal all\nrun 10s\n").startsWith("has exited"));
    }

    void bothThreadsExitAfterAuthFailed() {
        tests::Moment moment = after("C1 auth unknown \"x\"\nrun 1s\n");
        moment.options.opened = {ClientId{1}};
        const QString card = textOf(treeOf(moment));
        QVERIFY2(card.contains("SendThread has exited") && card.contains("EventThread has exited"), qPrintable(card));
        const QString overview = textOf(sceneOf(ViewKind::Overview, moment));
        QVERIFY2(overview.contains("auth failed"), qPrintable(overview));
    }

    void anOpenedClientShowsItsWatcherAndTheEventThatItGot() {
        const auto watcherAfter = [](const std::string& steps) {
            tests::Moment moment = after("C1 create /a\nrun until quiet\n" + steps + "run until quiet\n");
            moment.options.opened = {ClientId{2}};
            return textOfKey(treeOf(moment), "watcher 2 0");
        };
        QCOMPARE(watcherAfter("C2 get /a watch\n"),
                 QStringLiteral("Default watcher set on /a · last event: state SyncConnected type None path null"));
        QCOMPARE(watcherAfter("C2 children /a watch \"w\"\nrun until quiet\nC1 create /a/b\n"),
                 QStringLiteral("Watcher \"w\" last event: state SyncConnected type NodeChildrenChanged path /a"));
    }

    void aSessionExpiresWhenItsCountdownEnds() {
        const std::string crashed = "C1 create /here ephemeral\nrun until quiet\nC1 crash\nrun 3s\n";
        const StageScene scene = treeOf(after(crashed));
        QVERIFY(textOf(*znode(scene, "/here")).contains(QStringLiteral("ephemeral · C1")));
        const auto countdown = QRegularExpression("expires in ([\\d.]+) s").match(textOf(scene));
        QVERIFY(countdown.hasMatch());
        const auto existsAfter = [&](double seconds) {
            const tests::Moment later = after(crashed + "run " + std::to_string(qRound(seconds * 1000)) + "ms\n");
            return later.cluster.servers[0].tree.find("/here") != nullptr;
        };
        QVERIFY(existsAfter(countdown.captured(1).toDouble() - 1));  // it is rounded up
        QVERIFY(!existsAfter(countdown.captured(1).toDouble() + 0.1));
    }

    void noCountdownAnswersAnOpenQuestion() {
        tests::Moments moments;
        tests::addTextsOfFile(
            moments,
            QDir(ZAB_SOURCE_DIR "/resources/questions").entryInfoList({"*asked-timeout.lab"}).at(0).filePath());
        std::erase_if(moments,
                      [](const tests::Moment& m) { return m.trace.at(m.trace.size() - 1).kind != EventKind::Ask; });
        QCOMPARE(moments.size(), std::size_t(2));
        for (const tests::Moment& moment : moments)
            QVERIFY2(!textOf(treeOf(moment)).contains(u"timeout"), whereIs(moment));
    }

    void lockZnodesShowNumberAndOwnerInOrder() {
        const StageScene scene = treeOf(lockOf(6));
        std::vector<const ShapeGroup*> znodes = znodesOf(scene);
        std::erase_if(znodes, [](const ShapeGroup* thing) { return !thing->target.path.starts_with("/lock/"); });
        std::ranges::sort(znodes, {}, [](const ShapeGroup* thing) { return thing->bounds.top(); });
        QCOMPARE(znodes.size(), std::size_t(6));
        for (std::size_t i = 0; i < znodes.size(); ++i)
            QCOMPARE(textOf(*znodes[i]), QStringLiteral("lock #%1 C%2").arg(i).arg(i + 1));
        QVERIFY(!textOf(scene).contains(u"_c_"));
    }

    void aServerThatIsDownGivesWayToARunningOne() {
        const QString text = textOf(treeOf(after(m_watched + "crash S1\n")));
        QVERIFY(text.contains(u"Znodes on S3") && text.contains(u"S1 is down"));
    }

    void sixZnodesStayWholeBesideTheDrawer() {
        const std::array<std::vector<std::string>, 3> trees{
            {{"/app", "/app/a", "/app/x", "/services", "/services/shop", "/services/billing"},
             {"/app", "/b", "/config", "/d", "/e", "/workers"},
             {"/app", "/app/b", "/app/b/c", "/app/b/c/d", "/app/b/c/d/e", "/app/b/c/d/e/f"}}};
        const Theme projector = Theme::light(true).onScreen(720);
        for (const std::vector<std::string>& paths : trees) {
            std::string steps;
            for (const std::string& path : paths) steps += "C1 create " + path + " \"value\"\nrun until quiet\n";
            tests::Moment moment = after(steps + "C2 children /app watch\nrun until quiet\n");
            moment.options.badge.hasRow = true;
            for (const std::string& selected : {paths.front(), paths.back()}) {
                moment.options.selected = {.kind = HitKind::Value, .server = ServerId{1}, .path = selected};
                for (const StageScene& scene : {sceneOf(ViewKind::Tree, moment, {990, 470}, Theme::light(), 352),
                                                sceneOf(ViewKind::Tree, moment, {830, 600}, projector, 450)})
                    QCOMPARE(znodesOf(scene).size(), paths.size() + 1);
            }
            expectLegible(ViewKind::Tree, {moment});
        }
    }

    void aNarrowTreeKeepsItsRootAndCountsWhatItLeavesOut() {
        tests::Moment moment = withChildren(40);
        moment.options.opened = {ClientId{2}};
        moment.options.toggled = {"tree all /big"};
        moment.options.selected = {.kind = HitKind::Value, .server = ServerId{1}, .path = "/big/n30"};
        const StageScene scene = sceneOf(ViewKind::Tree, moment, {830, 600}, Theme::light(true).onScreen(720), 450);
        QVERIFY(znode(scene, "/") && znode(scene, "/big/n30"));
        QVERIFY2(textOf(scene).contains(QStringLiteral("%1 more").arg(42 - znodesOf(scene).size())),
                 qPrintable(textOf(scene)));
    }

    void idleZnodesLeaveRoomForThoseOfTheTraffic() {
        std::string steps;
        for (int i = 0; i < 8; ++i) steps += "C1 create /b" + std::to_string(i) + "\n";
        for (const char* time : {"4s", "4700ms", "5400ms", "6100ms"}) {
            const tests::Moment moment = after(steps + "run until quiet\ntraffic on\nrun " + time + "\n");
            const StageScene scene = sceneOf(ViewKind::Tree, moment, {1346, 470});
            QVERIFY2(!textOf(scene).contains("out of view"), time);
            QVERIFY2(znode(scene, "/config") && znode(scene, "/workers"), time);
            for (const std::string& worker : moment.cluster.servers[0].tree.childPaths("/workers", 2))
                QVERIFY2(znode(scene, worker), time);
        }
    }

    void aFoldedZnodeOpensAgain() {
        tests::Moment moment = after("C1 create /a\nC1 create /a/b\nrun until quiet\n");
        moment.options.toggled = {thingsOf(treeOf(moment), HitKind::Toggle).at(0)->target.path};
        const StageScene folded = treeOf(moment);
        QVERIFY(znode(folded, "/a") && !znode(folded, "/a/b"));
        QCOMPARE(thingsOf(folded, HitKind::Toggle).at(0)->target.path, *moment.options.toggled.begin());
    }

    void aHugeTreeCountsWhatItHidesAndOpensAtTheSelection() {
        tests::Moment moment = withChildren(100000);
        moment.options.selected = {.kind = HitKind::Value, .server = ServerId{1}, .path = "/big/n77777"};
        const StageScene scene = treeOf(moment);
        QVERIFY(znode(scene, "/big/n77777"));
        const auto children = std::ssize(znodesOf(scene)) - 2;
        QCOMPARE(textOfKey(scene, "rest 0 0/big"), QStringLiteral("%1 more").arg(100000 - children));
        const auto cost = [](const tests::Moment& of) {
            qint64 least = std::numeric_limits<qint64>::max();
            for (int i = 0; i < 10; ++i) {
                QElapsedTimer timer;
                timer.start();
                treeOf(of);
                least = std::min(least, timer.nsecsElapsed());
            }
            return least;
        };
        QVERIFY(cost(moment) < 5 * cost(withChildren(1000)));
    }
};

QTEST_MAIN(TestTreeView)
#include "tst_tree_view.moc"
