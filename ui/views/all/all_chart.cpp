// SPDX-License-Identifier: GPL-3.0-or-later
// The chart's heading, and the chart itself as shapes for pictures that are made without widgets.
#include "ui/views/all/all_parts.h"
#include "ui/views/all/all_view.h"
#include "ui/views/kit/alerts.h"
#include "ui/views/kit/marks.h"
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
    const Tone band{canvas.tinted(Ink::Looking).fill, {}, canvas.color(Ink::Text)};
    for (const ChartMarks::Gap& outage : marks.outages)
        canvas.box({at(outage.from, chart.top), at(outage.to, 0)}, band, Edge::Thin, 0);
    canvas.line({plot.bottomLeft(), plot.bottomRight()}, canvas.color(Ink::LineStrong), Edge::Thin);
    for (const double value : {0.0, chart.top / 2, chart.top})
        canvas.text({area.left() - 0.9, at(0, value).y() - 0.5, RunChart::kMargins.left() + 0.4, 1},
                    {chartValueText(value)}, softType(canvas, TextSize::Small, Qt::AlignRight));
    for (const auto& [time, text] : chartTimeTicks(marks.from, marks.to, RunChart::kTimeTicks))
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

}  // namespace

const ShapeGroup* chartIn(const StageScene& scene) {
    const auto found =
        std::ranges::find_if(scene.things, [](const ShapeGroup& thing) { return thing.key.startsWith(kChartKey); });
    return found == scene.things.end() ? nullptr : &*found;
}

ChartMeasure chartMeasureOf(const StageOptions& options) {
    return options.toggled.contains(kLatencyToggle) ? ChartMeasure::Latency : ChartMeasure::Commits;
}

void drawAllChart(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    const ChartMeasure measure = chartMeasureOf(in.options);
    const QString commits = ViewText::tr("Commits per second"), latency = ViewText::tr("Commit latency (ms)");
    const QString& title = measure == ChartMeasure::Commits ? commits : latency;
    const Type type = allHeadingType(canvas);
    QRectF line = lineOf(area, 0, 1.7);
    canvas.begin({});
    canvas.text(line, {title}, type);
    line.setLeft(line.left() + std::max(canvas.widthOf(commits, type), canvas.widthOf(latency, type)) + 0.9);
    if (in.options.powerButtons) {
        const QString label =
            measure == ChartMeasure::Commits ? ViewText::tr("Show latency") : ViewText::tr("Show commits");
        const Type ofButton{TextSize::Small, FontRole::Body, Qt::AlignHCenter};
        const QRectF button(line.left(), line.top() + 0.1, canvas.widthOf(label, ofButton) + 1.2, 1.5);
        canvas.begin({}, {.kind = HitKind::Toggle, .path = kLatencyToggle}, button);
        canvas.describe(label);
        canvas.box(button, canvas.plain(), Edge::Thin, 0.4);
        canvas.text(button, {label}, ofButton);
        line.setLeft(button.right() + 1);
    }
    drawBadge(canvas, in, line);
    const QRectF room = area.adjusted(0, 1.8, 0, 0);
    canvas.begin(kChartKey, {}, room);
    if (in.options.hasChartWidget && !canvas.hasWords()) return;
    const RunChart chart = runChartOf(in.cluster, in.trace, measure);
    if (canvas.hasWords()) canvas.describe(title, runChartWords(chart.marks));
    if (!in.options.hasChartWidget) drawRunChart(canvas, chart, room);
}

}  // namespace zab
