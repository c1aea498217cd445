// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/queues.h"

#include "ui/scene/stage_words.h"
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
    canvas.box(cell, toneOf(canvas, packet.type), Edge::Thin, lane.flowsRight ? 0.35 : cell.height() / 2);
    const QRectF room = cell.adjusted(0.15, 0, -0.15, 0);
    const QString whole = packetWord(packet), brief = packetShortWord(packet);
    const QString name = whole.section(QLatin1Char(' '), 0, 0), zxid = whole.section(QLatin1Char(' '), 1);
    const Type type{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    if (cell.height() < 2.3 || zxid.isEmpty()) {
        canvas.text(room, {whole, brief, name.left(1)}, type);
        return;
    }
    const double half = cell.height() / 2;
    const QString shorter = packet.type == MessageType::Proposal ? name.left(4) : name;
    canvas.text(lineOf(room, 0.15, half - 0.1), {name, shorter, name.left(1)}, type);
    canvas.userText(lineOf(room, half - 0.1, half), zxid, {TextSize::Body, FontRole::MonoStrong, Qt::AlignHCenter});
}

/// Cells get narrower before any is left out. The last cell then counts the rest.
void drawQueueCells(Canvas& canvas, const ViewInput& in, const std::vector<const PacketView*>& messages,
                    const QueueLane& lane, const QString& key) {
    if (messages.empty()) return;
    const bool isHigh = lane.rect.height() >= 2.3;
    const double widest = isHigh ? 6.2 : lane.flowsRight ? 8.2 : 5.6, narrowest = isHigh ? 3.3 : 4.0;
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

void drawPipe(Canvas& canvas, const QRectF& pipe, const QRectF& title, ServerId learner, bool isOpen) {
    const QString id = serverWord(learner);
    canvas.begin(keyOf("queue", learner.value), {}, pipe);
    if (isOpen) canvas.box(pipe, {canvas.color(Ink::Raised), {}, {}}, Edge::Thin, 0);
    for (const double y : {pipe.top(), pipe.bottom()})
        canvas.line({{pipe.left(), y}, {pipe.right(), y}}, canvas.color(isOpen ? Ink::TextSoft : Ink::LineStrong),
                    isOpen ? Edge::Thin : Edge::Dashed);
    if (!isOpen)
        canvas.text(pipe, {ViewText::tr("no connection"), {}}, softType(canvas, TextSize::Small, Qt::AlignHCenter));
    if (title.isEmpty() || !isOpen) return;
    const double used = canvas.text(title, {ViewText::tr("FIFO queue for %1").arg(id), QStringLiteral("FIFO")},
                                    {TextSize::Body, FontRole::Strong});
    canvas.text(title.adjusted(used + 1, 0, 0, 0), {ViewText::tr("first out"), {}},
                softType(canvas, TextSize::Small, Qt::AlignRight));
}

}  // namespace

void drawQueues(Canvas& canvas, const ViewInput& in, const ServerView& leader, const ServerView& learner,
                const QRectF& area) {
    const double back = area.height() >= 7 ? 1.6 : 1.3, title = area.height() >= 4.9 ? 1.4 : 0;
    const double height = std::min(3.6, area.height() - back - title - 0.2);
    const double top = area.center().y() - (title + height + 0.2 + back) / 2 + title;
    const QRectF pipe(area.left() + 0.8, top, area.width() - 3.6, height);
    const QRectF lane(pipe.left() + 0.7, pipe.bottom() + 0.2, pipe.width() - 0.7, back);
    const double y = pipe.center().y(), backY = lane.center().y();
    const std::vector<const PacketView*> out = messagesBetween(in, leader.id, learner.id);
    const std::vector<const PacketView*> returning = messagesBetween(in, learner.id, leader.id);
    const LinkView* link = linkBetween(in.cluster, leader.id, learner.id);
    const bool isOpen = std::ranges::count(leader.synced, learner.id) > 0 || !out.empty() || !returning.empty() ||
                        (isRunning(learner) && learner.leader == leader.id && learner.state != ServerState::Looking);
    drawPipe(canvas, pipe, {pipe.left(), top - title, pipe.width(), std::max(0.0, title - 0.1)}, learner.id, isOpen);
    if (!link) return;

    const bool isCut = link->cutAB || link->cutBA;
    beginLink(canvas, *link, {{area.left(), y}, {area.right(), y}});
    if (isOpen) {
        canvas.line({{area.left(), y}, {pipe.left(), y}}, canvas.color(Ink::Leading));
        canvas.arrow({pipe.right() + 0.1, y}, {area.right() - 0.1, y}, canvas.color(isCut ? Ink::Down : Ink::TextSoft),
                     isCut ? Edge::Dashed : Edge::Thin);
        canvas.arrow({area.right(), backY}, {area.left() + 0.15, backY}, canvas.color(Ink::LineStrong),
                     isCut ? Edge::Dashed : Edge::Thin);
    }
    const double inset = height >= 3 ? 0.3 : 0.18;
    drawQueueCells(canvas, in, out,
                   {pipe.adjusted(0, inset, -0.2, -inset), true, {area.left(), y}, {area.right() + 2, y}},
                   keyOf("more out", learner.id.value));
    drawQueueCells(canvas, in, returning, {lane, false, {area.right(), backY}, {area.left() - 2, backY}},
                   keyOf("more back", learner.id.value));
    drawScissors(canvas, in, *link, {pipe.right() + 1.15, y});
}

}  // namespace zab
