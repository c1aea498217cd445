// SPDX-License-Identifier: GPL-3.0-or-later
// The sandbox collects no state behind the lecturer's back.
#include "tests/ui/widgets/lecture/lecture_fixture.h"
#include "ui/views/kit/network_sides.h"
#include "ui/widgets/help/search_dialog.h"
#include "ui/widgets/inspect/console_panel.h"
#include "ui/widgets/inspect/tree_panel.h"
#include "ui/widgets/playback/scrubber.h"

#include <QSpinBox>
#include <QTemporaryDir>
#include <QTreeView>

using namespace zab;

class TestCalmSandbox : public LectureFixture {
    Q_OBJECT

    void expectCaption(const QString& text) { QVERIFY2(caption().contains(text), qPrintable(caption())); }

    QImage picture() const { return m_window->grab().toImage(); }
    void openAndCloseMenuAt(QPoint at) {
        QContextMenuEvent event(QContextMenuEvent::Mouse, at, stage().mapToGlobal(at));
        QApplication::sendEvent(&stage(), &event);
        rest();
        if (QWidget* menu = QApplication::activePopupWidget()) menu->close();
        rest();
    }

private slots:
    void init() { openSandbox(); }
    void cleanup() { dropWindow(); }

    void anActionAfterBackGoesOnUnlessItWouldLoseAnother() {
        const int sandbox = progress().branch.id;
        click("write");
        const std::size_t branches = progress().branches.size();
        for (const char* name : {"run.back", "run.back", "run.back", "run.next", "watch"}) click(name);
        QCOMPARE(progress().branch.id, sandbox);
        QCOMPARE(progress().branches.size(), branches);
        QVERIFY(!button("branch.back") && !button("branch.compare"));
        QCOMPARE(progress().actions->size(), 2U);

        const std::int64_t watch = progress().actions->back().before.step;
        QVERIFY(clickUntil("run.back", [&] { return view().step <= watch; }));
        clickPower(1);
        QCOMPARE(progress().branch.parent, sandbox);
    }

    void aWriteThatEveryServerIsPastLeavesTheCards() {
        clickPower(5);
        trigger("run.play");
        for (const char* name : {"write", "watch", "write", "lock"}) click(name);
        QCOMPARE(shell().mode.layout().view, "locks");
        const auto isEntry = [](const ShapeGroup& thing) { return thing.target.kind == HitKind::LogCell; };
        QVERIFY(std::ranges::none_of(stage().scene().things, isEntry));
    }

    void aFaultThatSettlesAnEarlierOneIsToldToo() {
        click("lock");
        shell().bench.client.execute(CrashClient{ClientId{1}});
        rest();
        QVERIFY(clickUntil("run.next", [this] { return caption().contains("C1's session ended"); }));
        shell().bench.client.execute(Partition{{{ServerId{4}, ServerId{5}}, {ServerId{1}, ServerId{2}, ServerId{3}}}});
        rest();
        expectCaption("C1's session expired");
        expectCaption("A partition cut S4 and S5 off");
    }

    void theSliderIsLabeledWithWholeWords() {
        for (const char* name : {"write", "watch", "lock"}) click(name);
        const Stretches& stretches = part<Scrubber>().stretches();
        for (const Stretch& stretch : stretches.all()) {
            const QString whole = stretches.label(stretch, 2000, m_window->fontMetrics());
            QVERIFY2(whole.contains(QRegularExpression("^[A-Z].*[a-z]{3}")), qPrintable(whole));
            for (int room = 10; room < 300; room += 10) {
                const QString label = stretches.label(stretch, room, m_window->fontMetrics());
                QVERIFY2(label.isEmpty() || label == whole || whole.startsWith(label.chopped(1) + ' '),
                         qPrintable(label));
            }
        }
    }

    void aNoteAheadIsNotLostToAnAction() {
        const int sandbox = progress().branch.id;
        click("write");
        trigger("bookmark.toggle");
        click("run.back");
        clickPower(1);
        QCOMPARE(progress().branch.parent, sandbox);
    }

    void theScissorsOnABorderHealOnlyThatBorder() {
        showView("overview");
        shell().bench.client.execute(
            Partition{{{ServerId{1}, ServerId{2}}, {ServerId{3}, ServerId{4}}, {ServerId{5}}}});
        rest();
        clickOn({.kind = HitKind::Button, .server = ServerId{3}, .path = kHealBorder});
        for (const LinkView& link : view().links) QCOMPARE(link.cutAB, link.a == ServerId{5} || link.b == ServerId{5});
        click("undo");
        QCOMPARE(networkSides(view()).size(), 3U);
    }

    void searchFindsACommandByTheWordsThatPeopleUse_data() {
        QTest::addColumn<QString>("words");
        QTest::addColumn<QString>("command");
        QTest::newRow("freeze") << "freeze a client" << "Freeze or thaw a client";
        QTest::newRow("crash") << "crash a client" << "Crash a client";
        QTest::newRow("create") << "create a znode" << "Create…";
        QTest::newRow("delete") << "delete a znode" << "Delete…";
        QTest::newRow("language") << "Chinese" << "简体中文";
        QTest::newRow("theme") << "dark theme" << "Dark theme";
    }
    void searchFindsACommandByTheWordsThatPeopleUse() {
        QFETCH(QString, words);
        QFETCH(QString, command);
        trigger("search");
        const QWidget* search = m_window->findChild<SearchDialog*>();
        QTest::keyClicks(search->findChild<QLineEdit*>(), words);
        const QTreeWidgetItem* first = search->findChild<QTreeWidget*>()->currentItem();
        QVERIFY2(first && first->text(1).endsWith(command), qPrintable(first ? first->text(1) : QString()));
    }

    void aClientIsFrozenAndCrashedFromSearch() {
        click("write");
        for (const bool isFrozen : {true, false}) {
            action("fault.freezeClient").trigger();
            chooseFromOpenMenu("C1");
            QCOMPARE(client(1).frozen, isFrozen);
        }
        action("fault.crashClient").trigger();
        chooseFromOpenMenu("C1");
        QVERIFY(!client(1).alive);
    }

    void aDeletedLockStaysDeletedWhenAllServersAreDown() {
        click("lock");
        shell().bench.client.execute(FreezeClient{ClientId{1}, true});
        trigger("run.play");
        clickOn({HitKind::AllPower});
        QVERIFY(std::ranges::none_of(view().servers, isRunning));
        QCOMPARE(view().recipes.front().znodes.size(), 2U);
        QCOMPARE(view().recipes.front().znodes.front().owner, ClientId{2});
    }

    void itsShareCodeOpensAsASandbox() {
        click("write");
        clickPower(5);
        trigger("run.play");
        const QString result = caption();
        trigger("share.copy");
        dropWindow();
        makeWindow();
        trigger("share.paste");
        QCOMPARE(caption(), result);
        QVERIFY(button("sandbox.newExperiment") && !button("branch.back") && !button("branch.compare"));
        click("undo");
        QCOMPARE(view().leader, ServerId{5});
        click("sandbox.newExperiment");
        QVERIFY(view().leader && view().clients.empty());
    }

    void theCodeOfAnUntouchedCustomEnsembleOpensAsASandbox_data() {
        QTest::addColumn<QList<Qt::Key>>("keys");
        QTest::newRow("running") << QList{Qt::Key_Return};
        QTest::newRow("paused") << QList{Qt::Key_P, Qt::Key_Return};
        QTest::newRow("started by Space") << QList{Qt::Key_P, Qt::Key_Return, Qt::Key_Space};
    }
    void theCodeOfAnUntouchedCustomEnsembleOpensAsASandbox() {
        const QFETCH(QList<Qt::Key>, keys);
        press(Qt::Key_N, Qt::ControlModifier);
        for (const Qt::Key key : keys) press(key);
        const RunPlace start = progress().start;
        const std::int64_t step = view().step;
        const QString sentence = caption();
        QVERIFY(start != RunPlace());
        trigger("share.copy");
        dropWindow();
        makeWindow();
        playAtFullSpeed();
        trigger("share.paste");
        QVERIFY(progress().start == start);
        QCOMPARE(view().step, step);
        QCOMPARE(caption(), sentence);
        QCOMPARE(message("lesson"), QString());
        QVERIFY(button("sandbox.newExperiment") && !button("branch.back"));
        if (!view().leader) press(Qt::Key_Space);
        QCOMPARE(view().leader, ServerId{5});
    }

    void theCodeOfAnUntouchedSandboxFromAFileOpensAsASandbox() {
        const QTemporaryDir folder;
        const QString file = folder.filePath("untouched.lab");
        m_window->documents().save(file);
        QTRY_COMPARE(m_window->documents().path(), file);
        QVERIFY(m_window->documents().open(file));
        rest();
        trigger("share.copy");
        dropWindow();
        makeWindow();
        trigger("share.paste");
        QVERIFY(view().leader && button("sandbox.newExperiment"));
    }

    void theKeyLStaysInASandboxWithoutALesson() {
        dropWindow();
        makeWindow();
        QVERIFY(m_window->start({}, true));
        rest();
        trigger("sandbox.open");
        press(Qt::Key_L);
        QCOMPARE(view().leader, ServerId{5});
    }

    void aRequestedViewWinsOverAStoredOne() {
        showView("sequence");
        trigger("share.copy");
        action("share.paste").trigger();
        shell().showInstead("logs");
        rest();
        QVERIFY(shell().isShown("logs"));
    }

    void everyContextMenuLeavesTheWindowAsItWas() {
        for (const char* name : {"write", "watch", "lock", "client.plays", "write", "run.next", "run.next"})
            trigger(name);
        std::set<HitKind> kinds;
        for (const ViewKind kind : kAllViews) {
            showView(std::string(viewName(kind)));
            const QImage before = picture();
            const ViewState state = shell().viewState();
            std::map<HitKind, QPoint> points{{HitKind::None, {1, 1}}};
            for (const ShapeGroup& thing : stage().scene().things)
                if (stage().scene().at(thing.middle().toPoint()) == &thing)
                    points[thing.target.kind] = thing.middle().toPoint();
            for (const auto& [hit, at] : points) {
                openAndCloseMenuAt(at);
                kinds.insert(hit);
                const QString place =
                    QString("%1 at %2, %3").arg(QString::fromUtf8(viewName(kind))).arg(at.x()).arg(at.y());
                QVERIFY2(shell().viewState() == state && picture() == before, qPrintable(place));
            }
        }
        using enum HitKind;
        for (const HitKind kind : {Server, Client, Link, Packet, Value, RecipeZnode, LogCell})
            QVERIFY(kinds.contains(kind));
    }

    void aServerIsCutOffWithOrWithoutItsClients() {
        click("write");
        chooseFromMenu(serverCard(1), "Cut S1 off > Together");
        QCOMPARE(client(1).at, ServerId{1});
        click("undo");
        chooseFromMenu(serverCard(1), "Cut S1 off > From the other servers");
        QVERIFY(!client(1).at && !server(1).canCommit);
    }
    void aServerCanBeMadeToLag() {
        click("write");
        chooseFromMenu(serverCard(1), "Slow S1 down > Latency > 1000");
        click("write");
        expectCaption("took 2 s");
    }

    void theTreeLeavesAFrozenServerUnlessItIsSelected() {
        const auto isTreeOn = [this](int id) {
            return drawn({.kind = HitKind::Value, .server = ServerId{id}, .path = "/"}) != nullptr;
        };
        showView("tree");
        QVERIFY(isTreeOn(1));
        chooseFromMenu(serverCard(1), "Freeze S1");
        QVERIFY(isTreeOn(5));
        clickOn(serverCard(1));
        QVERIFY(isTreeOn(1));
    }
    void theCardsDropAZnodeThatTheExperimentIsNotAbout() {
        click("write");
        QCOMPARE(stage().options().paths.size(), 1U);
        click("lock");
        QVERIFY(stage().options().paths.empty());
    }

    void theRequestButtonsNeverMove() {
        const auto places = [this] {
            QList<QRect> all;
            for (const char* name : {"write", "read", "watch", "lock", "release", "client.target"})
                all << button(name)->geometry();
            return all;
        };
        for (const int width : {1366, 1024}) {
            m_window->resize(width, 768);
            rest();
            const QList<QRect> before = places();
            click("lock");
            shell().bench.client.execute(ClientCall{ClientId{1}, createRequest("/a-long-name-for-a-znode")});
            chooseFromMenu(serverCard(4), "Cut S4 off");
            click("write");
            click("undo");
            QVERIFY(button("fault.heal") && button("redo"));
            QCOMPARE(places(), before);
            click("sandbox.newExperiment");
        }
    }
    void onePlaceChoosesTheClientAndTheZnode() {
        click("write");
        chooseTarget("Add client");
        chooseTarget("Create a znode");
        click("request.send");
        QCOMPARE(button("client.target")->text(), "by C1 on /b");
        chooseTarget("C2");
        chooseTarget("/a");
        click("read");
        expectCaption("C2 read /a");
        chooseTarget("/b");
        showView("tree");
        chooseFromMenu(znodeCard("/b"), "Delete /b (by C2)");
        QCOMPARE(button("client.target")->text(), "by C2 on /a");
    }

    void aWriteADeleteAndARaceCanExpectAVersion() {
        const auto answerOf = [this](int id) {
            const ShapeGroup* answer = drawn({.kind = HitKind::Answer, .client = ClientId{id}});
            return answer ? answer->state : QString();
        };
        click("write");
        chooseTarget("Expect a version > Race, both expecting version 0");
        const QString answers = answerOf(1) + answerOf(2);
        QVERIFY2(answers.contains("if version 0\nOK · now version 1") &&
                     answers.contains("if version 0\nBADVERSION · version was 1"),
                 qPrintable(answers));
        chooseTarget("Expect a version > Write only if");
        click("request.send");
        QVERIFY(answerOf(1).endsWith("if version 1\nOK · now version 2"));
        chooseTarget("Expect a version > Delete only if");
        m_window->findChildren<QSpinBox*>("request.version").last()->stepDown();
        click("request.send");
        QCOMPARE(answerOf(1), "delete(/a) if version 1\nBADVERSION · version was 2");
    }

    void editingInTheTreeLeavesAutoOn() {
        click("watch");
        chooseFromMenu(znodeCard("/"), "Add a child");
        click("request.send");
        QVERIFY(shell().isShown("tree") && action("view.auto").isChecked());
        click("lock");
        QVERIFY(shell().isShown("locks"));
    }

    void aLocksZnodeIsDeletedButNotAdopted() {
        click("lock");
        chooseFromMenu({.kind = HitKind::RecipeZnode, .client = ClientId{1}}, "Delete /lock/…lock-0000000000");
        QCOMPARE(view().recipes.front().znodes.size(), 2U);
        QCOMPARE(button("client.target")->text(), "by C1 on /a");
        QVERIFY(stage().options().paths.empty());
    }

    void pickingAClientOpensNoDrawer() {
        click("watch");
        clickOn(clientCard(2));
        QVERIFY(!shell().isShown("details"));
        QCOMPARE(button("client.target")->text(), "by C2 on /a");
        click("card.why");
        QVERIFY(shell().isShown("details"));
    }

    void aCrashedClientIsGoneInTheNextExperiment() {
        click("write");
        clickClientPower(1);
        trigger("run.play");
        QVERIFY(drawn(clientCard(1)));
        click("lock");
        QVERIFY(!drawn(clientCard(1)));
    }

    void anExpiredClientIsGoneInTheNextExperiment() {
        click("write");
        for (const char* line : {"freeze C1", "run 20s", "thaw C1", "run 5s"})
            shell().bench.client.runAtOnce(std::get<Statement>(parseLine(line, shell().bench.client.scenario())));
        rest();
        QVERIFY(client(1).expired && drawn(clientCard(1)));
        click("lock");
        QVERIFY(client(1).expired && !drawn(clientCard(1)));
    }

    void theLastWriteStaysInSightAfterAPowerCut() {
        for (const char* name : {"lock", "write"}) click(name);
        const HitTarget last{.kind = HitKind::LogCell, .server = ServerId{1}, .zxid = view().committed};
        clickOn({HitKind::AllPower});
        QVERIFY(stage().scene().find(last));
    }

    void anOldLockIsFoldedInTheTree() {
        for (const char* name : {"lock", "write"}) click(name);
        showView("tree");
        QVERIFY(drawn(znodeCard("/lock")) && !drawn(znodeCard(view().recipes.front().znodes.front().path)));
    }

    void theConsoleRunsWhatItKnowsAndNamesTheRest() {
        showView("console");
        clickPower(1);
        auto& console = part<ConsolePanel>();
        console.enter(
            "$ zkServer.sh version\n$ kill 7\n$ docker exec zoo1 zkServer.sh stop\n➜  bin ./zkServer.sh stop zoo4.cfg\n"
            "[zk: localhost:2182(CONNECTED) 0] ls /");
        QVERIFY(fastForwardUntil([&console] { return console.transcript().contains("[zookeeper]"); }));
        const QString said = console.transcript();
        QVERIFY2(said.contains("Apache ZooKeeper, version 3.") && said.contains("cannot run it: $ kill 7"),
                 qPrintable(said));
        QCOMPARE(said.count("STOPPED"), 2);
        QCOMPARE(server(4).life, ServerLife::Down);
    }
    void theMenuOfTheZnodesPanelSelectsNothing() {
        showView("znodes");
        auto* rows = part<TreePanel>().findChild<QTreeView*>();
        QTRY_VERIFY(rows->model()->rowCount() > 0);
        const QPoint at =
            rows->viewport()->mapTo(m_window.get(), rows->visualRect(rows->model()->index(0, 0)).center());
        QTest::mouseClick(m_window->windowHandle(), Qt::RightButton, {}, at);
        QVERIFY(QApplication::activePopupWidget());
        QApplication::activePopupWidget()->close();
        rest();
        QVERIFY(shell().bench.lens.selection() == Selection());
    }
    void aCustomEnsembleIsSharedWithItsSetup() {
        press(Qt::Key_N, Qt::ControlModifier);
        for (const Qt::Key key : {Qt::Key_3, Qt::Key_Return}) press(key);
        click("write");
        trigger("share.copy");
        dropWindow();
        makeWindow();
        trigger("share.paste");
        expectCaption("created /a");
        click("sandbox.newExperiment");
        QVERIFY(view().leader == ServerId{3} && !server(3).tree.find("/a"));
    }

    void aWipedServerHasAnEmptyDisk() {
        click("write");
        showView("overview");
        clickPower(2);
        chooseFromMenu(serverCard(2), "Files on disk > Delete all");
        QCOMPARE(std::ranges::count(drawn(serverCard(2))->shapes, QString("empty disk"), &Shape::text), 1);
    }

    void theMenuSaysWhyARunningServerKeepsItsFiles() {
        for (const int reasons : {1, 0}) {
            const QPoint at = pointOn(serverCard(2));
            QContextMenuEvent event(QContextMenuEvent::Mouse, at, stage().mapToGlobal(at));
            QApplication::sendEvent(&stage(), &event);
            QWidget* menu = QApplication::activePopupWidget();
            QVERIFY(menu);
            const QString reason = "Crash the server before you delete or replace its files";
            QCOMPARE(std::ranges::count(menu->findChildren<QAction*>(), reason, &QAction::text), reasons);
            menu->close();
            clickPower(2);
        }
    }

    void watchNamesItsClientIfThatIsAnotherOne() {
        click("write");
        QCOMPARE(button("watch")->text(), "Watch (C2)");
        const QRect place = button("watch")->geometry();
        chooseTarget("C1");
        QCOMPARE(button("watch")->text(), "Watch");
        QCOMPARE(button("watch")->geometry(), place);
    }

    void theMenusRunAClientElection() {
        trigger("elect");
        const auto candidates = [this] { return view().servers.back().tree.children("/election").size(); };
        QCOMPARE(candidates(), 3U);
        showView("overview");
        const HitTarget second{.kind = HitKind::Client, .client = ClientId{2}};
        chooseFromMenu(second, "Other requests > Leave election /election");
        QCOMPARE(candidates(), 2U);
        chooseFromMenu(second, "Other requests > Join election /election");
        QCOMPARE(candidates(), 3U);
    }

    void healRepairsCutsAndThenSlowLinks() {
        const auto slowLinks = [this] { return std::ranges::count(view().links, true, &LinkView::slow); };
        for (const int server : {2, 3}) shell().bench.client.execute(SetLink{{server}, {5}, sec(1), {}, 0, 0});
        chooseFromMenu(serverCard(4), "Cut S4 off");
        click("fault.heal");
        QCOMPARE(slowLinks(), 2);
        click("fault.heal");
        QVERIFY(slowLinks() == 0 && !button("fault.heal"));
        click("undo");
        QCOMPARE(slowLinks(), 2);
    }
};

QTEST_MAIN(TestCalmSandbox)
#include "tst_calm_sandbox.moc"
