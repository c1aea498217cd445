// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/fifo_queues.h"

#include "ui/scene/stage_words.h"
#include "ui/views/writes/server_contents.h"
#include "ui/views/writes/writes_facts.h"

namespace zab {
namespace {

/// The parts of a connection from top to bottom. The title is left out where the row is low.
struct QueueRow {
    QRectF title, pipe, back;
};

QueueRow queueRowOf(const QRectF& area) {
    const double high = area.height();
    const double pad = high >= 10 ? 0.6 : high >= 5.2 ? 0.2 : 0.08;
    const double title = high >= 10 ? 2.0 : high >= 5.2 ? 1.4 : 0, back = high >= 10 ? 2.1 : high >= 6.5 ? 1.5 : 1.25;
    const double pipe = std::min(4.8, high - title - back - 3 * pad);
    const QRectF inside(area.left() + 0.8, area.center().y() - (title + pipe + pad + back) / 2, area.width() - 3.6, 0);
    return {lineOf(inside, 0, title), lineOf(inside, title, pipe),
            lineOf(inside, title + pipe + pad, back).adjusted(0.7, 0, 0, 0)};
}

QString linkRemark(const LinkView& link) {
    if (link.cutAB || link.cutBA) return ViewText::tr("link cut");
    return link.slow ? ViewText::tr("takes %1").arg(shortDurationWords(link.latency)) : QString();
}

/// One band holds both directions, so that an ACK is not mistaken for the next follower's.
void drawConnection(Canvas& canvas, const QRectF& area, const QueueRow& row, ServerId learner, const LinkView& link,
                    const MyIds& ids) {
    canvas.begin(keyOf("queue", learner.value), {}, area);
    canvas.box(area.adjusted(0.2, 0, -0.2, 0),
               {mixed(canvas.color(Ink::Surface), canvas.color(Ink::Text), 0.06), {}, {}}, Edge::Thin, 0.4);
    canvas.box(row.pipe, {canvas.color(Ink::Surface), {}, {}}, Edge::Thin, 0);
    for (const double y : {row.pipe.top(), row.pipe.bottom()})
        canvas.line({{row.pipe.left(), y}, {row.pipe.right(), y}}, canvas.color(Ink::TextSoft), Edge::Thin);
    if (row.title.isEmpty()) return;
    QRectF rest = row.title.adjusted(0, 0, 0, -0.1);
    const QString name = ViewText::tr("FIFO queue for %1").arg(serverWord(learner, ids));
    rest.adjust(canvas.text(rest, {name, QStringLiteral("FIFO")}, {TextSize::Body, FontRole::Strong}) + 0.7, 0, 0, 0);
    const Type warning{TextSize::Small, FontRole::Strong, Qt::AlignLeft, canvas.color(Ink::DownText)};
    rest.adjust(canvas.text(rest, {linkRemark(link), {}}, warning) + 0.7, 0, 0, 0);
    canvas.text(rest, {ViewText::tr("first out"), {}}, softType(canvas, TextSize::Small, Qt::AlignRight));
}

void drawNoConnection(Canvas& canvas, const QRectF& area, ServerId learner) {
    canvas.begin(keyOf("no queue", learner.value), {}, area);
    canvas.box(area.adjusted(0.4, 0, -0.4, 0), {{}, canvas.color(Ink::Line), {}}, Edge::Dashed, 0.4);
    canvas.text(area.adjusted(0.8, 0, -2.8, 0), {ViewText::tr("no connection"), {}},
                softType(canvas, TextSize::Small, Qt::AlignHCenter));
}

}  // namespace

void drawQueues(Canvas& canvas, const ViewInput& in, const ServerView& leader, const ServerView& learner,
                const QRectF& area) {
    const LinkView* link = linkBetween(in.cluster, leader.id, learner.id);
    if (!link) return drawNoConnection(canvas, area, learner.id);
    const QueueRow row = queueRowOf(area);
    const double y = row.pipe.center().y(), backY = row.back.center().y();
    const std::vector<const PacketView*> out = messagesBetween(in, leader.id, learner.id);
    const std::vector<const PacketView*> returning = messagesBetween(in, learner.id, leader.id);
    const bool isOpen = std::ranges::count(leader.synced, learner.id) > 0 || !out.empty() || !returning.empty() ||
                        (isRunning(learner) && learner.leader == leader.id && learner.state != ServerState::Looking);
    if (isOpen) drawConnection(canvas, area, row, learner.id, *link, in.cluster.myIds);
    else drawNoConnection(canvas, area, learner.id);

    const bool isCut = link->cutAB || link->cutBA;
    beginLink(canvas, *link, {{area.left(), y}, {area.right(), y}}, in.cluster.myIds);
    if (isOpen) {
        const QColor color = canvas.color(isCut ? Ink::Down : Ink::TextSoft);
        const Edge edge = isCut ? Edge::Dashed : Edge::Thin;
        canvas.line({{area.left(), y}, {row.pipe.left(), y}}, canvas.color(Ink::TextSoft), Edge::Thin);
        canvas.arrow({row.pipe.right() + 0.1, y}, {area.right() - 0.1, y}, color, edge);
        canvas.arrow({area.right(), backY}, {area.left() + 0.15, backY}, color, edge);
    }
    const double inset = row.pipe.height() >= 3 ? 0.3 : 0.15;
    drawQueueCells(canvas, in, out,
                   {row.pipe.adjusted(0, inset, -0.2, -inset), true, {area.left(), y}, {area.right() + 2, y}},
                   keyOf("more out", learner.id.value));
    drawQueueCells(canvas, in, returning, {row.back, false, {area.right(), backY}, {area.left() - 2, backY}},
                   keyOf("more back", learner.id.value));
    drawScissors(canvas, in, *link, {row.pipe.right() + 1.15, y});
}

}  // namespace zab
