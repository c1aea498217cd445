// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/writes_view.h"

#include "ui/scene/stage_words.h"
#include "ui/views/kit/folded_servers.h"
#include "ui/views/writes/ack_counters.h"
#include "ui/views/writes/fifo_queues.h"
#include "ui/views/writes/server_contents.h"
#include "ui/views/writes/write_clients.h"

namespace zab {
namespace {

/// From left to right: the leader, the queues, the learners, and the learners' clients.
struct WriteColumns {
    QRectF leader, queues, learners, clients;
};

WriteColumns writeColumnsOf(const QRectF& area, bool hasClients) {
    const bool isWide = area.width() >= 64;
    const double leader = std::clamp(area.width() * 0.245, 13.0, 21.0);
    const bool isNarrow = area.width() < 47;  // too narrow for a client's reply, and for a state beside its server's id
    const double clients = !hasClients ? 0 : isWide ? area.width() * 0.205 : isNarrow ? 5 : 8.2;
    const double learners = isNarrow && hasClients ? 8 : std::max(11.6, area.width() * 0.215);
    WriteColumns columns;
    columns.leader = {area.topLeft(), QSizeF(leader, area.height())};
    columns.clients = area.adjusted(area.width() - clients, 0, 0, 0);
    columns.learners = {columns.clients.left() - learners, area.top(), learners, area.height()};
    columns.queues = {columns.leader.topRight(), columns.learners.bottomLeft()};
    return columns;
}

void drawNoLeaderWords(Canvas& canvas, const QRectF& room) {
    const QRectF words = lineOf(room, std::max(0.0, room.height() / 2 - 4), 2);
    canvas.text(words, {ViewText::tr("No leader")}, {TextSize::Large, FontRole::Strong, Qt::AlignHCenter});
    canvas.paragraph({words.bottomLeft(), room.bottomRight()},
                     ViewText::tr("Nothing can be written until a leader is elected."),
                     softType(canvas, TextSize::Body, Qt::AlignHCenter));
}

/// A server that has stopped leading keeps this place until another one leads.
void drawLeaderColumn(Canvas& canvas, const ViewInput& in, const ServerView* leader, const ClientSeats& seats,
                      const LogWindow& window, QRectF card) {
    constexpr double kClientHeight = 4.1, kOneCounter = 7.6, kMostContents = 6;
    if (!leader) {
        canvas.begin(keyOf("no leader"));
        canvas.box(card, canvas.plain(), Edge::Dashed);
        return drawNoLeaderWords(canvas, card.adjusted(1, 0, -1, 0));
    }
    const auto clients = seats.find(leader->id);
    const QRectF above = lineOf(card, 0, kClientHeight);
    if (clients != seats.end()) card.setTop(above.bottom());
    QRectF inside;
    drawServerCard(canvas, in, *leader, card, [&inside](const QRectF& room) { inside = room; });
    if (clients != seats.end()) drawClientAbove(canvas, in, leader->id, clients->second, above);
    const QRectF contents = lineOf(inside, 0, std::clamp(inside.height() - kOneCounter, 0.0, kMostContents));
    inside.setTop(inside.top() + drawServerContents(canvas, in, *leader, window, contents) + 0.2);
    if (isLeading(*leader)) return drawAckCounters(canvas, in, *leader, inside);
    canvas.begin(keyOf("no leader"));
    drawNoLeaderWords(canvas, inside);
}

/// What sets a learner apart for more than a moment. Its place in the log does not, or rows would change at each step.
QString learnerCondition(const ViewInput& in, const ServerView* leader, const ServerView& learner) {
    const LinkView* link = leader ? linkBetween(in.cluster, leader->id, learner.id) : nullptr;
    QString state = stateWord(learner);
    if (!isRunning(learner)) return state;
    if (link && (link->cutAB || link->cutBA)) return ViewText::tr("%1, %2").arg(state, ViewText::tr("link cut"));
    return learner.slowDisk.us > 0 ? ViewText::tr("%1, %2").arg(state, ViewText::tr("slow disk")) : state;
}

struct LearnerRows {
    std::vector<const ServerView*> shown, folded;
};

/// Learners with clients get a row first, then one running learner in each condition.
LearnerRows learnerRowsOf(const ViewInput& in, const ServerView* leader, const ClientSeats& seats, double height) {
    constexpr double kLowestRow = 3.3, kFullRow = 6.2;
    constexpr std::size_t kMostUnfolded = 7;
    std::vector<const ServerView*> learners;
    for (const ServerView& server : in.cluster.servers)
        if (&server != leader) learners.push_back(&server);
    const bool isMany = in.cluster.servers.size() > kMostUnfolded;
    if (static_cast<double>(learners.size()) * (isMany ? kFullRow : kLowestRow) <= height) return {learners, {}};

    std::map<ServerId, std::tuple<bool, bool, bool>> ranks;
    QStringList conditions;
    for (const ServerView* learner : learners) {
        const QString condition = learnerCondition(in, leader, *learner);
        ranks[learner->id] = {isRunning(*learner), seats.contains(learner->id), !conditions.contains(condition)};
        conditions << condition;
    }
    std::ranges::stable_sort(learners, std::greater(), [&ranks](const ServerView* s) { return ranks[s->id]; });
    const auto rows = static_cast<std::ptrdiff_t>((height - kFoldedHeight) / (isMany ? kFullRow : kLowestRow));
    const auto end = learners.begin() + std::clamp<std::ptrdiff_t>(rows, 1, std::ssize(learners));
    LearnerRows result{{learners.begin(), end}, {end, learners.end()}};
    for (auto* part : {&result.shown, &result.folded}) std::ranges::sort(*part, {}, &ServerView::id);
    return result;
}

void drawWritesFooter(Canvas& canvas, const ViewInput& in, const LogWindow& window, QRectF line) {
    if (window.zxids.empty()) return;
    canvas.begin({});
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
    constexpr double kFooter = 1.3, kHighestRow = 17;
    const ServerView* leader = leaderOfWrites(in);
    const ClientSeats seats = clientSeats(in);
    const LearnerRows rows = learnerRowsOf(in, leader, seats, area.height() - kFooter);
    const WriteColumns columns = writeColumnsOf(
        area, std::ranges::any_of(rows.shown, [&seats](const ServerView* s) { return seats.contains(s->id); }));
    const LogWindow window =
        logWindowOf(canvas, in, leader, std::min(columns.learners.width(), columns.leader.width()) - 1.4);
    drawLeaderColumn(canvas, in, leader, seats, window, columns.leader);

    const double height = area.height() - kFooter - (rows.folded.empty() ? 0 : kFoldedHeight);
    const auto count = static_cast<double>(rows.shown.size());
    const double pitch = std::min(kHighestRow, height / std::max(1.0, count));
    const double rowHeight = pitch - (pitch >= 11 ? 1.4 : pitch >= 6.5 ? 0.6 : 0.3);
    double top = (height - pitch * count) / 2;
    for (const ServerView* learner : rows.shown) {
        if (leader) drawQueues(canvas, in, *leader, *learner, lineOf(columns.queues, top, rowHeight));
        QRectF inside;
        drawServerCard(canvas, in, *learner, lineOf(columns.learners, top, rowHeight),
                       [&inside](const QRectF& room) { inside = room; });
        drawServerContents(canvas, in, *learner, window, inside);
        if (const auto clients = seats.find(learner->id); clients != seats.end())
            drawClientsBeside(canvas, in, learner->id, clients->second, lineOf(columns.clients, top, rowHeight));
        top += pitch;
    }
    const QRectF right = area.adjusted(columns.leader.width() + 0.8, 0, 0, 0);
    drawFoldedServers(
        canvas, in, rows.folded, [&](const ServerView& server) { return learnerCondition(in, leader, server); },
        lineOf(right, height, kFoldedHeight));
    drawWritesFooter(canvas, in, window, lineOf(right, area.height() - kFooter + 0.2, kFooter));
}

}  // namespace zab
