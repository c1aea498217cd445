// SPDX-License-Identifier: GPL-3.0-or-later
// Draws a leader's connection to one learner: the FIFO queue to the learner, and the messages coming back.
#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/views/kit/leadership.h"
#include "ui/views/writes/writes_facts.h"
#include "ui/views/writes/writes_parts.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr double kQueueOutlet = 2;

struct QueueRow {
    QRectF pipe, back;
};

/// The way back is below the queue. In a low row, it is beside it.
QueueRow queueRowOf(const QRectF& area) {
    const QRectF inside = area.adjusted(kQueueOutlet, 0, -0.4, 0);
    if (area.height() < 2.5) {
        const double split = inside.width() * 0.62, height = std::min(1.6, area.height());
        const QRectF line = lineOf(inside, (area.height() - height) / 2, height);
        return {line.adjusted(0, 0, split - inside.width(), 0), line.adjusted(split + 0.5, 0.05, -0.6, -0.05)};
    }
    const double back = area.height() >= 4.5 ? 1.5 : 1.2, pipe = std::min(3.4, area.height() - back - 0.08);
    const double top = (area.height() - pipe - back - 0.08) / 2;
    return {lineOf(inside, top, pipe), lineOf(inside, top + pipe + 0.08, back).adjusted(0, 0, -0.9, 0)};
}

/// A message belongs to the connection on which it was sent, so one from before the last election is in no lane.
std::vector<const PacketView*> messagesOfConnection(const ViewInput& in, ServerId leader, ServerId from, ServerId to) {
    std::vector<const PacketView*> messages = messagesBetween(in, from, to);
    if (messages.empty()) return messages;
    const Event* elected = in.trace.newest({{EventKind::LeaderElected}, from});
    if (!elected) return messages;
    if (fields::Vote{*elected}.candidate() != leader) return {};
    std::erase_if(messages, [elected](const PacketView* packet) { return packet->event < elected->id; });
    return messages;
}

/// The PacketLost events since the step began.
std::vector<const Event*> lossesOfStep(const ViewInput& in) {
    std::vector<const Event*> losses;
    for (EventId id = std::max(in.oldestEvent(), in.cluster.subject.first); id < in.trace.size(); ++id)
        if (const Event& e = in.trace.at(id); e.kind == EventKind::PacketLost) losses.push_back(&e);
    return losses;
}

/// Why the messages are still there, or gone, in a long and a short wording.
std::pair<QString, QString> queueRemark(const ViewInput& in, const ServerView& leader, const ServerView& learner,
                                        const LinkView& link, const std::vector<const PacketView*>& out,
                                        const std::vector<const PacketView*>& returning) {
    const auto lostBetween = [&in](const ServerView& from, const ServerView& to) {
        const auto wasQueued = [&](const Event* e) {
            return e->rule == RuleId::PacketSenderGone && e->actor == ActorId(from.id) && e->peer == ActorId(to.id) &&
                   e->message != MessageType::Ping;
        };
        return isRunning(from) ? 0 : std::ranges::count_if(lossesOfStep(in), wasQueued);
    };
    const auto isAck = [&learner](const Event* e) {
        return e->actor == ActorId(learner.id) && e->message == MessageType::Ack;
    };
    if (lostBetween(learner, leader) == 1 && std::ranges::any_of(lossesOfStep(in), isAck))
        return {ViewText::tr("its ACK was lost in the crash"), ViewText::tr("lost", "of packets")};
    if (const auto lost = lostBetween(leader, learner) + lostBetween(learner, leader); lost > 0)
        return {ViewText::tr("lost in the crash: %1").arg(lost), ViewText::tr("lost", "of packets")};
    const auto held = std::ranges::count_if(out, &PacketView::held);
    const QString cut = ViewText::tr("link cut");
    if (link.cutAB || link.cutBA)
        return {held > 0 && !in.isPlain() ? ViewText::tr("link cut: %1 held").arg(held) : cut, cut};
    const auto isMessage = [](const PacketView* packet) { return packet->type != MessageType::Disconnect; };
    if ((!isLeading(leader) && std::ranges::any_of(out, isMessage)) ||
        (!isRunning(learner) && std::ranges::any_of(returning, isMessage)))
        return {ViewText::tr("already sent"), {}};
    if (const std::int64_t unread = learner.unreadProposals; unread > 0)
        return {ViewText::tr("proposals delivered but unread: %1").arg(unread), ViewText::tr("%1 unread").arg(unread)};
    return {link.slow ? ViewText::tr("takes %1").arg(durationText(link.latency)) : QString(), {}};
}

void drawNoConnection(Canvas& canvas, const ViewInput& in, const QRectF& room, const ServerView& learner,
                      ServerId leader) {
    const bool followsOther = isRunning(learner) && learner.state != ServerState::Looking && learner.leader != leader;
    QString words = ViewText::tr("no connection");
    if (followsOther) words = ViewText::tr("follows %1").arg(serverWord(learner.leader, in.cluster.myIds));
    // Votes have no lane here, so the row says how a server that has just started finds its leader.
    const bool asks = learner.life == ServerLife::Up && learner.state == ServerState::Looking && learner.votes() &&
                      learner.reachesQuorum && in.server(leader)->canCommit && in.shows(Detail::Ballots);
    if (asks) words = ViewText::tr("asks who leads");
    if (isLeading(learner)) words = ViewText::tr("another leader");
    canvas.begin(keyOf("no queue", learner.id.value), {}, room);
    canvas.box(room, {{}, canvas.color(Ink::Line), {}}, Edge::Dashed, 0.4);
    canvas.text(room.adjusted(0.6, 0, 0, 0), {words, {}}, softType(canvas));
}

/// In the room that the messages have left, of the queue or else of the way back.
void drawQueueRemark(Canvas& canvas, const QueueRow& free, const std::pair<QString, QString>& remark) {
    const Type warning{TextSize::Small, FontRole::Strong, Qt::AlignLeft, canvas.color(Ink::DownText)};
    for (const QString& words : {remark.first, remark.second}) {
        if (words.isEmpty() || canvas.text(free.pipe.adjusted(0.3, 0, -0.3, 0), {words, {}}, warning) > 0) return;
        const double width = canvas.widthOf(words, warning) + 0.6;
        if (width > free.back.width()) continue;
        const QRectF label(free.back.topLeft(), QSizeF(width, free.back.height()));
        canvas.box(label, {canvas.color(Ink::Surface), {}, {}}, Edge::Thin, 0);
        canvas.text(label.adjusted(0.3, 0, 0, 0), {words}, warning);
        return;
    }
}

}  // namespace

void drawQueues(Canvas& canvas, const ViewInput& in, const ServerView& leader, const ServerView& learner,
                const QRectF& area) {
    const LinkView* link = linkBetween(in.cluster, leader.id, learner.id);
    const QueueRow row = queueRowOf(area);
    if (!link) return drawNoConnection(canvas, in, row.pipe, learner, leader.id);
    const double y = row.pipe.center().y(), backY = row.back.center().y();
    const std::vector<const PacketView*> out = messagesOfConnection(in, leader.id, leader.id, learner.id);
    const std::vector<const PacketView*> returning = messagesOfConnection(in, leader.id, learner.id, leader.id);
    const bool isOpen = std::ranges::count(leader.synced, learner.id) > 0 || !out.empty() || !returning.empty() ||
                        (isRunning(learner) && learner.leader == leader.id && learner.state != ServerState::Looking);
    const bool hasPipe = in.shows(Detail::Queues);
    if (isOpen && hasPipe) {
        canvas.begin(keys::queue(learner.id), {}, row.pipe);
        canvas.backdrop();
        canvas.box(row.pipe, {canvas.color(Ink::Raised), canvas.color(Ink::LineStrong), {}}, Edge::Thin, 0.4);
    } else if (!isOpen) {
        drawNoConnection(canvas, in, row.pipe, learner, leader.id);
    }
    beginLink(canvas, *link, {{area.left(), y}, {row.pipe.right(), y}}, in.cluster.myIds);
    if (isOpen) {
        const auto drawWay = [&](QPointF from, QPointF to, ServerId sender, Ink ink) {
            const bool isCut = sender == link->a ? link->cutAB : link->cutBA;
            canvas.arrow(from, to, canvas.color(isCut ? Ink::Down : ink), isCut ? Edge::Dashed : Edge::Thin);
        };
        drawWay({hasPipe ? row.pipe.left() : area.right(), y}, {area.left(), y}, leader.id, Ink::TextSoft);
        const QPointF backFrom(backY == y ? row.back.left() : area.left(), backY);
        drawWay(backFrom, {area.right() - 0.1, backY}, learner.id, Ink::LineStrong);
        const double inset = row.pipe.height() >= 3 ? 0.25 : 0.1;
        const double wire = std::min(1.8, row.pipe.height());
        const QueueLane queue{hasPipe ? row.pipe.adjusted(inset, inset, -inset, -inset)
                                      : lineOf(row.pipe, (row.pipe.height() - wire) / 2, wire),
                              false,
                              {area.right(), y},
                              {area.left(), y},
                              !isLeading(leader) || !hasPipe};
        const QueueLane back{row.back, true, backFrom, {area.right(), backY}, true};
        QueueRow free{drawQueueCells(canvas, in, out, queue, keyOf("more out", learner.id.value)),
                      drawQueueCells(canvas, in, returning, back, keyOf("more back", learner.id.value))};
        if (!hasPipe) free.pipe = lineOf(queue.rect, -1.1, 1.1);  // above the line and its messages
        canvas.begin(keyOf("queue labels", learner.id.value));
        canvas.givesWay();
        drawQueueRemark(canvas, free, queueRemark(in, leader, learner, *link, out, returning));
    }
    if (area.height() >= 1.7) drawScissors(canvas, in, *link, {area.left() + kQueueOutlet / 2, y});
}

}  // namespace zab
