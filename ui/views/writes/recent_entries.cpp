// SPDX-License-Identifier: GPL-3.0-or-later
// The end of each server's log, as the Writes view shows it.
#include "engine/simulator/lab/log_entry.h"
#include "ui/views/kit/acks.h"
#include "ui/views/kit/followed_write.h"
#include "ui/views/kit/leadership.h"
#include "ui/views/kit/plain_words.h"
#include "ui/views/roster/server_lines.h"
#include "ui/views/writes/writes_facts.h"
#include "ui/views/writes/writes_parts.h"
#include "ui/words/text/stage_words.h"

#include <set>

namespace zab {
namespace {

/// Room for the signs of hidden entries, before and after the cells of a log.
constexpr double kEarlierEntriesWidth = 1.1, kLaterEntriesWidth = 1.5;

/// The part of the logs that all rows show.
struct LogWindow {
    std::vector<Zxid> zxids;
    double pitch = 0;
    bool hidesEarlier = false;

    double leftOf(std::vector<Zxid>::const_iterator column) const {
        return (hidesEarlier ? kEarlierEntriesWidth : 0) + pitch * static_cast<double>(column - zxids.begin());
    }
};

bool isInLogWindow(const LogCell& entry, const LogWindow& window) {
    return !entry.voided && std::ranges::count(window.zxids, entry.zxid) > 0;
}

/// Without zxids, an entry goes by its path. One that has none, such as a new session, is left out.
bool hasPathToShow(const LogCell& entry) { return !entry.path.empty() && !entry.voided; }

/// What came in a snapshot is not in the log, but the server has it all the same.
void drawEntriesInSnapshot(Canvas& canvas, const ViewInput& in, const ServerView& server, const LogWindow& window,
                           const QRectF& cells) {
    const auto isInSnapshot = [&](Zxid zxid) {
        return zxid <= server.diskSnapshot && zxid < server.log.front().zxid &&
               !isLeftOutOfSnapshot(in.cluster, server.diskSnapshot, zxid);
    };
    const std::vector<Zxid>& zxids = window.zxids;
    const auto leftOf = [&](auto column) {
        return cells.left() + window.pitch * static_cast<double>(column - zxids.begin());
    };
    int bars = 0;
    for (auto first = std::ranges::find_if(zxids, isInSnapshot); first != zxids.end();) {
        const auto end = std::find_if_not(first, zxids.end(), isInSnapshot);
        const QRectF bar(leftOf(first), cells.top(), leftOf(end) - leftOf(first) - 0.3, cells.height());
        canvas.begin(keyOf("entries in snapshot", server.id.value, bars++), {}, bar);
        canvas.box(bar, canvas.solid(Ink::Commit, Ink::OnCommit), Edge::Thin, 0.35);
        canvas.text(bar, {ViewText::tr("snapshot"), QStringLiteral("SNAP"), QStringLiteral("…")},
                    {TextSize::Small, FontRole::Strong, Qt::AlignHCenter});
        first = std::find_if(end, zxids.end(), isInSnapshot);
    }
}

/// The entries to the left of the line are committed in the ensemble, whatever this server knows.
void drawCommitLine(Canvas& canvas, const ViewInput& in, ServerId server, const LogWindow& window, const QRectF& line) {
    const auto newest = std::ranges::find(window.zxids, in.cluster.committed);
    // A later epoch's commit says nothing for an entry that the ensemble has passed over.
    const auto isPassedOver = [&](const LogCell& entry) {
        return isInLogWindow(entry, window) && !entry.committed && entry.zxid < in.cluster.committed;
    };
    if (in.isPlain() || newest == window.zxids.end() || std::ranges::any_of(in.server(server)->log, isPassedOver))
        return;
    const double x = line.left() + window.leftOf(std::next(newest)) - 0.15;
    const QRectF bounds(x - 0.1, line.top() - 0.25, 0.2, line.height() + 0.5);
    canvas.begin(keyOf("commit line", server.value), {}, bounds);
    canvas.backdrop();
    canvas.line({{x, bounds.top()}, {x, bounds.bottom()}}, canvas.color(Ink::Commit));
}

void drawWritesLog(Canvas& canvas, const ViewInput& in, const ServerView& server, const LogWindow& window,
                   const QRectF& line) {
    const auto isShown = [&window](const LogCell& entry) { return isInLogWindow(entry, window); };
    canvas.begin(keyOf("hidden entries", server.id.value));
    // The columns may be those of another history, and a log must not seem to lack what lies between them.
    const auto liesBetween = [&](const LogCell& entry) {
        return !entry.voided && !isShown(entry) && entry.zxid > window.zxids.front() &&
               entry.zxid < window.zxids.back();
    };
    if (std::ranges::none_of(server.log, isShown) ||
        (in.shows(Detail::Zxids) && std::ranges::any_of(server.log, liesBetween))) {
        if (!in.shows(Detail::Zxids)) {
            if (std::ranges::any_of(server.log, hasPathToShow))
                canvas.text(line, {QStringLiteral("…")}, softType(canvas));
            return;
        }
        const Zxid end = server.log.empty() ? Zxid::make(1, 0) : server.log.back().zxid;
        if (server.diskSnapshot > end)
            canvas.text(
                line,
                {ViewText::tr("snapshot up to %1").arg(zxidWord(server.diskSnapshot)), ViewText::tr("snapshot"), {}},
                softType(canvas));
        else
            canvas.text(
                line,
                {server.log.empty() ? ViewText::tr("empty log") : ViewText::tr("log ends at %1").arg(zxidWord(end)),
                 server.log.empty() ? QString() : QStringLiteral("… ") + zxidWord(end),
                 {}},
                softType(canvas));
        return;
    }
    const QRectF cells = line.adjusted(window.hidesEarlier ? kEarlierEntriesWidth : 0, 0, 0, 0);
    if (window.hidesEarlier && server.log.front().zxid < window.zxids.front())
        canvas.text({line.topLeft(), cells.bottomLeft()}, {QStringLiteral("…"), {}}, softType(canvas));
    const auto later =
        std::ranges::count_if(server.log, [&](const LogCell& e) { return e.zxid > window.zxids.back(); });
    if (later > 0) {
        // The count belongs to the last column, and fades with it when the columns move on.
        canvas.begin(keyOf("later entries", server.id.value, window.zxids.back().value));
        canvas.belongsTo(keys::entry(server.id, window.zxids.back()));
        canvas.text(cells.adjusted(window.pitch * static_cast<double>(window.zxids.size()), 0, 0.65, 0),
                    {QStringLiteral("+%1").arg(later), QStringLiteral("…"), {}}, softType(canvas));
    }
    drawEntriesInSnapshot(canvas, in, server, window, cells);
    drawCommitLine(canvas, in, server.id, window, line);
    for (const LogCell& entry : server.log) {
        const bool isZxidReusedLater = entryAt(server.log, entry.zxid) != &entry;
        if (!isShown(entry) || isZxidReusedLater) continue;
        const auto column = static_cast<double>(std::ranges::find(window.zxids, entry.zxid) - window.zxids.begin());
        // A COMMIT can overtake a slow disk. Here the disks count, and the tree shows what is applied.
        LogCell shown = entry;
        if (entry.zxid > server.lastSynced) shown.look = std::min(entry.look, LogLook::Appended);
        drawLogEntry(canvas, in, server.id, shown,
                     {cells.left() + column * window.pitch, line.top(), window.pitch - 0.3, line.height()});
        if (!isLeading(server) && entry.zxid == focusedZxid(in, server.id)) canvas.focus();
    }
}

LogWindow windowOfPaths(const Canvas& canvas, const ViewInput& in, double width) {
    constexpr double kNarrowestPitch = 2.4, kUsualPitch = 3.7, kWidestPitch = 7;
    std::set<Zxid> all;
    LogWindow window{{}, kNarrowestPitch};
    for (const ServerView& server : in.cluster.servers)
        for (const LogCell& entry : server.log) {
            if (!hasPathToShow(entry)) continue;
            all.insert(entry.zxid);
            const double name = canvas.widthOf(shownWriteName(in, entry.zxid), {TextSize::Body, FontRole::MonoStrong});
            window.pitch = std::clamp(name + 0.8, window.pitch, kWidestPitch);
        }
    // Narrower cells are better than hidden ones.
    if (!all.empty())
        window.pitch = std::clamp((width + 0.3) / static_cast<double>(all.size()), window.pitch,
                                  std::max(window.pitch, kUsualPitch));
    window.hidesEarlier = window.pitch * static_cast<double>(all.size()) > width + 0.31;
    const double room = std::max(0.0, width + 0.3 - kEarlierEntriesWidth);
    const auto count = window.hidesEarlier ? static_cast<std::ptrdiff_t>(room / window.pitch) : std::ssize(all);
    window.zxids.assign(std::prev(all.end(), count), all.end());
    return window;
}

LogWindow logWindowOf(const Canvas& canvas, const ViewInput& in, const ServerView* leader, double width) {
    constexpr std::size_t kMostColumns = 12;
    LogWindow window{{}, width >= 16 && !canvas.isProjected() ? 3.5 : 2.8};
    const auto candidates = std::clamp<std::size_t>(static_cast<std::size_t>(width / window.pitch), 6, kMostColumns);
    if (!in.shows(Detail::Zxids)) return windowOfPaths(canvas, in, width);
    for (const Zxid zxid : logColumns(in, leader, candidates))
        window.pitch =
            std::max(window.pitch, canvas.widthOf(zxidWord(zxid), {TextSize::Body, FontRole::MonoStrong}) + 0.7);
    const double room = std::max(0.0, width - kEarlierEntriesWidth - kLaterEntriesWidth + 0.3);
    window.zxids = logColumns(in, leader, std::min(candidates, static_cast<std::size_t>(room / window.pitch)));
    window.hidesEarlier = !window.zxids.empty() && window.zxids.front() != Zxid::make(1, 1);
    return window;
}

/// Names the commit line above the logs, unless the followed write has that room.
void drawNameOfCommitLine(Canvas& canvas, const ViewInput& in, const Roster& roster, const LogWindow& window) {
    const auto newest = std::ranges::find(window.zxids, in.cluster.committed);
    if (newest == window.zxids.end() || !canvas.hasKey(keyOf("commit line", roster.servers.front().server->id.value)))
        return;
    const QString name = ViewText::tr("committed");
    const double x = roster.lanes.left() + window.leftOf(std::next(newest)) - 0.15;
    const double width = canvas.widthOf(name, softType(canvas)) + 0.35;
    const QRectF label(x - width, roster.columnHeads.bottom() - 1.3, width, 1.2);
    if (label.left() < roster.lanes.left() || !canvas.isBlank(label.adjusted(-0.4, 0, 0, -0.2))) return;
    canvas.begin(keyOf("name of commit line"), {}, label);
    canvas.backdrop();
    canvas.text(label, {name}, softType(canvas));
    canvas.line({{x, label.top() + 0.15}, {x, label.bottom()}}, canvas.color(Ink::Commit));
}

/// The band behind the followed write ties its entries to the name that its messages carry.
void drawFollowedColumn(Canvas& canvas, const ViewInput& in, const Roster& roster, const LogWindow& window) {
    const auto followed = std::ranges::find(window.zxids, in.subject.followed);
    if (followed == window.zxids.end()) return;
    const double left = roster.lanes.left() + window.leftOf(followed) - 0.15;
    const bool isBesideHeading = left - roster.lanes.left() > canvas.widthOf(ViewText::tr("Log"), softType(canvas));
    const QRectF column(QPointF(left, roster.lanes.top() - (isBesideHeading ? 1.4 : 0)),
                        QPointF(left + window.pitch, roster.lanes.bottom()));
    canvas.begin(keys::followed(in.subject.followed), {}, column);
    canvas.backdrop();
    canvas.box(column, {canvas.color(Ink::Highlight), {}, canvas.color(Ink::Text)}, Edge::Thin, 0.4);
    if (!isBesideHeading) return;
    canvas.text({column.topLeft(), QPointF(column.right(), roster.lanes.top())}, {followedWriteName(in), {}},
                {TextSize::Body, FontRole::Strong, Qt::AlignHCenter});
}

}  // namespace

void drawRecentEntries(Canvas& canvas, const ViewInput& in, const Roster& roster, const ServerView* leader,
                       double width) {
    constexpr double kValueLine = 1.2;
    const LogWindow window = logWindowOf(canvas, in, leader, width);
    drawFollowedColumn(canvas, in, roster, window);
    for (const ServerRow& row : roster.servers) {
        QRectF room(row.lane.topLeft(), QSizeF(width, row.lane.height()));
        // A stale value is the point of many experiments, so it stays even if trouble has taken its line on the card.
        std::vector<std::string> paths = valuesLeftOff(in, row);
        std::erase_if(paths, [&in](const std::string& path) {
            const auto hasIt = [&path](const ServerView& server) { return server.tree.find(path) != nullptr; };
            return std::ranges::none_of(in.cluster.servers, hasIt);
        });
        if (!paths.empty() && room.height() >= 2.4) {
            room.setBottom(room.bottom() - kValueLine);
            QRectF line(room.bottomLeft(), QSizeF(width, kValueLine));
            for (const std::string& path : paths)
                if (line.width() >= 5) line.adjust(drawHeldValue(canvas, in, *row.server, path, line) + 0.8, 0, 0, 0);
        }
        const double height = std::min(row.lane.height() > 4.5 ? 3.0 : 2.3, room.height() - 0.05);
        // A plain log may have nothing to show, and the arrows must still end at something.
        if (in.isPlain()) {
            const QRectF tray = lineOf(room, (room.height() - height) / 2, height) + QMarginsF(0.25, 0.25, 0, 0.25);
            canvas.begin(keyOf("log tray", row.server->id.value));
            canvas.backdrop();
            canvas.box(tray, {{}, canvas.color(Ink::Line), {}}, Edge::Thin, 0.45);
        }
        drawWritesLog(canvas, in, *row.server, window, lineOf(room, (room.height() - height) / 2, height));
    }
    drawNameOfCommitLine(canvas, in, roster, window);
}

}  // namespace zab
