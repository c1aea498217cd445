// SPDX-License-Identifier: GPL-3.0-or-later
// Two futures through the real window: a crash in the past beside the lesson, and a run without a rule beside the run with it.
#include "tests/ui/widgets/shown_window.h"
#include "ui/widgets/branches/twin_actions.h"
#include "ui/widgets/branches/twin_axis.h"
#include "ui/widgets/branches/twin_panel.h"
#include "ui/widgets/help/search_dialog.h"
#include "ui/widgets/playback/announcer.h"
#include "ui/widgets/playback/narration_strip.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/stage/stage_frame.h"
#include "ui/widgets/stage/twin_stages.h"

#include <QDockWidget>
#include <QLabel>
#include <QMenu>
#include <QMessageBox>
#include <QTemporaryDir>
#include <QToolTip>
#include <QTreeWidget>

using namespace zab;

class TestFuturesFlow : public QObject {
    Q_OBJECT

private slots:
    void init() {
        m_window = shownWindow(m_look);
        QVERIFY(m_window && QTest::qWaitForWindowActive(m_window.get()) && m_window->documents().openReadyLesson());
        m_window->client().playScript();
        rest();
        m_window->client().seekToEvent(feed().trace().lastMoment(EventKind::Ask, feed().trace().lastMoment(EventKind::ServerCrashed, feed().trace().size())->id)->id);
        rest();  // at the question before the lesson crashes its leader S5
    }
    void cleanup() {
        m_window->setProjector(false);
        m_window.reset();
    }

    void crashInThePastCompareAndGoBack() {
        const std::uint64_t lesson = feed().trace().digest();
        compareAfter(CrashServer{ServerId{2}});
        QVERIFY(at(kA).isVisible() && at(kB).isVisible() && &at(kB).stage() == &m_window->stage());
        QCOMPARE(at(kA).stage().size(), at(kB).stage().size());
        for (int i = 0; i < 3; ++i) press(Qt::Key_Right);
        QCOMPARE(view(kA).now, view(kB).now);
        QCOMPARE(down(kA), "5");
        QCOMPARE(down(kB), "2");
        QVERIFY(at(kA).sentence() != at(kB).sentence());
        QVERIFY2(differs().startsWith("Differs now: leader"), qPrintable(differs()));
        const SimTime before = view(kA).now;
        for (int i = 0; i < 3; ++i) press(Qt::Key_Right, Qt::ShiftModifier);
        QVERIFY(view(kA).now > before);
        press(Qt::Key_D, Qt::ShiftModifier);
        auto* list = part<TwinPanel>().findChild<QTreeWidget*>();
        QVERIFY(list && list->topLevelItemCount() > 4);
        list->window()->close();
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        press(Qt::Key_L);
        QCOMPARE(feed().trace().digest(), lesson);
        QVERIFY(!part<TwinStages>().beside().isVisible() && !part<TwinPanel>().isVisible());
    }

    void theAxisCountsCrashesThatAreCloseTogether() {
        compareAfter(CrashServer{ServerId{2}});
        m_window->client().execute(CrashServer{ServerId{3}});
        rest();
        TwinAxis& axis = part<TwinAxis>();
        bool told = false;
        for (int x = 0; x < axis.width() && !told; x += 8) {
            QHelpEvent pointing(QEvent::ToolTip, {x, axis.height() - 6}, {});
            QCoreApplication::sendEvent(&axis, &pointing);
            told = QToolTip::text().contains("S2") && QToolTip::text().contains("S3");
        }
        QToolTip::hideText();
        QVERIFY(told);
    }

    void theSearchChoosesBOnTheProjector() {
        QVERIFY(m_window->documents().open(":/scenarios/fourth-server-compared.lab"));
        m_window->setProjector(true);
        rest();
        press(Qt::Key_F, Qt::ControlModifier);
        auto* input = part<SearchDialog>().findChild<QLineEdit*>();
        input->setText("choose five servers");
        QTest::keyClick(input, Qt::Key_Return);
        rest();
        QCOMPARE(view(kB).servers.size(), 5U);
    }

    void thePanelsComeBackAsThereIsRoomForThem() {
        m_window->resize(1366, 768);
        compareAfter(CrashServer{ServerId{2}});
        m_look.setTextPercent(200);
        press(Qt::Key_D);
        QTest::qWait(50);
        const QSize size = m_window->size();
        m_look.setTextPercent(100);
        QCOMPARE(size, QSize(1366, 768));
    }

    void quittingLosesNoKeptFuture() {
        compareAfter(CrashServer{ServerId{2}});
        m_window->client().ask(KeepBranch{feed().progress().branch.id, "Class 3", "look at S2"});
        rest();
        QVERIFY(!m_window->close());
        part<QMessageBox>().reject();
        const QTemporaryDir folder;
        QFile file(folder.filePath("mine.lab"));
        m_window->documents().save(file.fileName());
        QTRY_VERIFY(!m_window->documents().isModified());
        QVERIFY(file.open(QIODevice::ReadOnly) && file.readAll().contains("look at S2"));
        QVERIFY(m_window->documents().open(file.fileName()));
        rest();
        QCOMPARE(feed().progress().branch.name, "Class 3");
    }

    void aKeptFutureOpensAgain() {
        compareAfter(CrashServer{ServerId{2}});
        press(Qt::Key_Right);
        press(Qt::Key_K);
        const std::uint64_t own = feed().trace().digest();
        press(Qt::Key_A, Qt::ShiftModifier);
        QVERIFY(!feed().progress().comparison && feed().progress().branch.id == BranchInfo::kLesson);
        press(Qt::Key_2, Qt::ControlModifier);
        press(Qt::Key_L, Qt::ShiftModifier);
        QVERIFY(feed().progress().branch.kept);
        QCOMPARE(feed().trace().digest(), own);
    }

    void aFaultReachesTheFutureThatWasClicked() {
        compareAfter(CrashServer{ServerId{2}});
        press(Qt::Key_Right);
        press(Qt::Key_X);
        QCOMPARE(&at(kA).stage(), &m_window->stage());
        QVERIFY(part<Announcer>().accessibleName().contains("You act in A."));
        HitTarget third;
        third.kind = HitKind::Server;
        third.server = ServerId{3};
        QTest::mouseClick(&at(kB).stage(), Qt::LeftButton, {}, at(kB).stage().scene().find(third)->bounds.topLeft().toPoint() + QPoint(20, 10));
        QTRY_VERIFY(m_window->lens().selection() == Selection::ofServer(third.server));
        QTest::qWait(50);  // the lens tells once a frame
        press(Qt::Key_K, Qt::ControlModifier);
        QCOMPARE(down(kA), "5");
        QCOMPARE(down(kB), "23");
    }

    void theCursorMovesBoth() {
        compareAfter(CrashServer{ServerId{2}});
        auto& axis = part<TwinAxis>();
        QTest::mousePress(&axis, Qt::LeftButton, {}, {axis.width() - 1, 4});
        rest();
        QStringList bands;
        for (const ShapeGroup& band : axis.scene()) bands << band.tip;
        QCOMPARE(bands.filter("A: S4 leads epoch 2").size(), 1);
        QCOMPARE(bands.filter("B: ELECTION").size(), 1);
        const QPoint inTheElection(qRound(axis.scale().xOf(msec(100))), 4);
        QTest::mouseMove(&axis, inTheElection);
        QTest::mouseRelease(&axis, Qt::LeftButton, {}, inTheElection);
        rest();
        QCOMPARE(view(kA).now, view(kB).now);
        QVERIFY(view(kA).now > msec(90) && view(kA).now < msec(110));
        QVERIFY2(differs().startsWith("Both futures are equal here. They part at 0.2"), qPrintable(differs()));
    }

    void aCutIsNoticedLaterThanACrash() {
        compareAfter(Partition{{{ServerId{5}}, {ServerId{1}, ServerId{2}, ServerId{3}, ServerId{4}}}});
        part<TwinActions>().alignments->actions().at(static_cast<int>(Alignment::Moment))->trigger();
        press(Qt::Key_Right);
        QVERIFY2(m_window->narration().sentence().startsWith("Both have a leader: B is later by"), qPrintable(m_window->narration().sentence()));
        QVERIFY(view(kB).now > view(kA).now + sec(5));
    }

    void thePanelsMakeRoomAndComeBack() {
        const QDockWidget* inspector = m_window->findChild<QDockWidget*>("inspectorDock");
        const int width = m_window->stage().width();
        compareAfter(CrashServer{ServerId{2}});
        press(Qt::Key_D);
        QTRY_COMPARE(m_window->stage().width(), width);
        press(Qt::Key_D);
        QVERIFY(!inspector->isVisible());
        QCOMPARE(m_window->size(), QSize(1366, 768));
        m_window->showPanel("console");
        press(Qt::Key_PageDown);
        QVERIFY(m_window->findChild<QDockWidget*>("consoleDock")->isVisible());
        m_window->setProjector(true);
        QTRY_VERIFY(part<TwinAxis>().fontInfo().pixelSize() * 40 >= m_window->height());
        part<TwinActions>().only[kB]->trigger();
        rest();
        QVERIFY(!inspector->isVisible());
        m_window->setProjector(false);
        QVERIFY(inspector->isVisible());
    }

    void anExhibitPartsFromTheRunWithItsRule() {
        QVERIFY(m_window->documents().open(":/exhibits/rule-fsync-before-ack.lab"));
        Variation withTheRule;
        withTheRule.kind = Variation::Kind::AllRules;
        m_window->client().ask(Vary{withTheRule});
        rest();
        press(Qt::Key_Home);
        QVERIFY2(differs().contains("They part at"), qPrintable(differs()));
        press(Qt::Key_Left, Qt::ShiftModifier);
        QVERIFY2(differs().contains("1.1"), qPrintable(differs()));  // acknowledged in A, still being written in B
        press(Qt::Key_G, Qt::ControlModifier);
        QVERIFY(feed().trace().lastMoment(EventKind::Violation, feed().trace().size()));
        QVERIFY(!feed().beside().trace().lastMoment(EventKind::Violation, feed().beside().trace().size()));
        for (int i = 0; i < 30; ++i) press(Qt::Key_Right);  // B commits it, too
        QVERIFY2(differs().contains("A: was committed"), qPrintable(differs()));
    }

    void theSameThingIsToldInTheSameWords() {
        QVERIFY(m_window->documents().open(":/scenarios/observers-compared.lab"));
        toTheText("ask \"Next C1 writes");
        while (!at(kA).sentence().contains("has committed write") && view(kA).now < msec(2015)) press(Qt::Key_Right);
        QVERIFY(at(kA).sentence().contains("has committed write"));
        QCOMPARE(at(kB).sentence(), at(kA).sentence());
        toTheText("say \"After another write");
        QVERIFY2(differs().indexOf("answer") > 0 && !differs().left(differs().indexOf("answer")).contains("does not exist"), qPrintable(differs()));
    }

    void theTextsOfAPairAreNotShownBesideAThird() {
        QVERIFY(m_window->documents().open(":/scenarios/fourth-server-compared.lab"));
        toTheText("ask ");
        const QString question = at(kA).sentence();
        press(Qt::Key_N);
        QCOMPARE(view(kB).servers.size(), 5U);
        QVERIFY(!at(kA).sentence().contains("two of four") && !feed().progress().asks);
        press(Qt::Key_L);
        QCOMPARE(view(kB).servers.size(), 4U);
        QCOMPARE(at(kA).sentence(), question);
    }

    void theAxisGivesNoAnswerAway() {
        QVERIFY(m_window->documents().open(":/scenarios/fourth-server-compared.lab"));
        toTheText("ask ");
        const std::int64_t asked = view(kA).step;
        QTRY_VERIFY(at(kA).width() > 600);
        m_window->client().playScript();
        m_window->client().seek(asked);
        rest();
        QTest::keyClick(&part<TwinAxis>(), Qt::Key_Down);  // to the next change that it shows
        rest();
        QCOMPARE(view(kA).step, asked);
    }

private:
    void toTheText(const std::string& beginning) {
        rest();
        int place = 0;
        for (const Statement& statement : m_window->client().script().statements) {
            place += textOf(statement) ? 1 : 0;
            if (statement.source.starts_with(beginning)) break;
        }
        for (int texts = place - feed().progress().beat; texts > 0; --texts) m_window->client().nextBeat();
        rest();
    }

    static constexpr std::size_t kA = 0, kB = 1;

    template <class T>
    T& part() const { return *m_window->findChild<T*>(); }
    TraceFeed& feed() const { return m_window->feed(); }
    /// By where it is on the screen.
    StageFrame& at(std::size_t side) const {
        const auto& both = part<TwinStages>();
        return (both.shown().x() < both.beside().x()) == (side == kA) ? both.shown() : both.beside();
    }
    const ClusterView& view(std::size_t side) const { return *at(side).stage().view(); }
    QString down(std::size_t side) const {
        QString ids;
        for (const ServerView& server : view(side).servers)
            if (server.life == ServerLife::Down) ids += QString::number(server.id.value);
        return ids;
    }
    QString differs() const { return m_window->findChild<QLabel*>("differsNow")->text(); }
    void rest() { QTRY_VERIFY_WITH_TIMEOUT(!feed().waits(), 30000); }
    void press(Qt::Key key, Qt::KeyboardModifiers with = {}) {
        QTest::keyClick(&m_window->stage(), key, with);
        rest();
    }
    void compareAfter(const Command& fault) {
        m_window->client().execute(fault);
        rest();
        press(Qt::Key_D);
        QTRY_VERIFY(at(kA).width() > 600 && at(kA).stage().size() == at(kB).stage().size());
    }

    Appearance m_look;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(TestFuturesFlow)
#include "tst_futures_flow.moc"
