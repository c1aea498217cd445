// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/desktop/zablab_bench.h"

#include "app/desktop/bench_figures.h"
#include "app/desktop/zablab_bench_class.h"
#include "app/desktop/zablab_bench_views.h"
#include "app/desktop/zablab_headless.h"
#include "engine/core/platform/console.h"
#include "engine/runtime/host/lab_host.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/replay.h"
#include "ui/bridge/trace_feed.h"
#include "ui/models/lens/lens.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/inspect/plot_panel.h"
#include "ui/widgets/inspect/tree_panel.h"
#include "ui/widgets/timeline/timeline_view.h"
#include "ui/widgets/window/main_window.h"

#include <qcustomplot.h>
#include <QImage>
#include <QJsonDocument>

#include <cmath>
#include <cstdio>

namespace zab {
namespace {

constexpr int kFrames = 200;
constexpr int kEventsOfFrame = 10000;  // The engine produces this many events between two frames.

/// What a panel needs, without a window around it.
struct Bench {
    explicit Bench(Appearance& look) : look(look) {}

    /// Delivers the view and the trace in a batch, as the engine does for each frame.
    void show(std::shared_ptr<const ClusterView> view, const Trace& trace = Trace()) {
        Batch batch;
        batch.run = 1;
        batch.first = feed.trace().size();
        batch.trace = trace;
        batch.view = std::move(view);
        feed.receive(std::move(batch), 1);
    }
    Workbench workbench() { return {client, feed, lens, look}; }

    Appearance& look;
    EngineThread engine;
    LabClient client{engine};
    TraceFeed feed{engine, client};
    Lens lens;
};

/// Times the engine's side and the window's side of handing over a batch, at full load after `events` events.
QJsonObject handOver(Appearance& look, EventId events) {
    const Script script = benchRun(5, 32);
    BatchSlot slot;
    LabHost host(slot);
    std::uint64_t requests = 0;
    const auto ask = [&](const EngineRequest& request) { host.handle(request, ++requests); };
    const auto run = [&](EventId count) {
        RunUntil until;
        until.what = RunUntil::What::Events;
        until.count = count;
        until.limit = sec(1'000'000);
        ask(RunStatement{{0, {}, until}, {}, true});
    };
    Script empty;
    empty.scenario = script.scenario;
    ask(OpenScript{1, empty});
    for (const Statement& statement : script.statements) ask(RunStatement{statement, {}, true});
    run(events);

    MainWindow window(look);
    window.resize(1920, 1080);
    window.show();
    window.feed().receive(*slot.take(), 1);
    std::vector<double> given, taken;
    QJsonValue bytes;
    for (int i = 0; i < kFrames / 4; ++i) {
        run(kEventsOfFrame);
        std::optional<Batch> batch = slot.take();
        const std::optional<double> before = platform::allocatedBytes();
        given.push_back(millisecondsOf([&] { ask(Pause{}); }));  // Nothing is playing, so this times only the handover.
        bytes = bytesSince(before);
        slot.take();
        taken.push_back(millisecondsOf([&] { window.feed().receive(std::move(*batch), 1); }));
    }
    return {{"engineMilliseconds", medianAndWorst(given)},
            {"engineBytes", bytes},
            {"windowMilliseconds", medianAndWorst(taken)},
            {"eventsOfFrame", kEventsOfFrame}};
}

/// The memory of engine and window after 90 simulated minutes of traffic for 1,000,000 events, and less for fewer. The
/// leader crashes once a minute.
QJsonObject trafficInWindow(Appearance& look, EventId events) {
    const std::optional<double> before = platform::allocatedBytes();
    Replay engine;
    MainWindow window(look);
    window.resize(1920, 1080);
    window.show();
    const Script script = benchScript("servers 7\n");
    window.feed().receive(engine.ask(OpenScript{1, script}), 1);
    const auto give = [&](std::initializer_list<std::string> lines) {
        for (const std::string& line : lines)
            window.feed().receive(
                engine.ask(RunStatement{std::get<Statement>(parseLine(line, script.scenario)), {}, true}), 1);
    };
    give({"start all", "run 1s", "traffic on"});
    const EventId minutes = std::max<EventId>(1, events * 90 / 1'000'000);
    for (EventId minute = 0; minute < minutes; ++minute) {
        const std::string leader = toString(engine.now().view->leader);
        give({"run 20s", "crash " + leader, "run 20s", "start " + leader, "run 20s"});
    }
    return {{"minutes", static_cast<double>(engine.now().view->now.us) / 60e6},
            {"events", static_cast<double>(engine.now().trace.size())},
            {"bytes", bytesSince(before)}};
}

/// Times zooming from the whole run down to microseconds and back while panning, for each scale of the axis.
QJsonObject timeline(Appearance& look, EventId events) {
    const Script script = benchRun(5, 32);
    Lab lab(script.scenario);
    carryOutForBench(script, lab);
    while (lab.trace().size() < events && lab.stepInput()) {}

    Bench bench(look);
    TimelineView view(bench.workbench());
    view.resize(1920, 1080);
    view.show();
    QImage picture(view.size(), QImage::Format_RGB32);
    const auto paint = [&] { view.render(&picture, {}, {}, {}); };
    const double first = millisecondsOf([&] {
        bench.show(std::make_shared<ClusterView>(lab.view()), lab.trace());
        paint();
    });
    std::vector<double> times;
    for (const AxisMeasure measure : {AxisMeasure::Time, AxisMeasure::Events, AxisMeasure::Compressed}) {
        view.setMeasure(measure);
        view.showWhole();
        const double closer = std::pow(view.options().span / 10, 4.0 / kFrames);
        for (int i = 0; i < kFrames / 2; ++i) {
            times.push_back(millisecondsOf([&] {
                view.zoom(i < kFrames / 4 ? closer : 1 / closer, 1500);
                view.pan(7);
                paint();
            }));
        }
    }
    return {{"milliseconds", medianAndWorst(times)},
            {"firstMilliseconds", first},
            {"events", static_cast<double>(view.line().end().events)}};
}

/// Times the wheel and a drag in the plots, from the whole run inward and back. 1,000,000 events stand for an hour.
QJsonObject plotsUnderTraffic(Appearance& look, EventId events) {
    Bench bench(look);
    PlotPanel panel(bench.workbench());
    panel.resize(1920, 360);
    panel.show();
    const std::string run = "run " + std::to_string(events * 12 / 10) + "ms\n";
    const std::string text = "servers 7\nstart all\ntraffic on\n" + run + "crash S7\n" + run + "start S7\n" + run;
    bench.client.openScript(benchScript(text));
    bench.client.playScript();
    panel.findChild<QCheckBox*>()->click();
    const auto send = [plot = panel.findChild<QCustomPlot*>()](QEvent&& event) {
        // The posted events plot and paint.
        return millisecondsOf([&] { QApplication::sendEvent(plot, &event), QApplication::sendPostedEvents(); });
    };
    std::vector<double> times;
    for (const QPointF at(240, 150), to(280, 150); times.size() < 40;) {
        for (QEventLoop loop; bench.feed.waits() || !panel.isSettled(); loop.exec())
            QTimer::singleShot(10, &loop, &QEventLoop::quit);
        times.push_back(send(QWheelEvent(at, at, {}, {0, times.size() < 20 ? 240 : -240}, {}, {}, {}, false)));
        send(QMouseEvent(QEvent::MouseButtonPress, at, at, Qt::LeftButton, Qt::LeftButton, {}));
        times.push_back(send(QMouseEvent(QEvent::MouseMove, to, to, Qt::NoButton, Qt::LeftButton, {})));
        send(QMouseEvent(QEvent::MouseButtonRelease, to, to, Qt::LeftButton, {}, {}));
    }
    return {{"milliseconds", medianAndWorst(times)}, {"seconds", static_cast<double>(bench.feed.view()->now.us) / 1e6}};
}

ServerView serverWith(int id, const DataTree& tree) {
    ServerView server;
    server.id = ServerId{id};
    server.life = ServerLife::Up;
    server.tree = tree;
    return server;
}

/// The trees of S1 and S2 are equal but built separately. S3 is some writes behind, and S4 has nothing yet.
std::shared_ptr<const ClusterView> serversWithZnodes(int count) {
    auto view = std::make_shared<ClusterView>();
    DataTree trees[2], behind;
    for (DataTree& tree : trees) {
        int made = 0;
        const auto create = [&](const std::string& path) {
            TreeChanges nobodyWatches;
            tree.create(path, {newZnode({Zxid::make(1, ++made)}, {}, {}), "127.0.0.1:8080"}, -1, nobodyWatches);
        };
        for (int i = 0; i < 100; ++i) create("/service-" + std::to_string(i));
        while (made < count) {
            if (made == count - count / 100) behind = tree;
            create("/service-" + std::to_string(made % 100) + "/instance-" + std::to_string(made));
        }
    }
    view->servers = {serverWith(1, trees[0]), serverWith(2, trees[1]), serverWith(3, behind),
                     serverWith(4, DataTree())};
    return view;
}

QJsonObject treeSwitch(Appearance& look, int znodes) {
    Bench bench(look);
    TreePanel panel(bench.workbench());
    panel.resize(360, 900);
    panel.show();
    QImage picture(panel.size(), QImage::Format_RGB32);
    const auto show = [&](int server) {
        bench.lens.setTreeServer(ServerId{server});
        emit bench.lens.changed(Lens::TreeServerChange);  // The lens itself would emit this only a frame later.
        panel.render(&picture);
    };
    bench.show(serversWithZnodes(znodes));
    show(2);
    std::vector<double> equal, other;
    for (int i = 0; i < 5; ++i) {
        for (const int server : {1, 2}) equal.push_back(millisecondsOf([&] { show(server); }));
        for (const int server : {3, 2, 4, 2}) other.push_back(millisecondsOf([&] { show(server); }));
    }
    return {
        {"equalMilliseconds", medianAndWorst(equal)}, {"otherMilliseconds", medianAndWorst(other)}, {"znodes", znodes}};
}

}  // namespace

int benchWindow(Appearance& look, EventId events) {
    qInstallMessageHandler(quietOffscreen);
    const int frames = events < 100'000 ? 5 : kFrames / 2;
    const QJsonObject views =
        benchViews(look.theme(), serversWithZnodes(static_cast<int>(events / 10))->servers, frames);
    const QJsonObject out{
        {"handOver", handOver(look, events)},        {"views", views},
        {"chart", benchChart(look.theme(), frames)}, {"classroom", benchClassroom(look, 3 * frames)},
        {"traffic", trafficInWindow(look, events)},  {"timeline", timeline(look, events)},
        {"plots", plotsUnderTraffic(look, events)},  {"treeSwitch", treeSwitch(look, static_cast<int>(events / 10))}};
    platform::print(stdout, QJsonDocument(out).toJson(QJsonDocument::Compact).toStdString());
    return 0;
}

}  // namespace zab
