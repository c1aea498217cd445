// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/fifo_queues.h"

#include "ui/scene/stage_words.h"
#include "ui/views/writes/server_contents.h"
#include "ui/views/writes/writes_facts.h"

namespace zab {
namespace {

constexpr double kCellGap = 0.25;

/// Cells line up at the end where they come out.
struct QueueLane {
    QRectF rect;
    bool flowsRight = true;
    QPointF sender, receiver;
};

void drawQueueCell(Canvas& canvas, const ViewInput& in, const PacketView& packet, const QueueLane& lane,
                   const QRectF& cell) {
    beginMessage(canvas, in, packet, cell);
    canvas.travels(lane.sender, lane.receiver);
    if (isFocusedMessage(in, packet)) canvas.focus();
    canvas.box(cell, toneOf(canvas, packet.type), Edge::Thin, lane.flowsRight ? 0.35 : cell.height() / 2);
    const QRectF room = cell.adjusted(0.15, 0, -0.15, 0);
    const QString whole = packetWord(packet, in.cluster.myIds), brief = packetShortWord(packet, in.cluster.myIds);
    const QString name = whole.section(QLatin1Char(' '), 0, 0), zxid = whole.section(QLatin1Char(' '), 1);
    const Type type{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    if (cell.height() < 2.3 || zxid.isEmpty()) {
        canvas.text(room, {whole, brief, name.left(1)}, type);
        return;
    }
    const double half = cell.height() / 2;
    const QString shorter = packet.type == MessageType::Proposal ? name.left(4) : name;
    canvas.text(lineOf(room, 0.15, half - 0.1), {name, shorter, name.left(1)}, type);
    Type number{TextSize::Large, FontRole::MonoStrong, Qt::AlignHCenter};
    if (half < 1.7 || canvas.widthOf(zxid, number) > room.width()) number.size = TextSize::Body;
    canvas.userText(lineOf(room, half - 0.1, half), zxid, number);
}

/// Cells get narrower before any is left out. The last cell then counts the rest.
void drawQueueCells(Canvas& canvas, const ViewInput& in, const std::vector<const PacketView*>& messages,
                    const QueueLane& lane, const QString& key) {
    if (messages.empty()) return;
    const bool isHigh = lane.rect.height() >= 2.3;
    const double widest = isHigh ? 6.2 : lane.flowsRight ? 8.2 : 6.2, narrowest = isHigh ? 3.3 : 4.0;
    const double pitch = std::clamp(lane.rect.width() / static_cast<double>(messages.size()), narrowest, widest);
    const auto room = static_cast<std::size_t>(lane.rect.width() / pitch + 0.01);
    const std::size_t shown = messages.size() <= room ? messages.size() : std::max<std::size_t>(room, 1) - 1;
    QRectF cell(lane.flowsRight ? lane.rect.right() - pitch + kCellGap : lane.rect.left(), lane.rect.top(),
                pitch - kCellGap, lane.rect.height());
    for (std::size_t i = 0; i < shown; ++i) {
        drawQueueCell(canvas, in, *messages[i], lane, cell);
        cell.translate(lane.flowsRight ? -pitch : pitch, 0);
    }
    if (shown == messages.size()) return;
    const auto rest = static_cast<qulonglong>(messages.size() - shown);
    canvas.begin(key, {}, cell);
    canvas.describe(ViewText::tr("%1 more").arg(rest));
    canvas.box(cell, canvas.plain(), Edge::Dashed, 0.35);
    canvas.text(cell, {ViewText::tr("%1 more").arg(rest), QStringLiteral("+%1").arg(rest), QStringLiteral("…")},
                {TextSize::Small, FontRole::Strong, Qt::AlignHCenter});
}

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
