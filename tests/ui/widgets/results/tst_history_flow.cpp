// SPDX-License-Identifier: GPL-3.0-or-later
// The clients' history in the window: folding, a click on a bar, and a lecturer's question about the order of calls.
#include "tests/ui/widgets/results/own_questions_fixture.h"
#include "ui/drawing/scene/keys.h"

#include <QTabBar>
#include <QTextBrowser>

using namespace zab;

class TestHistoryFlow : public OwnQuestionsFixture {
    Q_OBJECT

    void call(const char* line) {
        execute({line});
        click("run.play");
    }
    const ShapeGroup* thing(const QString& key) const { return findBy(stage().scene().things, key, &ShapeGroup::key); }
    void clickOn(const ShapeGroup* shown) {
        QVERIFY(shown);
        QTest::mouseClick(&stage(), Qt::LeftButton, {}, shown->bounds.center().toPoint());
        rest();
    }
    QString verdict() const { return thing(keyOf("verdict")) ? thing(keyOf("verdict"))->name : QString(); }
    void readStalePrice() {
        execute({"link S1-S5 latency 400ms"});
        call("C1 set /price \"20\"");
        call("C2 get /price");
    }

private slots:
    void init() {
        openSandbox();
        for (const char* line : {"C1 connect S5", "C2 connect S1", "C1 create /price \"10\""}) call(line);
    }
    void cleanup() {
        dropWindow();
        QSettings().clear();
    }

    void oneButtonFoldsAndUnfoldsUnderOneTab() {
        trigger("show.sequence");
        const QTabBar* tabs = m_window->findChild<QTabBar*>("viewSwitcher");
        const int tab = tabs->currentIndex();
        QCOMPARE(tabs->count(), 9);
        clickOn(thing(keyOf("fold")));
        QCOMPARE(shell().mode.layout().view, "history");
        QCOMPARE(tabs->currentIndex(), tab);
        QVERIFY(verdict().startsWith("Linearizable"));
        QVERIFY(button("client.plays"));
        clickOn(thing(keyOf("fold")));
        QCOMPARE(shell().mode.layout().view, "sequence");
        QVERIFY(stage().options().isUnfolded);
    }

    void aClickOnABarGoesThereAndSaysWhy() {
        readStalePrice();
        call("C1 set /price \"30\"");
        trigger("show.history");
        const QString whole = verdict();
        const std::int64_t end = view().step;
        clickOn(findBy(stage().scene().things, QString("C2 get /price → 10"), &ShapeGroup::name));
        QVERIFY(view().step < end);
        QVERIFY(shell().isShown("details"));
        const QString why = details().findChild<QTextBrowser*>()->toPlainText();
        QVERIFY2(why.contains("S1") && why.contains("1.4"), qPrintable(why));
        QCOMPARE(verdict(), whole);
    }

    void aQuestionAboutTheOrderOfCallsGetsTheFigureAndKeepsItsAnswer() {
        ask("Is this linearizable?");
        const std::int64_t asked = view().step;
        readStalePrice();
        QCOMPARE(shell().mode.layout().view, "history");
        QVERIFY2(verdict().startsWith("Not linearizable"), qPrintable(verdict()));
        QVERIFY2(caption().endsWith("C1 set /price 20; C2 get /price → 10."), qPrintable(caption()));
        shell().bench.client.ask(SeekTo{view().step - 1});
        rest();
        QVERIFY(view().step > asked);
        QCOMPARE(shell().mode.layout().view, "history");
        QCOMPARE(verdict(), "");
    }

    void aClickOnABarDoesNotSpoilTheQuestionLater() {
        ask("Is this linearizable?");
        const std::int64_t asked = view().step;
        readStalePrice();
        clickOn(findBy(stage().scene().things, QString("C1 set /price 20 → OK"), &ShapeGroup::name));
        QVERIFY(verdict().startsWith("Not linearizable"));
        shell().bench.client.ask(SeekTo{asked});
        rest();
        QCOMPARE(verdict(), "");
        QVERIFY(!findBy(stage().scene().things, QString("C2 get /price → 10"), &ShapeGroup::name));
    }

    void twoReadsOfOneClientAreNotToldBackward() {
        execute({"C1 set /price \"20\"", "C2 get /price"});
        click("run.play");
        call("C2 get /price");
        QVERIFY2(caption().count("C2 read") == 1, qPrintable(caption()));
    }

    void aRaceLeavesTheUsersValueAlone() {
        trigger("race");
        const DataTree& tree = view().servers.back().tree;
        QCOMPARE(tree.find("/price")->data, "10");
        QVERIFY(tree.find("/race")->data.starts_with("set by C"));
    }
};

QTEST_MAIN(TestHistoryFlow)
#include "tst_history_flow.moc"
