// SPDX-License-Identifier: GPL-3.0-or-later
// The chart's heading, and the chart itself as shapes for pictures that are made without widgets.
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

/// Returns the x after it.
double drawChartToggle(Canvas& canvas, const QRectF& line, const char* toggle, const QString& label) {
    const Type type{TextSize::Small, FontRole::Body, Qt::AlignHCenter};
    const QRectF button(line.topLeft(), QSizeF(canvas.widthOf(label, type) + 1.2, line.height()));
    if (button.right() > line.right()) return line.left();
    canvas.begin({}, {.kind = HitKind::Toggle, .path = toggle}, button);
    canvas.describe(label);
    canvas.box(button, canvas.plain(), Edge::Thin, 0.4);
    canvas.text(button, {label}, type);
    return button.right() + 0.4;
}

/// Things without shapes, which lie over the chart and make it clickable.
void addChartTargets(Canvas& canvas, const ChartMarks& marks, const QRectF& plot) {
    canvas.begin({}, {HitKind::Chart}, plot);
    canvas.describe(ViewText::tr("Click to go to this point in the run."));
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

double drawAllChart(Canvas& canvas, const ViewInput& in, const QRectF& area, const QRectF& line) {
    const bool isLatency = in.options.toggled.contains(kLatencyToggle),
               isWhole = in.options.toggled.contains(kWholeRunToggle);
    const QString commits = ViewText::tr("Commits per second"), latency = ViewText::tr("Commit latency (ms)");
    const Type type{TextSize::Small, FontRole::Strong};
    QRectF rest = line;
    canvas.begin({});
    canvas.text(rest, {isLatency ? latency : commits}, type);
    rest.setLeft(rest.left() + std::max(canvas.widthOf(commits, type), canvas.widthOf(latency, type)) + 0.7);
    if (in.options.powerButtons) {
        rest.setLeft(drawChartToggle(canvas, rest, kLatencyToggle,
                                     isLatency ? ViewText::tr("Show commits") : ViewText::tr("Show latency")));
        rest.setLeft(drawChartToggle(canvas, rest, kWholeRunToggle,
                                     isWhole ? ViewText::tr("Last 20 s") : ViewText::tr("Whole run")));
    }
    const RunChart chart = shownChartOf(in.cluster, in.trace, in.options);
    canvas.begin(kChartKey, {}, area);
    canvas.backdrop();
    if (canvas.hasWords()) canvas.describe(isLatency ? latency : commits, runChartWords(chart.marks));
    if (!in.options.hasChartWidget) drawRunChart(canvas, chart, area);
    if (!in.options.isFile) addChartTargets(canvas, chart.marks, area - RunChart::kMargins);
    return rest.left() - line.left();
}

}  // namespace zab
