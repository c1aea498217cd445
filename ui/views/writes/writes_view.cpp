// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/writes_view.h"

#include "ui/views/kit/folded_servers.h"
#include "ui/views/kit/network_sides.h"
#include "ui/views/writes/ack_counters.h"
#include "ui/views/writes/fifo_queues.h"
#include "ui/views/writes/server_contents.h"
#include "ui/views/writes/write_clients.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

/// Each server has a row, the leader too. Only the area and the number of rows decide, so no card moves in a run.
struct WritesLayout {
    QRectF acks, queues, servers, clients;  ///< from left to right
    double pitch = 0, rowHeight = 0;

    QRectF rows(const QRectF& column, std::size_t first, std::size_t count = 1) const {
        return lineOf(column, pitch * static_cast<double>(first), pitch * static_cast<double>(count - 1) + rowHeight);
    }
};

WritesLayout writesLayoutOf(const Canvas& canvas, const QRectF& area, std::size_t rows) {
    WritesLayout layout;
    const auto count = static_cast<double>(rows);
    const double each = area.height() / count, gap = each >= 8 ? 0.7 : each >= 4.5 ? 0.35 : 0.18;
    layout.pitch = std::min(14.0, (area.height() + gap) / count);
    layout.rowHeight = layout.pitch - gap;
    const double width = area.width(), acks = std::clamp(width * 0.2, 10.4, 18.0);
    const double longestReply = canvas.widthOf(QStringLiteral("CONNECTIONLOSS"), {TextSize::Small, FontRole::Strong});
    const double clients = width >= 74 ? 15.6 : std::max(11.4, longestReply + 2.3);
    // A low card has its log beside its name, if the queues can spare the room.
    const bool isLow = layout.rowHeight < kStackedCardHeight;
    double servers = width < 54 ? 8.4 : std::max(std::min(16.0, width * 0.24), width * 0.195);
    if (isLow && width >= 56) servers = std::clamp(width * 0.295, 19.1, 24.0);
    layout.acks = {area.topLeft(), QSizeF(acks, area.height())};
    layout.clients = area.adjusted(width - clients, 0, 0, 0);
    layout.servers = {layout.clients.left() - servers, area.top(), servers, area.height()};
    layout.queues = {layout.acks.topRight(), layout.servers.bottomLeft()};
    return layout;
}

/// Joins the leader's card to its panel, so that the two are seen as one server.
void drawLeaderArm(Canvas& canvas, const ViewInput& in, const ServerView& leader, const QRectF& row) {
    const double height = std::min(row.height() - 1.2, 4.0);
    const QRectF arm = lineOf(row, (row.height() - height) / 2, height, -0.3);
    canvas.begin(keyOf("leader arm", leader.id.value), {}, arm);
    canvas.box(arm, toneOf(canvas, leader), Edge::Normal, 0);
    if (leader.life == ServerLife::Up && isLeading(leader) && leader.serving)
        canvas.text(
            arm.adjusted(0.8, 0, -0.8, 0),
            {ViewText::tr("%1 fills the queues and counts the ACKs").arg(serverWord(leader.id, in.cluster.myIds)), {}},
            {TextSize::Small, FontRole::Body, Qt::AlignHCenter});
}

/// A server that has stopped leading keeps the panel until another one leads.
void drawLeaderPanel(Canvas& canvas, const ViewInput& in, const ServerView* leader, const QRectF& panel) {
    const QRectF head = lineOf(panel, 0.1, 2.1, 0.6);
    const QRectF room(QPointF(panel.left() + 0.4, head.bottom()), panel.bottomRight() - QPointF(0.4, 0.3));
    const Type title{panel.width() >= 14 ? TextSize::Large : TextSize::Body, FontRole::Strong};
    canvas.begin(keyOf("leader panel", leader ? leader->id.value : 0), {}, panel);
    canvas.box(panel, leader ? toneOf(canvas, *leader) : canvas.plain(), leader ? Edge::Normal : Edge::Dashed);
    if (!leader || !isLeading(*leader)) {
        canvas.text(head, {ViewText::tr("No leader")}, title);
        canvas.paragraph(room.adjusted(0.2, 0, 0, 0), ViewText::tr("Nothing can be written until a leader is elected."),
                         softType(canvas, TextSize::Body));
        return;
    }
    const QString id = serverWord(leader->id, in.cluster.myIds);
    const double used = canvas.text(
        head,
        {(leader->life == ServerLife::Frozen ? ViewText::tr("%1 is frozen") : ViewText::tr("Leader %1")).arg(id), id},
        title);
    if (leader->serving)
        canvas.text(head.adjusted(used + 0.5, 0.1, 0, 0), {ViewText::tr("epoch %1").arg(leader->currentEpoch), {}},
                    softType(canvas, TextSize::Small, Qt::AlignRight));
    drawAckCounters(canvas, in, *leader, room);
}

void drawLeaderWithQueues(Canvas& canvas, const ViewInput& in, const LeaderSpan& span,
                          const std::vector<const ServerView*>& rows, const WritesLayout& layout) {
    const std::vector<PingPulse> pulses = pingPulsesOf(in);
    for (std::size_t i = span.first; span.leader && i < span.first + span.count; ++i) {
        if (rows[i] == span.leader) drawLeaderArm(canvas, in, *span.leader, layout.rows(layout.queues, i));
        else drawQueues(canvas, in, *span.leader, *rows[i], pulses, layout.rows(layout.queues, i));
    }
    drawLeaderPanel(canvas, in, span.leader,
                    span.count == rows.size() ? layout.acks : layout.rows(layout.acks, span.first, span.count));
}

/// Between neighbors on different sides of a partition. It runs past their clients, too.
void drawWritesPartition(Canvas& canvas, const ViewInput& in, const std::vector<const ServerView*>& rows,
                         const WritesLayout& layout) {
    const std::vector<std::vector<ServerId>> sides = networkSides(in.cluster);
    const auto sideOf = [&sides](const ServerView* server) {
        return std::ranges::find_if(sides,
                                    [server](const auto& side) { return std::ranges::count(side, server->id) > 0; });
    };
    for (std::size_t i = 1; i < rows.size(); ++i) {
        if (sideOf(rows[i - 1]) == sideOf(rows[i])) continue;
        const double y = layout.rows(layout.servers, i).top() - (layout.pitch - layout.rowHeight) / 2;
        canvas.begin(keyOf("partition above", rows[i]->id.value));
        const auto dashes = static_cast<int>(layout.clients.right() - layout.queues.left());
        for (int dash = 0; dash < dashes; ++dash)
            canvas.box({layout.queues.left() + 0.4 + dash, y - 0.12, 0.6, 0.24}, {canvas.color(Ink::Down), {}, {}},
                       Edge::Thin, 0);
    }
}

/// What sets a learner apart for more than a moment. Its place in the log does not, or rows would change at each step.
QString learnerCondition(const ViewInput& in, const ServerView* leader, const ServerView& learner) {
    const LinkView* link = leader ? linkBetween(in.cluster, leader->id, learner.id) : nullptr;
    QString state = stateWord(learner);
    if (!isRunning(learner)) return state;
    if (link && (link->cutAB || link->cutBA)) return ViewText::tr("%1, %2").arg(state, ViewText::tr("link cut"));
    return learner.slowDisk.us > 0 ? ViewText::tr("%1, %2").arg(state, ViewText::tr("slow disk")) : state;
}

struct WriteRows {
    std::vector<const ServerView*> shown, folded;
};

/// The leader gets a row first, then servers with clients, then one running server in each condition.
WriteRows writeRowsOf(const ViewInput& in, const ServerView* leader, const ClientSeats& seats, double height) {
    constexpr double kLowestRow = 3.1, kFullRow = 5.2;
    constexpr std::size_t kMostUnfolded = 7;
    std::vector<const ServerView*> servers;
    for (const ServerView& server : in.cluster.servers) servers.push_back(&server);
    const bool isMany = in.cluster.servers.size() > kMostUnfolded;
    if (static_cast<double>(servers.size()) * (isMany ? kFullRow : kLowestRow) <= height) return {servers, {}};

    std::map<ServerId, std::tuple<bool, bool, bool, bool>> ranks;
    QStringList conditions;
    for (const ServerView* server : servers) {
        const QString condition = learnerCondition(in, leader, *server);
        ranks[server->id] = {server == leader, isRunning(*server), seats.contains(server->id),
                             !conditions.contains(condition)};
        conditions << condition;
    }
    std::ranges::stable_sort(servers, std::greater(), [&ranks](const ServerView* s) { return ranks[s->id]; });
    const auto rows = static_cast<std::ptrdiff_t>((height - kFoldedHeight - 0.3) / (isMany ? kFullRow : kLowestRow));
    const auto end = servers.begin() + std::clamp<std::ptrdiff_t>(rows, 1, std::ssize(servers));
    WriteRows result{{servers.begin(), end}, {end, servers.end()}};
    for (auto* part : {&result.shown, &result.folded}) std::ranges::sort(*part, {}, &ServerView::id);
    return result;
}

void drawWritesFooter(Canvas& canvas, const ViewInput& in, const LogWindow& window, QRectF line) {
    if (window.zxids.empty()) return;
    canvas.begin({});
    if (line.width() >= 60) line.setLeft(drawAckLegend(canvas, line) + 1);
    if (hidesLogEntries(in.cluster, window)) {
        const QString first = zxidWord(window.zxids.front()), last = zxidWord(window.zxids.back());
        const QString words =
            ViewText::tr("Logs show only %1").arg(first == last ? first : first + QStringLiteral("–") + last);
        line.adjust(canvas.text(line, {words, {}}, softType(canvas)) + 1, 0, 0, 0);
    }
    drawLogLegend(canvas, line);
}

}  // namespace

void drawWrites(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    const double footer = area.height() >= 22 ? 1.3 : 0;
    const ServerView* leader = leaderOfWrites(in);
    const ClientSeats seats = clientSeats(in);
    const WriteRows rows = writeRowsOf(in, leader, seats, area.height() - footer);
    const double height = area.height() - footer - (rows.folded.empty() ? 0 : kFoldedHeight + 0.3);
    const WritesLayout layout = writesLayoutOf(canvas, lineOf(area, 0, height), rows.shown.size());
    const LogWindow window = logWindowOf(canvas, in, leader, layout.rows(layout.servers, 0).size());

    for (const LeaderSpan& span : leaderSpans(in, leader, rows.shown))
        drawLeaderWithQueues(canvas, in, span, rows.shown, layout);
    for (std::size_t i = 0; i < rows.shown.size(); ++i) {
        const ServerView& server = *rows.shown[i];
        drawServerWithContents(canvas, in, server, window, layout.rows(layout.servers, i));
        if (const auto clients = seats.find(server.id); clients != seats.end())
            drawClientsBeside(canvas, in, server.id, clients->second, layout.rows(layout.clients, i));
    }
    drawWritesPartition(canvas, in, rows.shown, layout);
    drawFoldedServers(
        canvas, in, rows.folded, [&](const ServerView& server) { return learnerCondition(in, leader, server); },
        lineOf(area, height + 0.3, kFoldedHeight));
    if (footer > 0) drawWritesFooter(canvas, in, window, lineOf(area, area.height() - footer + 0.35, footer));
}

}  // namespace zab
