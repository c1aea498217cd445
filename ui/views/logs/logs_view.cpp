// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/logs/logs_view.h"

#include "ui/views/kit/leadership.h"
#include "ui/views/logs/log_cells.h"
#include "ui/views/logs/log_contest.h"
#include "ui/views/logs/log_epochs.h"
#include "ui/views/roster/request_lines.h"
#include "ui/words/glossary/glossary.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

/// Wide enough for the longest zxid, and for words where the cells are high enough to have them.
double leastLogColumnOf(const Canvas& canvas, const ViewInput& in, const std::vector<LogRow>& rows,
                        const Roster& roster) {
    double width = roster.lanes.width() < 45 || in.isPlain() ? 5.6 : 7.2;
    if (roster.rowHeight() < 2.8) width = 4.2;
    if (roster.isNarrow()) width = 3.6;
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
        sentence = isOver ? ViewText::tr("SNAP: %1 replaced its data with a snapshot from %2")
                          : ViewText::tr("SNAP: %1 replaces its data with a snapshot from %2");
    return sentence.arg(serverWord(row.server->id, ids), serverWord(row.recovery.leader, ids));
}

QString recoveryWordOf(const LogRow& row, const MyIds& ids) {
    return ViewText::tr("%1 from %2")
        .arg(QString::fromLatin1(syncName(row.recovery.mode).data()), serverWord(row.recovery.leader, ids));
}

/// An answer speaks of the logs as they were at its question, so a log that has caught up since says where it ended.
bool tellsOldEnd(const ViewInput& in, const LogRow& row) {
    return in.isPlain() && in.shows(Detail::Zxids) && !in.options.evidence.empty() && row.recovery.isOver &&
           row.recovery.had.counter() > 0;
}

void drawRecoveryTag(Canvas& canvas, const ViewInput& in, const LogRow& row, QRectF room) {
    if (tellsOldEnd(in, row)) {
        const double height = room.height() / (in.shows(Detail::Sync) ? 2 : 1);
        const QString had = zxidWord(row.recovery.had);
        canvas.begin(keyOf("old end", row.server->id.value), {}, lineOf(room, 0, height));
        canvas.describe(ViewText::tr("%1 had %2").arg(serverWord(row.server->id, in.cluster.myIds), had));
        canvas.text(lineOf(room, 0, height), {ViewText::tr("had %1").arg(had), had},
                    {TextSize::Small, FontRole::Strong, Qt::AlignHCenter});
        room.setTop(room.top() + height);
    }
    if (row.recovery.mode == SyncMode::None || !in.shows(Detail::Sync)) return;
    const double height = std::min(1.5, room.height());
    const QRectF tag = lineOf(room, (room.height() - height) / 2, height);
    const std::string term = QString::fromLatin1(syncName(row.recovery.mode).data()).toLower().toStdString();
    canvas.begin(keyOf("recovery of", row.server->id.value),
                 {.kind = HitKind::Term, .server = row.server->id, .path = term}, tag);
    canvas.describe(recoverySentenceOf(row, in.cluster.myIds), termNamed(term)->definition());
    canvas.box(tag, canvas.solid(Ink::Text, Ink::Surface), Edge::Thin, 0.3);
    canvas.text(tag, {recoveryWordOf(row, in.cluster.myIds), QString::fromLatin1(syncName(row.recovery.mode).data())},
                {TextSize::Small, FontRole::Strong, Qt::AlignHCenter});
}

void drawLogsFooter(Canvas& canvas, const ViewInput& in, const std::vector<LogRow>& rows, bool hasLegend, QRectF line) {
    const bool hasOnlyZxids = std::ranges::any_of(rows, [](const LogRow& row) { return !row.server->known.hasTree; });
    canvas.begin(keyOf("recovery"));
    double used = 0;
    if (in.cluster.source == ViewSource::Logs && hasOnlyZxids)
        used = canvas.text(line, {ViewText::tr("Without data directories, only a few zxids are known."), {}},
                           softType(canvas));
    if (hasLegend) drawLogCellLegend(canvas, in, rows, line.adjusted(used + 1, 0, 0, 0));
}

void drawEmptyLogs(Canvas& canvas, const ViewInput& in, const QRectF& lanes) {
    const bool anyRuns = std::ranges::any_of(in.cluster.servers, isRunning);
    canvas.begin(keyOf("empty logs"));
    canvas.paragraph(lineOf(lanes, lanes.height() / 2 - 0.7, 5.6, 1),
                     in.cluster.isReal() ? ViewText::tr("No transaction is known yet.")
                     : anyRuns           ? ViewText::tr("The logs are empty. Click Write to add an entry.")
                                         : ViewText::tr("The logs are empty. Click a power button to start a server."),
                     softType(canvas, TextSize::Body, Qt::AlignHCenter));
}

}  // namespace

void drawLogs(Canvas& canvas, const ViewInput& in, const Roster& roster) {
    std::vector<LogRow> rows = logRowsOf(in);
    std::erase_if(rows, [&roster](const LogRow& row) { return !roster.rowOf(row.server->id); });
    const QRectF& lanes = roster.lanes;
    double tag = 0;
    const bool hasOldEnd = std::ranges::any_of(rows, [&in](const LogRow& row) { return tellsOldEnd(in, row); });
    if (hasOldEnd) tag = 4.4;
    const auto recovers = [](const LogRow& row) { return row.recovery.mode != SyncMode::None; };
    if (in.shows(Detail::Sync) && std::ranges::any_of(rows, recovers))
        tag = lanes.width() >= 50 ? 7.8 : std::max(tag, 3.9);
    const std::vector<LogContender> contest =
        tag == 0 && lanes.width() >= 30 ? logContestOf(in) : std::vector<LogContender>();
    if (!contest.empty()) tag = 7.8;
    const std::vector<LogColumn> columns =
        logColumnsOf(in, rows, lanes.left(), lanes.right() - tag - 0.6, leastLogColumnOf(canvas, in, rows, roster));
    const ServerView* leader = shownLeader(in);

    drawHeading(canvas, roster.title, ViewText::tr("Logs"), {}, "log");
    // The commit point comes first, so that its line passes behind the name of an epoch.
    drawCommitPoint(canvas, in, columns, lineOf(roster.heading, 0, std::min(1.6, roster.heading.height() - 0.1)),
                    lanes);
    const double band = std::min(1.7, roster.columnHeads.height() - 0.1);
    drawEpochBands(
        canvas, in, columns,
        lineOf(roster.columnHeads, roster.columnHeads.height() - band - 0.1, band).adjusted(0, 0, -tag - 0.3, 0),
        lanes);
    for (const LogRow& row : rows) {
        const QRectF& lane = roster.rowOf(row.server->id)->lane;
        drawLogCells(canvas, in, row, columns,
                     {lane.top(), lane.height(), roster.yOf(leader ? leader->id : row.server->id)});
        drawRecoveryTag(canvas, in, row, lane.adjusted(lane.width() - tag, 0, 0, 0));
    }
    drawLogContest(canvas, in, roster.endingAt(columns.empty() ? lanes.right() : columns.back().right + 0.6 + tag),
                   contest, tag);
    if (columns.empty()) drawEmptyLogs(canvas, in, lanes);
    if (in.isPlain()) return drawRequestLines(canvas, in, roster, lanes.right());
    // The clients' requests keep room for their shortest wording.
    QRectF free = roster.below.adjusted(roster.clients.empty() ? 0 : 12, 0.3, 0, 0);
    free.setHeight(free.height() >= 4.1 ? 4.1 : 1.6);
    const bool hasRoom = free.width() > 0 && free.bottom() <= roster.below.bottom() + 0.1;
    const std::optional<Zxid> split = hasRoom ? zxidToSplit(in, rows) : std::nullopt;
    drawRequestLines(canvas, in, roster, (split ? drawZxidSplit(canvas, *split, free) : lanes.right()) - 0.5);
    drawLogsFooter(canvas, in, rows, !columns.empty(), roster.footer);
}

}  // namespace zab
