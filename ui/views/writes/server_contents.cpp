// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/server_contents.h"

#include "engine/zookeeper/zab/rules.h"
#include "ui/scene/stage_words.h"
#include "ui/views/writes/writes_facts.h"

namespace zab {
namespace {

/// Room for the signs of hidden entries, before and after the cells of a log.
constexpr double kEarlierEntriesWidth = 1.1, kLaterEntriesWidth = 1.5;
constexpr double kChipOverhang = 0.36;  ///< into the margin of the card
constexpr double kServerChipHeight = 1.55, kContentsLabelHeight = 1.35;

bool isInLogWindow(const LogCell& entry, const LogWindow& window) {
    return !entry.voided && std::ranges::count(window.zxids, entry.zxid) > 0;
}

void drawWritesLog(Canvas& canvas, const ViewInput& in, const ServerView& server, const LogWindow& window,
                   const QRectF& line) {
    const auto isShown = [&window](const LogCell& entry) { return isInLogWindow(entry, window); };
    canvas.begin(keyOf("hidden entries", server.id.value));
    if (std::ranges::none_of(server.log, isShown)) {
        const QString words = server.log.empty() ? ViewText::tr("empty log")
                                                 : ViewText::tr("log ends at %1").arg(zxidWord(server.log.back().zxid));
        canvas.text(line, {words, {}}, softType(canvas));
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
        const QPointF corner = wraps ? QPointF(m_room.left(), m_next.y() + kServerChipHeight + 0.25) : m_next;
        if (corner.y() + kServerChipHeight > m_room.bottom() + kChipOverhang) return {};
        m_next = corner + QPointF(width + 0.3, 0);
        m_height = corner.y() + kServerChipHeight - m_room.top();
        return {corner, QSizeF(width, kServerChipHeight)};
    }
    double height() const { return m_height; }

private:
    QRectF m_room;
    QPointF m_next;
    double m_height = 0;
};

void drawSlowDiskChip(Canvas& canvas, const ServerView& server, ChipFlow& flow) {
    if (server.slowDisk.us == 0) return;
    const Type type{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    const QString words = ViewText::tr("slow disk: %1").arg(shortDurationWords(server.slowDisk));
    const QRectF chip = flow.take(canvas.widthOf(words, type) + 0.9);
    if (chip.isEmpty()) return;
    canvas.begin(keyOf("slow disk", server.id.value), {}, chip);
    canvas.box(chip, canvas.tinted(Ink::Down), Edge::Thin, 0.35);
    canvas.userText(chip, words, type);
}

void drawHeldValues(Canvas& canvas, const ViewInput& in, const ServerView& server, ChipFlow& flow) {
    if (!isRunning(server)) return;
    for (const std::string& path : in.options.paths) {
        const Znode* znode = server.tree.find(path);
        const QString name = QString::fromStdString(path);
        const QString words = znode ? holdingWord(path, znode->data) : StageText::tr("no %1", "a znode").arg(name);
        // A tree that serves nobody may hold what was never committed.
        const bool isServed = znode && server.serving;
        const Type type{TextSize::Body, isServed ? FontRole::Strong : FontRole::Body, Qt::AlignHCenter};
        const QRectF chip = flow.take(canvas.widthOf(words, type) + 0.9);
        if (chip.isEmpty()) return;
        canvas.begin(keyOf("value", path, server.id.value), {.kind = HitKind::Value, .server = server.id, .path = path},
                     chip);
        canvas.describe(StageText::tr("znode %1 on %2").arg(name, serverWord(server.id, in.cluster.myIds)), words);
        if (znode && in.isFocus(server.id) && in.focus->rule == RuleId::ReadLocal && in.options.paths.size() == 1)
            canvas.focus();
        const Tone served{canvas.color(Ink::Client), canvas.color(Ink::OnClient), canvas.color(Ink::Text)};
        canvas.box(chip, isServed ? served : canvas.plain(), znode ? Edge::Thin : Edge::Dashed, 0.35);
        canvas.userText(chip.adjusted(0.2, 0, -0.2, 0), words, type);
    }
}

}  // namespace

QString shortDurationWords(SimTime time) {
    const auto micros = static_cast<double>(time.us);
    return time < sec(1) ? QStringLiteral("%1 ms").arg(micros / 1e3, 0, 'g', 3)
                         : QStringLiteral("%1 s").arg(micros / 1e6, 0, 'g', 4);
}

LogWindow logWindowOf(const Canvas& canvas, const ViewInput& in, const ServerView* leader, double width) {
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

double drawServerContents(Canvas& canvas, const ViewInput& in, const ServerView& server, const LogWindow& window,
                          const QRectF& room) {
    if (room.height() < 1.4) return 0;
    const bool isTall = room.height() >= 8.6;
    QRectF rest = room;
    const auto label = [&](const char* key, const QString& words) {
        if (!isTall) return;
        canvas.begin(keyOf(key, server.id.value));
        canvas.text(lineOf(rest, 0, kContentsLabelHeight - 0.1), {words, {}}, softType(canvas));
        rest.setTop(rest.top() + kContentsLabelHeight);
    };
    // Where only one line fits, the znode that the lesson follows matters more than the log.
    const bool hasChips = !in.options.paths.empty() || server.slowDisk.us > 0;
    if (in.options.paths.empty() || room.height() >= 2.85) {
        const double log =
            std::clamp(room.height() - (hasChips ? kServerChipHeight + 0.25 : 0), 1.4, isTall ? 2.5 : 2.1);
        label("log label", ViewText::tr("log"));
        drawWritesLog(canvas, in, server, window, lineOf(rest, 0, log));
        rest.setTop(rest.top() + log + (isTall ? 0.4 : 0.25));
    }
    if (!in.options.paths.empty() && isRunning(server)) label("tree label", ViewText::tr("tree"));
    ChipFlow flow(rest);
    drawHeldValues(canvas, in, server, flow);
    drawSlowDiskChip(canvas, server, flow);
    return rest.top() - room.top() + flow.height();
}

}  // namespace zab
