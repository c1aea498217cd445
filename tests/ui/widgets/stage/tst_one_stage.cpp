// SPDX-License-Identifier: GPL-3.0-or-later
// The roster in the real window: nothing moves it, its power button, its menus, and the clicks that go back in time.
#include "tests/ui/widgets/window_fixture.h"
#include "ui/views/time_mark.h"
#include "ui/views/views.h"
#include "ui/widgets/home/home_page.h"
#include "ui/widgets/questions/option_tile.h"

#include <QMenu>
#include <QScrollBar>

#include <QAccessible>

using namespace zab;

class TestOneStage : public WindowFixture {
    Q_OBJECT

    void type(const char* line) {
        shell().bench.client.runAtOnce(std::get<Statement>(parseLine(line, shell().bench.client.scenario())));
        rest();
    }

    void show(const char* name) {
        QVERIFY(shell().show(name));
        rest();
    }

    std::vector<QRectF> cardsInWindow() const {
        std::vector<QRectF> cards;
        for (const ShapeGroup& thing : stage().scene().things)
            if (thing.target.kind == HitKind::Server)
                cards.push_back(thing.bounds.translated(stage().mapTo(m_window.get(), QPoint())));
        return cards;
    }

    void clickThing(HitKind kind, const QString& name = {}, double across = 0.5) {
        const auto& things = stage().scene().things;
        const auto found = std::ranges::find_if(things, [&](const ShapeGroup& one) {
            return one.target.kind == kind && one.path.isEmpty() && one.name.startsWith(name);
        });
        QVERIFY2(found != things.end(), qPrintable(name));
        const QPointF at(found->bounds.left() + across * found->bounds.width(), found->bounds.center().y());
        QTest::mouseClick(&stage(), Qt::LeftButton, {}, at.toPoint());
        rest();
    }

    std::ptrdiff_t running() const { return std::ranges::count_if(view().servers, isRunning); }

    static std::ptrdiff_t entriesOf(const QMenu& menu) {
        const QList<QAction*> entries = menu.actions();
        return std::ranges::count_if(entries,
                                     [](const QAction* one) { return one->isVisible() && !one->isSeparator(); });
    }

    bool isInWindow(const QWidget& widget) const {
        return m_window->rect().contains(QRect(widget.mapTo(m_window.get(), QPoint()), widget.size()));
    }

private slots:
    void cleanup() { dropWindow(); }

    void noViewDrawerOrHintMovesAServer_data() {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<bool>("presents");
        QTest::addRow("1024x768") << QSize(1024, 768) << false;
        QTest::addRow("1366x768") << QSize(1366, 768) << false;
        QTest::addRow("1920x1080") << QSize(1920, 1080) << false;
        QTest::addRow("presenting") << QSize(1366, 768) << true;
    }
    void noViewDrawerOrHintMovesAServer() {
        QFETCH(QSize, size);
        QFETCH(bool, presents);
        makeWindow(size);
        trigger("sandbox.open");
        if (presents) trigger("present");
        m_window->resize(size);
        show("writes");
        const std::vector<QRectF> cards = cardsInWindow();
        QCOMPARE(cards.size(), 5U);
        clickPower(5);
        for (int step = 0; step < 12; ++step) trigger("run.next");
        QVERIFY(message("run").startsWith("Nothing else will change"));
        for (const bool hasDrawer : {false, true}) {
            if (hasDrawer) show("details");
            for (const char* name : {"election", "writes", "logs", "tree", "locks", "cap", "sequence", "all"}) {
                show(name);
                QVERIFY2(cardsInWindow() == cards, name);
            }
        }
    }

    void aHintLeavesTheTimeMarkFree() {
        makeWindow();
        trigger("sandbox.open");
        for (const char* name : {"overview", "election", "writes", "logs", "tree", "all"})
            for (const int words : {8, 16, 24, 30}) {
                show(name);
                shell().messages.post({"hint", QString("word ").repeated(words)});
                rest();
                const auto* box = m_window->findChildren<QWidget*>("message").back();
                const QRectF covered(stage().mapFromGlobal(box->mapToGlobal(QPoint())), box->size());
                for (const ShapeGroup& thing : stage().scene().things)
                    QVERIFY2(!isTimeMark(thing) || !thing.bounds.intersects(covered), name);
                shell().messages.withdraw("hint");
            }
    }

    void onePowerButtonTurnsAllOffAndOn() {
        makeWindow();
        trigger("sandbox.open");
        show("logs");
        clickThing(HitKind::AllPower);
        QCOMPARE(running(), 0);
        clickThing(HitKind::AllPower);
        QCOMPARE(running(), 5);
        trigger("undo");
        QCOMPARE(running(), 0);
        trigger("undo");
        QCOMPARE(view().leader, ServerId{5});
    }

    void aRollingRestartIsSteppedThroughAndKeepsAQuorum() {
        makeWindow();
        trigger("sandbox.open");
        trigger("fault.rollingRestart");
        QString down;
        for (int step = 0; step < 120 && message("run").isEmpty(); ++step) {
            QVERIFY(running() >= 4);
            for (const ServerView& server : view().servers)
                if (!isRunning(server) && !down.endsWith(QString::number(server.id.value)))
                    down += QString::number(server.id.value);
            trigger("run.next");
        }
        QCOMPARE(down, "12345");
        QVERIFY(running() == 5 && view().epoch == 2);
    }

    void aClickOnAnArrowGoesToItsStep() {
        makeWindow();
        trigger("sandbox.open");
        type("crash S5");
        type("run 1s");
        show("sequence");
        clickThing(HitKind::Moment, "vote S4");
        QVERIFY(view().servers[0].state == ServerState::Looking && view().servers[0].vote.leader == ServerId{4});
        clickThing(HitKind::Moment, "leads epoch 2");  // it has stayed in the picture
        QCOMPARE(view().leader, ServerId{4});
        clickThing(HitKind::Moment, "vote S4");
        trigger("undo");
        QVERIFY(!stage().options().ahead);
    }

    void aScreenReaderReadsEachColumnOfASequenceOnce() {
        makeWindow();
        trigger("sandbox.open");
        for (const char* line : {"C1 connect S5", "run 1s", "C1 create /a", "run 1s"}) type(line);
        show("sequence");
        const QAccessibleInterface* picture = QAccessible::queryAccessibleInterface(&stage());
        QStringList read;
        for (int i = 0; i < picture->childCount(); ++i)
            if (const QString name = picture->child(i)->text(QAccessible::Name); name.contains("1.2"))
                read << name + ": " + picture->child(i)->text(QAccessible::Description);
        QCOMPARE(
            read.join(" | "),
            "PROPOSAL 1.2: from S5 to S1, S2, S3, and S4 | 1.2 on disk: all five servers | "
            "ACK 1.2: from S1, S2, S3, and S4 to S5 | 1.2 committed: S5 | COMMIT 1.2: from S5 to S1, S2, S3, and S4");
    }

    void aClickOnTheChartGoesThereAndAnOutageExplainsItself() {
        makeWindow();
        trigger("sandbox.open");
        for (const char* line :
             {"traffic on", "run 10s", "crash S3", "crash S4", "crash S5", "run 20s", "start S3 S4 S5", "run 70s"})
            type(line);
        show("all");
        clickThing(HitKind::Toggle, "Whole run");
        const auto end = static_cast<double>(view().now.us);
        clickThing(HitKind::Chart, {}, 0.8);
        QCOMPARE(qRound(100 * static_cast<double>(view().now.us) / end), 80);
        QVERIFY(shell().isShown("plot"));
        trigger("drawer");
        clickThing(HitKind::Chart, {}, 0.9);  // the chart has kept what comes after the first click
        QCOMPARE(qRound(100 * static_cast<double>(view().now.us) / end), 90);
        trigger("drawer");
        clickThing(HitKind::Outage);
        QVERIFY(shell().isShown("details") && running() == 2);
        QTRY_VERIFY2(details().answers().reasonText().contains("quorum"), qPrintable(details().answers().reasonText()));
    }

    void turningAllOffNamesEveryServer() {
        makeWindow();
        trigger("sandbox.open");
        trigger("fault.allOff");
        QVERIFY2(caption().contains("All five servers are down."), qPrintable(caption()));
    }

    void noContextMenuHasMoreThanTenEntries() {
        makeWindow();
        trigger("sandbox.open");
        for (const char* line : {"C1 connect S1", "C1 create /a", "C1 lock /l", "C2 connect S2", "C2 lock /l", "run 1s",
                                 "cut C1", "cut S3-S4", "run 8s"})
            type(line);
        int menus = 0;
        for (const ViewKind kind : kAllViews) {
            show(viewName(kind).data());
            std::vector<HitTarget> targets{{}};
            for (const ShapeGroup& thing : stage().scene().things) targets.push_back(thing.target);
            for (const HitTarget& target : targets) {
                const std::unique_ptr<QMenu> menu(stage().menuFor(target));
                QVERIFY2(entriesOf(*menu) <= 10, qPrintable(QString::number(static_cast<int>(target.kind))));
                ++menus;
            }
        }
        QVERIFY(menus > 200);
    }

    void theViewsHaveOneSeriesOfKeysAndKeepTheOldOnes() {
        makeWindow();
        trigger("sandbox.open");
        int digit = Qt::Key_1;
        for (const char* name : {"overview", "election", "writes", "logs", "tree", "locks", "cap", "sequence", "all"}) {
            press(static_cast<Qt::Key>(digit++), Qt::AltModifier | Qt::ShiftModifier);
            QVERIFY2(shell().isShown(name), name);
        }
        press(Qt::Key_T, Qt::AltModifier);
        QVERIFY(shell().isShown("tree"));
    }

    void anUprightScreenHasHomeAndAQuestionsOptions_data() {
        QTest::addColumn<QSize>("size");
        QTest::addRow("phone") << QSize(390, 780);
        QTest::addRow("tablet") << QSize(820, 1100);
    }
    void anUprightScreenHasHomeAndAQuestionsOptions() {
        QFETCH(QSize, size);
        makeWindow(size);
        shell().mode.set(&WindowState::isHome, true);
        rest();
        QCOMPARE(m_window->size(), size);
        QCOMPARE(part<HomePage>().horizontalScrollBar()->maximum(), 0);
        QVERIFY(m_window->documents().open(":/lessons/06-one-queue-each.lab"));
        for (int step = 0; step < 6 && !progress().asks; ++step) click("run.next");
        int options = 0;
        for (const OptionTile* tile : m_window->findChildren<OptionTile*>()) {
            if (!tile->isVisible()) continue;
            QVERIFY(isInWindow(*tile) && tile->height() >= 44 && tile->width() > size.width() * 3 / 4);
            ++options;
        }
        QCOMPARE(options, 3);
        QVERIFY(isInWindow(*button("run.next")) && isInWindow(*button("home")) && stage().height() > size.height() / 3);
    }
};

QTEST_MAIN(TestOneStage)
#include "tst_one_stage.moc"
