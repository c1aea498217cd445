// SPDX-License-Identifier: GPL-3.0-or-later
// The sandbox collects no state behind the lecturer's back.
#include "tests/ui/widgets/lecture/lecture_fixture.h"

using namespace zab;

class TestCalmSandbox : public LectureFixture {
    Q_OBJECT

    void expectCaption(const QString& text) { QVERIFY2(caption().contains(text), qPrintable(caption())); }

private slots:
    void init() { openSandbox(); }
    void cleanup() { dropWindow(); }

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
        QVERIFY(button("race") && button("console") && !button("branch.back") && !button("branch.compare"));
        click("undo");
        QCOMPARE(view().leader, ServerId{5});
        click("sandbox.newExperiment");
        QVERIFY(view().leader && view().clients.empty());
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
};

QTEST_MAIN(TestCalmSandbox)
#include "tst_calm_sandbox.moc"
