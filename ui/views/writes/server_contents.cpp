// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/server_contents.h"

#include "engine/zookeeper/client/traffic_job.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/views/kit/owner_countdown.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/views/writes/writes_facts.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

/// Room for the signs of hidden entries, before and after the cells of a log.
constexpr double kEarlierEntriesWidth = 1.1, kLaterEntriesWidth = 1.5;
constexpr double kServerChipHeight = 1.55, kLowestServerChip = 1.15;
/// Of a card's first line: what its id and state take, and what its power button takes.
constexpr double kCardNameWidth = 9.6, kCardPowerWidth = 2.6;

bool hasLogInHead(QSizeF card) { return card.height() < kStackedCardHeight && card.width() >= 19; }

bool isInLogWindow(const LogCell& entry, const LogWindow& window) {
    return !entry.voided && std::ranges::count(window.zxids, entry.zxid) > 0;
}

void drawWritesLog(Canvas& canvas, const ViewInput& in, const ServerView& server, const LogWindow& window,
                   const QRectF& line) {
    const auto isShown = [&window](const LogCell& entry) { return isInLogWindow(entry, window); };
    canvas.begin(keyOf("hidden entries", server.id.value));
    if (std::ranges::none_of(server.log, isShown)) {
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
    const bool isIndented = window.zxids.front() != Zxid::make(1, 1);
    const QRectF cells = line.adjusted(isIndented ? kEarlierEntriesWidth : 0, 0, 0, 0);
    if (server.log.front().zxid < window.zxids.front())
        canvas.text({line.topLeft(), cells.bottomLeft()}, {QStringLiteral("…"), {}}, softType(canvas));
    const auto later =
        std::ranges::count_if(server.log, [&](const LogCell& e) { return e.zxid > window.zxids.back(); });
    if (later > 0)
        canvas.text(cells.adjusted(window.pitch * static_cast<double>(window.zxids.size()) - 0.15, 0, 0.5, 0),
                    {QStringLiteral("+%1").arg(later), QStringLiteral("…"), {}}, softType(canvas));
    // What came in a snapshot is not in the log, but the server has it all the same.
    const auto inSnapshot = std::ranges::count_if(
        window.zxids, [&server](Zxid zxid) { return zxid <= server.diskSnapshot && zxid < server.log.front().zxid; });
    if (inSnapshot > 0) {
        const QRectF bar(cells.left(), line.top(), window.pitch * static_cast<double>(inSnapshot) - 0.3, line.height());
        canvas.begin(keyOf("entries in snapshot", server.id.value), {}, bar);
        canvas.box(bar, canvas.solid(Ink::Commit, Ink::OnCommit), Edge::Thin, 0.35);
        canvas.text(bar, {ViewText::tr("snapshot"), QStringLiteral("SNAP"), QStringLiteral("…")},
                    {TextSize::Small, FontRole::Strong, Qt::AlignHCenter});
    }
    for (const LogCell& entry : server.log) {
        if (!isShown(entry)) continue;
        const auto column = static_cast<double>(std::ranges::find(window.zxids, entry.zxid) - window.zxids.begin());
        // A COMMIT can overtake a slow disk. Here the disks count, and the tree shows what is applied.
        LogCell shown = entry;
        if (entry.zxid > server.lastSynced) shown.look = std::min(entry.look, LogLook::Appended);
        drawLogEntry(canvas, server.id, shown,
                     {cells.left() + column * window.pitch, line.top(), window.pitch - 0.3, line.height()},
                     in.cluster.myIds);
        if (!isLeading(server) && entry.zxid == focusedZxid(in, server.id)) canvas.focus();
    }
}

/// Places chips from left to right, and on a new line where one is full.
class ChipFlow {
public:
    explicit ChipFlow(const QRectF& room) : m_room(room), m_next(room.topLeft()) {}

    /// Empty if there is no room left.
    QRectF take(double width) {
        width = std::min(width, m_room.width());
        const bool wraps = m_next.x() + width > m_room.right() + 0.01;
        const QPointF corner = wraps ? QPointF(m_room.left(), m_next.y() + kServerChipHeight + 0.2) : m_next;
        const double height = std::min(kServerChipHeight, m_room.bottom() - corner.y());
        if (height < kLowestServerChip) return {};
        m_next = corner + QPointF(width + 0.3, 0);
        return {corner, QSizeF(width, height)};
    }
    double width() const { return m_room.width(); }

private:
    QRectF m_room;
    QPointF m_next;
};

void drawSlowDiskChip(Canvas& canvas, const ServerView& server, ChipFlow& flow) {
    if (server.slowDisk.us == 0) return;
    const Type type{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    const QString words = ViewText::tr("slow disk: %1").arg(shortDurationWords(server.slowDisk));
    const QRectF chip = flow.take(canvas.widthOf(words, type) + 0.9);
    if (chip.isEmpty()) return;
    canvas.begin(keyOf("slow disk", server.id.value), {}, chip);
    canvas.box(chip, canvas.tinted(Ink::Down), Edge::Thin, 0.35);
    canvas.text(chip, {words, ViewText::tr("slow disk")}, type);
}

/// The warning stays even where the value has no room.
QString uncommittedValueWords(const Canvas& canvas, const ServerView& server, const QString& value, double width) {
    for (const QString& warning : {uncommittedWords(server), ViewText::tr("not committed")})
        if (QString words = joinedByDot(value, warning); canvas.widthOf(words, {TextSize::Small}) + 0.4 <= width)
            return words;
    return ViewText::tr("not committed");
}

void drawHeldValue(Canvas& canvas, const ViewInput& in, const ServerView& server, const std::string& path,
                   ChipFlow& flow) {
    const Znode* znode = server.tree.find(path);
    const QString name = QString::fromStdString(path);
    const QString value = znode ? holdingWord(path, znode->data) : StageText::tr("no %1", "a znode").arg(name);
    const bool isOpen = isUncommitted(server, path), isServed = znode && server.serving && !isOpen;
    const QString words = isOpen ? uncommittedValueWords(canvas, server, value, flow.width()) : value;
    const Type type{isOpen ? TextSize::Small : TextSize::Body, isServed ? FontRole::Strong : FontRole::Body,
                    Qt::AlignHCenter};
    const QRectF chip = flow.take(canvas.widthOf(words, type) + 0.9);
    if (chip.isEmpty()) return;
    canvas.begin(keyOf("value", path, server.id.value), {.kind = HitKind::Value, .server = server.id, .path = path},
                 chip);
    canvas.describe(StageText::tr("znode %1 on %2").arg(name, serverWord(server.id, in.cluster.myIds)),
                    isOpen ? value + QLatin1Char('\n') + uncommittedWords(server) : value);
    if (znode && in.isFocus(server.id) && in.focus->rule == RuleId::ReadLocal && in.options.paths.size() == 1 &&
        !in.cluster.traffic.isOn)
        canvas.focus();
    Tone tone = canvas.plain();
    if (isServed) tone = {canvas.color(Ink::Client), canvas.color(Ink::OnClient), canvas.color(Ink::Text)};
    if (isOpen) tone.edge = tone.text = canvas.color(Ink::DownText);
    canvas.box(chip, tone, znode && !isOpen ? Edge::Thin : Edge::Dashed, 0.35);
    canvas.userText(chip.adjusted(0.1, 0, -0.1, 0), words, type);
}

}  // namespace

QString shortDurationWords(SimTime time) {
    const auto micros = static_cast<double>(time.us);
    return time < sec(1) ? QStringLiteral("%1 ms").arg(micros / 1e3, 0, 'g', 3)
                         : QStringLiteral("%1 s").arg(micros / 1e6, 0, 'g', 4);
}

LogWindow logWindowOf(const Canvas& canvas, const ViewInput& in, const ServerView* leader, QSizeF card) {
    const double width = card.width() - (hasLogInHead(card) ? kCardNameWidth + kCardPowerWidth : 1.2);
    constexpr std::size_t kMostColumns = 6;
    LogWindow window{{}, 2.9};
    for (const Zxid zxid : logColumns(in.cluster, leader, kMostColumns))
        window.pitch =
            std::max(window.pitch, canvas.widthOf(zxidWord(zxid), {TextSize::Body, FontRole::MonoStrong}) + 0.8);
    const double room = std::max(0.0, width - kEarlierEntriesWidth - kLaterEntriesWidth + 0.3);
    window.zxids =
        logColumns(in.cluster, leader, std::min(kMostColumns, static_cast<std::size_t>(room / window.pitch)));
    return window;
}

bool hidesLogEntries(const ClusterView& cluster, const LogWindow& window) {
    return std::ranges::any_of(cluster.servers, [&window](const ServerView& server) {
        return std::ranges::any_of(server.log, [&window](const LogCell& e) { return !isInLogWindow(e, window); });
    });
}

void drawServerWithContents(Canvas& canvas, const ViewInput& in, const ServerView& server, const LogWindow& window,
                            const QRectF& card) {
    QRectF rest;
    drawServerCard(canvas, in, server, card, [&](const QRectF& room) { rest = room.adjusted(-0.2, 0, 0.2, 0); });
    rest.setBottom(card.bottom() - 0.15);
    std::vector<std::string> paths = in.options.paths;
    if (const std::string changing(TrafficJob::kConfig);
        in.cluster.traffic.isOn && std::ranges::count(paths, changing) == 0)
        paths.push_back(changing);
    const bool hasValues = !paths.empty() && isRunning(server);
    if (hasLogInHead(card.size())) {
        const double head = std::min(rest.top(), card.bottom()) - card.top();
        const double name =
            canvas.widthOf(serverWord(server.id, in.cluster.myIds), {TextSize::Large, FontRole::Strong}) +
            canvas.widthOf(stateWord(server), {TextSize::Small, FontRole::Strong});
        if (name + 1.1 <= kCardNameWidth + 0.3)
            drawWritesLog(canvas, in, server, window,
                          lineOf(card, head / 2 - 0.8, 1.7).adjusted(kCardNameWidth, 0, -kCardPowerWidth, 0));
    } else if (rest.height() >= (hasValues ? 3 : 1.3)) {  // the znode that a lesson follows matters more than the log
        const double log = std::clamp(rest.height() - 2 * kServerChipHeight - 0.6, std::min(1.5, rest.height()), 2.4);
        drawWritesLog(canvas, in, server, window, lineOf(rest, 0, log));
        rest.setTop(rest.top() + log + 0.2);
    }
    ChipFlow flow(rest);
    if (hasValues)
        for (const std::string& path : paths) drawHeldValue(canvas, in, server, path, flow);
    drawSlowDiskChip(canvas, server, flow);
    QRectF room;
    for (const double width : {15.0, 11.0, 5.0})
        if (room.isEmpty()) room = flow.take(width);
    drawCountdownOn(canvas, in, server.id, card, room);
}

}  // namespace zab
