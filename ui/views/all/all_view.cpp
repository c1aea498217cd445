// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/all/all_view.h"

#include "engine/runs/playback/pacing.h"
#include "ui/views/all/all_parts.h"
#include "ui/views/kit/alerts.h"
#include "ui/words/text/event_text.h"

namespace zab {
namespace {

void drawTrafficPace(Canvas& canvas, const ViewInput& in, const QRectF& line) {
    static_assert(kTrafficSpeed == 0.5, "The texts below name the speed.");
    const QString delay = durationText(in.cluster.traffic.delay);
    canvas.begin({});
    canvas.text(
        line,
        {ViewText::tr("Slowed down: packets between servers take about %1, and 1× is half of real time.").arg(delay),
         ViewText::tr("Slowed down: %1 per packet, and 1× is half of real time.").arg(delay),
         ViewText::tr("%1 per packet, half speed").arg(delay),
         {}},
        softType(canvas, TextSize::Small, Qt::AlignRight));
}

}  // namespace

Type allHeadingType(const Canvas& canvas) {
    return {canvas.size().width() >= 76 ? TextSize::Large : TextSize::Body, FontRole::Strong};
}

void drawAllHeading(Canvas& canvas, const QRectF& area, ViewKind view, const QString& title, const QString& remark) {
    const Type type = allHeadingType(canvas);
    const QRectF line = lineOf(area, 0, canvas.size().height() >= 25 ? kAllHeading - 0.2 : 1.4);
    const double width = std::min(line.width(), canvas.widthOf(title, type));
    // Two headings may open the same view, and each needs a target of its own.
    const auto place = static_cast<std::uint64_t>(area.left());
    canvas.begin({}, {.kind = HitKind::ViewLink, .sequence = place, .path = std::string(viewName(view))},
                 {line.left() - 0.2, line.top(), width + 0.4, line.height()});
    if (canvas.hasWords()) canvas.describe(title, ViewText::tr("Opens the full view"));
    canvas.text(line, {title}, type);
    canvas.text(line.adjusted(width + 0.6, 0.2, -0.3, 0), {remark, {}}, softType(canvas));
}

void drawAll(Canvas& canvas, const ViewInput& in, const Roster& roster) {
    constexpr double kLowestChart = 5, kChartBesideRows = 9;
    const double side = std::clamp(roster.lanes.width() * 0.29, 10.5, 20.5),
                 divider = roster.lanes.right() - side - 0.9;
    const bool isChartBelow = roster.below.height() >= kLowestChart;
    QRectF right(QPointF(roster.lanes.right() - side, roster.heading.top()),
                 isChartBelow ? roster.lanes.bottomRight() : roster.below.bottomRight());
    // A few servers leave more room below them than the chart needs.
    if (isChartBelow)
        right.setBottom(
            std::max(right.bottom(), roster.below.bottom() - std::min(12.0, canvas.size().height() * 0.33)));
    drawHeading(canvas, roster.title, ViewText::tr("All"));
    canvas.line({{divider, right.top()}, {divider, right.bottom()}}, canvas.color(Ink::Line), Edge::Thin);
    drawAllServers(canvas, in, roster, divider - 0.5);

    QRectF chart;
    if (isChartBelow) {
        chart = {QPointF(roster.below.left(), right.bottom() + 0.25), roster.below.bottomRight()};
    } else if (right.height() >= 24) {
        chart = lineOf(right, right.height() - kChartBesideRows, kChartBesideRows);
        right.setBottom(chart.top() - 0.2);
    }
    const double waiters = allWaitersHeight(right.size());
    drawAllZnodes(canvas, in, right.adjusted(0, 0, 0, -waiters - 0.2));
    if (waiters > 0) drawAllWaiters(canvas, in, right.adjusted(0, right.height() - waiters, 0, 0));
    QRectF footer = roster.footer;
    if (!chart.isNull()) footer = drawAllChart(canvas, in, chart, footer);
    footer.adjust(drawBadge(canvas, in, footer), 0, 0, 0);
    if (in.cluster.traffic.isOn) drawTrafficPace(canvas, in, footer);
}

}  // namespace zab
