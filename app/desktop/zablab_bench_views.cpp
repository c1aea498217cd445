// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/desktop/zablab_bench_views.h"

#include "app/desktop/bench_figures.h"
#include "engine/simulator/lab/lab.h"
#include "ui/drawing/paint/frame_painter.h"
#include "ui/views/all/all_view.h"
#include "ui/views/motion/motion.h"
#include "ui/views/views.h"

#include <QImage>
#include <QPainter>

namespace zab {
namespace {

constexpr std::size_t kBenchPackets = 500;

struct BenchMoment {
    ClusterView cluster;
    Trace trace;
};

/// Plays the script, and then samples the run every `stride` inputs. If `packets` is not 0, each sample is trimmed to
/// that many packets in flight, and samples with fewer are skipped for a limited number of tries.
std::vector<BenchMoment> benchMoments(const Script& script, int frames, int stride, std::size_t packets = 0) {
    Lab lab(script.scenario);
    bool hasFailed = false;
    for (const Statement& statement : script.statements) ZAB_CHECK(carryOut(statement, lab, hasFailed).empty());
    std::vector<BenchMoment> moments;
    for (int tries = 0; std::ssize(moments) <= frames; ++tries) {
        for (int i = 0; i < stride; ++i) lab.stepInput();
        ClusterView cluster = lab.view();
        if (cluster.packets.size() < packets && tries < 1000 * frames) continue;
        if (packets > 0) cluster.packets.resize(std::min(cluster.packets.size(), packets));
        moments.push_back({std::move(cluster), lab.trace()});
    }
    return moments;
}

std::vector<BenchMoment> benchTraffic(int frames) {
    return benchMoments(
        benchScript("servers 7\nstart all\nrun 1s\ntraffic on\nrun 12s\ncrash S7\nrun 6s\nstart S7\nrun 4s\n"), frames,
        5);
}

/// A new moment is built and painted. A frame of the motion between two moments is blended and painted.
QJsonObject benchView(ViewKind kind, const std::vector<BenchMoment>& moments, const Theme& theme) {
    QImage picture(1920, 1080, QImage::Format_RGB32);
    FramePainter painter;
    const auto paint = [&](const StageScene& scene) {
        QPainter on(&picture);
        painter.paint(on, scene, theme.color(Ink::Surface));
    };
    StageOptions options;
    options.words = false;
    options.powerButtons = true;
    std::vector<double> next, motion;
    std::optional<Still> before;
    for (const BenchMoment& moment : moments) {
        StageScene scene;
        const double took = millisecondsOf([&] {
            scene = buildView(kind, moment.cluster, moment.trace, options, theme, picture.size());
            paint(scene);
        });
        const Still after({std::make_shared<const ClusterView>(moment.cluster), moment.trace}, std::move(scene));
        const std::optional<Still> from = std::exchange(before, after);
        if (!from) continue;  // The first frame fills the icon and glyph caches.
        next.push_back(took);
        const Motion step(*from, after, {.isStep = true}, [&from](const Keyframe&) { return from->scene(); });
        motion.push_back(millisecondsOf([&] { paint(step.frameAt(0.6 * step.durationMs())); }));
    }
    const ClusterView& last = moments.back().cluster;
    return {{"milliseconds", medianAndWorst(next)},
            {"glideMilliseconds", medianAndWorst(motion)},
            {"servers", static_cast<int>(last.servers.size())},
            {"clients", static_cast<int>(last.clients.size())},
            {"packets", static_cast<int>(last.packets.size())}};
}

}  // namespace

QJsonObject benchViews(const Theme& theme, const std::vector<ServerView>& largeTrees, int frames) {
    std::map<QString, std::vector<BenchMoment>> runs;
    runs["load"] = benchMoments(benchRun(15, 256), frames, 50, kBenchPackets);
    runs["traffic"] = benchTraffic(frames);
    runs["calls"] = benchMoments(benchCalls(1), frames, 1);
    runs["election"] = benchMoments(benchScript("servers 15\nstart all\n"), frames, 5);
    runs["lock"] = benchMoments(
        benchScript(
            "servers 5\nstart all\nrun 1s\nC1-C200 connect\nrun 1s\nC1-C200 lock /l\nrun 1s\nC1 get /l\ncut S1\n"),
        frames, 5);
    std::string lookups = "servers 5\neureka\nstart all\nrun 1s\nC1-C200 connect\nrun 1s\nC1 provide /s \"a:80\"\n";
    for (int client = 2; client <= 200; ++client) lookups += "C" + std::to_string(client) + " lookup /s every 1s\n";
    runs["lookups"] = benchMoments(benchScript(lookups + "run 2s\ncut S1\n"), frames, 20);
    runs["znodes"] = benchMoments(benchRun(static_cast<int>(largeTrees.size()), 8), frames, 5);
    for (BenchMoment& moment : runs["znodes"])
        for (std::size_t i = 0; i < largeTrees.size(); ++i) moment.cluster.servers[i].tree = largeTrees[i].tree;
    QJsonObject views;
    for (const ViewKind kind : kAllViews) {
        QJsonObject byRun;
        for (const auto& [name, moments] : runs) byRun[name] = benchView(kind, moments, theme);
        views[QLatin1String(viewName(kind).data())] = byRun;
    }
    return views;
}

QJsonObject benchViewsUnderTraffic(const Theme& theme, int frames) {
    const std::vector<BenchMoment> moments = benchTraffic(frames);
    QJsonObject views;
    for (const ViewKind kind : kAllViews) views[QLatin1String(viewName(kind).data())] = benchView(kind, moments, theme);
    return views;
}

QJsonObject benchChart(const Theme& theme, int frames) {
    QImage picture(1920, 1080, QImage::Format_RGB32);
    QPainter on(&picture);
    FramePainter painter;
    std::vector<double> plotted, painted;
    for (const BenchMoment& moment : benchTraffic(frames)) {
        plotted.push_back(millisecondsOf([&] { shownChartOf(moment.cluster, moment.trace, {}); }));
        StageScene scene = buildView(ViewKind::All, moment.cluster, moment.trace, {}, theme, picture.size());
        const ShapeGroup* chart = chartIn(scene);
        ZAB_CHECK(chart);
        scene.things = {*chart};
        painted.push_back(millisecondsOf([&] { painter.paint(on, scene, theme.color(Ink::Surface)); }));
    }
    painted.erase(painted.begin());  // The first frame fills the glyph cache.
    return {{"plotMilliseconds", medianAndWorst(plotted)}, {"frameMilliseconds", medianAndWorst(painted)}};
}

}  // namespace zab
