// SPDX-License-Identifier: GPL-3.0-or-later
// The Plots panel: its numbers, and what the mouse and the keys do there.
#include "engine/script/player/played_run.h"
#include "engine/simulator/lab/plot_history.h"
#include "tests/ui/widgets/controls_fixture.h"
#include "ui/drawing/theme/server_colors.h"
#include "ui/widgets/inspect/plot_panel.h"

#include <qcustomplot.h>

using namespace zab;

class TestPlots : public ControlsFixture {
    Q_OBJECT

    static constexpr const char *kQueues = "Packets in the leader's queues", *kOpen = "Proposals not yet committed",
                                *kLatency = "Time from proposal to commit (ms)",
                                *kLag = "Commits that a server has not applied";
    static constexpr const char* kExact = "latency 2ms jitter 0ms\npacket-time 0us\nfsync 5ms jitter 0ms\n";
    /// S2 misses two writes from 3 s to 5 s, and the run ends at 60 s.
    static constexpr const char* kLagsEarly = "run 1s\ncut S2\nC1 create /a\nC1 create /b\nrun 2s\nheal all\nrun 55s\n";

    void settle() {
        rest();
        QVERIFY(fastForwardUntil([this] { return part<PlotPanel>().isSettled(); }));
    }
    void openPlots(const std::string& lines) {
        openThree(lines, kExact);
        press(Qt::Key_O, Qt::AltModifier);
        settle();
    }
    QCustomPlot& plot(const QString& name = kQueues) const { return control<QCustomPlot>(name); }
    QString value(const QString& name) const {
        const QStringList labels = labelsOf(part<PlotPanel>());
        return labels.value(labels.indexOf(name) + 1);
    }
    QString legend() const {
        QStringList names;
        for (int line = 0; line < plot(kLag).legend->itemCount(); ++line) names << plot(kLag).graph(line)->name();
        return names.join('|');
    }
    QCPGraphData lastPoint(const QString& name, int line = 0) const {
        return *(plot(name).graph(line)->data()->constEnd() - 1);
    }
    double highest(const QString& name, int line = 0) const {
        bool isFound = false;
        return plot(name).graph(line)->getValueRange(isFound).upper;
    }
    void expectRange(double from, double to) const {
        for (const char* name : {kQueues, kOpen, kLatency, kLag}) {
            const QCPRange range = plot(name).xAxis->range();
            QVERIFY2(std::abs(range.lower - from) + std::abs(range.upper - to) < (to - from) / 50,
                     qPrintable(QString("%1: %2 to %3").arg(name).arg(range.lower).arg(range.upper)));
        }
    }
    QPoint placeOf(double seconds) const {
        return plot().mapTo(m_window.get(), QPoint(qRound(plot().xAxis->coordToPixel(seconds)), plot().height() / 2));
    }
    void pointAt(double seconds) {
        QTest::mouseMove(m_window->windowHandle(), placeOf(seconds));
        settle();
    }
    void clickAt(double seconds) {
        QTest::mouseClick(m_window->windowHandle(), Qt::LeftButton, {}, placeOf(seconds));
        settle();
    }
    void turnWheel(double seconds, int notches) {
        const QPoint at = plot().mapFrom(m_window.get(), placeOf(seconds));
        QWheelEvent event(at, plot().mapToGlobal(at), {}, {0, 120 * notches}, {}, {}, Qt::NoScrollPhase, false);
        QApplication::sendEvent(&plot(), &event);
        settle();
    }
    void showWholeRun() {
        toggle("Whole run");
        settle();
    }
    double cursorTime() const { return plot().findChild<QCPItemStraightLine*>()->point1->key(); }
    double now() const { return static_cast<double>(view().now.us) / 1e6; }

private slots:
    void onePlotFillsThePictureAndItsLinesDiffer() {
        openPlots(kLagsEarly);
        const int strip = plot(kLag).height();
        QTest::mouseDClick(&plot(kLag), Qt::LeftButton);
        settle();
        QVERIFY(!stage().isVisible());
        QVERIFY(plot(kLag).height() > 2 * strip && plot(kLag).width() > m_window->width() * 9 / 10);
        QVERIFY(plot(kLag).graph(0)->pen().style() != plot(kLag).graph(1)->pen().style());
        pick("Shown plots", "All plots");
        settle();
        QVERIFY(plot().isVisible() && stage().isVisible());
        pick("Shown plots", "Only proposals");
        shell().hide("plot");
        QVERIFY(stage().isVisible());
    }

    void theSliderNamesItsClockBesideThePlots() {
        openPlots(kLagsEarly);
        QVERIFY(labelsOf(part<CaptionBar>()).contains("since the last action"));
    }

    void cleanup() { dropWindow(); }

    void theyShowTheSimulatorsNumbers() {
        openPlots("C1 create /a\nrun 100ms\ncut S2\nC1 set /a \"new\"\nC1 create /b\nrun 100ms\n");
        perform("C1 create /c\nrun 100ms");
        settle();
        QCOMPARE(value(kLatency), "9 ms");  // A round trip and one fsync take that long.
        QCOMPARE(lastPoint(kLatency).value, 9.0);
        perform("C1 create /d\nrun 5ms");
        settle();
        QCOMPARE(value(kOpen), "1");
        QCOMPARE(lastPoint(kOpen).value, 1.0);
        QCOMPARE(lastPoint(kOpen).key, 2.305);
        // Three proposals and their commits wait for S2, and the new proposal goes to both followers.
        QCOMPARE(value(kQueues), "8 packets");
        QCOMPARE(lastPoint(kQueues).value, 8.0);
        QCOMPARE(value(kLag), "S2: behind by 3");
        for (int line = 0; line < 3; ++line) QCOMPARE(lastPoint(kLag, line).value, line == 1 ? 3.0 : 0.0);
        perform("heal all\nrun 2s\ncrash S1\nrun 1ms");
        settle();
        QCOMPARE(value(kLag), "none");
        perform("run 1s\nC9 connect S3\nC9 create /while-s1-is-down\nrun 1s");
        settle();
        QCOMPARE(value(kLag), "S1: behind by 2");
        QCOMPARE(legend(), "S1: 2|S2: 0|S3: 0");
        QCOMPARE(lastPoint(kLag).value, 2.0);
        clickAt(0.5);
        QCOMPARE(value(kLatency), "no commits");
    }

    void numbersAreRounded() {
        openThree({}, "latency 2ms jitter 0ms\npacket-time 0us\nfsync 395996us jitter 0ms\n");
        perform("run 10s\nC1 create /a\nrun 2s\nC1 create /b\nrun 2s\nC1 create /c\nrun 2s");
        trigger("show.plot");
        settle();
        QCOMPARE(view().sample.commitLatency.us, 399'996);
        QCOMPARE(value(kLatency), "400 ms");
    }

    void thePointerGivesTheValuesAndTheServersAtItsTime() {
        openPlots(kLagsEarly);
        showWholeRun();
        expectRange(0, 60);
        pointAt(4);
        QCOMPARE(value(kQueues), "4 packets");
        QCOMPARE(value(kLag), "S2: behind by 2");
        QCOMPARE(legend(), "S1: 0|S2: 2|S3: 0");
        QTest::mouseMove(m_window->windowHandle(), QPoint(2, 2));
        settle();
        QCOMPARE(legend(), "S1: 0|S2: 0|S3: 0");
        QVERIFY(labelsOf(part<PlotPanel>()).join('|').contains("Values at 60 s"));
        for (int line = 0; line < 3; ++line)
            QCOMPARE(plot(kLag).graph(line)->pen().color(),
                     candidateColor(ServerId{line + 1}, m_look.theme().isDark()));
    }

    void theWheelZoomsAndADragPansAllPlots() {
        openPlots(kLagsEarly);
        expectRange(50, 60);
        turnWheel(57, 1);
        expectRange(57 - 7 / 1.5, 59);
        QVERIFY(std::abs(cursorTime() - 57) < 0.05);
        const QPoint from = placeOf(54), to = placeOf(57);
        QTest::mousePress(m_window->windowHandle(), Qt::LeftButton, {}, from);
        QTest::mouseMove(m_window->windowHandle(), to);
        QTest::mouseRelease(m_window->windowHandle(), Qt::LeftButton, {}, to);
        settle();
        expectRange(54 - 7 / 1.5, 56);
        QCOMPARE(now(), 60.0);
        turnWheel(54, -9);
        expectRange(0, 60);
        QVERIFY(control<QCheckBox>("Whole run").isChecked());
        toggle("Whole run");
        expectRange(50, 60);
    }

    void aClickGoesThereAndTheRestStaysUntilAnActionReplacesIt() {
        openPlots(kLagsEarly);
        showWholeRun();
        clickAt(2.6);
        QVERIFY(std::abs(now() - 2.6) < 0.25);
        expectRange(0, 60);
        QCOMPARE(highest(kLag, 1), 2.0);
        perform("crash S1\nrun 10s");
        settle();
        expectRange(0, now());
        pointAt(4);
        QCOMPARE(legend(), "S1: 0|S2: 0|S3: 0");
    }

    void playMovesTheRangeOnlyWhileItShowsThePresent() {
        openPlots(kLagsEarly);
        perform("traffic on");
        const auto playUntil = [this](double seconds) {
            shell().bench.client.play();
            QVERIFY(fastForwardUntil([&] { return now() > seconds; }));
        };
        run().setPacing({});
        playUntil(61);
        QVERIFY(fastForwardUntil([this] { return plot().xAxis->range().upper > 61; }));
        for (int i = 0; i < 4; ++i) QTest::keyClick(&plot(), Qt::Key_Left, Qt::ControlModifier);
        const QCPRange panned = plot().xAxis->range();
        playUntil(now() + 1);
        shell().bench.client.pause();
        settle();
        expectRange(panned.lower, panned.upper);
    }

    void theKeyboardDoesTheSame() {
        openPlots(kLagsEarly);
        press(Qt::Key_Up, Qt::ControlModifier);
        expectRange(55, 60);
        press(Qt::Key_Left, Qt::ControlModifier);
        expectRange(53.75, 58.75);
        press(Qt::Key_Right, Qt::ControlModifier);
        press(Qt::Key_Down, Qt::ControlModifier);
        expectRange(50, 60);
        press(Qt::Key_0);
        settle();
        expectRange(0, 60);
        for (int i = 0; i < 48; ++i) press(Qt::Key_Up);
        press(Qt::Key_Down);
        QVERIFY(labelsOf(part<PlotPanel>()).join('|').contains("Values at 3.6 s"));
        QCOMPARE(value(kLag), "S2: behind by 2");
        press(Qt::Key_Return);
        QVERIFY(now() > 3 && now() <= 3.6);
        QCOMPARE(view().sample.lag.at(1), 2);
    }

    void aShortPeakOfALongRunIsSeenAndCanBeZoomedInto() {
        openPlots("C1 load outstanding 100 total 100\nrun 600s\n");
        const auto digest = trace().digest();
        QCOMPARE(highest(kOpen), 0.0);
        showWholeRun();
        QCOMPARE(highest(kOpen), 100.0);
        for (int i = 0; i < 5; ++i) turnWheel(2, 2);
        pointAt(4);
        QCOMPARE(value(kOpen), "0");
        QCOMPARE(highest(kOpen), 100.0);
        QCOMPARE(trace().digest(), digest);
    }

    void theSamplesOfAReplayDoNotGrowWithTheRun() {
        PlayedRun run(tests::scriptOf("servers 3\nstart all\nrun 1s\ntraffic on\nrun 300s\n"));
        QVERIFY(run.player.play());
        const auto samples = finishSlices(plotHistory(std::make_shared<Lab>(run.lab), sec(1), sec(301), sec(3)));
        QVERIFY(samples.size() >= 100 && samples.size() <= 202);
        QVERIFY(samples.front().time == sec(1) && std::ranges::is_sorted(samples, {}, &PlotSample::time));
    }
};

QTEST_MAIN(TestPlots)
#include "tst_plots.moc"
