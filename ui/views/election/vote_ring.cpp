// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/vote_ring.h"

#include "ui/scene/stage_words.h"
#include "ui/views/election/votes_in_flight.h"

namespace zab {
namespace {

QSizeF ringCardSize(const ViewInput& in, QSizeF area) {
    const bool isFew = in.cluster.servers.size() <= 5;
    const double width = std::min(12.8, area.width() / (isFew ? 2.9 : 3.3));
    const bool hasStateLine = width < 11.4;  // a narrow card puts its state below its id
    if (isFew && hasStateLine && area.height() >= 20) return {width, 6.15};
    return {width, isFew && area.height() >= 22 ? 5.6 : 5.0};
}

/// Its round, or the epoch that it has chosen as leader and not yet begun.
QString ringCardRemark(const ServerView& server) {
    if (!isRunning(server) || !server.known.hasVote) return {};
    const bool hasChosen = server.state == ServerState::Leading && std::ssize(server.epochReported) >= server.needed;
    if (hasChosen && server.epochCandidate > server.currentEpoch)
        return ViewText::tr("new epoch %1").arg(server.epochCandidate);
    return ViewText::tr("round %1").arg(server.round);
}

void drawRingCard(Canvas& canvas, const ViewInput& in, const ServerView& server, const QRectF& card) {
    drawServerCard(canvas, in, server, card, [&](const QRectF& room) {
        const bool isLooking = isRunning(server) && server.state == ServerState::Looking;
        const Zxid zxid = isLooking ? server.lastProcessed : std::max(server.lastLogged, server.diskSnapshot);
        const QString history = ViewText::tr("zxid %1").arg(zxidWord(zxid));
        const double half = room.height() / 2;
        if (half >= 1 && server.known.hasZxid && server.known.hasEpoch)
            canvas.text(lineOf(room, 0, half),
                        {ViewText::tr("epoch %1, zxid %2").arg(server.currentEpoch).arg(zxidWord(zxid)), history, {}});
        const QRectF last = half >= 1 ? lineOf(room, half, half) : room;
        const double used =
            canvas.text(last, {voteWords(server, in.cluster.myIds), {}}, {TextSize::Body, FontRole::Strong});
        canvas.text(last.adjusted(used + 0.4, 0.1, 0, 0), {ringCardRemark(server), {}},
                    softType(canvas, TextSize::Small, Qt::AlignRight));
    });
}

Ring voteRingIn(const ViewInput& in, const QRectF& area) {
    std::vector<ServerId> ids;
    ids.reserve(in.cluster.servers.size());
    for (const ServerView& server : in.cluster.servers) ids.push_back(server.id);
    return {ids, area, ringCardSize(in, area.size())};
}

}  // namespace

QString voteWords(const ServerView& server, const MyIds& ids) {
    if (!isRunning(server) || !server.known.hasRole) return {};
    if (server.state == ServerState::Looking && !server.known.hasVote && !server.observer)
        return ViewText::tr("vote unknown");
    if (server.state == ServerState::Leading) return ViewText::tr("elected");
    if (server.state != ServerState::Looking) return ViewText::tr("follows %1").arg(serverWord(server.leader, ids));
    if (server.observer || !server.vote.leader) return ViewText::tr("has no vote");
    return ViewText::tr("votes for %1").arg(serverWord(server.vote.leader, ids));
}

bool hasRoomForRing(const ViewInput& in, QSizeF area) {
    const std::size_t count = in.cluster.servers.size();
    if (count > 7 || area.width() < (count <= 5 ? 29 : 34) || area.height() < (count <= 5 ? 18 : 25)) return false;
    const Ring ring = voteRingIn(in, {{}, area});
    for (const ServerView& a : in.cluster.servers)
        for (const ServerView& b : in.cluster.servers)
            if (a.id < b.id && ring.cardOf(a.id).intersects(ring.cardOf(b.id))) return false;
    return true;
}

void drawVoteRing(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    const Ring ring = voteRingIn(in, area);
    for (const LinkView& link : in.cluster.links) {
        const QLineF way = ring.wayBetween(link.a, link.b);
        const ServerView *a = in.server(link.a), *b = in.server(link.b);
        if (way.isNull() || !a || !b) continue;
        const bool isCut = link.cutAB || link.cutBA;
        beginLink(canvas, link, {way.p1(), way.p2()}, in.cluster.myIds);
        canvas.line({way.p1(), way.p2()}, canvas.color(isCut ? Ink::Down : Ink::Line),
                    isCut || !isRunning(*a) || !isRunning(*b) ? Edge::Dashed : Edge::Thin);
    }
    for (const LinkView& link : in.cluster.links)
        if (const QLineF way = ring.wayBetween(link.a, link.b); way.length() > 2)
            drawScissors(canvas, in, link, way.center());
    for (const ServerView& server : in.cluster.servers) drawRingCard(canvas, in, server, ring.cardOf(server.id));
    drawVotesInFlight(canvas, in, ring);
}

}  // namespace zab
