// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/queue_cells.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/views/kit/followed_write.h"
#include "ui/views/kit/plain_words.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr double kCellGap = 0.2, kNarrowestCell = 0.5;
const Type kQueueCellName{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};

struct QueueCellWords {
    QString first, second;  ///< its lines
    double width = 0;
};

/// A phrase in everyday words, such as "/a = 1", stays on one line.
QueueCellWords queueCellWords(const Canvas& canvas, const QString& whole, double height, bool isPhrase) {
    const QString name = whole.section(QLatin1Char(' '), 0, 0), zxid = whole.section(QLatin1Char(' '), 1);
    const double ofName = canvas.widthOf(name, kQueueCellName);
    if (height >= 2.3 && !isPhrase)
        return {name, zxid,
                std::max({ofName, canvas.widthOf(zxid, {TextSize::Body, FontRole::MonoStrong}), 2.6}) + 0.5};
    return {whole, {}, canvas.widthOf(whole, kQueueCellName) + 0.9};
}

/// "P1.3" or "COM /a". A packet that has no short name keeps its words.
QString chipWords(const ViewInput& in, const PacketView& packet) {
    // A request goes by its znode, as a write does where zxids are left out.
    if (const Event* call = packet.type == MessageType::Request ? callCarriedBy(in, packet) : nullptr;
        call && !namesClients(in) && !in.trace.text(call->text).empty())
        return shortPathWord(in.trace.text(call->text));
    const QString brief = packetShortWord(packet, in.cluster.myIds);
    const qsizetype letters = brief.indexOf(QLatin1Char(' '));
    if (!in.shows(Detail::Packets) || letters < 0) return shownPacketWords(in, packet);
    return brief.left(letters == 1 ? 1 : letters + 1) + shownWriteName(in, packet.zxid);
}

double widthOfCells(std::span<const QueueCellWords> cells) {
    double width = -kCellGap;
    for (const QueueCellWords& cell : cells) width += cell.width + kCellGap;
    return width;
}

struct QueuePlan {
    std::vector<QueueCellWords> cells{};  ///< of the first messages
    int rows = 1;
    double rowHeight = 0;
};

/// The followed write says what it carries, and each other one is only a tick that keeps its place in the order.
QueueCellWords wordsUnderTraffic(const Canvas& canvas, const ViewInput& in, const PacketView& packet, QSizeF room) {
    constexpr double kForTicks = 4.6;
    if (isOfOtherWrite(in, packet)) return {{}, {}, kNarrowestCell};
    const QString whole = shownPacketWords(in, packet);
    if (!isOfFollowedWrite(in, packet)) return queueCellWords(canvas, whole, 0, true);
    const QString name = QLatin1Char(' ') + followedWriteName(in);
    QueueCellWords words = queueCellWords(canvas, whole.section(u' ', 0, 0) + name, room.height(), false);
    if (words.width > room.width() - kForTicks)
        words = queueCellWords(canvas, whole.left(packet.type == MessageType::Proposal ? 4 : 3) + name, 0, true);
    return words;
}

/// Where full names would hide the order of a queue, as on a phone or a projector, the cells are chips, on two rows if
/// needed.
QueuePlan planQueue(const Canvas& canvas, const ViewInput& in, std::span<const PacketView* const> messages,
                    const QueueLane& lane) {
    const QSizeF room = lane.rect.size();
    constexpr std::size_t kMostCells = 24, kLeastForOrder = 4;
    messages = messages.first(std::min(messages.size(), kMostCells));
    QueuePlan plan{.rowHeight = room.height()};
    if (in.cluster.traffic.isOn && !in.isPlain()) {
        for (const PacketView* packet : messages) plan.cells.push_back(wordsUnderTraffic(canvas, in, *packet, room));
        return plan;
    }
    for (const PacketView* packet : messages) {
        const bool isPhrase = (in.isPlain() && !in.shows(Detail::Packets)) || packet->type == MessageType::Request;
        plan.cells.push_back(queueCellWords(canvas, shownPacketWords(in, *packet), room.height(), isPhrase));
    }
    // A lesson speaks of each message in its queue, so there all of them count, except for pings at its end.
    std::size_t spokenOf = messages.size();
    while (spokenOf > 1 && isPing(*messages[spokenOf - 1])) --spokenOf;
    const std::size_t wanted = in.isPlain() ? spokenOf : std::min(messages.size(), kLeastForOrder);
    const bool mayShorten = canvas.isNarrow() || canvas.isProjected() || in.isPlain();
    const bool isCrowded =
        messages.size() >= 2 && mayShorten && widthOfCells(std::span(plan.cells).first(wanted)) > room.width();
    if (!isCrowded) return plan;
    for (std::size_t i = 0; i < messages.size(); ++i) {
        const QString words = chipWords(in, *messages[i]);
        plan.cells[i] = {words, {}, canvas.widthOf(words, kQueueCellName) + 0.45};
    }
    if (widthOfCells(plan.cells) > room.width() && room.height() >= 2.4) {
        plan.rows = 2;
        plan.rowHeight = (room.height() - kCellGap) / 2;
    }
    return plan;
}

QString wordsForRestOfQueue(qulonglong count) { return ViewText::tr("%1 more").arg(count); }

/// Returns the room that a single row has left, after the cells that fit and the one that counts the rest.
double slackOfQueue(const Canvas& canvas, const QueuePlan& plan, std::size_t rest, double room, double forRest) {
    for (const QueueCellWords& cell : plan.cells) {
        if (cell.width > room - (rest > 1 ? forRest + kCellGap : 0)) break;
        room -= cell.width + kCellGap;
        --rest;
    }
    if (rest >= plan.cells.size()) return 0;
    return std::max(0.0,
                    room - (rest > 0 ? canvas.widthOf(wordsForRestOfQueue(rest), kQueueCellName) + 0.8 : 0) - 0.01);
}

/// Only the cells of one row push each other along.
void joinQueue(Canvas& canvas, const PacketView& packet, const QueueLane& lane, int row) {
    canvas.travels(lane.sender, lane.receiver);
    canvas.queuesIn(2 * (packet.from.value * (kMaxServers + 1) + packet.to.value) + row);
}

void drawQueueCell(Canvas& canvas, const ViewInput& in, const PacketView& packet, const QueueLane& lane,
                   const QueueCellWords& words, const QRectF& cell, int row) {
    beginMessage(canvas, in, packet, cell);
    joinQueue(canvas, packet, lane, row);
    if (isFocusedMessage(in, packet)) canvas.focus();
    if (words.first.isEmpty() && isOfOtherWrite(in, packet))
        return canvas.box(lineOf(cell, cell.height() * 0.15, cell.height() * 0.7), toneOf(canvas, in, packet),
                          Edge::Thin, 0.2);
    canvas.box(cell, toneOf(canvas, in, packet), Edge::Thin, lane.isWire ? std::min(0.9, cell.height() / 2) : 0.35);
    if (words.second.isEmpty()) {
        canvas.text(cell, {words.first, words.first.section(QLatin1Char(' '), 0, 0), {}}, kQueueCellName);
        return;
    }
    const double half = cell.height() / 2;
    canvas.text(lineOf(cell, 0.15, half - 0.1), {words.first, {}}, kQueueCellName);
    Type number{TextSize::Large, FontRole::MonoStrong, Qt::AlignHCenter};
    if (half < 1.7 || canvas.widthOf(words.second, number) > cell.width() - 0.3) number.size = TextSize::Body;
    canvas.text(lineOf(cell, half - 0.1, half), {words.second, {}}, number);
}

}  // namespace

bool isFocusedMessage(const ViewInput& in, const PacketView& packet) {
    if (!in.isFocus(packet.from)) return false;
    if (in.subject.event->kind == EventKind::PacketSent && in.subject.event->message == MessageType::Ack)
        return packet.type == MessageType::Ack && packet.zxid == fields::Write{*in.subject.event}.zxid();
    if (packet.event < in.subject.event->id) return false;
    return packet.event == in.subject.event->id || in.subject.event->rule == RuleId::WriteForwarded ||
           in.subject.event->rule == RuleId::ReadLocal;
}

std::vector<const PacketView*> messagesBetween(const ViewInput& in, ActorId from, ActorId to) {
    std::vector<const PacketView*> messages;
    for (const PacketView& packet : in.cluster.packets) {
        // A lesson on ZAB's modes shows the heartbeats, because their timeout ends the broadcast mode.
        const bool isHeartbeat =
            packet.type == MessageType::Ping && in.isPlain() && in.shows(Detail::Queues) && in.shows(Detail::Phases);
        const bool isHidden = packet.type == MessageType::Notification || (!isHeartbeat && !isShownPacket(in, packet));
        if (packet.from == from && packet.to == to && !isHidden) messages.push_back(&packet);
    }
    std::ranges::sort(messages, {}, [](const PacketView* p) {
        return std::tuple(p->held, p->held ? SimTime() : p->due, p->sequence);
    });
    return messages;
}

QRectF drawQueueCells(Canvas& canvas, const ViewInput& in, const std::vector<const PacketView*>& messages,
                      const QueueLane& lane, const QString& key) {
    const QueuePlan plan = planQueue(canvas, in, messages, lane);
    QRectF room = lineOf(lane.rect, 0, plan.rowHeight);
    int rowsLeft = plan.rows - 1;
    const auto take = [&](double width) {
        const QRectF cell(lane.flowsRight ? room.right() - width : room.left(), room.top(), width, room.height());
        room.adjust(lane.flowsRight ? 0 : width + kCellGap, 0, lane.flowsRight ? -width - kCellGap : 0, 0);
        return cell;
    };
    auto rest = static_cast<qulonglong>(messages.size());
    const double forRest = canvas.widthOf(QStringLiteral("+%1").arg(rest), kQueueCellName) + 0.7;
    const double slack = plan.rows == 1 ? slackOfQueue(canvas, plan, messages.size(), room.width(), forRest) : 0;
    QRectF ahead;
    double lag = 0;
    for (std::size_t i = 0; i < plan.cells.size(); ++i, --rest) {
        const QueueCellWords& words = plan.cells[i];
        const double ownLag = slack * (1 - shareOfLane(*messages[i], in.cluster.now, lane.isWire ? 0.95 : 1));
        if (ownLag > lag) {
            const QRectF gap = take(ownLag - lag - kCellGap);
            lag = ownLag;
            if (i == 0) ahead = gap;
        }
        if (words.width > room.width() && rowsLeft > 0 && i > 0) {
            --rowsLeft;
            room = lineOf(lane.rect, room.bottom() + kCellGap - lane.rect.top(), plan.rowHeight);
            // The second row waits at the far end, or its first cell would seem to be the next one out.
            const double spare = room.width() - widthOfCells(std::span(plan.cells).subspan(i)) - kCellGap - 0.01;
            if (const double gap = spare - (rest > 1 ? forRest : 0); gap > 0) take(gap);
        }
        const double most = room.width() - (rest > 1 && rowsLeft == 0 ? forRest + kCellGap : 0);
        // The first cell may lose its words, but where it has no room at all, it is counted with the rest.
        if (words.width > most && (i > 0 || most < kNarrowestCell)) break;
        drawQueueCell(canvas, in, *messages[i], lane, words, take(std::min(words.width, most)), rowsLeft);
    }
    if (rest == 0) return ahead.width() > room.width() ? ahead : room;
    const QString more = wordsForRestOfQueue(rest);
    const QRectF cell = take(std::min(room.width(), canvas.widthOf(more, kQueueCellName) + 0.8));
    canvas.begin(key, {}, cell);
    canvas.describe(more);
    canvas.givesWay();
    joinQueue(canvas, *messages.front(), lane, rowsLeft);
    canvas.box(cell, canvas.plain(), Edge::Dashed, 0.35);
    canvas.text(cell.adjusted(0.15, 0, -0.15, 0), {more, QStringLiteral("+%1").arg(rest)}, kQueueCellName);
    return room;
}

}  // namespace zab
