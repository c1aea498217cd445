// SPDX-License-Identifier: GPL-3.0-or-later
// Two branches through the real window: a crash in the past beside the lesson, and a run without a rule beside the run
// with it.
#include "tests/ui/widgets/window_fixture.h"
#include "ui/widgets/branches/comparison_axis.h"
#include "ui/widgets/branches/comparison_panel.h"
#include "ui/widgets/help/search_dialog.h"
#include "ui/widgets/inspect/console_panel.h"
#include "ui/widgets/playback/announcer.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/stage/stage_frame.h"

#include <QLabel>
#include <QMessageBox>
#include <QTemporaryDir>
#include <QToolTip>
#include <QTreeWidget>

using namespace zab;

class TestBranchesFlow : public WindowFixture {
    Q_OBJECT

private slots:
    void init() {
        makeWindow();
        QVERIFY(m_window->documents().openReadyLesson());
        m_window->client().playScript();
        rest();
        m_window->client().seekToEvent(
            feed()
                .trace()
                .lastMoment(EventKind::Ask,
                            feed().trace().lastMoment(EventKind::ServerCrashed, feed().trace().size())->id)
                ->id);
        rest();  // at the question before the lesson crashes its leader S5
    }
    void cleanup() { dropWindow(); }

    void crashInThePastCompareAndGoBack() {
        const std::uint64_t lesson = feed().trace().digest();
        compareAfter(CrashServer{ServerId{2}});
        QVERIFY(at(kA).isVisible() && at(kB).isVisible() && &at(kB).stage() == &stage());
        QCOMPARE(at(kA).stage().size(), at(kB).stage().size());
        for (int i = 0; i < 3; ++i) press(Qt::Key_Right);
        QCOMPARE(view(kA).now, view(kB).now);
        QCOMPARE(down(kA), "5");
        QCOMPARE(down(kB), "2");
        QVERIFY(at(kA).sentence() != at(kB).sentence());
        QVERIFY2(differs().startsWith("Current differences: leader"), qPrintable(differs()));
        QVERIFY2(caption().startsWith("Writes have ") && caption().endsWith(" in A, but they are going through in B."),
                 qPrintable(caption()));
        const SimTime before = view(kA).now;
        for (int i = 0; i < 3; ++i) press(Qt::Key_Right, Qt::ShiftModifier);
        QVERIFY(view(kA).now > before);
        shell().show("differences");
        press(Qt::Key_D, Qt::ShiftModifier);
        QTRY_VERIFY(qobject_cast<QDialog*>(QApplication::activeWindow()));
        auto* list = QApplication::activeWindow()->findChild<QTreeWidget*>();
        QVERIFY(list && list->topLevelItemCount() > 4);
        list->window()->close();
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        press(Qt::Key_L);
        QCOMPARE(feed().trace().digest(), lesson);
        QVERIFY(!part<TwinStages>().beside().isVisible() && !part<ComparisonPanel>().isVisible());
    }

    void bothSidesKeepTheViewOfTheLesson() {
        QCOMPARE(progress().view, ViewKind::Writes);
        compareAfter(CrashServer{ServerId{2}});
        QVERIFY(progress().choosesView);
        QCOMPARE(progress().view, feed().beside().progress().view);
        for (const std::size_t side : {kA, kB}) QVERIFY(at(side).stage().kinds() == std::vector{ViewKind::Writes});
    }

    void theAxisCountsCrashesThatAreCloseTogether() {
        compareAfter(CrashServer{ServerId{2}});
        m_window->client().execute(CrashServer{ServerId{3}});
        rest();
        ComparisonAxis& axis = shownAxis();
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
        trigger("present");
        press(Qt::Key_F, Qt::ControlModifier);
        auto* input = part<SearchDialog>().findChild<QLineEdit*>();
        input->setText("compare with five servers");
        QTest::keyClick(input, Qt::Key_Return);
        rest();
        QCOMPARE(view(kB).servers.size(), 5U);
    }

    void largeTextDoesNotGrowTheWindow() {
        compareAfter(CrashServer{ServerId{2}});
        m_look.setTextPercent(200);
        rest();
        QCOMPARE(m_window->size(), QSize(1366, 768));
        press(Qt::Key_D);
        QCOMPARE(m_window->size(), QSize(1366, 768));
    }

    void quittingLosesNoKeptBranch() {
        compareAfter(CrashServer{ServerId{2}});
        m_window->client().ask(KeepBranch{progress().branch.id, "Class 3", "look at S2"});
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
        QCOMPARE(progress().branch.name, "Class 3");
    }

    void aKeptBranchOpensAgain() {
        compareAfter(CrashServer{ServerId{2}});
        press(Qt::Key_Right);
        press(Qt::Key_K);
        const std::uint64_t own = feed().trace().digest();
        press(Qt::Key_A, Qt::ShiftModifier);
        QVERIFY(!progress().comparison && progress().branch.id == BranchInfo::kLesson);
        press(Qt::Key_2, Qt::ControlModifier);
        press(Qt::Key_L, Qt::ShiftModifier);
        QVERIFY(progress().branch.kept);
        QCOMPARE(feed().trace().digest(), own);
    }

    void aFaultReachesTheBranchThatWasClicked() {
        compareAfter(CrashServer{ServerId{2}});
        press(Qt::Key_Right);
        press(Qt::Key_X);
        QCOMPARE(&at(kA).stage(), &stage());
        QVERIFY(part<Announcer>().accessibleName().contains("Your actions apply to A."));
        clickServer(kB, ServerId{3});
        press(Qt::Key_K, Qt::ControlModifier);
        QCOMPARE(down(kA), "5");
        QCOMPARE(down(kB), "23");
    }

    void theCursorMovesBoth() {
        compareAfter(CrashServer{ServerId{2}});
        ComparisonAxis& axis = shownAxis();
        QTest::mousePress(&axis, Qt::LeftButton, {}, {axis.width() - 1, 4});
        rest();
        QStringList bands;
        for (const ShapeGroup& band : axis.scene()) bands << band.tip;
        QCOMPARE(bands.filter("A: S4 is the leader in epoch 2").size(), 1);
        QCOMPARE(bands.filter("B: ELECTION").size(), 1);
        const QPoint inTheElection(qRound(axis.scale().xOf(msec(100))), 4);
        QTest::mouseMove(&axis, inTheElection);
        QTest::mouseRelease(&axis, Qt::LeftButton, {}, inTheElection);
        rest();
        QCOMPARE(view(kA).now, view(kB).now);
        QVERIFY(view(kA).now > msec(90) && view(kA).now < msec(110));
        QVERIFY2(differs().startsWith("The two branches are identical at this point. They will diverge at 0.2"),
                 qPrintable(differs()));
    }

    void aCutIsNoticedLaterThanACrash() {
        compareAfter(Partition{{{ServerId{5}}, {ServerId{1}, ServerId{2}, ServerId{3}, ServerId{4}}}});
        trigger("compare.byMoment");
        press(Qt::Key_Right);
        QVERIFY2(caption().startsWith("Both branches have a leader: B got there ") && caption().endsWith(" later."),
                 qPrintable(caption()));
        QVERIFY(view(kB).now > view(kA).now + sec(5));
    }

    void theViewGetsItsRoomBackAndDrawersStay() {
        const int width = stage().width();
        compareAfter(CrashServer{ServerId{2}});
        press(Qt::Key_D);
        QTRY_COMPARE(stage().width(), width);
        press(Qt::Key_D);
        QCOMPARE(m_window->size(), QSize(1366, 768));
        shell().show("console");
        press(Qt::Key_PageDown);
        QVERIFY(part<ConsolePanel>().isVisible());
        trigger("present");
        m_window->resize(1366, 768);  // the screen of the tests is square, and no projector is
        QTRY_VERIFY(shownAxis().fontInfo().pixelSize() * 40 >= m_window->height());
        trigger("compare.onlyB");
        QVERIFY(!progress().comparison && progress().branch.id != BranchInfo::kLesson);
        QVERIFY(!part<ComparisonPanel>().isVisible());
    }

    void detailsExplainTheBranchThatWasClicked() {
        compareAfter(CrashServer{ServerId{2}});
        for (int i = 0; i < 3; ++i) press(Qt::Key_Right);
        QVERIFY(down(kA) == "5" && down(kB) == "2");
        trigger("details");
        QVERIFY(details().isVisible() && at(kA).isVisible() && at(kB).isVisible());
        const auto reasonOfS5 = [this](std::size_t side) {
            clickServer(side, ServerId{5});
            return details().answers().reasonText();
        };
        const QString inB = reasonOfS5(kB);
        QCOMPARE(details().inspection().badge, "S5");
        QVERIFY2(inB.startsWith("Why is S5 the leader?"), qPrintable(inB));
        const QString inA = reasonOfS5(kA);
        QCOMPARE(details().inspection().badge, "S5");
        QVERIFY2(inA.startsWith("Why is S5 down? S5 has crashed."), qPrintable(inA));
        QCOMPARE(reasonOfS5(kB), inB);
        QVERIFY(details().isVisible() && progress().comparison);
        QVERIFY(qAbs(at(kA).width() - at(kB).width()) <= 1);
    }

    void anExhibitPartsFromTheRunWithItsRule() {
        QVERIFY(m_window->documents().open(":/exhibits/rule-fsync-before-ack.lab"));
        Variation withTheRule;
        withTheRule.kind = Variation::Kind::AllRules;
        m_window->client().ask(Vary{withTheRule});
        rest();
        press(Qt::Key_Home);
        QVERIFY2(differs().contains("They will diverge at"), qPrintable(differs()));
        press(Qt::Key_Left, Qt::ShiftModifier);
        QVERIFY2(differs().contains("1.1"), qPrintable(differs()));  // acknowledged in A, still being written in B
        press(Qt::Key_G, Qt::ControlModifier);
        QVERIFY(feed().trace().lastMoment(EventKind::Violation, feed().trace().size()));
        QVERIFY(!feed().beside().trace().lastMoment(EventKind::Violation, feed().beside().trace().size()));
        for (int i = 0; i < 30; ++i) press(Qt::Key_Right);  // B commits it, too
        QVERIFY2(differs().contains("A: committed earlier"), qPrintable(differs()));
    }

    void theSameThingIsToldInTheSameWords() {
        QVERIFY(m_window->documents().open(":/scenarios/observers-compared.lab"));
        toTheText("ask \"Next, C1 writes");
        while (!at(kA).sentence().contains("committed write") && view(kA).now < msec(2015)) press(Qt::Key_Right);
        QVERIFY(at(kA).sentence().contains("committed write"));
        QCOMPARE(at(kB).sentence(), at(kA).sentence());
        toTheText("say \"After another write");
        QVERIFY2(
            differs().indexOf("reply") > 0 && !differs().left(differs().indexOf("reply")).contains("does not exist"),
            qPrintable(differs()));
    }

    void theTextsOfAPairAreNotShownBesideAThird() {
        QVERIFY(m_window->documents().open(":/scenarios/fourth-server-compared.lab"));
        toTheText("ask ");
        const QString question = at(kA).sentence();
        press(Qt::Key_N);
        QCOMPARE(view(kB).servers.size(), 5U);
        QVERIFY(!at(kA).sentence().contains("2 of 4") && !progress().asks);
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
        QTest::keyClick(&shownAxis(), Qt::Key_Down);  // to the next change that it shows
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
        for (int texts = place - progress().beat; texts > 0; --texts) m_window->client().nextBeat();
        rest();
    }

    static constexpr std::size_t kA = 0, kB = 1;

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
    ComparisonAxis& shownAxis() {
        shell().show("differences");
        rest();
        return part<ComparisonAxis>();
    }
    void clickServer(std::size_t side, ServerId server) {
        StageView& clicked = at(side).stage();
        const ShapeGroup* card = clicked.scene().find({HitKind::Server, server});
        QVERIFY(card);
        QTest::mouseClick(&clicked, Qt::LeftButton, {}, card->bounds.topLeft().toPoint() + QPoint(20, 10));
        rest();
        QTRY_COMPARE(m_window->lens().selection(), Selection::ofServer(server));
        rest();
    }
    void compareAfter(const Command& fault) {
        m_window->client().execute(fault);
        rest();
        press(Qt::Key_D);
        QTRY_VERIFY(at(kA).width() > 600 && at(kA).stage().size() == at(kB).stage().size());
    }
};

QTEST_MAIN(TestBranchesFlow)
#include "tst_branches_flow.moc"
