// SPDX-License-Identifier: GPL-3.0-or-later
// A lecturer takes a mistake back, continues a saved sandbox next week, and changes the size of the ensemble.
#include "tests/ui/widgets/lecture/lecture_fixture.h"
#include "ui/widgets/help/search_dialog.h"
#include "ui/widgets/playback/scrubber.h"

#include <QTemporaryDir>

using namespace zab;

class TestLectureMistakes : public LectureFixture {
    Q_OBJECT

private slots:
    void init() { openSandbox(); }
    void cleanup() { dropWindow(); }

    void anUndoneCrashDoesNotComeBack() {
        const QString before = state();
        QVERIFY(!button("undo")->isEnabled() && !button("redo"));
        clickPower(2);
        click("run.next");
        const QString after = state();
        press(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(state(), before);
        press(Qt::Key_Y, Qt::ControlModifier);
        QCOMPARE(state(), after);
        search("undo");
        QCOMPARE(state(), before);
        click("write");
        QVERIFY(server(2).life == ServerLife::Up && !button("redo"));
    }

    void oneClickIsOneAction() {
        clickPower(5);
        const QString before = state();
        click("write");  // waits for a leader, connects a client and creates a znode
        QVERIFY(server(4).tree.find("/a"));
        const QString after = state();
        click("undo");
        QCOMPARE(state(), before);
        click("write");
        QCOMPARE(state(), after);
    }

    void undoUnderTrafficPausesBeforeTheCrash() {
        QTest::mouseClick(button("traffic"), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(server(5).tree.find("/config"), tests::kHangMs);
        QTest::mouseClick(&stage(), Qt::LeftButton, {}, pointOn({HitKind::Power, ServerId{5}}));
        QTRY_VERIFY_WITH_TIMEOUT(view().leader && view().leader != ServerId{5}, tests::kHangMs);
        const SimTime crash = view().lastAction;
        click("undo");
        QCOMPARE(view().now, crash);
        QVERIFY(view().leader == ServerId{5} && button("traffic")->isChecked());
        click("undo");
        QVERIFY(view().clients.empty() && !button("traffic")->isChecked());
    }

    void aWriteInThePastRepeatsNoLaterAction() {
        clickPower(5);
        const QString before = state();
        clickPower(1);
        click("run.back");
        click("write");
        QVERIFY(server(1).tree.find("/a") && server(1).life == ServerLife::Up);
        click("undo");
        QCOMPARE(state(), before);
    }

    void theSliderWarnsOfAnActionAhead() {
        clickPower(2);
        click("run.back");
        QVERIFY(server(2).life == ServerLife::Up && view().leader == ServerId{5});
        const auto& slider = part<Scrubber>();
        QVERIFY(slider.value() < slider.maximum());
        QVERIFY2(slider.accessibleDescription().contains("S2"), qPrintable(slider.accessibleDescription()));
        click("undo");
        QCOMPARE(slider.value(), slider.maximum());
        QCOMPARE(slider.accessibleDescription(), QString());
    }

    void theClockCountsFromTheLastAction() {
        const auto* clock = m_window->findChild<QLabel*>("clock");
        QCOMPARE(clock->text(), "+0 ms");
        const SimTime crash = view().now;
        clickPower(5);
        QVERIFY(nextUntil([this] { return view().leader == ServerId{4}; }));
        QCOMPARE(clock->text(), QStringLiteral("+%1 ms").arg(((view().now - crash).us + 500) / 1000));
        clickPower(5);
        QCOMPARE(clock->text(), "+0 ms");
    }

    void aReopenedSandboxIsTheSavedOne() {
        const QString ready = state();
        click("write");
        const QString written = state();
        clickPower(5);
        const QString crashed = state();
        const QTemporaryDir folder;
        shell().documents.save(folder.filePath("lecture.lab"));
        rest();
        dropWindow();
        makeWindow();
        trigger("speed.16×");
        QVERIFY(shell().documents.open(folder.filePath("lecture.lab")));
        rest();
        QCOMPARE(state(), crashed);
        QCOMPARE(shell().frame.panel("future")->widget->findChild<QTreeWidget*>()->topLevelItemCount(), 1);
        click("undo");
        QCOMPARE(state(), written);
        click("redo");
        press(Qt::Key_Home);
        clickText("Back to your run");
        QCOMPARE(state(), crashed);
        press(Qt::Key_Home);
        QCOMPARE(state(), ready);
        click("write");
        QCOMPARE(state(), written);
        for (int i = 0; i < 5; ++i) click("run.next");
        QCOMPARE(view().leader, ServerId{5});
    }

    void searchAddsAnObserver() {
        search("add observer");
        QCOMPARE(server(6).state, ServerState::Observing);
        trigger("sandbox.setUp");
        trigger("sandbox.addObserver");
        click("servers7");
        click("use");
        QCOMPARE(view().servers.size(), 8U);
        QCOMPARE(server(8).state, ServerState::Observing);
        clickPower(7);
        press(Qt::Key_Home);
        QCOMPARE(view().leader, ServerId{7});
    }

    void theNewEnsembleFormFitsWhilePresenting() {
        trigger("present");
        m_window->showNormal();
        trigger("sandbox.setUp");
        for (const QSize size : {QSize(1024, 768), QSize(1920, 1080)}) {
            m_window->resize(size);
            rest();
            for (const char* name : {"servers5", "paused", "back", "use"})
                QTRY_VERIFY2(button(name)->visibleRegion() == button(name)->rect(), name);
        }
    }

private:
    void search(const QString& words) {
        press(Qt::Key_F, Qt::ControlModifier);
        auto* field = part<SearchDialog>().findChild<QLineEdit*>();
        QTest::keyClicks(field, words);
        QTest::keyClick(field, Qt::Key_Return);
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        rest();
    }
    QString state() const {
        return QStringLiteral("%1 us, digest %2: %3")
            .arg(view().now.us)
            .arg(m_window->feed().trace().digest())
            .arg(caption());
    }
};

QTEST_MAIN(TestLectureMistakes)
#include "tst_lecture_mistakes.moc"
