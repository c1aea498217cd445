// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/fifo_queues.h"

#include "engine/zookeeper/zab/rules.h"
#include "ui/views/kit/lost_messages.h"
#include "ui/views/writes/server_contents.h"
#include "ui/views/writes/writes_facts.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

/// The parts of a connection from top to bottom. A low row has no line for its title.
struct QueueRow {
    QRectF title, pipe, back;
};

QueueRow queueRowOf(const QRectF& area) {
    const double high = area.height(), pad = high >= 8 ? 0.3 : high >= 4.8 ? 0.2 : 0.06;
    const double title = high >= 8 ? 1.7 : high >= 6.2 ? 1.4 : 0, back = high >= 8 ? 1.7 : high >= 4.8 ? 1.4 : 1.2;
    const double pipe = std::min(4.4, high - title - back - 3 * pad);
    const QRectF inside(area.left(), area.center().y() - (title + pipe + pad + back) / 2, area.width() - 2.2, 0);
    return {lineOf(inside, 0, title).adjusted(0.7, 0, 0, 0), lineOf(inside, title, pipe),
            lineOf(inside, title + pipe + pad, back).adjusted(1.1, 0, 1.8, 0)};
}

/// Why the messages are still there, or gone, in a long and a short wording.
std::pair<QString, QString> queueRemark(const ViewInput& in, const ServerView& leader, const ServerView& learner,
                                        const LinkView& link, const std::vector<const PacketView*>& out,
                                        const std::vector<const PacketView*>& returning) {
    const auto wasQueued = [&](const Event* e) {
        return e->rule == RuleId::PacketSenderGone && e->actor == ActorId(leader.id) &&
               e->peer == ActorId(learner.id) && e->message != MessageType::Ping;
    };
    if (const auto lost = isRunning(leader) ? 0 : std::ranges::count_if(lossesOfStep(in), wasQueued); lost > 0)
        return {ViewText::tr("lost in the crash: %1").arg(lost), ViewText::tr("lost")};
    const auto held = std::ranges::count_if(out, &PacketView::held);
    const QString cut = ViewText::tr("link cut");
    if (link.cutAB || link.cutBA) return {held > 0 ? ViewText::tr("link cut: %1 held").arg(held) : cut, cut};
    const auto isMessage = [](const PacketView* packet) { return packet->type != MessageType::Disconnect; };
    if ((!isLeading(leader) && std::ranges::any_of(out, isMessage)) ||
        (!isRunning(learner) && std::ranges::any_of(returning, isMessage)))
        return {ViewText::tr("already sent"), {}};
    if (const std::int64_t unread = learner.unreadProposals; unread > 0)
        return {ViewText::tr("proposals delivered but unread: %1").arg(unread), ViewText::tr("%1 unread").arg(unread)};
    return {link.slow ? ViewText::tr("takes %1").arg(shortDurationWords(link.latency)) : QString(), {}};
}

Tone queueBandTone(const Canvas& canvas) {
    return {mixed(canvas.color(Ink::Surface), canvas.color(Ink::Text), 0.06), {}, {}};
}

/// One band holds both directions, so that an ACK is not mistaken for the next follower's.
void drawConnection(Canvas& canvas, const QRectF& area, const QueueRow& row, ServerId learner) {
    canvas.begin(keyOf("queue", learner.value), {}, area);
    canvas.box(area.adjusted(0.2, 0, -0.2, 0), queueBandTone(canvas), Edge::Thin, 0.4);
    canvas.box(row.pipe, {canvas.color(Ink::Surface), {}, {}}, Edge::Thin, 0);
    for (const double y : {row.pipe.top(), row.pipe.bottom()})
        canvas.line({{row.pipe.left(), y}, {row.pipe.right(), y}}, canvas.color(Ink::LineStrong), Edge::Thin);
}

/// `free` is what the messages have left of the row.
void drawQueueLabels(Canvas& canvas, const QueueRow& free, const QString& learner,
                     const std::pair<QString, QString>& remark) {
    const QString name = ViewText::tr("FIFO queue for %1").arg(learner), fifo = QStringLiteral("FIFO");
    const Type warning{TextSize::Small, FontRole::Strong, Qt::AlignLeft, canvas.color(Ink::DownText)};
    if (QRectF rest = free.title; !rest.isEmpty()) {
        rest.adjust(
            canvas.text(rest, {rest.width() >= 15 ? name : fifo, fifo}, {TextSize::Body, FontRole::Strong}) + 0.7, 0, 0,
            0);
        rest.adjust(canvas.text(rest, {remark.first, remark.second, {}}, warning) + 0.7, 0, 0, 0);
        canvas.text(rest, {ViewText::tr("first out"), {}}, softType(canvas, TextSize::Small, Qt::AlignRight));
        return;
    }
    canvas.text(free.pipe.adjusted(0.4, 0, 0, 0), {name, fifo, {}}, softType(canvas, TextSize::Body));
    for (const QString& words : {remark.first, remark.second}) {
        const double spare = free.back.width() - canvas.widthOf(words, warning) - 0.8;
        if (words.isEmpty() || spare < 0) continue;
        canvas.box(free.back.adjusted(spare, 0, 0, 0), queueBandTone(canvas), Edge::Thin, 0);
        canvas.text(free.back.adjusted(spare + 0.4, 0, 0, 0), {words}, warning);
        return;
    }
}

void drawNoConnection(Canvas& canvas, const ViewInput& in, const QRectF& area, const ServerView& learner,
                      ServerId leader) {
    const bool followsOther = isRunning(learner) && learner.state != ServerState::Looking && learner.leader != leader;
    const QString words = isLeading(learner) ? ViewText::tr("another leader")
                          : followsOther ? ViewText::tr("follows %1").arg(serverWord(learner.leader, in.cluster.myIds))
                                         : ViewText::tr("no connection");
    canvas.begin(keyOf("no queue", learner.id.value), {}, area);
    canvas.box(area.adjusted(0.4, 0, -0.4, 0), {{}, canvas.color(Ink::Line), {}}, Edge::Dashed, 0.4);
    canvas.text(area.adjusted(0.8, 0, -2.2, 0), {words, {}}, softType(canvas, TextSize::Body, Qt::AlignHCenter));
}

}  // namespace

void drawQueues(Canvas& canvas, const ViewInput& in, const ServerView& leader, const ServerView& learner,
                const std::vector<PingPulse>& pulses, const QRectF& area) {
    const LinkView* link = linkBetween(in.cluster, leader.id, learner.id);
    if (!link) return drawNoConnection(canvas, in, area, learner, leader.id);
    const QueueRow row = queueRowOf(area);
    const double y = row.pipe.center().y(), backY = row.back.center().y();
    const std::vector<const PacketView*> out = messagesBetween(in, leader.id, learner.id);
    const std::vector<const PacketView*> returning = messagesBetween(in, learner.id, leader.id);
    const bool isOpen = std::ranges::count(leader.synced, learner.id) > 0 || !out.empty() || !returning.empty() ||
                        (isRunning(learner) && learner.leader == leader.id && learner.state != ServerState::Looking);
    if (isOpen) drawConnection(canvas, area, row, learner.id);
    else drawNoConnection(canvas, in, area, learner, leader.id);

    beginLink(canvas, *link, {{area.left(), y}, {area.right(), y}}, in.cluster.myIds);
    if (isOpen) {
        const auto drawWay = [&](QPointF from, QPointF to, ServerId sender) {
            const bool isCut = sender == link->a ? link->cutAB : link->cutBA;
            canvas.arrow(from, to, canvas.color(isCut ? Ink::Down : Ink::TextSoft), isCut ? Edge::Dashed : Edge::Thin);
        };
        drawWay({row.pipe.right() + 0.1, y}, {area.right() - 0.1, y}, leader.id);
        drawWay({area.right(), backY}, {area.left() + 0.15, backY}, learner.id);
        const double inset = row.pipe.height() >= 3 ? 0.25 : 0.13;
        QueueRow free = row;
        free.pipe = drawQueueCells(canvas, in, out,
                                   {row.pipe.adjusted(0.3, inset, 0, -inset),
                                    true,
                                    {area.left(), y},
                                    {area.right() + 2, y},
                                    !isLeading(leader)},
                                   keyOf("more out", learner.id.value));
        free.back = drawQueueCells(canvas, in, returning,
                                   {row.back, false, {area.right(), backY}, {area.left() - 2, backY}, true},
                                   keyOf("more back", learner.id.value));
        canvas.begin(keyOf("queue labels", learner.id.value));
        drawQueueLabels(canvas, free, serverWord(learner.id, in.cluster.myIds),
                        queueRemark(in, leader, learner, *link, out, returning));
    }
    for (const PingPulse& pulse : pulses)
        if (isOpen && pulse.a == link->a && pulse.b == link->b)
            drawPingPulse(canvas, pulse, {row.pipe.right() + 0.7, y});
    drawScissors(canvas, in, *link, {row.pipe.right() + 1.05, y});
}

}  // namespace zab
