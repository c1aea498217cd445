// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/election_view.h"

#include "ui/views/election/ballot_boxes.h"
#include "ui/views/election/election_controls.h"
#include "ui/views/election/panel_of_step.h"
#include "ui/views/election/vote_ring.h"

namespace zab {
namespace {

/// Only the size of the ensemble decides this, so the ballot boxes and their switch stay in place from step to step.
double electionPanelHeight(const ViewInput& in, double height) {
    const auto voters = static_cast<double>(std::ranges::count(in.cluster.servers, false, &ServerView::observer));
    const double left = height - kBallotBoxesTop - kLowestBallotRow * std::min(voters, 9.0) - 0.05;
    return left < kLowestElectionPanel ? kHeadingHeight
                                       : std::min({left, height / 2 + 0.9, 5.8 + 2.3 * std::max(2.0, voters)});
}

}  // namespace

// With too little room for the ring, the ballot boxes carry the servers' cards.
void drawElection(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    QRectF rest = area;
    if (!in.cluster.isReal()) {
        const double strip = area.height() > 24 ? 2.0 : 1.5;
        drawElectionStrip(canvas, in, lineOf(area, 0, strip));
        rest.setTop(area.top() + strip * 1.3);
    }
    const double gap = area.width() > 60 ? 1.2 : 0.5;
    const double table = std::max(area.width() / 2 - 2 * gap, 10 + 2 * static_cast<double>(in.cluster.servers.size()));
    const double divider = area.right() - table - gap;
    const std::optional<Ring> ring =
        voteRingIn(in, {rest.topLeft() + QPointF(0.1, 0.4), QPointF(divider - gap, rest.bottom() - 0.1)});
    if (ring) {
        canvas.begin({});
        canvas.line({{divider, rest.top() + 0.3}, {divider, rest.bottom()}}, canvas.color(Ink::Border), Edge::Thin);
        drawVoteRing(canvas, in, *ring);
        rest.setLeft(divider + gap);
    }
    const double panel = electionPanelHeight(in, rest.height());
    drawElectionPanel(canvas, in, panelOfStep(in), lineOf(rest, 0, panel));
    drawBallotBoxes(canvas, in, rest.adjusted(0, panel, 0, 0), !ring);
}

}  // namespace zab
