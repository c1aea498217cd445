// SPDX-License-Identifier: GPL-3.0-or-later
// The timeline's chips, its menu, the mouse wheel and its overview.
#include "tests/ui/widgets/controls_fixture.h"
#include "ui/widgets/timeline/timeline_view.h"

#include <QScrollBar>

using namespace zab;

class TestTimelineControls : public ControlsFixture {
    Q_OBJECT

    TimelineView& timeline() const { return part<TimelineView>(); }
    const TimelineOptions& options() const { return timeline().options(); }
    void choose(const QString& entry) {
        rightClick(timeline(), timeline().rect().center());
        chooseFromOpenMenu(entry);
    }
    /// Clicks the chip, or its entry in the menu if the font leaves no room for it.
    void clickChip(const QString& word) {
        for (const QAbstractButton* chip : timeline().parentWidget()->findChildren<QAbstractButton*>())
            if (chip->isVisible() && chip->text() == word) return clickText(word);
        clickText("»");
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu);
        for (QAction* entry : menu->actions())
            if (entry->text() == word) clickInMenu(*menu, entry);
        menu->close();
    }
    void turnWheel(QPoint turn, Qt::KeyboardModifiers with = {}) {
        const QPointF at = timeline().frame().lanes.center();
        QWheelEvent event(at, timeline().mapToGlobal(at), {}, turn, {}, with, Qt::NoScrollPhase, false);
        QApplication::sendEvent(&timeline(), &event);
    }
    double xOfFourSeconds() const { return timeline().frame().xOf(4e6); }

private slots:
    /// The run lasts eight seconds, and the axis shows the two in its middle.
    void init() {
        openThree("run 6s\n");
        trigger("show.timeline");
        timeline().showAxis(AxisMeasure::Time, 3e6, 2e6);
        rest();
    }
    void cleanup() { dropWindow(); }

    void eachChipTogglesItsOwnKind() {
        using enum TrafficKind;
        const std::pair<const char*, TrafficKind> chips[] = {
            {"votes", Votes},     {"sync", Sync},       {"proposals", Proposals}, {"ACKs", Acks},
            {"commits", Commits}, {"clients", Clients}, {"TCP", Connections},     {"fsync", Disk},
            {"pings", Pings},     {"timers", Timers}};
        auto expected = options().shown;
        for (int round = 0; round < 2; ++round)
            for (const auto& [word, kind] : chips) {
                clickChip(word);
                QVERIFY2(options().shown == expected.flip(static_cast<std::size_t>(kind)), word);
            }
        for (const auto& [word, measure] : {std::pair("events", AxisMeasure::Events),
                                            {"compressed", AxisMeasure::Compressed},
                                            {"time", AxisMeasure::Time}}) {
            clickChip(word);
            QCOMPARE(options().measure, measure);
        }
    }

    void theMenuZoomsAndScrolls() {
        const double x = xOfFourSeconds();
        choose("Zoom in");
        QCOMPARE(options().span, 1e6);
        choose("Zoom out");
        QCOMPARE(options().span, 2e6);
        choose("Scroll left");
        QCOMPARE(xOfFourSeconds(), x + timeline().width() / 4.0);
        choose("Scroll right");
        QCOMPARE(xOfFourSeconds(), x);
        choose("Show the whole run");
        QVERIFY(options().from <= 0 && options().from + options().span >= 8e6 && options().span < 9e6);
    }

    void aRangeIsMeasuredZoomedToAndCleared() {
        shell().bench.client.ask(SeekToTime{sec(5)});
        rest();
        choose("Measure from the cursor");
        const EventId before = trace().size();
        choose("Go to the latest point");
        QCOMPARE(view().now, sec(8));
        choose("Measure to the cursor");
        QCOMPARE(timeline().summary(), QString("range: %1 events · 3 s").arg(trace().size() - before));
        choose("Zoom to range");
        QVERIFY(options().from <= 5e6 && options().from + options().span >= 8e6 && options().span < 3.5e6);
        choose("Clear range");
        QVERIFY(!options().range);
    }

    void theWheelAndTheMiddleButtonMoveThePicture() {
        const double x = xOfFourSeconds();
        turnWheel({0, -120}, Qt::ControlModifier);
        QCOMPARE(options().span, 3e6);
        QCOMPARE(xOfFourSeconds(), x);
        turnWheel({0, 120}, Qt::ShiftModifier);
        QCOMPARE(xOfFourSeconds(), x + 120);
        turnWheel({-120, 0});
        QCOMPARE(xOfFourSeconds(), x);
        const QPoint from = timeline().rect().center(), to = from + QPoint(50, 0);
        QTest::mousePress(&timeline(), Qt::MiddleButton, {}, from);
        QTest::mouseMove(&timeline(), to);
        QTest::mouseRelease(&timeline(), Qt::MiddleButton, {}, to);
        QCOMPARE(xOfFourSeconds(), x + 50);
    }

    void theOverviewPansAtAClickAndJumpsAtADoubleClick() {
        const QRectF overview = timeline().frame().overview;
        const QPoint at = (overview.center() + QPointF(overview.width() * 0.4, 0)).toPoint();
        QTest::mouseClick(&timeline(), Qt::LeftButton, {}, at);
        rest();
        const double middle = options().from + options().span / 2;
        QVERIFY(middle > 4e6 && middle < 8e6 && view().now == sec(8));
        QTest::mouseDClick(&timeline(), Qt::LeftButton, {}, at);
        rest();
        QVERIFY(std::abs(static_cast<double>(view().now.us) - middle) <= 1);
    }

    void aLanesNameSelectsItsOwnerAlsoAfterScrolling() {
        const auto clickLane = [this](int lane) {
            const TimelineFrame frame = timeline().frame();
            QTest::mouseClick(&timeline(), Qt::LeftButton, {},
                              QPointF(frame.lanes.left() / 2, frame.yOf(lane)).toPoint());
            rest();
        };
        clickLane(1);
        QCOMPARE(selection(), Selection::ofServer({2}));
        perform("C3-C30 connect\nrun 100ms");
        control<QScrollBar>("Lanes").triggerAction(QAbstractSlider::SliderToMaximum);
        QCOMPARE(timeline().frame().firstLane + timeline().frame().shownLanes, 33);
        clickLane(32);
        QCOMPARE(selection(), Selection::ofClient({30}));
    }
};

QTEST_MAIN(TestTimelineControls)
#include "tst_timeline_controls.moc"
