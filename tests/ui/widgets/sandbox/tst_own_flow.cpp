// SPDX-License-Identifier: GPL-3.0-or-later
// An ensemble of one's own through the real window: building it, calls and their answers, the console's order, the
// search.
#include "engine/script/player/played_run.h"
#include "engine/simulator/trace/event_fields.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/features/plans/ensemble_examples.h"
#include "ui/widgets/help/search_dialog.h"
#include "ui/widgets/inspect/console_panel.h"
#include "ui/widgets/inspect/tree_panel.h"
#include "ui/widgets/sandbox/ensemble_panel.h"
#include "ui/widgets/sandbox/request_editor.h"

#include <QMenu>
#include <QPushButton>

using namespace zab;

class TestOwnFlow : public WindowFixture {
    Q_OBJECT

private slots:
    void init() {
        makeWindow();
        playAtFullSpeed();
        QVERIFY(m_window->documents().openReadyLesson());
        activate();
    }
    void cleanup() { dropWindow(); }

    void everyPlanComesToServeItsClients() {
        for (const int voters : {1, 2, 3, 6}) {
            for (int pattern = 0; pattern < kDiskPatterns; ++pattern) {
                const EnsemblePlan sized = EnsemblePlan{.voters = voters, .observers = 2, .clients = 3}.bounded();
                const EnsemblePlan plan = withPattern(sized, static_cast<DiskPattern>(pattern), ServerId{1});
                PlayedRun run(ensembleScriptOf(std::get<StartingState>(plan.outcome())));
                QVERIFY(run.player.play() && run.lab.checker().violations().empty());
                const ClusterView built = run.lab.view();
                QCOMPARE(std::ranges::count_if(built.clients, &ClientView::connected), 3);
                if (static_cast<DiskPattern>(pattern) == DiskPattern::OneAhead) QCOMPARE(built.leader, ServerId{1});
            }
        }
    }

    void onlyATableInHexadecimalSplitsAZxid() {
        for (const bool isHex : {false, true}) {
            EnsemblePlan plan;
            plan.setRunning(false);
            plan.row(ServerId{1}).last = isHex ? "0x100000002" : "1.2";
            m_window->documents().openBeside(ensembleScriptOf(std::get<StartingState>(plan.outcome()), plan));
            shell().show("logs");
            rest();
            QVERIFY(!progress().branch.tells && caption().startsWith("This is the starting state."));
            const auto isSplit = [](const ShapeGroup& thing) { return thing.key.startsWith("zxid split"); };
            QCOMPARE(std::ranges::any_of(stage().scene().things, isSplit), isHex);
        }
    }

    void eachChoiceIsOnTheStageAndEscGoesBack() {
        trigger("present");
        activate();
        press(Qt::Key_Right);
        const std::uint64_t lesson = m_window->feed().trace().digest();
        press(Qt::Key_N, Qt::ControlModifier);
        for (const Qt::Key key : {Qt::Key_4, Qt::Key_O, Qt::Key_C, Qt::Key_D, Qt::Key_D, Qt::Key_D}) press(key);
        QVERIFY(view().voters == 4 && view().servers.size() == 5 && view().clients.size() == 3);
        QCOMPARE(view().leader, ServerId{3});
        press(Qt::Key_D, Qt::ShiftModifier);
        QCOMPARE(view().leader, ServerId{4});
        QVERIFY(stage().mapTo(m_window.get(), stage().rect().topRight()).x() <
                part<EnsemblePanel>().mapTo(m_window.get(), QPoint()).x());
        press(Qt::Key_Escape);
        QVERIFY(m_look.projector() && !part<EnsemblePanel>().isVisible());
        QCOMPARE(m_window->feed().trace().digest(), lesson);
        QCOMPARE(progress().branches.size(), 1U);
    }

    void spaceStartsAPausedOneAndTheLessonWaits() {
        m_window->client().nextBeat();
        rest();
        press(Qt::Key_N, Qt::ControlModifier);
        for (const Qt::Key key : {Qt::Key_3, Qt::Key_P, Qt::Key_Return}) press(key);
        QCOMPARE(view().servers[0].life, ServerLife::Down);
        QCOMPARE(caption(), "This is the starting state.");
        press(Qt::Key_Space);
        QCOMPARE(view().leader, ServerId{3});
        press(Qt::Key_L);
        QCOMPARE(view().servers.size(), 5U);
    }

    void twoClientsWantOneLockByMouse() {
        buildThree();
        choose(ClientId{1}, "Request lock");
        choose(ClientId{2}, "Request lock");
        QCOMPARE(caption(), "C2 is in line for /lock and watches C1's znode. C1 holds the lock on /lock.");
        choose(ClientId{1}, "Release lock");
        QCOMPARE(caption(), "C1 released the lock on /lock. C2 holds /lock now, because it was next in line.");
    }

    void aWriteConnectsAClientAndCreatesItsZnode() {
        buildThree();
        choose(ServerId{3}, "Write through S3");
        confirm("/x/y");
        QVERIFY2(caption().startsWith("C3 created /x/y with the value “value 1” through S3."), qPrintable(caption()));
        m_window->client().execute(CutLink{ServerId{1}, {}});
        choose(ClientId{2}, "Write");
        confirm();
        QVERIFY2(caption().startsWith("C2 wrote “value 2” to /x/y through S2."), qPrintable(caption()));
        choose(ServerId{1}, "Read from S1");
        confirm();
        QVERIFY2(caption().startsWith("C1 read an old value of /x/y, “value 1”, because S1"), qPrintable(caption()));
        choose(ClientId{1}, "Write");
        confirm();
        QCOMPARE(
            caption(),
            "C1's setData request is stuck: S1 cannot reach its leader, S3. Try a repair, or play on to see what happens.");
        click("run.play");
        QVERIFY2(caption().contains("no leader has proposed its write"), qPrintable(caption()));
        choose(ServerId{2}, "Connect a client");
        QCOMPARE(caption(), "C4 is connected to S2. S1 cannot reach S3, so it serves no clients.");
    }

    void anAnswerBelongsToItsMoment() {
        buildThree();
        const ClusterView before = view();
        trigger("client.plays");
        press(Qt::Key_R);
        confirm("/zookeeper");
        QCOMPARE(view().now, before.now);
        m_window->client().stepForward(StepSize::Event);
        rest();
        QVERIFY2(!caption().contains("no data"), qPrintable(caption()));
        click("run.play");
        QCOMPARE(caption(),
                 "C1 read /zookeeper from S1: no data. S1 replied from its own tree, without asking any other server.");
        m_window->client().seek(before.step + 1);
        rest();
        QVERIFY2(!caption().contains("no data"), qPrintable(caption()));  // the reply has not come yet
        press(Qt::Key_R);
        confirm("/zookeeper");
        QVERIFY2(caption().contains("/zookeeper"), qPrintable(caption()));
        m_window->client().seek(before.step);
        rest();
        QCOMPARE(message("request"), "");
        QVERIFY2(!caption().contains("/zookeeper"), qPrintable(caption()));
    }

    void aZnodeHasItsMenu() {
        buildThree();
        click("write");
        atZnode("/a", "Add a child");
        confirm();
        atZnode("/a", "Delete");
        QVERIFY(caption().contains("still had children"));
        atZnode("/a/a", "Watch");
        atZnode("/a/a", "Delete");
        QCOMPARE(caption(), "C1 deleted /a/a through S1. C2's watch fired: NodeDeleted.");
    }

    void aTypedRunEndsBeforeTheNextLine() {
        buildThree();
        const SimTime before = view().now;
        ConsolePanel& console = part<ConsolePanel>();
        console.enter("run 15s\nrun 1s");
        console.enter("crash S3");
        QTRY_COMPARE(view().servers[2].life, ServerLife::Down);
        QCOMPARE(view().now, before + sec(16));
        console.enter("run until leader S3 within 1s\nstart S3");
        QTRY_COMPARE(console.input()->text(), "start S3");
        console.enter("run 3000s\nstart S3");
        m_window->client().cancel();
        rest();
        QCOMPARE(console.input()->text(), "start S3");
        QCOMPARE(view().servers[2].life, ServerLife::Down);
    }

    void theSearchFindsEachKindInBothLanguages() {
        for (const bool english : {true, false}) {
            m_look.setLanguage(english ? "en" : "zh_CN");
            buildThree();
            click("write");
            find(english ? "服务器　Ｓ２" : "server s2");
            QCOMPARE(m_window->lens().selection(), Selection::ofServer({2}));
            find(english ? "操作 崩溃" : "action crash");
            QCOMPARE(view().servers[1].life, ServerLife::Down);
            find(english ? "冻结 S1" : "freeze S1");
            QCOMPARE(view().servers[0].life, ServerLife::Frozen);
            find("/a");
            QCOMPARE(m_window->lens().selection().path, "/a");
            find(english ? "提交 1.3 S3" : "commits 1.3 S3", true);
            QCOMPARE(m_window->lens().selection().kind, Selection::Kind::Event);
            QCOMPARE(view().servers[1].life, ServerLife::Up);  // back at that moment
            find(english ? "场景 锁" : "scenario lock");
            QVERIFY(m_window->documents().name().contains("lock"));
            find(english ? "演示 2845" : "demo 2845");
            QVERIFY(m_window->documents().name().contains("2845"));
            find(english ? "课程 3." : "lesson 3.");
            QVERIFY(m_window->documents().name().startsWith("03"));
            find(english ? "lesson脑裂" : "课程split brain");
            QVERIFY(m_window->documents().name().startsWith("10"));
        }
    }

    void aLongRunIsSearchedInSlices() {
        Trace trace;
        trace.keepNewest(50000);
        Event e;
        e.actor = ServerId{1};
        e.kind = EventKind::ServerCrashed;
        trace.append(e);
        e.kind = EventKind::Committed;
        for (std::int64_t zxid = 0; zxid < 100000; ++zxid) {
            e.args = {zxid};
            trace.append(e);
        }
        QVERIFY(!trace.has(0));
        RunSearch search(SearchWords("崩溃", "en"), trace, m_window->feed().view(), m_window->lens());
        QVERIFY(search.goOn(QDeadlineTimer(0)).empty() && !search.isDone());
        const auto hits = search.goOn(QDeadlineTimer::Forever);
        QCOMPARE(hits.size(), 1U);
        QCOMPARE(hits[0].what.event, 0);
        const SearchWords hex("0x10000000A", "en");
        QVERIFY(hex.areIn("S5 committed write 1.10.") && hex.areIn("0x10000000a") && !hex.areIn("write 1.1"));
    }

private:
    /// An outcome is the caption, unless it comes with an offer.
    /// No window manager does it after a dialog.
    void activate() {
        rest();
        m_window->activateWindow();
        QVERIFY(QTest::qWaitFor([this] { return QApplication::activeWindow() == m_window.get(); }));
    }
    void buildThree() {
        choose({}, qUtf8Printable(action("sandbox.setUp").text()));
        click("servers3");
        click("use");
        activate();
    }
    void clickEntry(const char* text) {
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu);
        for (QAction* action : menu->actions()) {
            const auto isIt = [text](const QAction* entry) { return entry->text().startsWith(text); };
            if (action->menu() && std::ranges::any_of(action->menu()->actions(), isIt)) {
                menu->setActiveAction(action);
                return clickEntry(text);
            }
            if (!isIt(action)) continue;
            clickInMenu(*menu, action);
            return rest();
        }
        QFAIL(text);
    }
    void choose(ActorId actor, const char* text) {
        shell().show("overview");
        rest();
        QPoint at;
        for (const ShapeGroup& g : stage().scene().things) {
            if (g.target.kind == HitKind::Client && g.target.client == actor.client()) at = g.bounds.center().toPoint();
            if (g.target.kind == HitKind::Server && g.target.server == actor.server())
                at = g.bounds.topLeft().toPoint() + QPoint(20, 14);
        }
        QContextMenuEvent event(QContextMenuEvent::Mouse, at, stage().mapToGlobal(at));
        QApplication::sendEvent(&stage(), &event);
        clickEntry(text);
    }
    void atZnode(const char* path, const char* text) {
        shell().show("znodes");
        QTRY_VERIFY(part<TreePanel>().model().indexOf(path).isValid());
        auto* tree = part<TreePanel>().findChild<QTreeView*>();
        tree->setFocus();
        tree->setCurrentIndex(part<TreePanel>().model().indexOf(path));
        press(Qt::Key_Return);
        clickEntry(text);
    }
    void confirm(const char* path = nullptr) {
        if (path) part<RequestEditor>().findChild<QLineEdit*>("request.path")->setText(path);
        click("request.send");
    }
    /// Takes the first result, or the last.
    void find(const char* words, bool last = false) {
        press(Qt::Key_F, Qt::ControlModifier);
        auto* dialog = m_window->findChild<SearchDialog*>();
        QVERIFY(dialog);
        auto* input = dialog->findChild<QLineEdit*>();
        input->setText(words);
        QTRY_VERIFY(!dialog->isSearching());
        const int rows = dialog->findChild<QTreeWidget*>()->topLevelItemCount();
        QVERIFY2(rows > 0, words);
        for (int i = 0; last && i < rows; ++i) QTest::keyClick(input, Qt::Key_Down);
        QTest::keyClick(input, Qt::Key_Return);
        activate();
    }
};

QTEST_MAIN(TestOwnFlow)
#include "tst_own_flow.moc"
