// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/election_view.h"

#include "ui/scene/stage_words.h"
#include "ui/views/election/ballot_boxes.h"
#include "ui/views/election/vote_comparison.h"
#include "ui/views/election/vote_ring.h"

namespace zab {
namespace {

constexpr double kComparisonHeight = 10.4;

void drawRoundHeading(Canvas& canvas, const ViewInput& in, const QRectF& line) {
    std::optional<Round> least, most;
    for (const ServerView& server : in.cluster.servers) {
        if (!isRunning(server) || server.state != ServerState::Looking || !server.known.hasVote) continue;
        least = std::min(least.value_or(server.round), server.round);
        most = std::max(most.value_or(server.round), server.round);
    }
    QString title = ViewText::tr("No election");
    if (in.cluster.leader)
        title = ViewText::tr("%1 is the leader").arg(serverWord(in.cluster.leader, in.cluster.myIds));
    else if (!most && in.cluster.isReal()) title = ViewText::tr("No known leader");
    else if (!most && std::ranges::any_of(in.cluster.servers, isRunning)) title = ViewText::tr("The votes are in");
    if (least && most)
        title = least == most ? ViewText::tr("Round %1").arg(*most)
                              : ViewText::tr("Rounds %1 to %2").arg(*least).arg(*most);
    const QString rule =
        in.cluster.knowsVoters
            ? ViewText::tr("a leader needs %1 of %2 votes").arg(in.cluster.needed).arg(in.cluster.voters)
            : ViewText::tr("the list of voters is unknown");
    const bool isAnyUp = in.cluster.isReal() || std::ranges::any_of(in.cluster.servers, isRunning);
    drawHeading(canvas, line, title, isAnyUp ? rule : ViewText::tr("all servers are down"));
}

}  // namespace

// With too little room for the ring, the ballot boxes carry the servers' cards.
void drawElection(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    const auto count = static_cast<double>(in.cluster.servers.size());
    const QRectF left(area.topLeft(), QSizeF(std::min(area.width() * 0.5, area.width() - 34), area.height()));
    const QRectF ring = left.adjusted(0.3, kHeadingHeight + 0.4, -0.3, -0.2);
    const double boxesHeight = 3.8 + 1.9 * count;
    if (hasRoomForRing(in, ring.size())) {
        QRectF right = area.adjusted(left.width() + 2.4, 0, 0, 0);
        drawRoundHeading(canvas, in, lineOf(left, 0, kHeadingHeight));
        canvas.line({{left.right() + 1.2, area.top() + 0.5}, {left.right() + 1.2, area.bottom()}},
                    canvas.color(Ink::Border), Edge::Thin);
        drawVoteRing(canvas, in, ring);
        const double comparison = std::min(kComparisonHeight, right.height() - 3.8 - 1.6 * count);
        if (comparison >= 8.7) {
            drawVoteComparison(canvas, in, lineOf(right, 0, comparison));
            right.setTop(right.top() + comparison);
        }
        return drawBallotBoxes(canvas, in, right, false);
    }
    QRectF rest = area;
    if (area.width() >= 66) {
        const QRectF side(area.topLeft(), QSizeF(26, area.height()));
        drawRoundHeading(canvas, in, lineOf(side, 0, kHeadingHeight));
        drawVoteComparison(canvas, in, lineOf(side, kHeadingHeight + 1, kComparisonHeight));
        rest.setLeft(side.right() + 1.5);
    } else {
        drawRoundHeading(canvas, in, lineOf(area, 0, kHeadingHeight));
        rest.setTop(area.top() + kHeadingHeight);
        if (rest.height() >= kComparisonHeight + boxesHeight) {
            drawVoteComparison(canvas, in, lineOf(rest, 0, kComparisonHeight));
            rest.setTop(rest.top() + kComparisonHeight);
        }
    }
    drawBallotBoxes(canvas, in, rest, true);
}

}  // namespace zab
