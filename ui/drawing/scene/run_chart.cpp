// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/scene/run_chart.h"

#include "ui/words/text/command_words.h"
#include "ui/words/text/event_text.h"

#include <cmath>
#include <utility>

namespace zab {
namespace {

constexpr std::size_t kMostChartedFaults = 40;

std::optional<ChartMarks::Fault> chartedFaultOf(const Event& e, const Trace& trace) {
    const double time = chartSeconds(e.time);
    if (e.kind == EventKind::ServerExited) return {{time, ChartText::tr("%1 exited").arg(actorText(e.actor, trace))}};
    if (e.kind == EventKind::FaultInjected) return {{time, kindName(e.kind)}};
    const Command* command = trace.command(e);
    if (!command || e.time == SimTime()) return std::nullopt;
    const CommandRole role = trace.roleOf(e.id);
    const bool isRepair = role == CommandRole::Repair;
    if (!isRepair && role != CommandRole::Fault) return std::nullopt;
    const QString words = commandWords(*command, trace.myIds());
    return {{time, words.isEmpty() ? QString::fromStdString(trace.text(e.text)) : words, isRepair}};
}

/// The second before `time`, but nothing from before an outage: the line has to drop where the writes stop.
CommitBucket commitsInSecondBefore(const CommitHistory& history, SimTime time) {
    SimTime since = time - sec(1);
    CommitBucket sum;
    for (const Outage& outage : history.outages) {
        if (time <= outage.from) break;
        if (time <= outage.to) return sum;
        since = std::max(since, outage.to - CommitBucket::kLength);
    }
    auto bucket = std::ranges::lower_bound(history.buckets, since, {}, &CommitBucket::from);
    for (; bucket != history.buckets.end() && bucket->from < time; ++bucket) {
        sum.commits += bucket->commits;
        sum.latencies += bucket->latencies;
    }
    return sum;
}

struct ChartSample {
    SimTime time;
    CommitBucket sum;
    double seconds = 1;  ///< that `sum` covers
};

std::vector<ChartSample> samplesSince(const ClusterView& cluster, SimTime from) {
    constexpr SimTime kEvery = msec(200);
    std::vector<SimTime> times{cluster.now};
    for (SimTime time = from - usec(from.us % kEvery.us); time < cluster.now; time += kEvery) times.push_back(time);
    for (const Outage& outage : cluster.commits.outages)
        times.insert(times.end(), {outage.from, outage.from + usec(1), outage.to});
    std::erase_if(times, [&](SimTime time) { return time < from || time > cluster.now; });
    std::ranges::sort(times);
    std::vector<ChartSample> samples;
    samples.reserve(times.size());
    for (const SimTime time : times) samples.push_back({time, commitsInSecondBefore(cluster.commits, time)});
    return samples;
}

/// A level stretch for each bucket that is complete, and zero between them and during outages.
std::vector<ChartSample> samplesOfWholeRun(const ClusterView& cluster) {
    const CommitHistory& history = cluster.commits;
    const SimTime length = history.wholeRunBucket;
    std::vector<ChartSample> samples{{}};
    SimTime end;
    for (const CommitBucket& bucket : history.wholeRun) {
        if (bucket.from + length > cluster.now) break;
        if (bucket.from > end) samples.insert(samples.end(), {{end, {}}, {bucket.from, {}}});
        samples.push_back({bucket.from + usec(length.us / 2), bucket, chartSeconds(length)});
        end = bucket.from + length;
    }
    if (end + length <= cluster.now) samples.insert(samples.end(), {{end, {}}, {cluster.now, {}}});
    for (const Outage& outage : history.outages) {
        const SimTime until = std::min(outage.to, cluster.now);
        if (until - outage.from < length) continue;
        std::erase_if(samples, [&](const ChartSample& one) { return one.time >= outage.from && one.time <= until; });
        samples.insert(samples.end(), {{outage.from, {}}, {until, {}}});
    }
    std::ranges::stable_sort(samples, {}, &ChartSample::time);
    return samples;
}

}  // namespace

ChartMarks chartMarksOf(const ClusterView& cluster, const Trace& trace, double from, double to) {
    constexpr std::size_t kMostMoments = 4096;
    ChartMarks marks{from, to};
    const auto& moments = trace.moments();
    const std::size_t end =
        moments.partitionPoint([&](const Event& e) { return e.id < trace.size() && chartSeconds(e.time) <= to; });
    for (std::size_t i = end; i > moments.first() && end - i < kMostMoments && marks.faults.size() < kMostChartedFaults;
         --i) {
        if (chartSeconds(moments[i - 1].time) < from) break;
        if (const auto fault = chartedFaultOf(moments[i - 1], trace)) marks.faults.push_back(*fault);
    }
    for (const Outage& outage : cluster.commits.outages) {
        const double until = chartSeconds(std::min(outage.to, cluster.now));
        if (until <= from || chartSeconds(outage.from) > to || outage.length(cluster.now) < msec(1)) continue;
        const QString length = outageText(outage.length(cluster.now));
        QString text = ChartText::tr("writes stopped for %1");
        // A heal gives the leader its quorum back at once, but writes may still wait for TCP to resend its packets.
        if (!outage.isOver()) text = ChartText::tr("writes stalled for %1");
        else if (trace.roleOf(outage.end) != CommandRole::None) text = ChartText::tr("no working leader for %1");
        marks.outages.push_back(
            {std::max(from, chartSeconds(outage.from)), std::min(until, to), text.arg(length), length});
    }
    std::ranges::reverse(marks.outages);
    return marks;
}

std::vector<ChartLabel> chartLabelsOf(const ChartMarks& marks, double width,
                                      const std::function<double(const QString&)>& widthOf) {
    const double gap = widthOf(QStringLiteral("n")) * 0.7;
    const auto xOf = [&](double time) { return (time - marks.from) / (marks.to - marks.from) * width; };
    std::vector<ChartLabel> labels;
    const auto place = [&](const ChartLabel& label) {
        const auto isInTheWay = [&](const ChartLabel& other) {
            return other.isOfOutage == label.isOfOutage && label.left < other.left + other.width + gap &&
                   other.left < label.left + label.width + gap;
        };
        if (label.left < 0 || label.left + label.width > width || std::ranges::any_of(labels, isInTheWay)) return false;
        labels.push_back(label);
        return true;
    };
    for (const ChartMarks::Gap& outage : marks.outages) {
        const double left = xOf(outage.from), right = xOf(outage.to);
        const QString& text = widthOf(outage.text) + 2 * gap <= right - left ? outage.text : outage.length;
        const double needed = widthOf(text);
        if (needed + gap <= right - left && place({text, (left + right - needed) / 2, needed, true})) continue;
        if (!place({text, right + gap, needed, true})) place({text, left - gap - needed, needed, true});
    }
    for (auto fault = marks.faults.begin(); fault != marks.faults.end();) {
        const double x = xOf(fault->time);
        const auto isOlderWithin = [&](double room) {
            return fault != marks.faults.end() && x - xOf(fault->time) < room;
        };
        QStringList texts;  // Lines that are close together share a label.
        for (; isOlderWithin(5 * gap); ++fault) texts.prepend(fault->text);
        const bool mayLackSome = fault == marks.faults.end() && marks.faults.size() >= kMostChartedFaults;
        const QString others = mayLackSome ? QStringLiteral("…") : QString::number(texts.size() - 1);
        for (const QString& text : {listText(texts), QStringLiteral("%1 +%2").arg(texts.back(), others)}) {
            const double needed = widthOf(text);
            const ChartLabel before{text, x - gap - needed, needed}, after{text, x + gap, needed};
            if (isOlderWithin(needed + gap) ? place(after) || place(before) : place(before) || place(after)) break;
        }
    }
    return labels;
}

double chartTopFor(double highest) {
    const double unit = std::pow(10.0, std::floor(std::log10(std::max(1.0, highest * 0.9999))));
    for (const int factor : {2, 4, 6})
        if (highest <= factor * unit) return factor * unit;
    return 10 * unit;
}

QString chartValueText(double value) {
    return value < 1000 ? QString::number(value) : QStringLiteral("%1k").arg(value / 1000);
}

std::vector<std::pair<double, QString>> chartTimeTicks(double from, double to, int most) {
    const double least = (to - from) * 1000 / (most - 1) - 1e-3;
    std::int64_t stepMs = 1;
    for (int i = 0; static_cast<double>(stepMs) < least; ++i) stepMs = i % 3 == 1 ? stepMs * 5 / 2 : stepMs * 2;
    std::vector<std::pair<double, QString>> ticks;
    for (std::int64_t ms = std::llround(from * 1000) / stepMs * stepMs; chartSeconds(msec(ms)) <= to; ms += stepMs)
        if (const double time = chartSeconds(msec(ms)); time >= from)
            ticks.emplace_back(time, ChartText::tr("%1 s").arg(time, 0, 'g', 9));
    return ticks;
}

RunChart runChartOf(const ClusterView& cluster, const Trace& trace, ChartMeasure measure, bool isWholeRun) {
    constexpr SimTime kShown = sec(20);
    static_assert(kShown + sec(1) <= CommitHistory::kLength);
    const bool isCoarse = isWholeRun && cluster.now > kShown;
    const SimTime from = isCoarse ? SimTime() : std::max(SimTime(), cluster.now - kShown);
    RunChart chart{
        chartMarksOf(cluster, trace, chartSeconds(from), chartSeconds(std::max(cluster.now, from + kShown)))};
    double highest = 10;  // ordinary traffic stays below it, so the axis does not keep changing
    bool continues = false;
    for (const auto& [time, sum, seconds] : isCoarse ? samplesOfWholeRun(cluster) : samplesSince(cluster, from)) {
        const bool hasValue = measure == ChartMeasure::Commits || sum.commits > 0;
        if (!std::exchange(continues, hasValue) && hasValue) chart.lines.emplace_back();
        if (!hasValue) continue;
        const auto commits = static_cast<double>(sum.commits);
        const double value =
            measure == ChartMeasure::Commits ? commits / seconds : chartSeconds(sum.latencies) * 1000 / commits;
        chart.lines.back() << QPointF(chartSeconds(time), value);
        highest = std::max(highest, value);
    }
    chart.top = chartTopFor(highest);
    return chart;
}

QColor outageColor(const QColor& surface, const QColor& ink) {
    const float share = surface.lightness() < 128 ? 0.36F : 0.2F;
    return QColor::fromRgbF(std::lerp(surface.redF(), ink.redF(), share),
                            std::lerp(surface.greenF(), ink.greenF(), share),
                            std::lerp(surface.blueF(), ink.blueF(), share));
}

}  // namespace zab
