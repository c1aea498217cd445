// SPDX-License-Identifier: GPL-3.0-or-later
// The chart of the All view, which is read along its own axes.
#pragma once

#include "tests/ui/views/audit/picture.h"
#include "ui/drawing/scene/run_chart.h"

namespace zab::tests::pictures {

inline double secondsOf(SimTime time) { return static_cast<double>(time.us) / 1e6; }

/// A point tells of the second before it. In a whole run, it tells of the second around it.
inline void auditCurve(const Picture& p, const Item& chart, const QPolygonF& curve) {
    std::map<Zxid, SimTime> proposed;
    std::multimap<double, double> latencies;
    if (p.trace.firstKept() > 0 || !p.options.variants.empty()) return;
    for (EventId id = 0; id < p.trace.size(); ++id) {
        const Event& e = p.trace.at(id);
        if (e.kind == EventKind::ProposalMade) proposed[fields::Write{e}.zxid()] = e.time;
        if (e.kind == EventKind::Committed)
            latencies.emplace(secondsOf(e.time), 1000 * secondsOf(e.time - proposed[fields::Write{e}.zxid()]));
    }
    const bool isWhole = p.options.toggled.contains(kWholeRunToggle) && p.cluster.now > sec(20);
    for (const QPointF& point : curve) {
        // Commits are kept by the tenth of a second, or by the second, so only some points are exact.
        const double end = isWhole ? std::round(point.x() + 0.5) : std::round(point.x() * 5) / 5;
        bool isExact = std::abs(end - point.x() - (isWhole ? 0.5 : 0)) < 1e-7;
        for (const Outage& outage : p.cluster.commits.outages)
            if (end > secondsOf(outage.from) && end - 1 < secondsOf(outage.to)) isExact = false;
        if (!isExact || (isWhole && (end > secondsOf(p.cluster.now) || p.cluster.commits.wholeRunBucket > sec(1))))
            continue;
        double commits = 0, sum = 0;
        for (auto one = latencies.lower_bound(end - 1 - 1e-7); one != latencies.lower_bound(end - 1e-7); ++one) {
            ++commits;
            sum += one->second;
        }
        if (p.whole.says("(Commit latency)"))
            chart.holds<"the curve has the mean latency">(commits > 0 && std::abs(point.y() - sum / commits) < 0.01,
                                                          commits > 1);
        else if (isWhole)
            chart.equal<"the curve of a whole run counts its commits">(qRound(point.y()), qRound(commits), commits > 1);
        else chart.equal<"the curve counts the commits of a second">(qRound(point.y()), qRound(commits), commits > 1);
    }
}

inline void auditOutages(const Picture& p, const Item& chart, const Axis& time, double left) {
    QStringList drawn, due;
    const auto span = [](double from, double to) { return spell(qRound64(from * 1e6), qRound64(to * 1e6)); };
    // The bands lie behind everything else, and the newest comes first.
    for (auto band = chart.shapes.begin(); band->points.isEmpty(); ++band)
        drawn.prepend(span(time.valueAt(band->rect.left()), time.valueAt(band->rect.right())));
    std::vector<double> lengths;
    for (const Outage& outage : p.cluster.commits.outages) {
        const double from = secondsOf(outage.from), to = secondsOf(std::min(outage.to, p.cluster.now));
        if (to <= left + 1e-7 || outage.length(p.cluster.now) < msec(1)) continue;
        due << span(std::max(left, from), to);
        lengths.push_back(to - from);
    }
    chart.equal<"each outage is a band">(drawn, due, !due.isEmpty());
    if (const double said = chart.read(R"((?:stopped|commits|leader) for ([\d.]+) s$)").toDouble(); said > 0)
        chart.holds<"an outage has its length">(
            std::ranges::any_of(lengths, [said](double length) { return std::abs(length - said) < 0.051; }));
}

inline void auditFaultLines(const Picture& p, const Item& chart, const Axis& time) {
    for (const Shape& line : chart.shapes) {
        const bool isFault = Picture::hasInk(line.stroke, Ink::Down);
        if (line.points.size() != 2 || !(isFault || Picture::hasInk(line.stroke, Ink::Leading))) continue;
        const auto isThere = [&](const Event& e) {
            return std::abs(secondsOf(e.time) - time.valueAt(line.points[0].x())) < 0.05 &&
                   (p.trace.roleOf(e.id) == CommandRole::Repair) != isFault;
        };
        chart.holds<"the chart marks a fault in red and a repair in green, at its time">(
            p.trace.newest({{EventKind::Command, EventKind::FaultInjected, EventKind::ServerExited}}, isThere) !=
                nullptr,
            isFault);
    }
    // Which faults share a label depends on the font, unless all happened at once.
    std::multiset<SimTime> faults;
    for (std::size_t i = 0; i < p.trace.actionsBefore(p.trace.size()); ++i) {
        const ActionMark& action = p.trace.actions()[i];
        if (const Event* e = p.trace.find(action.event); e && e->time > SimTime())
            if (action.role == CommandRole::Fault || action.role == CommandRole::Repair) faults.insert(e->time);
    }
    if (faults.empty() || *faults.begin() != *faults.rbegin() || !chart.origin->isStaged) return;
    chart.saysOnlyIf<"only a flood of faults has no number">(R"((\+…))", faults.size() >= 40);
    chart.reads<"a label counts the other faults of its moment">(R"( \+(\d+)$)", faults.size() - 1);
}

inline void auditChart(const Picture& p) {
    const Item* chart = findBy(p.all(""), QString("chart"), &Item::key);
    if (!chart) return;
    Axis time, height;
    for (const Shape& label : chart->shapes) {
        if (label.kind != ShapeKind::Label) continue;
        if (height.ticks.size() < 3)
            height.ticks << QPointF(label.rect.center().y(), QString(label.text).replace("k", "e3").toDouble());
        else if (label.text.endsWith(" s") && label.rect.top() > height.ticks.first().x())
            time.ticks << QPointF(label.rect.center().x(), label.text.chopped(2).toDouble());
    }
    if (time.ticks.size() < 2) return;
    auditFaultLines(p, *chart, time);
    const auto base = std::ranges::find_if(chart->shapes, [](const Shape& s) { return !s.points.isEmpty(); });
    auditOutages(p, *chart, time, time.valueAt(base->points.first().x()));
    QPolygonF curve;
    for (const Shape& line : chart->shapes)
        if (Picture::hasInk(line.stroke, Ink::Following))
            for (const QPointF& point : line.points)
                curve << QPointF(time.valueAt(point.x()), height.valueAt(point.y()));
    auditCurve(p, *chart, curve);
}

}  // namespace zab::tests::pictures
