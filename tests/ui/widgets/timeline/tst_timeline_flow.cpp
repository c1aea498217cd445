// SPDX-License-Identifier: GPL-3.0-or-later
// The timeline: what it tells is what the stage showed, and the run follows the hand on it.
#include "engine/script/player/played_run.h"
#include "tests/sample.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/drawing/paint/timeline_painter.h"
#include "ui/drawing/scene/shape_builder.h"
#include "ui/widgets/inspect/event_panel.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/timeline/timeline_view.h"

#include <QAbstractButton>
#include <QAccessible>
#include <QMenu>
#include <QTableView>

using namespace zab;

class TestTimelineFlow : public WindowFixture {
    Q_OBJECT

private slots:
    void cleanup() { dropWindow(); }

    void itsButtonOpensItOnAnOldProjectorsScreen() {
        makeWindow({1024, 740});
        QVERIFY(m_window->documents().openReadyLesson());
        rest();
        m_view = &part<TimelineView>();
        QVERIFY(!m_view->isVisible());
        trigger("drawer");
        QTRY_VERIFY(!m_view->visibleRegion().isEmpty() && m_view->frame().shownLanes >= 5);
        QCOMPARE(m_window->size(), QSize(1024, 740));
        QVERIFY(stage().height() > m_view->parentWidget()->height());
    }

    void aKeyBringsItToTheProjectorInLettersForTheLastRow() {
        open("crash S3\nrun 1s\n");
        press(Qt::Key_M, Qt::AltModifier);
        press(Qt::Key_F5);
        QTRY_VERIFY(m_window->isFullScreen() && !m_view->isVisible());
        press(Qt::Key_M, Qt::AltModifier);
        QTRY_VERIFY(m_view->isVisible() && m_view->frame().shownLanes == 3);
        QVERIFY(m_view->frame().letters * 40 >= m_window->height());
        press(Qt::Key_M, Qt::AltModifier);
        QVERIFY(!m_view->isVisible() && stage().hasFocus());
    }

    void aCrashRightAfterAQuestionIsSeenInTheOverview() {
        open("ask \"And now?\"\ncrash S3\nrun 1s\n");
        int signs = 0;
        for (const ShapeGroup& g : m_view->scene().things)
            for (const Shape& shape : g.shapes) {
                if (shape.kind != ShapeKind::Icon || shape.text != "crash" ||
                    !m_view->frame().overview.contains(shape.rect.center()))
                    continue;
                ++signs;
                QCOMPARE(trace().at(timelineThingAt(m_view->scene(), shape.rect.center())->target.event).kind,
                         EventKind::ServerCrashed);
            }
        QCOMPARE(signs, 1);
    }

    void theBandsOfEveryLessonAreWhatTheStageShows() {
        const QFileInfoList files =
            QDir(":/lessons").entryInfoList({"*.lab"}) +
            (qEnvironmentVariableIsSet("ZAB_ALL") ? QDir(":/scenarios").entryInfoList({"*.lab"}) : QFileInfoList());
        QVERIFY(files.size() > 10);
        QStringList wrong;
        for (const QFileInfo& info : files) {
            QFile file(info.filePath());
            QVERIFY(file.open(QIODevice::ReadOnly));
            PlayedRun run(scriptOf(file.readAll().toStdString()));
            Timeline line;
            while (!run.player.atEnd() && run.player.playStatement()) {
                line.follow(run.lab.trace(), run.lab.view(), {});
                if (const int actor = toldWrongly(line, run.lab.view()))
                    wrong << info.fileName() + ' ' + QString::number(actor);
            }
        }
        wrong.removeDuplicates();
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(", ")));
    }

    void rareThingsAreSeenInALongRunThatHasLeftMemory() {
        const std::string load = "C1 load outstanding 10 total 500\nrun 5m\n";
        for (const EventId kept : {1'000'000, 5000}) {
            PlayedRun run(scriptOf(std::string(kElected)
                                       .append("C1 connect S1\nrun 1s\n")
                                       .append(load)
                                       .append("crash S3\nrun 5s\n")
                                       .append(load)));
            run.lab.keepNewest(kept);
            QVERIFY(run.player.play());
            Timeline line;
            line.follow(run.lab.trace(), run.lab.view(), {});
            QCOMPARE(toldWrongly(line, run.lab.view()), 0);
            for (const AxisMeasure measure : {AxisMeasure::Time, AxisMeasure::Events, AxisMeasure::Compressed}) {
                TimelineOptions options;
                options.size = {1200, 200};
                options.measure = measure;
                options.span = line.placeOf(line.end(), measure);
                options.words = true;
                const StageScene scene = timelineScene(line, options, m_look.theme());
                QVERIFY(scene.things.size() < 500 && shows(scene, "crash"));
                const auto looks = [](const ShapeGroup& g) {
                    return g.name == "S1: LOOKING" && g.bounds.left() > 100 && g.bounds.width() >= 3;
                };
                QCOMPARE(std::any_of(scene.things.begin(), scene.things.end(), looks), kept > 5000);
                if (measure == AxisMeasure::Time) QCOMPARE(shows(scene, "No longer in memory"), kept == 5000);
            }
        }
    }

    void aJumpIntoForgottenEventsLeavesAxisAndBandsAlone() {
        const std::string load = "C1 load outstanding 10 total 300\nrun 2s\n";
        PlayedRun run(scriptOf(std::string(kElected) + "C1 connect S1\nrun 1s\n" + load + "crash S3\nrun 5s\n" + load +
                               load + load));
        run.lab.keepNewest(16'000);
        Timeline line;
        while (!run.player.atEnd() && run.player.playStatement())
            line.follow(run.lab.trace(), run.lab.view(), run.lab.world().now());
        const Timeline whole = line;
        const RunSpot end = whole.end();
        QVERIFY(whole.keptFrom().events > 8000);
        for (const std::int64_t step : {run.lab.stepOf(8000), std::int64_t{10}, run.lab.step(), run.lab.stepOf(8000)}) {
            run.lab.seek(step);
            line.follow(run.lab.trace(), run.lab.view(), end.time);
            QCOMPARE(line.toldTo(), end);
            QCOMPARE(line.placeOf(end, AxisMeasure::Compressed), whole.placeOf(end, AxisMeasure::Compressed));
            QVERIFY(std::ranges::equal(line.bands(ServerId{2}), whole.bands(ServerId{2})) &&
                    line.marks().size() == whole.marks().size());
        }
        Timeline late;  // what it has never seen is no silence
        late.follow(run.lab.trace(), run.lab.view(), end.time);
        QVERIFY(late.compressed().silences().empty());

        QVERIFY(run.lab.execute(std::get<Command>(scriptOf("servers 3\ncrash S2\n").statements.back().what)).empty());
        line.follow(run.lab.trace(), run.lab.view(), end.time);
        QCOMPARE(toldWrongly(line, run.lab.view()), 0);
    }

    void aCrowdOfLongLinesIsPaintedWhereItIs() {
        StageScene scene;
        for (int i = 0; i < 40; ++i) {
            ShapeGroup& g = scene.things.emplace_back();
            g.target.kind = HitKind::Packet;
            g.bounds = {0, i * 20 + 0.5, 1000, i % 3 * 5.0};
            ShapeBuilder(m_look.theme(), 1)
                .line(g,
                      i % 2 ? QPolygonF{g.bounds.topLeft(), g.bounds.bottomRight()}
                            : QPolygonF{g.bounds.bottomLeft(), g.bounds.topRight()},
                      Qt::black, 1);
        }
        QImage picture(1000, 800, QImage::Format_RGB32);
        picture.fill(Qt::white);
        QPainter painter(&picture);
        StagePainter shapes;
        paintTimeline(painter, shapes, scene);
        for (const ShapeGroup& g : scene.things) {
            for (const double part : {0.01, 0.42, 0.99}) {
                const QPointF on = QLineF(g.shapes[0].points[0], g.shapes[0].points[1]).pointAt(part);
                QCOMPARE(picture.pixelColor(qFloor(on.x()), qFloor(on.y())), QColor(Qt::black));
                QCOMPARE(picture.pixelColor(qFloor(on.x()), qFloor(on.y()) + 1), QColor(Qt::white));
            }
        }
    }

    void largeLettersLeaveLanesAndPutChipsIntoAMenu() {
        m_look.setTextPercent(200);
        open("");
        QWidget* panel = m_view->parentWidget();
        for (const int height : {116, 260}) {
            panel->setFixedSize(900, height);
            QTRY_COMPARE(m_view->frame().overview.isEmpty(), height == 116);
            QTRY_VERIFY(m_view->frame().shownLanes == 3 && m_view->frame().lanes.bottom() <= m_view->height());
            int chips = 0;
            for (QAbstractButton* button : panel->findChildren<QAbstractButton*>()) {
                if (!button->isVisible()) continue;
                QTRY_COMPARE(button->width(), button->sizeHint().width());
                if (button->isCheckable()) ++chips;
            }
            chip("»");
            auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
            QVERIFY(menu);
            QCOMPARE(chips + std::ranges::count_if(menu->actions(), &QAction::isCheckable), 13);
            menu->actions().back()->trigger();
            QCOMPARE(m_view->options().shown.test(static_cast<std::size_t>(TrafficKind::Timers)), height == 116);
            menu->close();
        }
    }

    void aDraggedRangeHasItsWordsAboveTheLanes() {
        open("crash S3\nrun 2s\n");
        const QPoint from(200, qRound(m_view->frame().yOf(1))), to = from + QPoint(300, 0);
        QTest::mousePress(m_view, Qt::LeftButton, Qt::ShiftModifier, from);
        QTest::mouseMove(m_view, to);
        QTest::mouseRelease(m_view, Qt::LeftButton, Qt::ShiftModifier, to);
        QRectF words;
        for (const ShapeGroup& g : m_view->scene().things)
            if (!g.shapes.empty() && "range: " + g.shapes.back().text == m_view->summary()) words = g.bounds;
        QVERIFY(m_view->frame().ruler.contains(words));
    }

    void thirtyLanesHaveTheirNames() {
        PlayedRun run(scriptOf(std::string(kElected) + "C1-C27 connect\nrun 1s\n"));
        QVERIFY(run.player.play());
        Timeline line;
        line.follow(run.lab.trace(), run.lab.view(), {});
        TimelineOptions options;
        options.size = {1200, 510};
        QVERIFY(shows(timelineScene(line, options, m_look.theme()), "C27"));
        options.size = {1200, 150};
        QVERIFY(!shows(timelineScene(line, options, m_look.theme()), "C27"));
        options.firstLane = 29;
        QVERIFY(shows(timelineScene(line, options, m_look.theme()), "C27"));
    }

    void theCursorIsDraggedOverAnElection() {
        open("crash S3\nrun 2s\n");
        const std::uint64_t digest = trace().digest();
        const RunSpot end = m_view->line().end();
        QVERIFY(stage().height() > m_view->parentWidget()->height());
        QTest::mousePress(m_view, Qt::LeftButton, {}, at(end));
        QList<int> leaders;
        for (QPoint p = at({}); p.x() < m_view->width(); p.rx() += tests::sampleSize(30, 12)) {
            QTest::mouseMove(m_view, p - QPoint(5, 0));  // overtaken by the next one
            QTest::mouseMove(m_view, p);
            rest();
            QCOMPARE(trace().size(), m_view->options().cursor.events);
            QCOMPARE(m_view->line().end(), end);
            if (const int leader = view().leader.value; leaders.isEmpty() || leaders.back() != leader)
                leaders << leader;
        }
        QTest::mouseRelease(m_view, Qt::LeftButton);
        QCOMPARE(leaders, (QList<int>{0, 3, 0, 2}));
        QCOMPARE(trace().digest(), digest);
    }

    void aLineIsPointedAtClickedAndHidden() {
        open("C1 connect S1\nrun 1s\n");
        const ShapeGroup line = named("S3: PROPOSAL 1.1 → S1");
        QVERIFY(line.state.contains("arrives after"));
        const QPoint on = QLineF(line.path[0], line.path[1]).pointAt(0.8).toPoint();
        QTest::mouseMove(m_window->windowHandle(), m_view->mapTo(m_window.get(), on));
        QTRY_COMPARE(m_window->lens().pointed().event, line.target.event);
        QTest::mouseClick(m_view, Qt::LeftButton, {}, on);
        rest();
        QCOMPARE(view().now, trace().at(line.target.event).time);
        trigger("details");
        QTRY_COMPARE(details().inspection().event, line.target.event);
        QVERIFY(named("S3: COMMIT").target && !named("S3: PING").target);
        chip("commits");
        chip("pings");
        QVERIFY(!named("S3: COMMIT").target && named("S3: PING").target);

        shell().show("event");
        const QImage plain = part<EventPanel>().table()->grab().toImage();
        m_window->lens().pointAt(Selection::ofServer(ServerId{3}));
        QVERIFY(part<EventPanel>().table()->grab().toImage() != plain);
    }

    void aCrashInThePastIsAnotherBranch() {
        open("C1 connect S1\nrun 1s\n");
        m_view->choose(named("S3: PROPOSAL 1.1 → S2").target);
        m_window->client().runAtOnce(scriptOf("servers 3\ncrash S2\n").statements.back());
        rest();
        QVERIFY(shows(m_view->scene(), "crash") && !named("S3: COMMIT").target);
        m_window->client().runAtOnce(scriptOf("servers 3\nrun 1s\n").statements.back());
        rest();
        press(Qt::Key_0);
        QVERIFY(named("S3: PROPOSAL 1.1 → S2").state.endsWith("lost"));
    }

    void aQuestionHidesWhatComesAfterIt() {
        open("ask \"Who leads next?\"\ncrash S3\nrun 2s\n");
        QVERIFY(named("S2: LEADING").target);
        QTest::mouseClick(m_view, Qt::LeftButton, {}, named("Who leads next?").bounds.center().toPoint());
        rest();
        QVERIFY(progress().asks);
        for (const ShapeGroup& g : m_view->scene().things) QVERIFY(g.target.event < trace().size());
    }

    void keysWalkZoomAndMeasure() {
        open("crash S3\nrun 2s\n");
        const SimTime end = view().now;
        press(Qt::Key_BracketRight);
        press(Qt::Key_Up);
        const EventId last = m_window->lens().selection().event;
        press(Qt::Key_Up);
        QVERIFY(m_window->lens().selection().event < last);
        press(Qt::Key_Down);
        QCOMPARE(m_view->selected().event, last);
        press(Qt::Key_BracketLeft);
        QVERIFY(m_view->options().range ==
                std::pair(RunSpot{trace().size(), trace().at(last).time}, RunSpot{trace().known(), end}));
        const QAccessibleInterface* list = QAccessible::queryAccessibleInterface(m_view);
        QVERIFY(list->childCount() > 30 && !list->child(30)->text(QAccessible::Name).isEmpty());

        chip("time");
        const double x = m_view->xOf(m_view->options().cursor);
        for (int i = 0; i < 25; ++i) press(Qt::Key_Up, Qt::ControlModifier);
        QVERIFY(m_view->options().span == 10 && std::abs(m_view->xOf(m_view->options().cursor) - x) < 1);
        QNativeGestureEvent pinch(Qt::ZoomNativeGesture, QPointingDevice::primaryPointingDevice(), 2, {x, 50}, {}, {},
                                  -0.5, {});
        QCoreApplication::sendEvent(m_view, &pinch);
        QVERIFY(m_view->options().span > 15);
        for (int i = 0; i < 30; ++i) press(Qt::Key_Down, Qt::ControlModifier);
        QCOMPARE(m_view->options().span, 3.6e9);
    }

private:
    static constexpr const char* kElected = "servers 3\nstart all\nrun 1s\n";
    static Script scriptOf(const std::string& text) { return std::get<Script>(parseScript(text, "test")); }
    /// The first actor whose newest band is not what the view has; 0 if there is none.
    static int toldWrongly(const Timeline& line, const ClusterView& view) {
        const auto band = [&](ActorId actor) {
            return line.bands(actor).empty() ? LaneBand() : line.bands(actor).back();
        };
        for (const ServerView& s : view.servers) {
            const bool frozen = s.life == ServerLife::Frozen, runs = frozen || s.life == ServerLife::Up;
            if (band(s.id).frozen != frozen ||
                band(s.id).state != (runs ? static_cast<LaneBand::State>(s.state) : LaneBand::State::Down))
                return s.id.value;
        }
        for (const ClientView& c : view.clients)
            if ((band(c.id).state == LaneBand::State::Connected) != c.connected) return ActorId(c.id).value;
        return 0;
    }
    static bool shows(const StageScene& scene, const QString& text) {
        for (const ShapeGroup& g : scene.things)
            if (std::any_of(g.shapes.begin(), g.shapes.end(),
                            [&](const Shape& shape) { return shape.text.startsWith(text); }))
                return true;
        return false;
    }
    /// Played to its end, and all of it in the picture.
    void open(const std::string& afterElection) {
        makeWindow();
        m_view = &part<TimelineView>();
        m_window->documents().open(scriptOf(kElected + afterElection));
        m_window->client().playScript();
        press(Qt::Key_M, Qt::AltModifier);
        QVERIFY(m_view->hasFocus());
        press(Qt::Key_0);
    }
    void chip(const QString& word) {
        for (QAbstractButton* button : m_view->parentWidget()->findChildren<QAbstractButton*>())
            if (button->text() == word && button->isVisible()) QTest::mouseClick(button, Qt::LeftButton);
    }
    ShapeGroup named(const QString& name) const {
        for (const ShapeGroup& g : m_view->scene().things)
            if (g.name.startsWith(name)) return g;
        return {};
    }
    QPoint at(RunSpot spot) const { return QPointF(m_view->xOf(spot), m_view->frame().ruler.center().y()).toPoint(); }
    const Trace& trace() const { return m_window->feed().trace(); }

    TimelineView* m_view = nullptr;
};

QTEST_MAIN(TestTimelineFlow)
#include "tst_timeline_flow.moc"
