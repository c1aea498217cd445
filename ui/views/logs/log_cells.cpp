// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/logs/log_cells.h"

#include "engine/simulator/lab/log_entry.h"
#include "ui/views/kit/plain_words.h"
#include "ui/views/kit/session_time.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/words/text/real_words.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr double kEntryLine = 1.25;

/// Draws the zxid, and returns the room for `lines` more lines below it, of which some may not fit.
QRectF drawEntryZxid(Canvas& canvas, const QRectF& cell, Zxid zxid, int lines, const QColor& color = {},
                     bool isStruck = false) {
    const QString word = zxidWord(zxid);
    Type type{cell.height() >= 4.8 ? TextSize::Huge : TextSize::Large, FontRole::MonoStrong, Qt::AlignHCenter, color};
    if (cell.height() < 2 || canvas.widthOf(word, type) > cell.width() - 0.4) type.size = TextSize::Body;
    const double own = type.size == TextSize::Huge ? 2 : 1.45;
    const double below = kEntryLine * std::clamp(static_cast<int>((cell.height() - own - 0.1) / kEntryLine), 0, lines);
    const QRectF line = lineOf(cell, (cell.height() - own - below) / 2, own);
    const double half = canvas.userText(line, word, type) / 2 + 0.3;
    if (isStruck) canvas.line({line.center() - QPointF(half, 0), line.center() + QPointF(half, 0)}, color, Edge::Thin);
    return {cell.left() + 0.2, line.bottom(), cell.width() - 0.4, below + 0.01};
}

void drawEntryWrite(Canvas& canvas, const QRectF& line, const LogCell& entry) {
    const Type type{TextSize::Small, FontRole::Body, Qt::AlignHCenter};
    const QString whole = writeWord(entry);
    if (entry.path.empty() || canvas.widthOf(whole, type) <= line.width()) canvas.text(line, {whole, {}}, type);
    else canvas.userText(line, shortPathWord(entry.path), type);
}

/// The commit point says that an entry is committed, but not what this server knows of that.
QString remarkOnCommitted(const LogCell& entry, const LogRow& row, const ClusterView& cluster) {
    if (row.wasCopied(entry.zxid)) return ViewText::tr("copied");
    const bool lags = row.server->serving && !cluster.isReal() && entry.zxid > row.server->lastProcessed;
    return lags ? ViewText::tr("not applied") : QString();
}

/// Where only one line fits, a removal or a remark on a committed entry comes first.
void drawEntryWords(Canvas& canvas, const QRectF& cell, const LogCell& entry, EntryState state,
                    const QString& ofCommitted, bool isPassedOver) {
    const bool isDoomed = state == EntryState::Doomed;
    const bool hasWord = state != EntryState::Committed || !ofCommitted.isEmpty();
    QRectF room = drawEntryZxid(canvas, cell, entry.zxid, hasWord ? 2 : 1,
                                isDoomed ? canvas.color(Ink::Text) : QColor(), isDoomed);
    const bool isRemarked =
        entry.committed && !ofCommitted.isEmpty() && (state == EntryState::Committed || state == EntryState::OnDisk);
    const bool isWordFirst = isDoomed || isRemarked;
    if (room.height() >= (isWordFirst ? 2 : 1) * kEntryLine) {
        drawEntryWrite(canvas, lineOf(room, 0, kEntryLine), entry);
        room.setTop(room.top() + kEntryLine);
    }
    if (room.height() < kEntryLine) return;
    if (isDoomed) canvas.box(room, canvas.solid(Ink::Down, Ink::OnDown), Edge::Thin, 0.25);
    QString word = state == EntryState::Committed || isRemarked ? ofCommitted : entryStateWord(state);
    if (isPassedOver) word = ViewText::tr("never commits");
    canvas.text(room, {word, isDoomed ? ViewText::tr("remove") : QString(), {}},
                {TextSize::Small, FontRole::Strong, Qt::AlignHCenter});
}

/// A `disk` line names each znode after its zxid, so the name tells nothing more.
bool isNamedAfterZxid(const LogCell& entry) {
    return entry.path == "/t-" + std::to_string(entry.zxid.epoch()) + '-' + std::to_string(entry.zxid.counter());
}

/// A stopped server knows of no commits, and this run has not seen what became of the writes of a `disk` line. Such an
/// entry is open only as far as ZabLab knows, so it is not called "not committed".
EntryState loggedStateOf(const LogCell& entry, const ServerView& server, const ClusterView& cluster) {
    const EntryState state = entryStateOf(entry, server, cluster);
    const bool isOnlyStored = !cluster.isReal() && (!isRunning(server) || isNamedAfterZxid(entry));
    return state == EntryState::NotCommitted && isOnlyStored ? EntryState::OnDisk : state;
}

/// Only the newest write is outlined, and says what it does. The rest is history.
void drawPlainEntry(Canvas& canvas, const ViewInput& in, const LogCell& entry, EntryState state, const QRectF& cell) {
    const bool isNewest = std::ranges::none_of(in.cluster.servers, [&entry](const ServerView& server) {
        return !server.log.empty() && server.log.back().zxid > entry.zxid;
    });
    Tone tone = toneOf(canvas, state, entryInk(in, entry));
    // What a caption outlines must be the only outline, and a question may ask which log is the newest.
    if (isNewest && !isQuestionOpen(in) && in.options.evidence.empty() && in.options.highlights.empty())
        tone.edge = canvas.color(Ink::Text);
    canvas.box(cell, tone, Edge::Normal, 0.45);
    const bool isShortLog =
        std::ranges::all_of(in.cluster.servers, [](const auto& one) { return one.log.size() <= 2; });
    const bool hasWrite = ((isNewest || isShortLog) && !isNamedAfterZxid(entry)) || !in.shows(Detail::Zxids);
    const bool isOpen = state == EntryState::NotCommitted || state == EntryState::OnDisk;
    QRectF room = lineOf(cell, (cell.height() - kEntryLine) / 2, kEntryLine, 0.2);
    const int lines = isOpen ? 2 : 1;
    if (in.shows(Detail::Zxids)) room = drawEntryZxid(canvas, cell, entry.zxid, hasWrite ? lines : 0);
    if (!hasWrite || room.height() < kEntryLine) return;
    const QRectF below = room.adjusted(0, kEntryLine, 0, 0);
    room.setHeight(kEntryLine);
    const Type type{TextSize::Small, FontRole::Body, Qt::AlignHCenter};
    const QString write = entry.path.empty() ? writeWord(entry) : shownCallWords(in, opName(entry.op), entry.path);
    canvas.text(room, {state == EntryState::Doomed ? entryStateWord(state) : write, shortPathWord(entry.path), {}},
                type);
    if (below.height() >= kEntryLine)
        canvas.text(below, {entryStateWord(state), {}}, {TextSize::Small, FontRole::Strong, Qt::AlignHCenter});
}

/// After a loss of data, a log can go beyond a committed entry without having it.
bool isOnEveryServer(const ClusterView& cluster, Zxid zxid) {
    return std::ranges::all_of(cluster.servers, [zxid](const ServerView& server) {
        const bool isInLog = !server.log.empty() && server.log.front().zxid <= zxid;
        return isInLog ? entryAt(server.log, zxid) != nullptr : zxid <= server.diskSnapshot;
    });
}

void drawEntryOfRow(Canvas& canvas, const ViewInput& in, const LogRow& row, const LogCell& entry, const QRectF& cell,
                    double leaderY) {
    const ServerView& server = *row.server;
    const EntryState state = loggedStateOf(entry, server, in.cluster);
    canvas.begin(keys::entry(server.id, entry.zxid),
                 {.kind = HitKind::LogCell, .server = server.id, .zxid = entry.zxid}, cell);
    if (canvas.hasWords()) {
        const EntryState open =
            state == EntryState::Unsure || state == EntryState::OnDisk ? state : EntryState::NotCommitted;
        QStringList states{writeWord(entry), entryStateWord(entry.committed ? EntryState::Committed : open)};
        if (state == EntryState::NotOnDisk || state == EntryState::Doomed) states << entryStateWord(state);
        describeLogEntry(canvas, in, server.id, entry.zxid, states);
    }
    if (entry.doomed) canvas.travels(cell.center(), cell.center() + QPointF(0, cell.height() / 2));
    else if (server.leader) canvas.travels({cell.center().x(), leaderY}, cell.center());
    if (in.isPlain()) {
        drawPlainEntry(canvas, in, entry, state, cell);
    } else {
        const bool isSettled = entry.committed && state != EntryState::NotOnDisk && state != EntryState::Doomed &&
                               entry.zxid <= row.settled && isOnEveryServer(in.cluster, entry.zxid);
        canvas.box(cell, toneOf(canvas, isSettled ? EntryState::Settled : state, entryInk(in, entry)), Edge::Normal,
                   0.45);
        const bool isOpen = !entry.committed && (state == EntryState::NotCommitted || state == EntryState::OnDisk);
        drawEntryWords(canvas, cell, entry, isSettled ? EntryState::Committed : state,
                       remarkOnCommitted(entry, row, in.cluster),
                       isOpen && (entry.neverCommits || entry.zxid < in.cluster.committed));
    }
    const bool isPlanned = in.subject.event && in.subject.event->kind == EventKind::SyncPlanned &&
                           (in.subject.event->peer == ActorId(server.id) || in.cluster.subject.has(server.id));
    if ((in.isFocus(server.id) && focusedEntryOf(in) == entry.zxid) || (isPlanned && entry.doomed)) canvas.focus();
}

/// Smaller than an entry and round, so that nobody takes it for a part of the log.
void drawIncomingEntry(Canvas& canvas, const ViewInput& in, const PacketView& packet, const QRectF& cell) {
    const double height = std::min(cell.height(), 2 * kEntryLine + 0.3);
    const QRectF pill = lineOf(cell, (cell.height() - height) / 2, height, std::max(0.0, cell.width() / 2 - 3.1));
    const bool hasState = height >= 2 * kEntryLine;
    beginMessage(canvas, in, packet, pill);
    const QColor soft = canvas.color(Ink::TextSoft);
    canvas.box(pill, {canvas.color(Ink::Surface), soft, soft}, Edge::Dashed, height / 2);
    const QRectF line = lineOf(pill, height / 2 - (hasState ? 1 : 0.5) * kEntryLine, kEntryLine);
    canvas.userText(line, shownWriteName(in, packet.zxid), {TextSize::Small, FontRole::Mono, Qt::AlignHCenter});
    if (!hasState) return;
    canvas.text(line.translated(0, kEntryLine - 0.1),
                {packet.held ? ViewText::tr("blocked") : ViewText::tr("in flight"), {}},
                {TextSize::Small, FontRole::Body, Qt::AlignHCenter});
}

void drawRemovedEntry(Canvas& canvas, const ViewInput& in, ServerId server, Zxid zxid, const QRectF& cell) {
    const Tone tone{canvas.color(Ink::Surface), canvas.color(Ink::Down), canvas.color(Ink::DownText)};
    canvas.begin(keyOf("removed entry", server.value, zxid.value),
                 {.kind = HitKind::LogCell, .server = server, .zxid = zxid}, cell);
    if (canvas.hasWords()) describeLogEntry(canvas, in, server, zxid, {ViewText::tr("removed")});
    canvas.box(cell, tone, Edge::Dashed, 0.45);
    const QRectF room = drawEntryZxid(canvas, cell, zxid, 1, tone.text, true);
    if (room.height() >= kEntryLine)
        canvas.text(room, {ViewText::tr("removed"), {}}, {TextSize::Small, FontRole::Strong, Qt::AlignHCenter});
    if (in.isFocus(server) && in.subject.event->kind == EventKind::LogTruncated) canvas.focus();
}

// --- What a row has in a column --------------------------------------------------------------------------------------

enum class LogContent : std::uint8_t {
    Entry,
    Incoming,
    Removed,
    Folded,
    FoldedCopies,
    Snapshot,
    NewSnapshot,
    Missing,
    Unknown,
    Nothing
};

/// Whether the column gets a cell of its own. Neighboring columns with any other equal content are drawn as one bar.
bool isSingleEntry(LogContent content) {
    return content == LogContent::Entry || content == LogContent::Incoming || content == LogContent::Removed;
}

const PacketView* incomingAt(const LogRow& row, Zxid zxid) {
    const auto found = std::ranges::find(row.incoming, zxid, &PacketView::zxid);
    return found == row.incoming.end() ? nullptr : *found;
}

/// A fold is left out of a snapshot only if none of its entries can have been committed.
bool isLeftOutOf(Zxid snapshot, const LogColumn& column, const ClusterView& cluster) {
    const bool isJudgedAsOne = column.kind == LogColumn::Kind::Entry || column.first > cluster.committed;
    return isJudgedAsOne && isLeftOutOfSnapshot(cluster, snapshot, column.last);
}

LogContent logContentOf(const ClusterView& cluster, const LogRow& row, const LogColumn& column) {
    const ServerView& server = *row.server;
    if (column.kind == LogColumn::Kind::EmptyEpoch) return LogContent::Nothing;
    if (column.kind == LogColumn::Kind::Entry) {
        if (entryAt(server.log, column.first) || entryAt(server.received, column.first)) return LogContent::Entry;
        if (incomingAt(row, column.first)) return LogContent::Incoming;
        if (std::ranges::count(row.recovery.removed, column.first) > 0) return LogContent::Removed;
    }
    if (row.countOf(column.first, column.last) != 0) return LogContent::Folded;
    const bool isAfterLog = server.log.empty() || column.first > server.log.back().zxid;
    if (isLeftOutOf(server.diskSnapshot, column, cluster))
        return isAfterLog && column.first > cluster.committed ? LogContent::Nothing : LogContent::Missing;
    const bool isInSnapshot = column.first <= server.diskSnapshot && server.diskSnapshot > Zxid::make(1, 0);
    if (isInSnapshot && (isAfterLog || column.last < server.log.front().zxid)) return LogContent::Snapshot;
    if (!isAfterLog) return LogContent::Missing;
    if (!server.known.hasZxid) return LogContent::Unknown;
    const bool copies = row.recovery.mode == SyncMode::Diff && !row.recovery.isOver;
    if (copies && column.kind == LogColumn::Kind::Folded && row.wasCopied(column.last)) return LogContent::FoldedCopies;
    return row.newSnapshot && column.first <= *row.newSnapshot && !isLeftOutOf(*row.newSnapshot, column, cluster)
               ? LogContent::NewSnapshot
               : LogContent::Nothing;
}

void drawFoldedEntries(Canvas& canvas, const LogRow& row, Zxid first, const LogColumn& column, const QRectF& bar) {
    const Zxid last = column.last;
    canvas.begin(keyOf("folded entries", row.server->id.value, first.value), {}, bar);
    canvas.box(bar, {canvas.color(Ink::Raised), canvas.color(Ink::LineStrong), canvas.color(Ink::Text)}, Edge::Thin,
               0.45);
    const Type type{TextSize::Small, FontRole::Body, Qt::AlignHCenter};
    const std::optional<std::int64_t> count = row.countOf(first, last);
    const QString dots = QStringLiteral("…"), number = count ? QStringLiteral("+%1").arg(*count) : dots;
    const QString words = count           ? ViewText::tr("%n more entries", nullptr, static_cast<int>(*count))
                          : row.isPartial ? ViewText::tr("other entries")
                                          : ViewText::tr("older entries");
    const std::vector<LogCell>& log = row.server->log;
    const auto after = std::ranges::upper_bound(log, last, {}, &LogCell::zxid);
    if (column.hidesEnd && after != log.begin() && std::prev(after)->zxid >= first) {
        const QString zxid = zxidWord(std::prev(after)->zxid);
        canvas.text(bar, {dots + zxid, zxid, dots}, {TextSize::Small, FontRole::Strong, Qt::AlignHCenter});
        return;
    }
    if (canvas.widthOf(words, type) <= bar.width() - 0.4 || bar.height() < 2 * kEntryLine) {
        canvas.text(bar.adjusted(0.2, 0, -0.2, 0), {words, number, dots}, type);
        return;
    }
    canvas.text(lineOf(bar, bar.height() / 2 - kEntryLine, kEntryLine), {number, dots}, type);
    canvas.text(lineOf(bar, bar.height() / 2, kEntryLine), {ViewText::tr("more"), {}}, type);
}

/// Entries that the snapshot has left out divide it into several bars, of which only the last ends at its zxid.
void drawSnapshotBar(Canvas& canvas, const ViewInput& in, const LogRow& row, bool isNew, bool isLastBar,
                     const QRectF& bar, double leaderY) {
    const Zxid zxid = isNew ? row.newSnapshot.value_or(Zxid{}) : row.server->diskSnapshot;
    // Where the log overlaps the snapshot, its entries are drawn, so the bar ends before that zxid.
    const bool endsEarly = !isNew && std::ranges::any_of(row.server->log, [zxid](const LogCell& entry) {
        return !entry.voided && entry.zxid <= zxid;
    });
    const bool isInFlight = isNew && row.server->sync == SyncMode::None;
    if (isInFlight) canvas.travels({bar.center().x(), leaderY}, bar.center());
    Tone tone = isNew ? canvas.tinted(Ink::Commit) : canvas.solid(Ink::Commit, Ink::OnCommit);
    if (isInFlight) tone = canvas.plain();
    canvas.box(bar, tone, isNew ? Edge::Dashed : Edge::Normal, 0.45);
    const bool hasState = isNew && bar.height() >= 3;
    const QRectF line = lineOf(bar, bar.height() / 2 - (hasState ? 1.4 : 0.75), 1.5, 0.2);
    if (!in.shows(Detail::Sync)) {
        canvas.text(line, {ViewText::tr("copied data"), {}}, {TextSize::Body, FontRole::Strong, Qt::AlignHCenter});
        return;
    }
    canvas.text(line,
                {endsEarly || !isLastBar ? ViewText::tr("in a snapshot")
                                         : ViewText::tr("snapshot up to %1").arg(zxidWord(zxid)),
                 ViewText::tr("snapshot"),
                 {}},
                {TextSize::Body, FontRole::Strong, Qt::AlignHCenter});
    if (hasState)
        canvas.text(line.translated(0, 1.4),
                    {isInFlight ? ViewText::tr("in flight") : entryStateWord(EntryState::NotOnDisk), {}},
                    {TextSize::Small, FontRole::Body, Qt::AlignHCenter});
    const bool isOfSnapshot = in.isFocus(row.server->id) && isAboutSnapshot(*in.subject.event);
    if (isOfSnapshot && isNew == row.newSnapshot.has_value()) canvas.focus();
}

void drawSingleColumn(Canvas& canvas, const ViewInput& in, const LogRow& row, Zxid zxid, const QRectF& cell,
                      double leaderY) {
    const ServerView& server = *row.server;
    const LogCell* entry = entryAt(server.log, zxid);
    if (!entry) entry = entryAt(server.received, zxid);
    if (entry) drawEntryOfRow(canvas, in, row, *entry, cell, leaderY);
    else if (const PacketView* packet = incomingAt(row, zxid)) drawIncomingEntry(canvas, in, *packet, cell);
    else drawRemovedEntry(canvas, in, server.id, zxid, cell);
}

}  // namespace

void drawLogCells(Canvas& canvas, const ViewInput& in, const LogRow& row, const std::vector<LogColumn>& columns,
                  const LogLane& lane) {
    int snapshots = 0;  // counted from the right, so that a new snapshot grows into the one that replaces the row
    for (std::size_t end = columns.size(), first = 0; end > 0; end = first) {
        const LogColumn& last = columns[first = end - 1];
        const LogContent content = logContentOf(in.cluster, row, last);
        const auto joins = [&](const LogColumn& before) {
            return logContentOf(in.cluster, row, before) == content &&
                   !(content == LogContent::Folded && before.hidesEnd);
        };
        while (!isSingleEntry(content) && first > 0 && joins(columns[first - 1])) --first;
        const QRectF box(columns[first].left, lane.top, last.right - columns[first].left, lane.height);
        if (isSingleEntry(content)) {
            drawSingleColumn(canvas, in, row, last.first, box, lane.leaderY);
        } else if (content == LogContent::Folded) {
            drawFoldedEntries(canvas, row, columns[first].first, last, box);
        } else if (content == LogContent::FoldedCopies) {
            canvas.begin(keyOf("folded copies", row.server->id.value, columns[first].first.value), {}, box);
            canvas.box(box, canvas.plain(), Edge::Dashed, 0.45);
            canvas.text(box, {QStringLiteral("…")}, softType(canvas, TextSize::Body, Qt::AlignHCenter));
        } else if (content == LogContent::Missing) {
            canvas.begin(keyOf("missing entries", row.server->id.value, columns[first].first.value), {}, box);
            canvas.line({{box.left(), box.center().y()}, {box.right(), box.center().y()}}, canvas.color(Ink::TextSoft),
                        Edge::Dashed);
        } else if (content == LogContent::Unknown) {
            canvas.begin(keyOf("unknown entries", row.server->id.value, columns[first].first.value), {}, box);
            canvas.box(box, canvas.plain(), Edge::Dashed, 0.45);
            canvas.text(box, {real::certaintyWord(Certainty::Unknown), QStringLiteral("?")},
                        softType(canvas, TextSize::Small, Qt::AlignHCenter));
        } else if (content != LogContent::Nothing) {
            const bool isNew = content == LogContent::NewSnapshot;
            const bool isInFlight = isNew && row.server->sync == SyncMode::None;
            canvas.begin(keyOf("snapshot", row.server->id.value, isInFlight ? -1 : snapshots++),
                         {.kind = HitKind::Snapshot, .server = row.server->id, .zxid = last.last}, box);
            if (canvas.hasWords())
                canvas.describe(ViewText::tr("%1's snapshot").arg(serverWord(row.server->id, in.cluster.myIds)));
            drawSnapshotBar(canvas, in, row, isNew, isInFlight || snapshots == 1, box, lane.leaderY);
        }
    }
}

void drawLogCellLegend(Canvas& canvas, const ViewInput& in, const std::vector<LogRow>& rows, const QRectF& line) {
    const bool removes = std::ranges::any_of(
        rows, [](const LogRow& row) { return std::ranges::any_of(row.server->log, &LogCell::doomed); });
    std::vector<EntryState> states{EntryState::Committed,
                                   in.cluster.isReal() ? EntryState::NotCommitted : EntryState::OnDisk,
                                   EntryState::NotOnDisk};
    if (rows.front().isPartial) states.back() = EntryState::Unsure;
    if (rows.front().settled.counter() > 0) states.insert(std::next(states.begin()), EntryState::Settled);
    if (removes) states.insert(states.begin(), EntryState::Doomed);
    drawLogLegend(canvas, in, line, std::move(states));
}

}  // namespace zab
