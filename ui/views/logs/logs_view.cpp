// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/logs/logs_view.h"

#include "ui/views/kit/owner_countdown.h"
#include "ui/views/kit/ping_pulse.h"
#include "ui/views/logs/log_cells.h"
#include "ui/views/logs/log_epochs.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr double kLowestLogRow = 2.1, kHighestLogRow = 7, kLogLinkGutter = 2.5;

struct LogsLayout {
    QRectF header, bands, cards, lanes, commitLine, footer;
    double pitch = 0, cellHeight = 0;

    double topOf(std::size_t row) const {
        return lanes.top() + pitch * static_cast<double>(row) + (pitch - cellHeight) / 2;
    }
    double middleOf(std::size_t row) const { return topOf(row) + cellHeight / 2; }
};

/// It depends only on the area and the number of servers, so no row moves while a run plays.
LogsLayout logsLayoutOf(const QRectF& area, std::size_t servers) {
    constexpr double kBand = 1.7, kCommitLine = 1.6, kFooter = 1.3, kLargeHeader = 4.1, kAround = 5.4;
    const auto count = static_cast<double>(servers);
    const bool isRoomy = area.height() - kLargeHeader - kAround >= 3.9 * count;
    LogsLayout layout;
    layout.header = lineOf(area, 0, isRoomy ? kLargeHeader : 1.9);
    const double height = area.height() - layout.header.height() - kAround;
    const double rows = std::clamp(std::floor(height / kLowestLogRow), 1.0, count);
    layout.pitch = std::min(kHighestLogRow, height / rows);
    layout.cellHeight = layout.pitch - std::clamp(0.3 * (layout.pitch - 3), 0.25, 1.2);
    const double cardWidth = area.width() >= 60 ? 12.4 : 7.4;
    const QRectF right = area.adjusted(kLogLinkGutter + cardWidth + 0.9, 0, -0.4, 0);
    layout.bands = lineOf(right, layout.header.height() + 0.5, kBand);
    layout.lanes = lineOf(right, layout.bands.bottom() + 0.15 - area.top(), layout.pitch * rows);
    layout.cards = {area.left() + kLogLinkGutter, layout.lanes.top(), cardWidth, layout.lanes.height()};
    layout.commitLine = lineOf(area, layout.lanes.bottom() - area.top(), kCommitLine);
    layout.footer = lineOf(area, area.height() - kFooter, kFooter);
    return layout;
}

/// Wide enough for the longest zxid, and for words where the cells are high enough to have them.
double leastLogColumnOf(const Canvas& canvas, const std::vector<LogRow>& rows, const LogsLayout& layout) {
    double width = layout.cellHeight < 2.8 ? 4.2 : layout.lanes.width() < 45 ? 5.6 : 7.2;
    for (const LogRow& row : rows)
        width = std::max(width, canvas.widthOf(zxidWord(row.end()), {TextSize::Body, FontRole::MonoStrong}) + 1);
    return width;
}

QString recoverySentenceOf(const LogRow& row, const MyIds& ids) {
    const bool isOver = row.recovery.isOver;
    QString sentence = isOver ? ViewText::tr("DIFF: %1 got the missing entries from %2")
                              : ViewText::tr("DIFF: %1 gets the missing entries from %2");
    if (row.recovery.mode == SyncMode::Trunc)
        sentence = isOver ? ViewText::tr("TRUNC: %1 removed the entries that %2 does not have")
                          : ViewText::tr("TRUNC: %1 removes the entries that %2 does not have");
    if (row.recovery.mode == SyncMode::Snap)
        sentence = isOver ? ViewText::tr("SNAP: %1 replaced its log with a snapshot from %2")
                          : ViewText::tr("SNAP: %1 replaces its log with a snapshot from %2");
    return sentence.arg(serverWord(row.server->id, ids), serverWord(row.recovery.leader, ids));
}

QString recoveryWordOf(const LogRow& row, const MyIds& ids) {
    return ViewText::tr("%1 from %2")
        .arg(QString::fromLatin1(syncName(row.recovery.mode).data()), serverWord(row.recovery.leader, ids));
}

void drawLogsHeader(Canvas& canvas, const ViewInput& in, const std::vector<LogRow>& rows,
                    const std::vector<LogColumn>& columns, QRectF header) {
    header.setRight(drawZxidSplit(canvas, in, columns, header.adjusted(5, 0, 0, 0)) - 0.8);
    const auto recovering = std::ranges::max_element(rows, {}, [&in](const LogRow& row) {
        const bool isFocus = in.focus && (in.isFocus(row.server->id) || in.focus->peer == ActorId(row.server->id));
        return std::tuple(row.recovery.mode != SyncMode::None, !row.recovery.isOver, isFocus);
    });
    const bool recovers = recovering->recovery.mode != SyncMode::None, hasTwoLines = header.height() >= 4;
    const bool hasRemark = !columns.empty() && (hasTwoLines || !recovers);
    drawHeading(canvas, lineOf(header, 0, 1.9), ViewText::tr("Logs"),
                hasRemark ? ViewText::tr("same zxid, same column; one color per epoch") : QString());
    if (!recovers) return;
    canvas.begin(keyOf("recovery"));
    canvas.text(hasTwoLines ? lineOf(header, 2.2, 1.6) : header.adjusted(4.2, 0.15, 0, 0),
                {recoverySentenceOf(*recovering, in.cluster.myIds), recoveryWordOf(*recovering, in.cluster.myIds), {}},
                {TextSize::Body, FontRole::Strong});
}

/// Why its log does not grow like the others; empty if nothing is in the way.
QString logObstacleOf(const ViewInput& in, const ServerView& server, const ServerView* leader) {
    if (QString refusal = refusalWord(server.refusal); !refusal.isEmpty()) return refusal;
    if (server.dataDirFull || server.dataLogDirFull) return ViewText::tr("disk full");
    const LinkView* link = leader ? linkBetween(in.cluster, leader->id, server.id) : nullptr;
    if (link && (link->cutAB || link->cutBA))
        return ViewText::tr("cut off from %1").arg(serverWord(leader->id, in.cluster.myIds));
    return server.slowDisk.us > 0 ? ViewText::tr("slow disk") : QString();
}

/// A step that changes a log marks the log and no card. A plan is about the learner, not the leader that made it.
std::optional<Event> eventOfCardIn(const ViewInput& in) {
    if (!in.focus || focusedEntryOf(in) || in.focus->kind == EventKind::LogTruncated || isAboutSnapshot(*in.focus))
        return std::nullopt;
    Event event = *in.focus;
    if (event.kind != EventKind::SyncPlanned) return event;
    const ServerView* learner = in.server(event.peer.server());
    if (!learner || std::ranges::any_of(learner->log, &LogCell::doomed)) return std::nullopt;
    event.actor = event.peer;
    return event;
}

void drawLogCard(Canvas& canvas, const ViewInput& in, const LogRow& row, const ServerView* leader, const QRectF& card) {
    QRectF forCountdown;
    drawServerCard(canvas, in, *row.server, card, [&](const QRectF& room) {
        // With one line, the scissors beside the card tell of a cut link.
        forCountdown = room.adjusted(0, room.height() >= 2.5 ? 1.45 : 0, 0, 0.15);
        if (room.height() < 1 || (room.height() < 2.5 && shownCountdown(in, row.server->id))) return;
        const QRectF line = lineOf(room, 0, std::min(1.4, room.height() + 0.1));
        if (row.recovery.mode == SyncMode::None) {
            canvas.text(line, {logObstacleOf(in, *row.server, leader), {}},
                        {TextSize::Small, FontRole::Strong, Qt::AlignLeft, canvas.color(Ink::DownText)});
            return;
        }
        canvas.box(line, canvas.solid(Ink::Text, Ink::Surface), Edge::Thin, 0.3);
        canvas.text(line,
                    {recoveryWordOf(row, in.cluster.myIds), QString::fromLatin1(syncName(row.recovery.mode).data())},
                    {TextSize::Small, FontRole::Strong, Qt::AlignHCenter});
    });
    drawCountdownOn(canvas, in, row.server->id, card, forCountdown);
}

/// One trunk from the leader, left of the cards, with a branch to each other server.
void drawLinksOfLogs(Canvas& canvas, const ViewInput& in, const std::vector<LogRow>& rows, std::size_t leader,
                     const LogsLayout& layout) {
    if (rows.size() < 2) return;
    const double right = layout.cards.left(), left = right - kLogLinkGutter + 0.1, y = layout.middleOf(leader);
    const std::vector<PingPulse> pulses = pingPulsesOf(in);
    canvas.begin(keyOf("trunk of links"));
    canvas.line({{left, layout.middleOf(0)}, {left, layout.middleOf(rows.size() - 1)}}, canvas.color(Ink::LineStrong));
    canvas.line({{left, y}, {right, y}}, canvas.color(Ink::LineStrong));
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const LinkView* link = linkBetween(in.cluster, rows[leader].server->id, rows[i].server->id);
        if (!link) continue;
        const QPolygonF path{{left, layout.middleOf(i)}, {right, layout.middleOf(i)}};
        const bool isCut = link->cutAB || link->cutBA;
        beginLink(canvas, *link, path, in.cluster.myIds);
        canvas.line(path, canvas.color(isCut ? Ink::Down : Ink::LineStrong),
                    isCut || !link->connected ? Edge::Dashed : Edge::Normal);
        for (const PingPulse& pulse : pulses)
            if (pulse.a == link->a && pulse.b == link->b) drawPingPulse(canvas, pulse, path.boundingRect().center());
        drawScissors(canvas, in, *link, {(left + right) / 2, layout.middleOf(i)});
    }
}

void drawLogsFooter(Canvas& canvas, const ViewInput& in, const std::vector<LogRow>& rows, bool hasLegend, QRectF line) {
    if (const auto hidden = static_cast<int>(in.cluster.servers.size() - rows.size()); hidden > 0) {
        canvas.begin({});
        const QString words = ViewText::tr("%n more servers are not shown", nullptr, hidden);
        line.setLeft(line.left() + canvas.text(line, {words}, softType(canvas)) + 1);
    }
    const bool hasOnlyZxids = std::ranges::any_of(rows, [](const LogRow& row) { return !row.server->known.hasTree; });
    if (in.cluster.source == ViewSource::Logs && hasOnlyZxids) {
        canvas.begin({});
        const QString words = ViewText::tr("Without data directories, only a few zxids are known.");
        line.setLeft(line.left() + canvas.text(line, {words, {}}, softType(canvas)) + 1);
    }
    if (hasLegend) drawLogCellLegend(canvas, rows, line);
}

void drawEmptyLogs(Canvas& canvas, const ViewInput& in, const QRectF& lanes) {
    const bool anyRuns = std::ranges::any_of(in.cluster.servers, isRunning);
    canvas.begin(keyOf("empty logs"));
    canvas.paragraph(lineOf(lanes, lanes.height() / 2 - 0.7, 4.2, 1),
                     in.cluster.isReal() ? ViewText::tr("No transaction is known yet.")
                     : anyRuns           ? ViewText::tr("The logs are empty. Click Write to add an entry.")
                                         : ViewText::tr("The logs are empty. Click a power button to start a server."),
                     softType(canvas, TextSize::Body, Qt::AlignHCenter));
}

}  // namespace

void drawLogs(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    const LogsLayout layout = logsLayoutOf(area, in.cluster.servers.size());
    const std::vector<LogRow> rows =
        logRowsOf(in, static_cast<std::size_t>(qRound(layout.lanes.height() / layout.pitch)));
    const std::vector<LogColumn> columns =
        logColumnsOf(in, rows, layout.lanes.left(), layout.lanes.right(), leastLogColumnOf(canvas, rows, layout));
    const ServerView* leader = leaderOfLogs(in);
    const auto leaderRow = static_cast<std::size_t>(std::ranges::find(rows, leader, &LogRow::server) - rows.begin());

    drawLogsHeader(canvas, in, rows, columns, layout.header);
    drawEpochBands(canvas, in, columns, layout.bands, layout.lanes);
    drawCommitPoint(canvas, in, columns, layout.commitLine, layout.lanes);
    if (leader) drawLinksOfLogs(canvas, in, rows, leaderRow, layout);
    const std::optional<Event> ofCard = eventOfCardIn(in);
    const ViewInput ofCards{in.cluster, in.trace, in.options, ofCard ? &*ofCard : nullptr};
    for (std::size_t i = 0; i < rows.size(); ++i) {
        drawLogCard(canvas, ofCards, rows[i], leader,
                    {layout.cards.left(), layout.topOf(i), layout.cards.width(), layout.cellHeight});
        drawLogCells(canvas, in, rows[i], columns,
                     {layout.topOf(i), layout.cellHeight, layout.middleOf(leader ? leaderRow : i)});
    }
    if (columns.empty()) drawEmptyLogs(canvas, in, layout.lanes);
    drawLogsFooter(canvas, in, rows, !columns.empty(), layout.footer);
}

}  // namespace zab
