// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/vote_ring.h"

#include "ui/views/election/votes_in_flight.h"
#include "ui/views/kit/candidates.h"
#include "ui/views/kit/countdown.h"
#include "ui/views/kit/leadership.h"
#include "ui/views/kit/owner_countdown.h"
#include "ui/views/kit/session_time.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

/// The heading names one round, so the cards name theirs only if there are several.
bool electionRoundsDiffer(const ViewInput& in, const ServerView& server) {
    return std::ranges::any_of(in.cluster.servers, [&server](const ServerView& other) {
        return isRunning(other) && other.votes() && other.state == ServerState::Looking && other.known.hasVote &&
               other.round != server.round;
    });
}

void drawChoiceOnCard(Canvas& canvas, const ViewInput& in, const ServerView& server, QRectF line) {
    const MyIds& ids = in.cluster.myIds;
    const bool isLooking = server.state == ServerState::Looking;
    const ServerId choice = isLooking ? server.vote.leader : server.leader;
    if (!choice || server.observer || !server.known.hasRole || server.state == ServerState::Leading) {
        canvas.text(line, {voteWords(server, ids), {}});
        return;
    }
    const double used = canvas.text(line.adjusted(0, 0, -candidateWidth(canvas, choice, ids) - 0.3, 0),
                                    {isLooking ? ViewText::tr("votes for") : ViewText::tr("follows"),
                                     isLooking ? ViewText::tr("vote") : QString(),
                                     {}});
    if (used > 0) line.setLeft(line.left() + used + 0.3);
    line.setLeft(line.left() + drawCandidate(canvas, line, choice, ids) + 0.3);
    if (isLooking && electionRoundsDiffer(in, server))
        canvas.text(line, {ViewText::tr("round %1").arg(server.round), {}},
                    softType(canvas, TextSize::Small, Qt::AlignRight));
}

void drawHistoryOnCard(Canvas& canvas, const ViewInput& in, const ServerView& server, const QRectF& line) {
    if (!server.known.hasZxid || !server.known.hasEpoch) return;
    const bool isLooking = isRunning(server) && server.state == ServerState::Looking;
    // A snapshot carries the leader's own zxid, such as 1.0, which is in no log. Its receiver must not look ahead.
    const bool hasSentIt = server.serving && server.state == ServerState::Leading &&
                           server.lastProcessed > server.lastLogged &&
                           findBy(in.cluster.servers, server.lastProcessed, &ServerView::diskSnapshot);
    const QString zxid =
        zxidWord(isLooking || hasSentIt ? server.lastProcessed : std::max(server.lastLogged, server.diskSnapshot));
    canvas.text(
        line,
        {ViewText::tr("epoch %1, zxid %2").arg(server.currentEpoch).arg(zxid), ViewText::tr("zxid %1").arg(zxid), {}});
}

void drawWaitForBetterVote(Canvas& canvas, const ViewInput& in, const ServerView& server, const QRectF& line) {
    const SimTime left = std::max(SimTime(), server.finalizeDeadline - in.cluster.now);
    const QString words = line.height() < 1 ? QString() : ViewText::tr("waits %1 ms").arg((left.us + 999) / 1000);
    drawCountdown(canvas, line, {words, {}}, static_cast<double>(left.us) / static_cast<double>(server.finalizeWait.us),
                  Ink::Leading);
}

void drawRingCard(Canvas& canvas, const ViewInput& in, const ServerView& server, const QRectF& card) {
    drawServerCard(canvas, in, server, card, [&](const QRectF& room) {
        const bool hasTwoLines = room.height() >= 2.4, hasLine = room.height() >= 1.2;
        const QRectF first = hasTwoLines ? lineOf(room, -0.1, 1.3) : lineOf(card, card.height() - 0.25, 0.5, 0.6);
        const QRectF last = hasTwoLines ? room.adjusted(0, 1.25, 0, 0.05) : room;
        if (!isRunning(server)) {
            if (hasLine) drawHistoryOnCard(canvas, in, server, hasTwoLines ? first : last);
            if (hasTwoLines && !in.cluster.isReal()) canvas.text(last, {ViewText::tr("on disk"), {}});
            return;
        }
        if (shownCountdown(in, server.id)) return drawCountdownOn(canvas, in, server.id, card, room);
        const bool waits = server.finalizing && server.finalizeWait.us > 0 && server.life == ServerLife::Up;
        if (waits && !server.observer && !isQuestionOpen(in)) drawWaitForBetterVote(canvas, in, server, first);
        else if (hasTwoLines) drawHistoryOnCard(canvas, in, server, first);
        if (hasLine) drawChoiceOnCard(canvas, in, server, last);
    });
}

bool areRingCardsApart(const Ring& ring, double gap) {
    for (const auto& [a, card] : ring.cards())
        for (const auto& [b, other] : ring.cards())
            if (a < b && card.adjusted(-gap, -gap, gap, gap).intersects(other)) return false;
    return true;
}

}  // namespace

QString voteWords(const ServerView& server, const MyIds& ids) {
    if (!isRunning(server) || !server.known.hasRole) return {};
    if (server.state == ServerState::Looking && !server.known.hasVote && !server.observer)
        return ViewText::tr("vote unknown");
    if (server.state == ServerState::Leading)
        return server.life == ServerLife::Frozen ? ViewText::tr("was elected") : ViewText::tr("elected");
    if (server.state != ServerState::Looking) return ViewText::tr("follows %1").arg(serverWord(server.leader, ids));
    if (server.observer) return StageText::tr("observer");
    if (!server.vote.leader) return ViewText::tr("has no vote");
    return ViewText::tr("votes for %1").arg(serverWord(server.vote.leader, ids));
}

std::optional<Ring> voteRingIn(const ViewInput& in, const QRectF& area) {
    constexpr std::array kCards{QSizeF(12.6, 5.8), QSizeF(11.8, 5.5), QSizeF(9.4, 6.7), QSizeF(7.6, 6.7),
                                QSizeF(7.6, 5.5),  QSizeF(6.4, 2.2),  QSizeF(5.2, 2.1)};
    ServerIds ids;
    for (const ServerView& server : in.cluster.servers) ids.push_back(server.id);
    for (const QSizeF card : kCards)
        if (Ring ring(ids, lineOf(area, 0, std::min(area.height(), 1.5 * area.width())), card);
            area.width() > card.width() && areRingCardsApart(ring, ids.size() <= 5 && card.width() > 8 ? 1 : 0.3))
            return ring;
    return std::nullopt;
}

void drawVoteRing(Canvas& canvas, const ViewInput& in, const Ring& ring) {
    for (const LinkView& link : in.cluster.links) {
        const QLineF way = ring.wayBetween(link.a, link.b);
        const ServerView *a = in.server(link.a), *b = in.server(link.b);
        if (way.isNull() || !a || !b) continue;
        const bool isCut = link.cutAB || link.cutBA;
        const bool isIdle = !link.connected && (a->observer || b->observer || in.cluster.servers.size() > 9);
        if (!isCut && (isIdle || !isRunning(*a) || !isRunning(*b))) continue;
        beginLink(canvas, link, {way.p1(), way.p2()}, in.cluster.myIds);
        canvas.line({way.p1(), way.p2()},
                    canvas.color(isCut            ? Ink::Down
                                 : link.connected ? Ink::TextSoft
                                                  : Ink::LineStrong),
                    isCut            ? Edge::Dashed
                    : link.connected ? Edge::Normal
                                     : Edge::Thin);
    }
    for (const LinkView& link : in.cluster.links)
        if (const QLineF way = ring.wayBetween(link.a, link.b); way.length() > 2)
            drawScissors(canvas, in, link, way.center());
    for (const ServerView& server : in.cluster.servers) drawRingCard(canvas, in, server, ring.cardOf(server.id));
    drawVotesInFlight(canvas, in, ring);
}

}  // namespace zab
