// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/desktop/zablab_bench_class.h"

#include "app/desktop/bench_figures.h"
#include "ui/bridge/replay.h"
#include "ui/widgets/classroom/class_screens.h"
#include "ui/widgets/classroom/class_window.h"
#include "ui/widgets/window/main_window.h"

#include <QCoreApplication>
#include <QEventLoop>
#include <QTimer>

namespace zab {
namespace {

constexpr QSize kBenchLaptop(1366, 768), kBenchProjector(1920, 1080);

void presentForBench(MainWindow& window, bool hasClassWindow) {
    auto& screens = window.part<ClassScreens>();
    if (!hasClassWindow) {
        screens.presentHere();
        window.showNormal();
        return window.resize(kBenchProjector);
    }
    window.resize(kBenchLaptop);
    screens.choose({ScreenChoice::Kind::Window});
    window.shell().mode.set(&WindowState::hasPresenterView, true);
    screens.classWindow()->resize(kBenchProjector);
}

/// A frame is all that the GUI thread does for a batch: it updates the widgets, lays out the picture and paints.
QJsonObject timeWindowFrames(Appearance& look, int frames, bool hasClassWindow) {
    constexpr int kWarmUpFrames = 10;
    Replay engine;
    MainWindow window(look);
    window.show();
    const Script script = benchScript("servers 5\n");
    window.feed().receive(engine.ask(OpenScript{1, script}), 1);
    const auto play = [&](const std::string& line) {
        return engine.ask(RunStatement{std::get<Statement>(parseLine(line, script.scenario)), {}, true});
    };
    for (const char* line : {"start all", "run 1s", "traffic on", "run 20s"}) window.feed().receive(play(line), 1);
    window.shell().show("all");
    presentForBench(window, hasClassWindow);
    QEventLoop untilShown;
    QTimer::singleShot(100, &untilShown, &QEventLoop::quit);
    untilShown.exec();
    std::vector<double> times;
    for (int frame = -kWarmUpFrames; frame < frames; ++frame) {
        Batch batch = play("run 16ms");
        auto playing = std::make_shared<ClusterView>(*batch.view);
        playing->playing = true;
        batch.view = std::move(playing);
        const double took = millisecondsOf([&] {
            window.feed().receive(std::move(batch), 1);
            QCoreApplication::sendPostedEvents();
        });
        if (frame >= 0) times.push_back(took);
    }
    look.setProjector(false);
    return medianAndWorst(times);
}

}  // namespace

QJsonObject benchClassroom(Appearance& look, int frames) {
    const QJsonObject one = timeWindowFrames(look, frames, false), both = timeWindowFrames(look, frames, true);
    const double oneMedian = one["median"].toDouble();
    return {{"oneWindowMilliseconds", one},
            {"bothWindowsMilliseconds", both},
            {"ratio", oneMedian > 0 ? QJsonValue(both["median"].toDouble() / oneMedian) : QJsonValue()}};
}

}  // namespace zab
