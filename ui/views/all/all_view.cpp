// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/all/all_view.h"

#include "ui/views/all/all_parts.h"

namespace zab {

Type allHeadingType(const Canvas& canvas) {
    return {canvas.size().width() >= 64 ? TextSize::Large : TextSize::Body, FontRole::Strong};
}

void drawAllHeading(Canvas& canvas, const QRectF& area, ViewKind view, const QString& title, const QString& remark) {
    const Type type = allHeadingType(canvas);
    const QRectF line = lineOf(area, 0, kAllHeading - 0.2);
    const double width = std::min(line.width(), canvas.widthOf(title, type));
    // Two headings may open the same view, and each needs a target of its own.
    const auto place = static_cast<std::uint64_t>(area.left());
    canvas.begin({}, {.kind = HitKind::ViewLink, .sequence = place, .path = std::string(viewName(view))},
                 {line.left() - 0.2, line.top(), width + 0.4, line.height()});
    if (canvas.hasWords()) canvas.describe(title, ViewText::tr("Opens the full view"));
    canvas.text(line, {title}, type);
    canvas.text(line.adjusted(width + 0.6, 0.2, -0.3, 0), {remark, {}}, softType(canvas));
}

void drawAll(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    constexpr double kLeastForChart = 22, kWaitersHeight = 6.2;
    QRectF top = area;
    const QColor& rule = canvas.color(Ink::Line);
    canvas.begin({});
    const bool hasChart = area.height() >= kLeastForChart;
    if (hasChart) {
        const double share = in.cluster.servers.size() > 5 ? 0.24 : 0.3;
        top.setBottom(area.bottom() - std::clamp(area.height() * share, 7.0, 12.0));
        canvas.line({top.bottomLeft(), top.bottomRight()}, rule, Edge::Thin);
    }
    const QRectF chart(top.bottomLeft() + QPointF(0, 0.3), area.bottomRight() + QPointF(0, 0.5));
    top.adjust(0, 0, 0, -0.3);
    const double side = area.width() >= 76 ? 20.5 : area.width() >= 62 ? 16.5 : 11.5;
    const double divider = top.right() - side - 0.9;
    canvas.line({{divider, top.top()}, {divider, top.bottom()}}, rule, Edge::Thin);
    drawAllServers(canvas, in, {top.topLeft(), QPointF(divider - 0.5, top.bottom())});
    const QRectF right = top.adjusted(top.width() - side, 0, 0, -0.4);
    drawAllZnodes(canvas, in, right.adjusted(0, 0, 0, -kWaitersHeight - 0.2));
    drawAllWaiters(canvas, in, right.adjusted(0, right.height() - kWaitersHeight, 0, 0));
    if (hasChart) drawAllChart(canvas, in, chart);
}

}  // namespace zab
