// SPDX-License-Identifier: GPL-3.0-or-later
// The chart's heading, its buttons, and the chart itself.
#include "ui/views/all/all_parts.h"
#include "ui/views/all/all_view.h"
#include "ui/words/text/event_text.h"

namespace zab {
namespace {

void drawRunChart(Canvas& canvas, const RunChart& chart, const QRectF& area) {
    const QRectF plot = area - RunChart::kMargins;
    const ChartMarks& marks = chart.marks;
    const auto at = [&](double time, double value) {
        return QPointF(plot.left() + (time - marks.from) / (marks.to - marks.from) * plot.width(),
                       plot.bottom() - value / chart.top * plot.height());
    };
    const Tone band{outageColor(canvas.color(Ink::Surface), canvas.color(Ink::Looking)), {}, canvas.color(Ink::Text)};
    for (const ChartMarks::Gap& outage : marks.outages)
        canvas.box({at(outage.from, chart.top), at(outage.to, 0)}, band, Edge::Thin, 0);
    canvas.line({plot.bottomLeft(), plot.bottomRight()}, canvas.color(Ink::LineStrong), Edge::Thin);
    for (const double value : {0.0, chart.top / 2, chart.top})
        canvas.text({area.left() - 0.9, at(0, value).y() - 0.5, RunChart::kMargins.left() + 0.4, 1},
                    {chartValueText(value)}, softType(canvas, TextSize::Small, Qt::AlignRight));
    for (const auto& [time, text] : chartTimeTicks(marks.from, marks.to, plot.width() < 22 ? 2 : RunChart::kTimeTicks))
        canvas.text({at(time, 0).x() - 2.5, plot.bottom() + 0.5, 5, 1}, {text, {}},
                    softType(canvas, TextSize::Small, Qt::AlignHCenter));
    for (QPolygonF line : chart.lines) {
        for (QPointF& point : line) point = at(point.x(), point.y());
        if (line.size() > 1) canvas.line(line, canvas.color(Ink::Following));
    }
    for (const ChartMarks::Fault& fault : marks.faults)
        canvas.line({at(fault.time, 0), at(fault.time, chart.top)},
                    canvas.color(fault.isRepair ? Ink::Leading : Ink::Down));
    const Type type{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    const auto widthOf = [&](const QString& text) { return canvas.widthOf(text, type); };
    for (const ChartLabel& label : chartLabelsOf(marks, plot.width(), widthOf)) {
        const QRectF box(plot.left() + label.left - 0.1, plot.top() + (label.isOfOutage ? 0.2 : -1.25),
                         label.width + 0.2, 1.2);
        if (label.isOfOutage) canvas.box(box, band, Edge::Thin, 0);
        canvas.text(box, {label.text}, type);
    }
}

QString runChartWords(const ChartMarks& marks) {
    QStringList words;
    for (const ChartMarks::Gap& outage : marks.outages) words.prepend(outage.text);
    for (const ChartMarks::Fault& fault : marks.faults) words.prepend(fault.text);
    return listText(words);
}

constexpr QLatin1String kChartKey("chart");

/// Draws the buttons that fit at one end of `line`, and returns the rest of it.
QRectF drawChartToggles(Canvas& canvas, const ViewInput& in, QRectF line, bool isAtRightEnd) {
    constexpr double kGap = 0.4;
    const Type type{TextSize::Small, FontRole::Body, Qt::AlignHCenter};
    const bool isLatency = in.options.toggled.contains(kLatencyToggle),
               isWhole = in.options.toggled.contains(kWholeRunToggle);
    std::array toggles{
        std::pair(kLatencyToggle, isLatency ? ViewText::tr("Show commits") : ViewText::tr("Show latency")),
        std::pair(kWholeRunToggle, isWhole ? ViewText::tr("Last 20 s") : ViewText::tr("Whole run"))};
    if (isAtRightEnd) std::ranges::reverse(toggles);
    for (const auto& [toggle, label] : toggles) {
        QRectF button(line.topLeft(), QSizeF(canvas.widthOf(label, type) + 1.2, line.height()));
        if (button.width() > line.width()) continue;
        if (isAtRightEnd) {
            button.moveRight(line.right());
            line.setRight(button.left() - kGap);
        } else {
            line.setLeft(button.right() + kGap);
        }
        canvas.begin({}, {.kind = HitKind::Toggle, .path = toggle}, button);
        canvas.describe(label);
        canvas.box(button, canvas.plain(), Edge::Thin, 0.4);
        canvas.text(button, {label}, type);
    }
    return line;
}

/// Things without shapes, which lie over the chart and make it clickable.
void addChartTargets(Canvas& canvas, const ChartMarks& marks, const QRectF& plot) {
    canvas.begin({}, {HitKind::Chart}, plot);
    canvas.describe(ViewText::tr("Click to go to this point in the run and open the plots."));
    const auto xOf = [&](double time) {
        return plot.left() + (time - marks.from) / (marks.to - marks.from) * plot.width();
    };
    for (const ChartMarks::Gap& outage : marks.outages) {
        // By its middle, the servers have noticed what is wrong, and none has recovered yet.
        const auto middle = static_cast<std::uint64_t>((outage.from + outage.to) / 2 * 1e6);
        canvas.begin({}, {.kind = HitKind::Outage, .sequence = middle},
                     {QPointF(xOf(outage.from) - 0.2, plot.top()), QPointF(xOf(outage.to) + 0.2, plot.bottom())});
        canvas.describe(outage.text, ViewText::tr("Click to see why."));
    }
}

}  // namespace

const ShapeGroup* chartIn(const StageScene& scene) {
    const auto found =
        std::ranges::find_if(scene.things, [](const ShapeGroup& thing) { return thing.key.startsWith(kChartKey); });
    return found == scene.things.end() ? nullptr : &*found;
}

RunChart shownChartOf(const ClusterView& cluster, const Trace& trace, const StageOptions& options) {
    const RunAhead* ahead = options.isFile ? nullptr : options.ahead.get();
    RunChart chart =
        runChartOf(ahead ? *ahead->cluster : cluster, ahead ? ahead->trace : trace,
                   options.toggled.contains(kLatencyToggle) ? ChartMeasure::Latency : ChartMeasure::Commits,
                   options.toggled.contains(kWholeRunToggle));
    const double now = static_cast<double>(cluster.now.us) / 1e6;
    if (ahead && cluster.now < ahead->cluster->now && now >= chart.marks.from)
        chart.marks.faults.push_back({now, ViewText::tr("now"), true});
    return chart;
}

QRectF drawAllChart(Canvas& canvas, const ViewInput& in, QRectF area, QRectF footer) {
    constexpr double kTitleHeight = 1.3;
    const bool isLatency = in.options.toggled.contains(kLatencyToggle);
    const QString commits = ViewText::tr("Commits per second"), latency = ViewText::tr("Commit latency (ms)");
    const Type type{TextSize::Small, FontRole::Strong};
    // In the right column, a chart without a title above it would seem to belong to the lock waiters.
    const bool isInColumn = area.left() > footer.left() + 1;
    canvas.begin({});
    canvas.text(isInColumn ? lineOf(area, 0, kTitleHeight) : footer, {isLatency ? latency : commits}, type);
    if (isInColumn) area.setTop(area.top() + kTitleHeight);
    else footer.setLeft(footer.left() + std::max(canvas.widthOf(commits, type), canvas.widthOf(latency, type)) + 0.7);
    if (in.options.powerButtons && !canvas.isProjected()) footer = drawChartToggles(canvas, in, footer, isInColumn);
    const RunChart chart = shownChartOf(in.cluster, in.trace, in.options);
    canvas.begin(kChartKey, {}, area);
    canvas.backdrop();
    if (canvas.hasWords()) canvas.describe(isLatency ? latency : commits, runChartWords(chart.marks));
    drawRunChart(canvas, chart, area);
    if (!in.options.isFile) addChartTargets(canvas, chart.marks, area - RunChart::kMargins);
    return isInColumn ? footer.adjusted(0, 0, -1, 0) : footer.adjusted(1, 0, 0, 0);
}

}  // namespace zab
