// SPDX-License-Identifier: GPL-3.0-or-later
// The views in the real window: choosing one, acting on its things with the mouse and the keys, and the motion.
#include "tests/engine/script_of.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/views/cap/cap_view.h"
#include "ui/views/time_mark.h"
#include "ui/views/views.h"
#include "ui/widgets/stage/stage_private.h"

#include <QAccessible>
#include <QMenu>

using namespace zab;

class TestStageFlow : public WindowFixture {
    Q_OBJECT

    void open(const std::string& lines) {
        m_window->documents().open(tests::scriptOf("servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\n" + lines));
        m_window->client().nextBeat();
        rest();
    }
    void show(const char* view) {
        QVERIFY(shell().show(view));
        rest();
    }
    std::string shown() const { return std::string(viewName(stage().kinds().front())); }
    QPoint middleOf(const HitTarget& target) const {
        const ShapeGroup* thing = stage().scene().find(target);
        return thing ? thing->middle().toPoint() : QPoint(-1, -1);
    }
    void moveMouse(QPointF to, Qt::MouseButtons buttons = {}) {
        QMouseEvent move(QEvent::MouseMove, to, stage().mapToGlobal(to), Qt::NoButton, buttons, {});
        QApplication::sendEvent(&stage(), &move);
    }
    void drag(QPoint from, QPoint to) {
        QTest::mousePress(&stage(), Qt::LeftButton, {}, from);
        for (int k = 1; k <= 5; ++k) moveMouse(from + (to - from) * k / 5, Qt::LeftButton);
        QTest::mouseRelease(&stage(), Qt::LeftButton, {}, to);
        rest();
    }
    void chooseInMenu(const HitTarget& target, const QString& text) {
        const std::unique_ptr<QMenu> menu(stage().menuFor(target));
        for (QAction* entry : menu->findChildren<QAction*>()) {
            if (entry->text() != text) continue;
            entry->trigger();
            return rest();
        }
        QFAIL(qPrintable("the menu has no " + text));
    }
    std::ptrdiff_t cutLinks() const { return std::ranges::count(view().links, true, &LinkView::cutAB); }

private slots:
    void init() { makeWindow(); }
    void cleanup() { dropWindow(); }

    void everyViewHasPowerButtons() {
        open("C1 lock /l\nrun 1s\n");
        for (const ViewKind kind : kAllViews) {
            // This run has no Eureka, and the history has its servers folded.
            if (kind == ViewKind::Cap || kind == ViewKind::History) continue;
            show(viewName(kind).data());
            clickPower(2);
            QVERIFY2(view().servers[1].life == ServerLife::Down, viewName(kind).data());
            clickPower(2);
            QVERIFY2(view().servers[1].life == ServerLife::Up, viewName(kind).data());
        }
    }

    void scissorsAppearOnALinkAndCutAndHealIt() {
        open("");
        for (const char* name : {"overview", "election", "writes"}) {
            show(name);
            const HitTarget link{HitKind::Link, ServerId{2}, ServerId{3}},
                scissors{HitKind::Scissors, link.server, link.other};
            moveMouse({1, 1});
            QVERIFY2(!stage().scene().find(scissors), name);
            moveMouse(middleOf(link));
            for (const int cut : {1, 0}) {
                QTest::mouseClick(&stage(), Qt::LeftButton, {}, middleOf(scissors));
                rest();
                QVERIFY2(cutLinks() == cut, name);
            }
        }
    }

    void aLineBetweenTheServersIsAPartition() {
        open("");
        click("fault.partition");
        press(Qt::Key_Escape);
        QVERIFY(!stage().partitionMode() && action("view.auto").isChecked());
        click("fault.partition");
        const QPoint one = middleOf({HitKind::Server, ServerId{1}});
        const QPoint others = (middleOf({HitKind::Server, ServerId{2}}) + middleOf({HitKind::Server, ServerId{3}})) / 2;
        const QPoint between = (one + others) / 2, across((one - others).y() / 4, (others - one).x() / 4);
        drag(between - across, between + across);
        QCOMPARE(cutLinks(), 2);
        QVERIFY(!stage().partitionMode());
    }

    void aPartitionIsDrawnInsideCap() {
        for (const HitKind kind : {HitKind::Server, HitKind::Eureka}) {
            open("");
            show("cap");
            QTest::mouseClick(&stage(), Qt::LeftButton, {}, middleOf({.kind = HitKind::Button, .path = kAddEureka}));
            rest();
            stage().settle();
            click("fault.partition");
            QVERIFY(stage().partitionMode() && shell().isShown("cap"));
            const QPoint between = (middleOf({kind, ServerId{1}}) + middleOf({kind, ServerId{2}})) / 2;
            drag(between - QPoint(0, 50), between + QPoint(0, 50));
            QCOMPARE(cutLinks(), 2);
            QVERIFY(shell().isShown("cap"));
        }
    }

    void smallerTextGivesTheViewMoreRoom() {
        open("");
        const double usual = stage().scene().scale;
        trigger("text.smaller");
        QVERIFY(stage().scene().scale < usual && !action("text.smaller").isEnabled());
        trigger("text.normal");
        QCOMPARE(stage().scene().scale, usual);
    }

    void aServerIsDraggedAndPutBack() {
        open("");
        show("overview");
        const HitTarget server{HitKind::Server, ServerId{2}};
        const QPoint home = middleOf(server);
        drag(home, home + (stage().rect().center() - home) / 3);
        QVERIFY((middleOf(server) - home).manhattanLength() > 20);
        trigger("view.resetPlaces");
        QCOMPARE(middleOf(server), home);
    }

    void aMessageIsDroppedOrDelayedInItsQueue() {
        open("C1 create /a\nrun until commit\n");
        show("writes");
        const auto commitFor = [this](int server) {
            const auto found = std::ranges::find_if(view().packets, [server](const PacketView& p) {
                return p.type == MessageType::Commit && p.to == ActorId(ServerId{server});
            });
            return found == view().packets.end() ? PacketView() : *found;
        };
        const auto cellOf = [](const PacketView& p) {
            return HitTarget{.kind = HitKind::Packet, .sequence = p.sequence, .event = p.event};
        };
        const PacketView first = commitFor(1), second = commitFor(2);
        QVERIFY(stage().scene().find(cellOf(first)) && stage().scene().find(cellOf(second)));
        chooseInMenu(cellOf(first), "500 ms");
        QVERIFY(commitFor(1).due >= first.due + msec(500));
        chooseInMenu(cellOf(second), "Drop");
        QVERIFY(commitFor(2).due != second.due);
    }

    void theUsersViewHoldsUntilTheLessonChoosesAnother() {
        open("view writes\nsay \"a\"\nrun 1s\nsay \"b\"\nview logs\nrun 1s\nsay \"c\"\n");
        QCOMPARE(shown(), "writes");
        show("tree");
        m_window->client().nextBeat();
        rest();
        QCOMPARE(shown(), "tree");
        m_window->client().nextBeat();
        rest();
        QCOMPARE(shown(), "logs");
    }

    void autoFollowsTheActionUntilAViewIsChosen() {
        open("");
        playAtFullSpeed();
        click("write");
        QCOMPARE(shown(), "writes");
        click("view.auto");
        click("watch");
        QCOMPARE(shown(), "writes");
        click("view.auto");
        QCOMPARE(shown(), "tree");
    }

    void aSplitShowsFourDifferentViewsOfOneMoment() {
        open("");
        show("tree");
        trigger("view.split.4");
        QCOMPARE(std::set(stage().kinds().begin(), stage().kinds().end()).size(), 4U);
        QCOMPARE(shown(), "tree");
        clickPower(2);
        QVERIFY(std::ranges::count_if(stage().scene().things,
                                      [](const ShapeGroup& g) { return g.name == "Restart S2"; }) > 1);
        trigger("view.split.1");
        QCOMPARE(stage().kinds().size(), 1U);
    }

    void aStepMovesForwardAndBackUnlessMotionIsReduced() {
        open("C1 create /a\n");
        const auto moves = [this](const char* step) {
            AnimationTimer::skip(std::chrono::seconds(1));  // steps in quick succession are not animated
            stage().grab();
            stage().settle();
            bool hasMoved = false;
            const auto watch = connect(&m_window->feed(), &TraceFeed::batchArrived, this,
                                       [&] { hasMoved = hasMoved || stage().isMoving(); });
            trigger(step);
            disconnect(watch);
            return hasMoved;
        };
        QVERIFY(moves("run.next"));
        QVERIFY(moves("run.back"));
        trigger("view.reduceMotion");
        QSettings().remove("window/reducesMotion");
        QVERIFY(!moves("run.next"));
    }

    void theMarkSaysPlayingInEveryFrameOfAMotion() {
        open("C1 create /a\n");
        run().setPacing({});
        stage().grab();
        action("run.play").trigger();
        int frames = 0, paused = 0;
        QVERIFY(fastForwardUntil([&] {
            if (!progress().playing) return frames > 0;
            for (const ShapeGroup& thing : StageViewAccess::of(stage()).shownScene().things)
                if (isTimeMark(thing)) paused += std::ranges::count(thing.shapes, "Playing", &Shape::text) == 0 ? 1 : 0;
            return ++frames > 40;
        }));
        QCOMPARE(paused, 0);
    }

    void tabReachesEveryServerAndAScreenReaderHearsIt() {
        open("");
        show("overview");
        stage().clearFocus();
        stage().setFocus(Qt::TabFocusReason);
        for (int server = 1; server <= 3; ++server) {
            QVERIFY((stage().selection() == HitTarget{HitKind::Server, ServerId{server}}));
            QTest::keyClick(&stage(), Qt::Key_Tab);
        }
        const QAccessibleInterface* picture = QAccessible::queryAccessibleInterface(&stage());
        QStringList names;
        for (int i = 0; i < picture->childCount(); ++i) names << picture->child(i)->text(QAccessible::Name);
        QVERIFY(names.contains("Server S3") && names.contains("Client C1") && names.contains("Crash S1"));
    }
};

QTEST_MAIN(TestStageFlow)
#include "tst_stage_flow.moc"
