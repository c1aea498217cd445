// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/vote_ring.h"

#include "ui/scene/stage_words.h"
#include "ui/views/election/election_facts.h"
#include "ui/views/kit/ring.h"

namespace zab {
namespace {

QSizeF ringCardSize(const ViewInput& in, QSizeF area) {
    const bool isFew = in.cluster.servers.size() <= 5;
    return {std::min(12.2, area.width() / (isFew ? 2.9 : 3.3)), isFew && area.height() >= 22 ? 5.6 : 5.0};
}

void drawRingCard(Canvas& canvas, const ViewInput& in, const ServerView& server, const QRectF& card) {
    drawServerCard(canvas, in, server, card, [&](const QRectF& room) {
        const bool isLooking = isRunning(server) && server.state == ServerState::Looking;
        const Zxid zxid = isLooking ? server.lastProcessed : std::max(server.lastLogged, server.diskSnapshot);
        const QString history = ViewText::tr("zxid %1").arg(zxidWord(zxid));
        const double half = room.height() / 2;
        if (half >= 1)
            canvas.text(lineOf(room, 0, half),
                        {ViewText::tr("epoch %1, zxid %2").arg(server.currentEpoch).arg(zxidWord(zxid)), history, {}});
        canvas.text(half >= 1 ? lineOf(room, half, half) : room, {voteWords(server), {}},
                    {TextSize::Body, FontRole::Strong});
    });
}

void drawVoteDots(Canvas& canvas, const ViewInput& in, const Ring& ring) {
    for (const PacketView& packet : in.cluster.packets) {
        if (packet.type != MessageType::Notification || packet.held) continue;
        const QLineF way = ring.wayBetween(packet.from.server(), packet.to.server());
        if (way.isNull()) continue;
        const QPointF side = (way.normalVector().unitVector().p2() - way.p1()) * 0.3;
        const QPointF center = way.pointAt(0.12 + 0.76 * shareOfWay(packet, in.cluster.now)) + side;
        beginMessage(canvas, in, packet, {center - QPointF(0.5, 0.5), QSizeF(1, 1)});
        canvas.travels(way.p1(), way.p2());
        canvas.circle(center, 0.36, packet.stale ? canvas.plain() : canvas.solid(Ink::Vote, Ink::OnVote), Edge::Thin);
    }
}

/// The one vote that the step is about gets an arrow and words.
void drawHandledVote(Canvas& canvas, const Event& arrival, const Ring& ring) {
    const QLineF way = ring.wayBetween(arrival.peer.server(), arrival.actor.server());
    if (way.isNull()) return;
    const QString words = ViewText::tr("vote for %1").arg(serverWord(ServerId{static_cast<int>(arrival.args[2])}));
    const Type type{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    QRectF pill(0, 0, canvas.widthOf(words, type) + 1.2, 1.6);
    pill.moveCenter(way.center());
    const QPointF inward = QLineF(way.center(), ring.center()).length() > 1
                               ? QLineF(way.center(), ring.center()).unitVector().p2() - way.center()
                               : QPointF();
    for (int i = 0; i < 24 && ring.touchesCard(pill); ++i) pill.translate(inward * 0.4);
    canvas.begin(keyOf("handled", arrival.id), {.kind = HitKind::Decision, .event = arrival.id}, pill);
    canvas.describe(
        words,
        ViewText::tr("from %1 to %2").arg(serverWord(arrival.peer.server()), serverWord(arrival.actor.server())));
    canvas.arrow(way.p1(), way.p2(), canvas.color(Ink::Vote), Edge::Bold);
    if (ring.touchesCard(pill)) return;
    canvas.box(pill, canvas.solid(Ink::Vote, Ink::OnVote), Edge::Thin, 0.8);
    canvas.text(pill, {words}, type);
}

}  // namespace

QString voteWords(const ServerView& server) {
    if (!isRunning(server)) return {};
    if (server.state == ServerState::Leading) return ViewText::tr("elected");
    if (server.state != ServerState::Looking) return ViewText::tr("follows %1").arg(serverWord(server.leader));
    if (server.observer || !server.vote.leader) return ViewText::tr("has no vote");
    return ViewText::tr("votes for %1").arg(serverWord(server.vote.leader));
}

bool hasRoomForRing(const ViewInput& in, QSizeF area) {
    const std::size_t count = in.cluster.servers.size();
    return count <= 7 && area.width() >= (count <= 5 ? 29 : 34) && area.height() >= (count <= 5 ? 18 : 25);
}

void drawVoteRing(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    std::vector<ServerId> ids;
    ids.reserve(in.cluster.servers.size());
    for (const ServerView& server : in.cluster.servers) ids.push_back(server.id);
    const Ring ring(ids, area, ringCardSize(in, area.size()));
    for (const LinkView& link : in.cluster.links) {
        const QLineF way = ring.wayBetween(link.a, link.b);
        const ServerView *a = in.server(link.a), *b = in.server(link.b);
        if (way.isNull() || !a || !b) continue;
        const bool isCut = link.cutAB || link.cutBA;
        beginLink(canvas, link, {way.p1(), way.p2()});
        canvas.line({way.p1(), way.p2()}, canvas.color(isCut ? Ink::Down : Ink::Line),
                    isCut || !isRunning(*a) || !isRunning(*b) ? Edge::Dashed : Edge::Thin);
    }
    for (const LinkView& link : in.cluster.links)
        if (const QLineF way = ring.wayBetween(link.a, link.b); way.length() > 2)
            drawScissors(canvas, in, link, way.center());
    for (const ServerView& server : in.cluster.servers) drawRingCard(canvas, in, server, ring.cardOf(server.id));
    drawVoteDots(canvas, in, ring);
    if (const Event* arrival = handledVote(in)) drawHandledVote(canvas, *arrival, ring);
}

}  // namespace zab
