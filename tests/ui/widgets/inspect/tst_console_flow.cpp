// SPDX-License-Identifier: GPL-3.0-or-later
// zkCli in the real window's console: the choice of client, pasting, Tab, and everything that interrupts a command.
#include "engine/runs/playback/experiment_spans.h"
#include "tests/ui/widgets/lecture/lecture_fixture.h"
#include "ui/widgets/inspect/console_panel.h"
#include "ui/widgets/shell/panel_tabs.h"
#include "ui/words/text/experiment_words.h"

#include <QClipboard>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

using namespace zab;

class TestConsoleFlow : public LectureFixture {
    Q_OBJECT

    ConsolePanel& console() const { return part<ConsolePanel>(); }
    void finish() {
        QVERIFY2(QTest::qWaitFor([this] { return !console().isBusy() && !m_window->feed().waits(); }, tests::kHangMs),
                 qPrintable(console().transcript()));
    }
    void enter(const QString& text) {
        console().enter(text);
        finish();
    }
    void expect(const QString& text) {
        QVERIFY2(console().transcript().contains(text), qPrintable(console().transcript()));
    }
    /// Returns with the request in flight, at a speed at which it never arrives.
    void startSlowWrite() {
        enter("ls /");
        part<TwinStages>().setAnimated(false);  // At this speed, which no user can choose, a motion would take weeks.
        shell().bench.client.setPacing({.rate = 1e-6});
        console().enter("create /slow");
        QVERIFY(QTest::qWaitFor([this] { return progress().playing; }, tests::kHangMs));
    }

private slots:
    void init() {
        openSandbox();
        showView("console");
        console().input()->setFocus();
    }
    void cleanup() { dropWindow(); }

    void aPastedTranscriptRunsPastItsErrors() {
        QGuiApplication::clipboard()->setText(
            "Try this:\r\n[zk: h:2181(CONNECTED) 0] get /menu\r\nNode does not exist\r\n"
            "[zk: h:2181(CONNECTED) 1] get\n[zk: h:2181(CONNECTED) 2] create /menu 饺子\nCreated /menu\n"
            "[zk: h:2181(CONNECTED) 3] get /menu\n");
        press(Qt::Key_V, Qt::ControlModifier);
        press(Qt::Key_Return);
        finish();
        expect(
            "Node does not exist: /menu\nC1> get\nget [-s] [-w] path\nC1> create /menu 饺子\nCreated /menu\nC1> get /menu\n饺子");
    }
    void aPasteCanBeSteppedThrough() {
        QGuiApplication::clipboard()->setText(
            "[zk: h:2181(CONNECTED) 0] create /a\nCreated /a\n[zk: h:2181(CONNECTED) 1] create /b\n"
            "[zk: h:2181(CONNECTED) 2] create /c\n");
        press(Qt::Key_V, Qt::ControlModifier);
        auto* step = console().findChild<QPushButton*>("nextLine");
        QVERIFY(step->isVisible() && step->text().endsWith("(3)"));
        step->click();
        finish();
        QVERIFY(console().transcript().endsWith("Created /a"));
        press(Qt::Key_Return, Qt::ShiftModifier);
        finish();
        QVERIFY(console().transcript().endsWith("Created /b") && step->isVisible());
        step->click();
        finish();
        QVERIFY(console().transcript().endsWith("Created /c") && !step->isVisible());
    }
    void aPasteBeyondTheLimitIsRefusedWhole() {
        QGuiApplication::clipboard()->setText("create /big " + QString(2'000'000, u'x'));
        press(Qt::Key_V, Qt::ControlModifier);
        QVERIFY(console().input()->text().isEmpty() && console().reason().contains("at most"));
    }
    void escapeAlwaysStopsAPaste() {
        QStringList lines;
        for (int i = 0; i < 300; ++i) lines << QStringLiteral("create /n%1").arg(i);
        console().enter(lines.join(u'\n'));
        QVERIFY(QTest::qWaitFor([this] { return console().transcript().contains("Created /n1"); }, tests::kHangMs));
        press(Qt::Key_Escape);
        finish();
        QVERIFY(console().input()->text().endsWith("create /n299") &&
                !console().transcript().contains("Created /n299"));
    }
    void whatTheConsoleLacksOrTakesLiterallyIsNamed() {
        enter("zkCli.sh -timeout 5000");
        expect("ignores zkCli's option -timeout");
        enter("create /a “x”");
        expect("Full-width quotes");
        enter("get -x /a");
        QVERIFY2(console().reason().contains("since 3.8.5"), qPrintable(console().reason()));
    }
    void aFormFromElsewhereGetsItsZkCliLine() {
        enter("getData /a");
        QCOMPARE(console().reason(), "In zkCli, write: get /a");
        enter("create /price = 10");
        QVERIFY(console().reason().endsWith("InvalidACL\nIn zkCli, write: create /price 10"));
        enter("create /a");
        enter("set /a = 20");
        expect("In zkCli, write: set /a 20\nversion No is not valid : /a");
    }
    void aButtonShowsItsZkCliLine() {
        shell().hide("console");
        clickText("Write");
        showView("console");
        QCOMPARE(console().transcript(), "C1> create /a \"value 1\"");
        clickText("Read");
        expect("> get /a\n");
        enter("ls /");
        enter("C1 children /");
        QCOMPARE(console().transcript().count("ls /"), 1);
    }
    void itHasNothingFromWhileItWasClosed() {
        shell().hide("console");
        trigger("lesson.14");
        shell().bench.client.playScript();
        rest();
        showView("console");
        QCOMPARE(console().transcript(), "");
    }
    void selectedOutputIsCopiedInsteadOfAShareCode() {
        enter("ls /");
        auto* output = console().findChild<QPlainTextEdit*>();
        output->setFocus();
        output->selectAll();
        press(Qt::Key_C, Qt::ControlModifier);
        QVERIFY(QGuiApplication::clipboard()->text().contains("[zookeeper]"));
    }
    void theSelectedClientRunsTheCommand() {
        enter("create /a\nzkCli.sh\nget -w /a");
        clickOn(clientCard(1));
        enter("set /a x");
        expect("C1> set /a x");
        expect("C2 prints:\nWATCHER::\nWatchedEvent state:SyncConnected type:NodeDataChanged path:/a");
    }
    void labReadsPrintTheirData() {
        const QString data(300, 'x');
        enter("C1 connect\nC1 create /a \"" + data + "\"\nC1 get /a\nC1 children /\nC1 exists /a\nrun 1s");
        for (const QString& text : QStringList{'\n' + data, "[a, zookeeper]", "dataLength = 300"}) expect(text);
    }
    void undoTakesBackOneWholeCommand() {
        enter("create /a\ncreate /a/b\ndeleteall /a -b 1");
        trigger("undo");
        enter("ls /a");
        expect("C1> ls /a\n[b]");
    }
    void tabCompletesAndLeavesOnlyAnEmptyLine() {
        for (const auto& [typed, completed] :
             {std::pair("ls /z", "ls /zookeeper/"), {"deletea", "deleteall "}, {"get /x", "get /x"}}) {
            console().input()->setText(typed);
            for (int i = 0; i < 4; ++i) press(Qt::Key_Tab);
            QCOMPARE(console().input()->text(), completed);
            QVERIFY(console().input()->hasFocus());
        }
        expect("config   quota");
        console().input()->clear();
        press(Qt::Key_Tab);
        QVERIFY(!console().input()->hasFocus());
    }
    void anInterruptionFreesTheConsole_data() {
        QTest::addColumn<QString>("id");
        for (const char* id : {"undo", "run.back", "run.restart", "run.stop"}) QTest::newRow(id) << id;
    }
    void anInterruptionFreesTheConsole() {
        QFETCH(QString, id);
        startSlowWrite();
        trigger(id.toStdString());
        finish();
        expect(id == "run.stop" ? "C1 has no reply to 'create /slow' yet." : "'create /slow' was interrupted");
        enter("create /next\nls /");
        expect("Created /next");
        QCOMPARE(console().transcript().contains("Created /slow"), id == "run.stop");
    }
    void aCrashEndsTheWait() {
        startSlowWrite();
        shell().bench.client.execute(CrashClient{ClientId{1}});
        finish();
        expect("C1 has crashed.");
        enter("ls /");
        expect("Not connected");
    }
    void theNextLineHurriesTheCommand() {
        startSlowWrite();
        enter("C1 crash");
        expect("Created /slow");
    }
    void aRefusalEndsTheWait() {
        enter("C200 at S1\nls /\ncrash S1");  // no id is left for a new client
        QCOMPARE(server(1).life, ServerLife::Up);
        expect("'ls /' was interrupted");
        QCOMPARE(console().input()->text(), "crash S1");
    }
    void withoutAQuorumTheConnectionIsLost() {
        enter("crash S3 S4 S5\nls /");
        expect("KeeperErrorCode = ConnectionLoss for /");
    }
    void aCutOffClientTimesOut() {
        enter("ls /\ncut C1\nset / x");
        expect("KeeperErrorCode = ConnectionLoss for /");
    }
    void aCommandInThePastStartsABranch() {
        enter("create /a\ncreate /b");
        while (server(1).tree.find("/b")) trigger("run.back");
        enter("create /c");
        expect("Created /c");
    }
    void trafficKeepsPlaying() {
        enter("traffic on");
        shell().bench.client.play();
        enter("create /mine x\nC4 load outstanding 2 bytes 1 total 0\nget -s /mine");
        expect("\nx\ncZxid");
        QVERIFY(progress().playing);
    }
    void aTutorialStartsItsServersOneAfterTheOther() {
        enter("crash all");
        enter(
            "$ bin/zkServer.sh start conf/zoo1.cfg\nZooKeeper JMX enabled by default\n# zk2/bin/zkServer.sh start\n"
            "zkServer.sh status zoo2.cfg\nzkServer.sh start S3\nzkServer.sh start S4\nzkServer.sh status zoo3.cfg\n"
            "echo stat | nc localhost 2184 | grep Mode\necho ruok | nc localhost 2185");
        QCOMPARE(view().leader, ServerId{3});
        for (const char* text : {"STARTED", "It is probably not running.", "Mode: leader", "grep Mode\nMode: follower",
                                 "S5 is not running"})
            expect(text);
    }
    void aLoneLeaderHasSteppedDownByTheNextLine() {
        enter("crash all");
        enter(
            "zkServer.sh start S1\nzkServer.sh start S2\nzkServer.sh start S3\nzkServer.sh stop S1\nzkServer.sh status S3");
        QVERIFY(console().transcript().contains("It is probably not running.") &&
                !console().transcript().contains("Mode:"));
    }
    void aLineWithoutAServerAsks() {
        enter("./zkServer.sh stop\necho ruok | nc localhost 2181");
        QVERIFY(console().reason().startsWith("Which server?"));
        QVERIFY(console().findChild<QPlainTextEdit*>("pastedLines")->isVisible());
        click("answerS2");
        finish();
        QVERIFY(!isRunning(server(2)) && console().transcript().endsWith("imok"));
        const Trace& trace = shell().bench.feed.trace();
        QCOMPARE(resultLabel(resultsOf(trace, 0, {}).back().main(), trace), "S2 stopped");
    }
    void aPromptsPortPicksTheClient() {
        enter(
            "zkCli.sh -server localhost:2181\nzkCli.sh -server localhost:2182\n"
            "[zk: localhost:2181(CONNECTED) 0] create /shelf\n[zk: localhost:2182(CONNECTED) 0] ls /\n"
            "[zk: localhost:2183(CONNECTED) 0] get /shelf");
        for (const char* text : {"C1> create /shelf", "C2> ls /", "C3> get /shelf"}) expect(text);
        QCOMPARE(client(3).server, ServerId{3});
    }
    void terminalsOnOnePortAreToldApart_data() {
        QTest::addColumn<QString>("tutorial");  // A number stands for a prompt with a command.
        QTest::addColumn<QString>("clients");
        const auto row = [](const char* name, const char* tutorial, const char* clients) {
            QTest::newRow(name) << tutorial << clients;
        };
        row("a new terminal has the next prompts", "start 0 start 0 1", "C1 C2 C2");
        row("they take turns", "start 0 1 2 start 0 3 1 4 2", "C1 C1 C1 C2 C1 C2 C1 C2");
        row("commands are left out", "start 0 4 start 7 8 6", "C1 C1 C2 C2 C1");
        row("a gap is no reason to change", "0 1 2 0 1 5", "C1 C1 C1 C2 C2 C2");
        row("the new terminal waits", "start 0 1 start 2 0", "C1 C1 C1 C2");
        row("both start first", "start start 0 0 1", "C2 C1 C1");
        row("only the count starts over", "0 1 0 2 1", "C1 C1 C2 C1 C2");
        row("every prompt has 0", "0 0 start 0 0", "C1 C1 C2 C2");
        row("one has quit", "start 0 1 2 start 0 quit 4", "C1 C1 C1 C2 C1");
    }
    void terminalsOnOnePortAreToldApart() {
        QFETCH(QString, tutorial);
        QFETCH(QString, clients);
        QStringList lines, typists;
        for (const QString& word : tutorial.split(' ')) {
            if (word == "start") lines << "$ bin/zkCli.sh";
            else if (word == "quit") lines << "[zk: localhost:2181(CONNECTED) 1] quit";
            else lines << "[zk: localhost:2181(CONNECTED) " + word + "] ls /";
        }
        enter(lines.join('\n'));
        for (const QString& line : console().transcript().split('\n'))
            if (line.endsWith("> ls /")) typists << line.section('>', 0, 0);
        QCOMPARE(typists.join(' '), clients);
    }
    void redoTakesTheNumbersOfThePrompts() {
        enter(
            "[zk: localhost:2181(CONNECTED) 41] create /n\n[zk: localhost:2181(CONNECTED) 42] delete /n\n"
            "[zk: localhost:2181(CONNECTED) 43] redo 41");
        expect("This repeats: create /n\nCreated /n");
    }
    void terminalsEndWithTheirRun() {
        enter(
            "[zk: localhost:2181(CONNECTED) 0] create /old\n[zk: localhost:2181(CONNECTED) 1] ls /old\n"
            "[zk: localhost:2181(CONNECTED) 0] connect 192.0.2.10:2181");
        click("sandbox.newExperiment");
        enter(
            "[zk: localhost:2181(CONNECTED) 10] create /shop\n[zk: localhost:2181(CONNECTED) 11] ls /shop\n"
            "[zk: localhost:2181(CONNECTED) 0] ls /\n[zk: localhost:2181(CONNECTED) 1] create -e /shop/second");
        const auto typistOf = [this](const QString& command) {
            return console().transcript().section("> " + command + '\n', 0, 0).section('\n', -1);
        };
        QCOMPARE(typistOf("create -e /shop/second"), typistOf("ls /"));
        QCOMPARE_NE(typistOf("create -e /shop/second"), typistOf("create /shop"));
    }
    void clearAndItsKeyEmptyTheConsole() {
        enter("ls /");
        enter("clear");
        QCOMPARE(console().transcript(), QString());
        enter("ls /");
        QTest::keyClick(console().input(), Qt::Key_L, Qt::ControlModifier);
        QCOMPARE(console().transcript(), QString());
    }
    void aPromptThatFitsTwoTerminalsSaysSoAndFollowsTheSelection() {
        enter(
            "zkCli.sh\n[zk: localhost:2181(CONNECTED) 0] create -e /job\n"
            "zkCli.sh\n[zk: localhost:2181(CONNECTED) 0] create -e /job");
        expect("C2> create -e /job\nNode already exists: /job");
        shell().bench.lens.select(Selection::ofClient(ClientId{1}));
        enter("[zk: localhost:2181(CONNECTED) 1] delete /job");
        expect("This prompt could also belong to C2. The command runs as C1.");
    }
    void theHintForReconfigWorks() {
        enter("reconfig -remove 5");
        expect("enter 'addauth digest super:test' first");
        enter(
            "addauth digest super:test\nreconfig -remove 4\nzkServer.sh start zoo6.cfg\n"
            "reconfig -add server.6=localhost:2893:3893;2186");
        expect("Committed new configuration:");
        QVERIFY(!server(4).member && server(6).votes());
    }
    void aClickOnItsTabFocusesThePrompt() {
        showView("event");
        stage().setFocus();
        for (PanelTabs* tabs : m_window->findChildren<PanelTabs*>())
            for (int i = 0; i < tabs->count(); ++i)
                if (tabs->tabText(i) == "Console")
                    QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(i).center());
        rest();
        QCOMPARE(m_window->focusWidget(), console().input());
    }

    void undoAndRedoPrintOneLineEach() {
        enter("create /a x\nget -w /a\nset /a y\ncreate /b z");
        const QString before = console().transcript();
        click("undo");
        click("redo");
        QCOMPARE(console().transcript().mid(before.size()), "\nUndone: C1 create /b \"z\"\nRedone: C1 create /b \"z\"");
        click("sandbox.newExperiment");
        QVERIFY(console().transcript().endsWith("— new run —"));
    }
};

QTEST_MAIN(TestConsoleFlow)
#include "tst_console_flow.moc"
