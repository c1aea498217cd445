// SPDX-License-Identifier: GPL-3.0-or-later
// What a lecturer does, through the real window: an election by steps, a crash and a recovery by clicks, back and forth.
#include "tests/ui/widgets/window_fixture.h"
#include "ui/words/text/event_text.h"
#include "ui/widgets/inspect/console_panel.h"
#include "ui/widgets/inspect/event_panel.h"
#include "ui/widgets/inspect/tree_panel.h"

#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QSignalSpy>

using namespace zab;

class TestFlows : public WindowFixture {
    Q_OBJECT

private slots:
    void initTestCase();
    void init();
    void cleanup();
    void opensPausedOnTheReadyLesson();
    void electionBySteps();
    void crashAndRecoverByClicks();
    void backAndForthGivesTheSamePicture();
    void badFilesAreOneSentence();
    void consoleAnswers();
    void onlyATransactionDeletesAZnode();
    void everyKeyOfALecturerWorks();
    void staysResponsiveUnderLoad();
    void whatTakesLongCanBeStopped();
    void languageAndThemeSwitchAtRunTime();

private:
    const ServerView& server(int id) const { return view().servers[static_cast<std::size_t>(id - 1)]; }
    /// Unlike press(), it does not wait for the run to rest.
    void key(Qt::Key key) { QTest::keyClick(&stage(), key); }
    void clickOn(const HitTarget& target);
    QImage picture();
    QWidget* messageBox() const;
};

void TestFlows::initTestCase() { m_look.setMode(Appearance::Mode::Light); }

void TestFlows::init() {
    makeWindow();
    QVERIFY(shell().documents.openReadyLesson());
    rest();
    QCOMPARE(view().servers.size(), std::size_t{5});
}

void TestFlows::cleanup() { dropWindow(); }

void TestFlows::clickOn(const HitTarget& target) {
    const ShapeGroup* group = stage().scene().find(target);
    QVERIFY(group);
    QTest::mouseClick(&stage(), Qt::LeftButton, {}, QPointF(group->bounds.center().x(), group->bounds.top() + 14).toPoint());
}

QImage TestFlows::picture() {
    stage().settle();
    return stage().grab().toImage();
}

/// nullptr if no message is visible.
QWidget* TestFlows::messageBox() const {
    for (QWidget* box : m_window->findChildren<QWidget*>(QStringLiteral("message")))
        if (box->isVisible()) return box;
    return nullptr;
}

void TestFlows::onlyATransactionDeletesAZnode() {
    const ZnodeTreeModel& tree = part<TreePanel>().model();
    shell().documents.open(std::get<Script>(parseScript("servers 3\nstart all\nrun until quiet\nC1 connect\nC1 create /a\nrun 1s\nsay \"there\"\n", "a.lab")));
    shell().show("znodes");
    m_window->client().nextBeat();
    QTRY_VERIFY(tree.indexOf("/a").isValid());
    m_window->client().seek(1);
    QTRY_VERIFY(!tree.indexOf("/a").isValid());
    m_window->client().nextBeat();
    QTRY_VERIFY(tree.indexOf("/a").isValid());
    m_window->client().execute(CrashServer{ServerId{1}});
    QTRY_VERIFY(!tree.indexOf("/a").isValid());
}

void TestFlows::opensPausedOnTheReadyLesson() {
    QCOMPARE(m_window->feed().trace().size(), EventId{0});
    QVERIFY(!progress().playing);
    QVERIFY(progress().beats > 5);
    QVERIFY(m_window->windowTitle().contains(QStringLiteral("ZabLab")));
}

void TestFlows::electionBySteps() {
    run().setStepSize(RunActions::Step::VoteRound);
    int looking = 0;
    for (int i = 0; i < 200 && !view().leader; ++i) {
        press(Qt::Key_Right);
        for (int s = 1; s <= 5; ++s) looking += server(s).state == ServerState::Looking && server(s).life == ServerLife::Up ? 1 : 0;
        if (i == 30) run().setStepSize(RunActions::Step::Phase);
    }
    QVERIFY(looking > 5);   // the election was seen, not skipped
    QCOMPARE(view().leader, ServerId{5});
    QVERIFY(!caption().isEmpty());
    shell().show("event");
    QTRY_VERIFY(part<EventPanel>().model().rowCount() > 50);
}

void TestFlows::crashAndRecoverByClicks() {
    playAtFullSpeed();
    run().setStepSize(RunActions::Step::Beat);
    for (int i = 0; i < 40 && view().phase != Phase::Broadcast; ++i) {
        press(Qt::Key_Right);
    }
    const ServerId old = view().leader;
    QVERIFY(old);
    HitTarget leader;
    leader.kind = HitKind::Server;
    leader.server = old;
    clickOn(leader);
    rest();
    QCOMPARE(m_window->lens().selection(), Selection::ofServer(old));
    QTRY_COMPARE(details().inspection().badge, actorText(old, MyIds()));
    clickPower(old.value);
    QCOMPARE(server(old.value).life, ServerLife::Down);
    for (int i = 0; i < 3000 && (!view().leader || view().leader == old); ++i) {
        m_window->client().stepForward(StepSize::Phase);
        rest();
        QVERIFY(i < 100);
    }
    clickPower(old.value);
    QCOMPARE(server(old.value).life, ServerLife::Up);
    for (int i = 0; i < 100 && server(old.value).phase != Phase::Broadcast; ++i) {
        m_window->client().stepForward(StepSize::Phase);
        rest();
    }
    QCOMPARE(server(old.value).state, ServerState::Following);
    for (const PropertyView& p : view().properties) QCOMPARE(p.violated, kNoEvent);
}

void TestFlows::backAndForthGivesTheSamePicture() {
    run().setStepSize(RunActions::Step::Packet);
    std::vector<QImage> pictures;
    for (int i = 0; i < 12; ++i) {
        press(Qt::Key_Right);
        pictures.push_back(picture());
    }
    QVERIFY(pictures.front() != pictures.back());
    const std::uint64_t digest = m_window->feed().trace().size();
    for (int i = 10; i >= 4; --i) {
        press(Qt::Key_Left);
        QVERIFY2(picture() == pictures[static_cast<std::size_t>(i)], qPrintable(QStringLiteral("back to %1").arg(i)));
    }
    for (int i = 5; i < 12; ++i) {
        press(Qt::Key_PageDown);
        QVERIFY2(picture() == pictures[static_cast<std::size_t>(i)], qPrintable(QStringLiteral("forth to %1").arg(i)));
    }
    QCOMPARE(static_cast<std::uint64_t>(m_window->feed().trace().size()), digest);
}

void TestFlows::badFilesAreOneSentence() {
    QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("bad.lab"));
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("servers 3\nstart S9\n");
    file.close();
    QSignalSpy failed(&shell().documents, &Documents::failed);
    QVERIFY(!shell().documents.open(path));
    QCOMPARE(failed.size(), 1);
    QVERIFY(failed[0][0].toString().contains(QStringLiteral("bad.lab, line 2, column 7: ")));
    QVERIFY(messageBox());
    QCOMPARE(messageBox()->findChild<QLabel*>()->text(), failed[0][0].toString());
    QVERIFY(!shell().documents.open(folder.filePath(QStringLiteral("none.lab"))));
    QCOMPARE(failed.size(), 2);
    rest();
    QCOMPARE(view().servers.size(), std::size_t{5});   // what was open stays open
    QVERIFY(shell().documents.openReadyLesson());
    QVERIFY(!messageBox());
}

void TestFlows::consoleAnswers() {
    playAtFullSpeed();
    shell().show("console");
    ConsolePanel& console = part<ConsolePanel>();
    for (int i = 0; i < 30; ++i) console.enter(QStringLiteral("help"));
    console.enter(QStringLiteral("crash S77"));
    QVERIFY2(!console.transcript().contains(QStringLiteral("column")), "it stands once");
    const QScrollBar* scrolled = console.findChild<QPlainTextEdit*>()->verticalScrollBar();
    rest();
    QCOMPARE(scrolled->value(), scrolled->maximum());   // the reason covers no line
    QCOMPARE(console.input()->text(), QStringLiteral("crash S77"));   // it stays, and the reason stands below
    QVERIFY(console.reason().contains(QStringLiteral("S77")));
    console.enter(QStringLiteral("crash S2"));
    rest();
    QVERIFY2(console.transcript().contains(QStringLiteral("column 7: ")), "what is mended goes up into the log");
    QTRY_COMPARE(console.input()->text(), QStringLiteral("crash S2"));
    QVERIFY(console.reason().contains(QStringLiteral("S2 is not running")));
    console.enter(QStringLiteral("　ＳＡＹ　“a；”\nbogus\nsay \"b\""));   // pasted: the first is done, the others stay
    QCOMPARE(console.input()->text(), QStringLiteral("bogus\nsay \"b\""));
    console.enter(QStringLiteral("start all"));
    console.enter(QStringLiteral("run until leader"));
    QTRY_VERIFY(!progress().playing && view().leader == ServerId{5});
    QTest::keyClick(console.input(), Qt::Key_Up);
    QCOMPARE(console.input()->text(), QStringLiteral("run until leader"));
    QTest::keyClick(console.input(), Qt::Key_Up);
    QCOMPARE(console.input()->text(), QStringLiteral("start all"));
    QTest::keyClick(console.input(), Qt::Key_Down);
    QTest::keyClick(console.input(), Qt::Key_Down);
    QVERIFY(console.input()->text().isEmpty());
}

void TestFlows::everyKeyOfALecturerWorks() {
    key(Qt::Key_Space);
    QTRY_VERIFY(progress().asks);
    key(Qt::Key_Space);
    QTRY_VERIFY(progress().playing);
    key(Qt::Key_Space);
    QTRY_VERIFY(!progress().playing);
    const double speed = run().pacing().rate;
    key(Qt::Key_Plus);
    QVERIFY(run().pacing().rate > speed);
    key(Qt::Key_Minus);
    QCOMPARE(run().pacing().rate, speed);
    press(Qt::Key_PageDown);
    QVERIFY(m_window->feed().trace().size() > 0);
    key(Qt::Key_Home);
    QTRY_COMPARE(m_window->feed().trace().size(), EventId{0});
    key(Qt::Key_F5);
    QVERIFY(m_look.projector());
    QVERIFY(!button("panels"));
    QVERIFY(part<CaptionBar>().isVisible());
    QTest::keyClick(m_window.get(), Qt::Key_Escape);
    QVERIFY(!m_look.projector());
    QVERIFY(button("panels"));
}

void TestFlows::staysResponsiveUnderLoad() {
    QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("load.lab"));
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("servers 9\nstart all\nrun until leader\nrun until quiet\nC1 connect S1\nC2 connect S2\nrun until quiet\n"
               "C1 create /l1\nC2 create /l2\nrun until quiet\nC1 load outstanding 32\nC2 load outstanding 32\nrun 600s\n");
    file.close();
    QVERIFY(shell().documents.open(path));
    playAtFullSpeed();
    key(Qt::Key_Space);
    QTRY_VERIFY(m_window->feed().trace().size() > 100000);
    // The window is shown the run again and again, and hears a key, long before the run is over.
    for (int picture = 0; picture < 10; ++picture) {
        const SimTime shown = view().now;
        QTRY_VERIFY(view().now > shown);
    }
    QVERIFY(progress().playing);
    key(Qt::Key_Space);
    QTRY_VERIFY(!progress().playing);
    QVERIFY(view().now < sec(300));
}

/// Nine busy servers in which no phase changes: a step of that size would run for seconds. Then a goal that never comes.
void TestFlows::whatTakesLongCanBeStopped() {
    QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("long.lab"));
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("servers 9\nstart all\nrun until leader\nrun until quiet\nC1 connect S1\nrun until quiet\nC1 create /l1\nrun until quiet\n"
               "C1 load outstanding 64\n");
    file.close();
    QVERIFY(shell().documents.open(path));
    m_window->client().nextBeat();
    rest();
    const auto saysBusy = [this] { return !message("busy").isEmpty() && messageBox(); };
    QVERIFY(!saysBusy() && !action("run.stop").isEnabled());

    const SimTime began = view().now;
    for (int i = 0; i < 3; ++i) m_window->client().stepForward(StepSize::Phase);
    QTRY_VERIFY(saysBusy());
    const SimTime seen = view().now;
    QTRY_VERIFY(view().now > seen);   // it is shown how far it is
    key(Qt::Key_Escape);
    QTRY_VERIFY(!m_window->feed().waits());             // all three of them
    QVERIFY(!saysBusy());
    QVERIFY(view().now < began + sec(30));

    const auto line = std::get<Statement>(parseLine("run until S9 OBSERVING", m_window->client().scenario()));
    m_window->client().runStatement(line);
    QTRY_VERIFY(progress().playing && saysBusy());
    clickText(QStringLiteral("Stop"));
    QVERIFY(!progress().playing);
    QVERIFY(progress().goal.empty());
    QTRY_VERIFY(!saysBusy());
}

void TestFlows::languageAndThemeSwitchAtRunTime() {
    const QString english = action("run.next").text();
    const QColor light = m_window->palette().color(QPalette::Window);
    m_look.setMode(Appearance::Mode::Dark);
    QVERIFY(m_window->palette().color(QPalette::Window) != light);
    m_look.setMode(Appearance::Mode::Light);
    m_look.setLanguage(QStringLiteral("zh_CN"));
    QTRY_VERIFY(action("run.next").text() != english);
    m_look.setLanguage(QStringLiteral("en"));
    QTRY_COMPARE(action("run.next").text(), english);
}

QTEST_MAIN(TestFlows)
#include "tst_flows.moc"
