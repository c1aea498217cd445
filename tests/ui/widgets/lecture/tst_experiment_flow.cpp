// SPDX-License-Identifier: GPL-3.0-or-later
// A lecturer's own experiment, with the mouse: its gestures, its result, and the reasons behind that.
#include "tests/ui/widgets/window_fixture.h"
#include "ui/widgets/inspect/details_panel.h"

#include <QScopedValueRollback>

using namespace zab;

class TestExperimentFlow : public WindowFixture {
    Q_OBJECT

    void type(const char* line) {
        const auto parsed = parseLine(line, shell().bench.client.scenario());
        const auto& statement = std::get<Statement>(parsed);
        if (const auto* command = std::get_if<Command>(&statement.what)) shell().bench.client.execute(*command);
        else shell().bench.client.runAtOnce(statement);
        rest();
    }
    void createAs(int client) {
        shell().bench.lens.select(Selection::ofClient(ClientId{client}));
        trigger("client.create");
        click("request.send");
    }
    QString reason() {
        [&] { QTRY_VERIFY(details().answers().shown() && !details().answers().isTrying()); }();
        return details().answers().reasonText();
    }
    void clickFirst(HitKind kind, const std::function<bool(const ShapeGroup&)>& fits = {}) {
        const auto& things = stage().scene().things;
        const auto found = std::ranges::find_if(
            things, [&](const ShapeGroup& one) { return one.target.kind == kind && (!fits || fits(one)); });
        QVERIFY(found != things.end());
        QTest::mouseClick(&stage(), Qt::LeftButton, {}, found->bounds.center().toPoint());
        rest();
    }

private slots:
    void init() {
        makeWindow();
        trigger("sandbox.open");
        playAtFullSpeed();
    }
    void cleanup() { dropWindow(); }

    void twoClientsRace() {
        trigger("client.add");
        trigger("client.add");
        const SimTime paused = view().now;
        trigger("client.plays");
        createAs(1);
        createAs(2);
        QCOMPARE(view().now, paused);
        click("run.play");
        QTRY_VERIFY(!progress().playing);
        QVERIFY2(caption().contains("because its request reached the leader first") && caption().contains("NODEEXISTS"),
                 qPrintable(caption()));
    }

    void writeNamesItsClientAndSkipsOneThatIsCutOffOrClosing() {
        QCOMPARE(button("client.target")->text(), "by C1 on /a");
        trigger("client.add");
        trigger("client.add");
        shell().bench.lens.select(Selection::ofClient(ClientId{1}));
        type("cut C1");
        QCOMPARE(button("client.target")->text(), "by C2 on /a");
        type("C2 close");
        QCOMPARE(button("client.target")->text(), "by C3 on /a");
    }

    void serversThatStartedTogetherCanStartInOrder_data() {
        QTest::addColumn<int>("count");
        for (const int count : {3, 5}) QTest::addRow("%d", count) << count;
    }
    void serversThatStartedTogetherCanStartInOrder() {
        QFETCH(int, count);
        const std::string setup = "servers " + std::to_string(count) + '\n';
        shell().documents.openBeside(std::get<Script>(parseScript(setup, "off.lab")), false);
        rest();
        for (int server = 1; server <= count; ++server) {
            QCOMPARE(message("start order"), QString());
            clickPower(server);
        }
        click("run.play");
        QCOMPARE(view().leader, ServerId{count});
        QVERIFY(message("start order").contains("started at the same moment"));
        clickText("Replay one after the other");
        QCOMPARE(view().leader, ServerId{count / 2 + 1});
        QVERIFY2(view().servers.back().serving, qPrintable(caption()));
        QCOMPARE(message("start order"), QString());
        trigger("undo");
        QCOMPARE(view().leader, ServerId{count});
    }

    void theDrawerLeavesWithItsSubject() {
        click("write");
        const QRect undo(button("undo")->mapToGlobal(QPoint()), button("undo")->size());
        clickFirst(HitKind::AckLamp);
        const QWidget* close = button("close", &details());
        QVERIFY(close && !undo.intersects({close->mapToGlobal(QPoint()), close->size()}));
        click("write");
        QVERIFY(!shell().isShown("details"));
        for (const char* away : {"present", "lesson.0"}) {
            shell().show("details");
            trigger(away);
            QVERIFY2(!shell().isShown("details"), away);
        }
    }

    void aMessageCoversNoCard() {
        click("lock");
        for (const char* name : {"overview", "writes", "locks"}) {
            shell().show(name);
            shell().messages.post({"wide", QString("word ").repeated(120)});
            rest();
            const auto* box = m_window->findChildren<QWidget*>("message").back();
            const QRectF covered(stage().mapFromGlobal(box->mapToGlobal(QPoint())), box->size());
            for (const ShapeGroup& thing : stage().scene().things)
                QVERIFY2(thing.target.kind != HitKind::Server || !thing.bounds.intersects(covered), name);
            shell().messages.withdraw("wide");
        }
    }

    void theVerdictStaysAndTheHintOffersTheRepair() {
        click("write");
        type("partition S1 S2 | S3 S4 | S5");
        for (int i = 0; i < 40 && message("run").isEmpty(); ++i) click("run.next");
        QVERIFY2(caption().contains("No leader can be elected"), qPrintable(caption()));
        clickText("Heal now");
        click("run.play");
        QTRY_VERIFY(!progress().playing);
        QVERIFY(view().leader);
    }

    void aRunThatEndsOnRoutineStepsEndsWithItsResult() {
        click("lock");
        for (int server = 1; server <= 3; ++server) clickPower(server);
        for (int i = 0; i < 60 && message("run").isEmpty(); ++i) click("run.next");
        QVERIFY2(caption().startsWith("C1 has given up /lock"), qPrintable(caption()));
        QVERIFY(shell().isShown("locks"));
    }

    void electionsThatKeepFailingComeToAnEnd() {
        trigger("client.add");
        for (const char* line : {"fill S1", "fill S2", "fill S3", "C1 create /a"}) type(line);
        for (int i = 0; i < 90 && message("run").isEmpty(); ++i) click("run.next");
        QVERIFY2(caption().contains("disk was full") && !message("run").isEmpty(), qPrintable(caption()));
    }

    void aChangeLeadsToItsReason() {
        click("lock");
        type("freeze C1");
        type("run 20s");
        shell().bench.lens.select({});
        shell().show("details");
        rest();
        QVERIFY2(reason().startsWith("What changed? C1 and C2 both think they hold the lock"), qPrintable(reason()));
        details().follow(QUrl("change:0"));
        rest();
        QVERIFY2(reason().startsWith("Why does C1 still think that it holds /lock?"), qPrintable(reason()));
    }

    void theDrawerAddsAFaultThatDecided_data() {
        QTest::addColumn<bool>("hasThreads");
        QTest::newRow("in a thread") << true;
        QTest::newRow("in slices, as in a browser") << false;
    }
    void theDrawerAddsAFaultThatDecided() {
        QFETCH(bool, hasThreads);
        const QScopedValueRollback threads(Job::usesThreads, hasThreads);
        for (const char* line :
             {"C1 connect S1", "run 1s", "cut S4", "C1 create /a", "run 15s", "crash S5", "heal all", "run 30s"})
            type(line);
        shell().bench.lens.select(Selection::ofServer(ServerId{3}));
        shell().show("details");
        rest();
        QVERIFY2(reason().contains("S4") && reason().contains("cut"), qPrintable(reason()));
    }

    void aRemovedEntryAndASnapshotCanBeAskedAbout() {
        for (const char* line : {"C1 connect S5", "C1 create /a", "run 1s", "cut S5", "C1 set /a \"x\"", "run 1s",
                                 "crash S5", "run 30s", "heal all", "start S5", "run 5s"})
            type(line);
        shell().show("logs");
        rest();
        clickFirst(HitKind::LogCell, [](const ShapeGroup& one) { return one.key.startsWith("removed entry"); });
        QVERIFY2(reason().startsWith("Why was write 1.3 lost?"), qPrintable(reason()));
        for (const char* line : {"crash S1", "wipe S1", "start S1", "run 5s"}) type(line);
        clickFirst(HitKind::Snapshot, [](const ShapeGroup& one) { return one.target.server == ServerId{1}; });
        QVERIFY2(reason().startsWith("Why did S1 get a SNAP from S4? S1 crashed (it has been restarted since)."),
                 qPrintable(reason()));
    }

    void theBadgeCanBeAskedAbout() {
        for (const char* line : {"crash S1", "crash S2", "crash S3", "run 20s"}) type(line);
        clickFirst(HitKind::Badge);
        QVERIFY2(reason().contains("Why is there no working leader?"), qPrintable(reason()));
    }

    void aBarCanBeAskedAbout() {
        trigger("lesson.18");
        shell().bench.client.playScript();
        shell().show("cap");
        rest();
        clickFirst(HitKind::Lookups, [](const ShapeGroup& one) {
            return LookupShare::unpacked(one.target.sequence).kind == LookupKind::NotExpired;
        });
        QVERIFY2(reason().contains("the bar for ZooKeeper") && reason().contains("That is still consistent"),
                 qPrintable(reason()));
    }
};

QTEST_MAIN(TestExperimentFlow)
#include "tst_experiment_flow.moc"
