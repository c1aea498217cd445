// SPDX-License-Identifier: GPL-3.0-or-later
// What a lecturer relies on without thinking of it: nothing jumps, questions come before answers, answers say yes or no.
#include "tests/ui/widgets/shown_window.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/models/inspection.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/calm_menu.h"
#include "ui/widgets/help/legend_dialog.h"
#include "ui/widgets/inspect/console_panel.h"
#include "ui/widgets/playback/narration_strip.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/window/main_window.h"

#include <QDockWidget>
#include <QLabel>
#include <QMenu>
#include <QMenuBar>
#include <QScreen>
#include <QSignalSpy>
#include <QTabBar>
#include <QToolBar>
#include <QtTest>

#include <functional>
#include <memory>

using namespace zab;

class TestWindow : public QObject {
    Q_OBJECT

private slots:
    void init();
    void cleanup() { m_window.reset(); }
    void theStageKeepsItsSizeThroughTheLesson();
    void theToolbarStandsStill();
    void expectationsAnswerYesOrNo();
    void aCommitCarriesNoVote();
    void scenariosOpen();
    void menusFitASmallScreen();
    void aMenuThatOpensUnderThePointerIsCalm();
    void theLegendShowsItsSigns();
    void aTabIsTheTitleOfItsDock();

private:
    bool settled();
    void next(RunActions::Step size);

    Appearance m_look;
    std::unique_ptr<MainWindow> m_window;
};

void TestWindow::init() {
    m_window = shownWindow(m_look);
    QVERIFY(m_window);
    QVERIFY(m_window->documents().openReadyLesson());
    QTRY_VERIFY(m_window->feed().view()->servers.size() == 5);
    QVERIFY(settled());
}

bool TestWindow::settled() {
    QSignalSpy noticed(&m_window->feed(), &TraceFeed::noticed);
    m_window->client().requestDocument();
    const bool answered = QTest::qWaitFor([&] {
        for (const auto& call : noticed)
            if (call[0].value<Notice>().kind == Notice::Kind::Document) return true;
        return false;
    }, 20000);
    QTest::qWait(60);
    return answered;
}

void TestWindow::next(RunActions::Step size) {
    m_window->runActions().setStepSize(size);
    m_window->runActions().stepForward->trigger();
    QVERIFY(settled());
}

void TestWindow::theStageKeepsItsSizeThroughTheLesson() {
    const QSize size = m_window->stage().size();
    const int beats = m_window->feed().progress().beats;
    for (int beat = 1; beat <= beats; ++beat) {
        next(RunActions::Step::Beat);
        if (m_window->feed().progress().beat < beat) next(RunActions::Step::Beat);   // behind a question its command comes alone
        QCOMPARE(m_window->feed().progress().beat, beat);
        if (!m_window->feed().progress().asking) QTRY_COMPARE(m_window->stage().size(), size);   // options take their room from it
    }
}

void TestWindow::theToolbarStandsStill() {
    const auto bars = m_window->findChildren<QToolBar*>();
    QCOMPARE(bars.size(), 2);
    std::vector<QRect> places;
    for (const QToolBar* bar : bars) places.push_back(bar->geometry());
    for (const auto size : {RunActions::Step::Event, RunActions::Step::VoteRound, RunActions::Step::Commit, RunActions::Step::Beat}) {
        m_window->runActions().setStepSize(size);
        QTest::qWait(30);
        for (qsizetype i = 0; i < bars.size(); ++i) QCOMPARE(bars[i]->geometry(), places[static_cast<std::size_t>(i)]);
    }
}

void TestWindow::expectationsAnswerYesOrNo() {
    ConsolePanel& console = m_window->console();
    console.enter(QStringLiteral("expect no leader"));
    QTRY_VERIFY(console.transcript().contains(QStringLiteral("It holds.")));
    QVERIFY(!console.transcript().contains(QStringLiteral("It does not hold")));
    console.enter(QStringLiteral("expect leader S2"));
    QTRY_VERIFY(console.transcript().contains(QStringLiteral("It does not hold: ")));
}

void TestWindow::aCommitCarriesNoVote() {
    for (int i = 0; i < 100 && m_window->feed().progress().beat < 9; ++i) next(RunActions::Step::Beat);
    const Trace& trace = m_window->feed().trace();
    int commits = 0, votes = 0;
    for (EventId id = 0; id < trace.size(); ++id) {
        const Event& e = trace.at(id);
        if (e.kind != EventKind::PacketSent) continue;
        const QString operands = inspect(Selection::ofEvent(id), trace, *m_window->feed().view()).operands;
        if (e.message == MessageType::Commit) {
            ++commits;
            QVERIFY2(operands.contains(QStringLiteral("zxid")) && !operands.contains(QStringLiteral("round")) && !operands.contains(QStringLiteral("state")), qPrintable(operands));
        }
        if (e.message == MessageType::Notification) {
            ++votes;
            QVERIFY2(operands.contains(QStringLiteral("round")) && operands.contains(QStringLiteral("leader")), qPrintable(operands));
        }
    }
    QVERIFY(commits > 3);
    QVERIFY(votes > 10);
}

void TestWindow::scenariosOpen() {
    QVERIFY(m_window->documents().scenarios().size() >= 20);
    for (const Documents::Lesson& scenario : m_window->documents().scenarios()) QVERIFY2(m_window->documents().open(scenario.path), qPrintable(scenario.path));
    QVERIFY(settled());
}

void TestWindow::menusFitASmallScreen() {
    for (const Documents::Lesson& scenario : m_window->documents().scenarios())
        QVERIFY2(scenario.topic < Documents::topics() && scenario.place > 0, qPrintable(scenario.path + QStringLiteral(" needs a line such as \"# Topic: locks 3\"")));
    for (const char* code : {"zh_CN", "en"}) {
        m_look.setLanguage(QString::fromLatin1(code));
        int menus = 0;
        const std::function<void(const QMenu&, int, int)> look = [&](const QMenu& menu, int left, int depth) {
            ++menus;
            const QSize size = menu.sizeHint();
            QVERIFY2(size.height() <= 700, qPrintable(menu.title()));
            QVERIFY2(menu.actions().size() <= 24, qPrintable(menu.title()));
            // Where there is no room beside the parent it covers it. The menus of the bugs do, and are calm.
            if (depth < 2) QVERIFY2(left + size.width() <= 1366, qPrintable(QStringLiteral("%1: %2 wide at %3").arg(menu.title()).arg(size.width()).arg(left)));
            for (const QAction* a : menu.actions())
                if (a->menu()) look(*a->menu(), left + size.width(), depth + 1);
        };
        for (const QAction* a : m_window->menuBar()->actions()) look(*a->menu(), m_window->menuBar()->actionGeometry(const_cast<QAction*>(a)).left(), 0);
        QVERIFY(menus > 15);
    }
}

void TestWindow::aMenuThatOpensUnderThePointerIsCalm() {
    CalmMenu menu;
    const QAction* entry = menu.addAction(QStringLiteral("An entry that is as long as the title of a scenario"));
    QSignalSpy chosen(entry, &QAction::triggered);
    QCursor::setPos(260, 212);
    menu.popup({200, 200});
    QVERIFY(menu.actionAt(menu.mapFromGlobal(QCursor::pos())));
    QTest::mouseClick(&menu, Qt::LeftButton, {}, menu.mapFromGlobal(QPoint(261, 213)));
    QCOMPARE(chosen.size(), 0);
    QVERIFY(menu.isVisible());
    QTest::mouseMove(&menu, menu.mapFromGlobal(QPoint(300, 214)));
    QTest::mouseClick(&menu, Qt::LeftButton, {}, menu.mapFromGlobal(QPoint(300, 214)));
    QCOMPARE(chosen.size(), 1);
}

void TestWindow::aTabIsTheTitleOfItsDock() {
    auto* events = m_window->findChild<QDockWidget*>(QStringLiteral("eventDock"));
    auto* console = m_window->findChild<QDockWidget*>(QStringLiteral("consoleDock"));
    auto* alone = m_window->findChild<QDockWidget*>(QStringLiteral("inspectorDock"));
    QVERIFY(events && console && alone);
    QTRY_VERIFY(events->titleBarWidget() && console->titleBarWidget());   // an empty one: the tab says it already
    QVERIFY(!alone->titleBarWidget());
    QTabBar* tabs = nullptr;
    for (QTabBar* bar : m_window->findChildren<QTabBar*>(Qt::FindDirectChildrenOnly))
        if (bar->isVisible() && bar->count() > 2) tabs = bar;
    QVERIFY(tabs);
    int tab = 0;
    while (tab < tabs->count() && tabs->tabText(tab) != console->windowTitle()) ++tab;
    QVERIFY(tab < tabs->count());
    QTest::mouseDClick(tabs, Qt::LeftButton, {}, tabs->tabRect(tab).center());
    QTRY_VERIFY(console->isFloating() && !console->titleBarWidget());
    console->setFloating(false);
    QTRY_VERIFY(!console->isFloating() && console->titleBarWidget());
}

void TestWindow::theLegendShowsItsSigns() {
    LegendDialog legend(m_look.theme(), m_window.get());
    legend.setAttribute(Qt::WA_DeleteOnClose, false);
    int signs = 0;
    const QSize room = legend.screen()->availableSize();
    QVERIFY2(legend.width() <= room.width() && legend.height() <= room.height(), "it scrolls where the screen is small");
    for (const QLabel* label : legend.findChildren<QLabel*>()) {
        const QImage sign = label->pixmap().toImage();
        if (sign.isNull()) continue;
        ++signs;
        QSet<QRgb> colors;
        for (int y = 0; y < sign.height(); ++y)
            for (int x = 0; x < sign.width(); ++x) colors.insert(sign.pixel(x, y));
        QVERIFY2(colors.size() > 4, "an empty picture");
    }
    QVERIFY(signs >= 43);
}

QTEST_MAIN(TestWindow)
#include "tst_window.moc"
