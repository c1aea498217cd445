// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/queue_cells.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

const Type kQueueCellName{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};

struct QueueCellWords {
    QString first, second;  ///< its lines
    double width = 0;
};

QueueCellWords queueCellWords(const Canvas& canvas, const QString& whole, double height) {
    const QString name = whole.section(QLatin1Char(' '), 0, 0), zxid = whole.section(QLatin1Char(' '), 1);
    const double ofName = canvas.widthOf(name, kQueueCellName);
    if (height >= 2.3)
        return {name, zxid,
                std::max({ofName, canvas.widthOf(zxid, {TextSize::Body, FontRole::MonoStrong}), 2.6}) + 0.5};
    return {whole, {}, canvas.widthOf(whole, kQueueCellName) + 0.9};
}

void joinQueue(Canvas& canvas, const PacketView& packet, const QueueLane& lane) {
    canvas.travels(lane.sender, lane.receiver);
    canvas.queuesIn(packet.from.value * (kMaxServers + 1) + packet.to.value);
}

void drawQueueCell(Canvas& canvas, const ViewInput& in, const PacketView& packet, const QueueLane& lane,
                   const QueueCellWords& words, const QRectF& cell) {
    beginMessage(canvas, in, packet, cell);
    joinQueue(canvas, packet, lane);
    if (isFocusedMessage(in, packet)) canvas.focus();
    canvas.box(cell, toneOf(canvas, packet.type), Edge::Thin, lane.isWire ? cell.height() / 2 : 0.35);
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
    if (in.focus->kind == EventKind::PacketSent && in.focus->message == MessageType::Ack)
        return packet.type == MessageType::Ack && packet.zxid == fields::Write{*in.focus}.zxid();
    if (packet.event < in.focus->id) return false;
    return packet.event == in.focus->id || in.focus->rule == RuleId::WriteForwarded ||
           in.focus->rule == RuleId::ReadLocal;
}

std::vector<const PacketView*> messagesBetween(const ViewInput& in, ActorId from, ActorId to) {
    std::vector<const PacketView*> messages;
    for (const PacketView& packet : in.cluster.packets) {
        const bool isHidden = packet.type == MessageType::Notification || (in.options.hidePings && isPing(packet));
        if (packet.from == from && packet.to == to && !isHidden) messages.push_back(&packet);
    }
    std::ranges::sort(messages, {}, [](const PacketView* p) {
        return std::tuple(p->held, p->held ? SimTime() : p->due, p->sequence);
    });
    return messages;
}

QRectF drawQueueCells(Canvas& canvas, const ViewInput& in, const std::vector<const PacketView*>& messages,
                      const QueueLane& lane, const QString& key) {
    constexpr double kGap = 0.2;
    QRectF room = lane.rect;
    const auto take = [&](double width) {
        const QRectF cell(lane.flowsRight ? room.right() - width : room.left(), room.top(), width, room.height());
        room.adjust(lane.flowsRight ? 0 : width + kGap, 0, lane.flowsRight ? -width - kGap : 0, 0);
        return cell;
    };
    auto rest = static_cast<qulonglong>(messages.size());
    const double forRest = canvas.widthOf(QStringLiteral("+%1").arg(rest), kQueueCellName) + 0.7;
    for (const PacketView* packet : messages) {
        const QueueCellWords words = queueCellWords(canvas, packetWord(*packet, in.cluster.myIds), room.height());
        const double most = room.width() - (rest > 1 ? forRest + kGap : 0);
        if (words.width > most && packet != messages.front()) break;
        drawQueueCell(canvas, in, *packet, lane, words, take(std::min(words.width, most)));
        --rest;
    }
    if (rest == 0) return room;
    const QString more = ViewText::tr("%1 more").arg(rest);
    const QRectF cell = take(std::min(room.width(), canvas.widthOf(more, kQueueCellName) + 0.8));
    canvas.begin(key, {}, cell);
    canvas.describe(more);
    joinQueue(canvas, *messages.front(), lane);
    canvas.box(cell, canvas.plain(), Edge::Dashed, 0.35);
    canvas.text(cell.adjusted(0.15, 0, -0.15, 0), {more, QStringLiteral("+%1").arg(rest)}, kQueueCellName);
    return room;
}

}  // namespace zab
