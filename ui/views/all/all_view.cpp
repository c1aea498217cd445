// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/all/all_view.h"

#include "engine/simulator/lab/view_voting.h"
#include "ui/views/all/all_parts.h"
#include "ui/views/election/election_view.h"
#include "ui/views/kit/alerts.h"
#include "ui/views/kit/leadership.h"
#include "ui/views/writes/writes_view.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/stage_words.h"
#include "ui/words/text/standalone.h"

namespace zab {
namespace {

void drawTrafficPace(Canvas& canvas, const ViewInput& in, const QRectF& line) {
    const QString delay = durationText(in.cluster.traffic.delay);
    canvas.begin({});
    canvas.text(line,
                {ViewText::tr("Slowed down: packets between servers take about %1.").arg(delay),
                 ViewText::tr("Slowed down: %1 per packet.").arg(delay),
                 ViewText::tr("%1 per packet").arg(delay),
                 {}},
                softType(canvas, TextSize::Small, Qt::AlignRight));
}

/// Before the first fault, the chart would be a flat line.
bool hasFaultInChart(const ViewInput& in) {
    const RunAhead* ahead = in.options.isFile ? nullptr : in.options.ahead.get();
    const ClusterView& cluster = ahead ? *ahead->cluster : in.cluster;
    return !chartMarksOf(cluster, ahead ? ahead->trace : in.trace, 0, chartSeconds(cluster.now) + 1).faults.empty();
}

/// A quorum can elect while a leader that it cannot reach still leads. Fewer servers only ask who leads.
bool isElectionUnderWay(const ClusterView& cluster) {
    ServerIds electing;
    for (const ServerView& server : cluster.servers)
        if (isRunning(server) && server.state == ServerState::Looking) electing.push_back(server.id);
    return !electing.empty() && !runsStandalone(cluster) &&
           (!cluster.leader || quorumOfSide(cluster, electing).isEnough);
}

void drawAllLanes(Canvas& canvas, const ViewInput& in, const Roster& roster) {
    if (!isElectionUnderWay(in.cluster)) {
        drawAllHeading(canvas, roster.heading, ViewKind::Writes, ViewText::tr("Writes"));
        return drawWritesLanes(canvas, in, roster);
    }
    const ElectionRace race = electionRaceOf(in);
    drawAllHeading(canvas, roster.heading, ViewKind::Election, ViewText::tr("Election"),
                   race.round ? ViewText::tr("round %1").arg(*race.round) : QString());
    drawElectionLanes(canvas, in, roster, race);
}

}  // namespace

void drawAllHeading(Canvas& canvas, const QRectF& area, ViewKind view, const QString& title, const QString& remark) {
    const Type type{canvas.size().width() >= 76 ? TextSize::Large : TextSize::Body, FontRole::Strong};
    const QRectF line = lineOf(area, 0, canvas.size().height() >= 25 ? kAllHeading - 0.2 : 1.4);
    const double width = std::min(line.width(), canvas.widthOf(title, type));
    canvas.begin({}, {.kind = HitKind::ViewLink, .path = std::string(viewName(view))},
                 {line.left() - 0.2, line.top(), width + 0.4, line.height()});
    if (canvas.hasWords()) canvas.describe(title, ViewText::tr("Opens the full view"));
    canvas.text(line, {title}, type);
    canvas.text(line.adjusted(width + 0.6, 0.2, -0.3, 0), {remark, {}}, softType(canvas));
}

void drawAll(Canvas& canvas, const ViewInput& in, const Roster& roster) {
    constexpr double kLowestChart = 5, kChartBesideRows = 8;
    const double side = std::clamp(roster.lanes.width() * 0.24, 10.5, 20.5);
    const double divider = roster.lanes.right() - side - 0.7;
    const Roster left = roster.endingAt(divider - 0.6);
    QRectF right(QPointF(roster.lanes.right() - side, roster.heading.top()), roster.below.bottomRight());
    drawHeading(canvas, roster.title, ViewText::tr("All"));
    canvas.line({{divider, right.top()}, {divider, right.bottom()}}, canvas.color(Ink::Line), Edge::Thin);
    drawAllLanes(canvas, in, left);

    QRectF chart;
    const bool hasFault = hasFaultInChart(in);
    if (hasFault && left.below.height() >= kLowestChart) {
        chart = left.below.adjusted(0, -0.2, 0, 0);
    } else if (hasFault && right.height() >= 24) {
        chart = lineOf(right, right.height() - kChartBesideRows, kChartBesideRows);
        right.setBottom(chart.top() - 0.2);
    }
    if (!isElectionUnderWay(in.cluster)) drawFollowedCall(canvas, in, left, chart.isNull() || chart.left() > divider);
    drawAllApplication(canvas, in, right);
    QRectF footer = roster.footer;
    if (!chart.isNull()) footer = drawAllChart(canvas, in, chart, footer);
    footer.adjust(drawViolations(canvas, in, footer), 0, 0, 0);
    footer.adjust(drawBadge(canvas, in, footer), 0, 0, 0);
    if (in.cluster.traffic.isOn && !canvas.isProjected()) drawTrafficPace(canvas, in, footer);
}

}  // namespace zab
