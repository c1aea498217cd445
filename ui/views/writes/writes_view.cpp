// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/writes_view.h"

#include "ui/views/kit/leadership.h"
#include "ui/views/roster/request_lines.h"
#include "ui/views/writes/writes_facts.h"
#include "ui/views/writes/writes_parts.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/stage_words.h"
#include "ui/words/text/standalone.h"

namespace zab {
namespace {

struct WritesLayout {
    double logWidth = 0;
    QRectF panel = {}, secondPanel = {};
};

/// The panel of a second leader is to the left of the first, and the queues of the first pass over it.
WritesLayout writesLayoutOf(const ViewInput& in, const Roster& roster, bool hasLeader, bool hasSecond) {
    const double width = roster.lanes.width(), spare = std::max(0.0, width - 66);
    WritesLayout layout{width >= 54 ? 16.4 + spare * 0.5 : std::max(5.6, width * 0.2)};
    double panel = width >= 54 ? 21 + spare * 0.25 : std::max(9.8, width * 0.27);
    // Beside the tree of the All view, there must be room for three proposals and for two cells of a queue.
    if (!roster.isShared() && width >= 44) layout.logWidth = std::max(layout.logWidth, 16.4);
    if (roster.isShared() && width >= 44 && width < 60) layout.logWidth = width >= 48 ? 12.9 : 9.4, panel = 14.4;
    // Under traffic, a queue has one large cell at a time, so three entries of each log get room first.
    if (in.cluster.traffic.isOn && width >= 32 && width < 54) layout.logWidth = std::max(layout.logWidth, 12.6);
    double second = width >= 54 ? 9.4 : 5.2;
    if (hasSecond) panel = width >= 54 ? 11 : 5.8;
    if (in.isPlain()) {
        layout.logWidth = std::clamp(width * 0.3, 5.6, 15.0);
        panel = std::min(panel, in.shows(Detail::Acks) ? 14.0 : 6.6);
    }
    if (roster.isNarrow()) panel = second = hasLeader ? 3.8 : 6.6;
    if (!in.shows(Detail::Logs) || (in.isPlain() && roster.isNarrow() && in.shows(Detail::Queues))) layout.logWidth = 0;
    layout.panel = {QPointF(roster.lanes.right() - panel, roster.heading.top()), roster.lanes.bottomRight()};
    if (hasSecond)
        layout.secondPanel = {layout.panel.left() - second - 0.6, layout.panel.top(), second, layout.panel.height()};
    return layout;
}

void drawWritesHeads(Canvas& canvas, const ViewInput& in, const Roster& roster, const WritesLayout& layout,
                     const std::vector<const ServerView*>& leaders) {
    const QRectF line = lineOf(roster.columnHeads, roster.columnHeads.height() - 1.3, 1.2);
    QStringList names;
    for (const ServerView* leader : leaders)
        if (leader) names << serverWord(leader->id, in.cluster.myIds);
    const double right = (layout.secondPanel.isNull() ? layout.panel : layout.secondPanel).left() - 0.4;
    canvas.begin({});
    if (layout.logWidth > 0) {
        canvas.text({line.topLeft(), QSizeF(layout.logWidth, line.height())}, {ViewText::tr("Log")}, softType(canvas));
        canvas.explainAs("log");
    }
    if (names.isEmpty() || !in.shows(Detail::Queues)) return;
    const QString title = ViewText::tr("FIFO queue from %1").arg(listText(names));
    const QRectF room(QPointF(line.left() + layout.logWidth + 2, line.top()), QPointF(right, line.bottom()));
    if (canvas.text(room, {ViewText::tr("%1, first out on the left").arg(title), title, QStringLiteral("FIFO"), {}},
                    softType(canvas)) > 0)
        canvas.explainAs("fifo");
}

}  // namespace

void drawWritesLanes(Canvas& canvas, const ViewInput& in, const Roster& roster) {
    if (runsStandalone(in.cluster)) {  // It has nobody to send a write to, and nobody's ACK to wait for.
        drawWritesHeads(canvas, in, roster, {roster.lanes.width()}, {});
        return drawRecentEntries(canvas, in, roster, &in.cluster.servers.front(), roster.lanes.width());
    }
    const ServerView *leader = leaderOfWrites(in), *second = secondLeaderOf(in, leader);
    const WritesLayout layout = writesLayoutOf(in, roster, leader && isLeading(*leader), second != nullptr);
    const double left = roster.lanes.left() + layout.logWidth;
    // The arm begins at the leader's card, so that its card, its log and its panel are seen as one server.
    const double armLeft = roster.servers.front().card.right() - 0.6;
    const auto isWithSecond = [second](const ServerView& server) {
        return second && isRunning(server) && server.state != ServerState::Looking && server.leader == second->id;
    };
    drawWritesHeads(canvas, in, roster, layout, {second, leader});
    std::vector<ServerId> ofFirst, ofSecond;
    for (const ServerView& server : in.cluster.servers)
        (isWithSecond(server) ? ofSecond : ofFirst).push_back(server.id);
    if (second) drawLeaderPanel(canvas, in, roster, second, layout.secondPanel, armLeft, ofFirst);
    drawLeaderPanel(canvas, in, roster, leader, layout.panel, armLeft, ofSecond);
    for (const ServerRow& row : roster.servers) {
        const ServerView* own = isWithSecond(*row.server) ? second : leader;
        if (!own || own == row.server) continue;
        const double right = (own == second ? layout.secondPanel : layout.panel).left();
        drawQueues(canvas, in, *own, *row.server, {left, row.lane.top(), right - left, row.lane.height()});
    }
    if (layout.logWidth > 0) drawRecentEntries(canvas, in, roster, leader, layout.logWidth);
}

void drawWrites(Canvas& canvas, const ViewInput& in, const Roster& roster) {
    // A newcomer takes the heading for the topic, and a lesson about reads uses this view too.
    const auto hasRead = [](const ClientView& client) { return client.read.op != OpCode::None; };
    const QString both = ViewText::tr("Reads and writes");
    const bool namesBoth = in.isPlain() && std::ranges::any_of(in.cluster.clients, hasRead) &&
                           canvas.widthOf(both, {TextSize::Body, FontRole::Strong}) <= roster.title.width();
    drawHeading(canvas, roster.title, namesBoth ? both : ViewText::tr("Writes"));
    drawWritesLanes(canvas, in, roster);
    drawRequestLines(canvas, in, roster, roster.below.right());
    const auto hasNoLog = [](const ServerView& server) { return server.log.empty(); };
    // On a phone, the traffic plays here, and the names in its captions need the legend's line.
    if (in.cluster.traffic.isOn && roster.isNarrow()) return;
    if (in.isPlain() || std::ranges::all_of(in.cluster.servers, hasNoLog)) return;
    const double ofLogs = drawLogLegend(canvas, in, roster.footer);
    if (!runsStandalone(in.cluster)) drawAckLegend(canvas, roster.footer.adjusted(0, 0, -ofLogs - 2, 0));
}

}  // namespace zab
