// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/ballot_boxes.h"

#include "ui/views/election/election_controls.h"
#include "ui/views/election/election_facts.h"
#include "ui/views/election/vote_ring.h"
#include "ui/views/kit/folded_servers.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

struct BallotColumns {
    std::vector<ServerId> voters;
    double head = 0, pitch = 0, tally = 0;  ///< widths

    QRectF cellOf(const QRectF& row, std::size_t column) const {
        return {row.left() + head + pitch * static_cast<double>(column), row.top(), pitch * 0.92, row.height()};
    }
};

QString voteOrStateWords(const ServerView& server, const MyIds& ids) {
    return isRunning(server) ? voteWords(server, ids) : stateWord(server);
}

/// A vote that was discarded or only replied to leaves the box as it was.
bool isBallotOfStep(const ViewInput& in, ServerId server, ServerId from) {
    const Event* handled = in.cluster.subject.isDetail ? handledVote(in) : nullptr;
    return handled && handled->actor == ActorId(server) && handled->peer == ActorId(from) &&
           anyEffectOf(in, *handled, [](const Event& e) { return e.kind == EventKind::VoteRecorded; });
}

void drawBallotRow(Canvas& canvas, const ViewInput& in, const ServerView& server, const BallotColumns& columns,
                   const QRectF& row, bool withCard) {
    const QRectF head(row.topLeft(), QSizeF(columns.head - 0.5, row.height()));
    if (withCard) drawServerCard(canvas, in, server, head);
    canvas.begin(keyOf("row", server.id.value));
    if (!withCard) canvas.userText(head, serverWord(server.id, in.cluster.myIds), {TextSize::Body, FontRole::Strong});
    const std::optional<BallotBox> box = ballotBoxOf(in, server);
    if (!box) {
        canvas.text(row.adjusted(columns.head, 0, 0, 0), {voteOrStateWords(server, in.cluster.myIds)},
                    softType(canvas, TextSize::Body));
        return;
    }
    for (std::size_t i = 0; i < columns.voters.size(); ++i)
        drawBallot(canvas, in, server, *box, columns.voters[i], columns.cellOf(row, i),
                   isBallotOfStep(in, server.id, columns.voters[i]));
    drawTally(canvas, in, server, *box, row.adjusted(row.width() - columns.tally + 0.3, 0, 0, 0));
}

BallotColumns ballotColumnsIn(const Canvas& canvas, const ViewInput& in, double width, bool withCards) {
    BallotColumns columns;
    for (const ServerView& server : in.cluster.servers) {
        if (!server.observer) columns.voters.push_back(server.id);
        const double id = canvas.widthOf(serverWord(server.id, in.cluster.myIds), {TextSize::Body, FontRole::Strong});
        columns.head = std::max(columns.head, std::min(id, width / 5) + (withCards ? 4.2 : 0.9));
    }
    const double count = std::max<double>(1, std::ssize(columns.voters)), room = width - columns.head;
    columns.pitch = std::min(4.8, (room - (room - 2.4 * count >= 11 ? 11 : 5.4)) / count);
    columns.tally = std::min(13.0, room - columns.pitch * count);
    return columns;
}

}  // namespace

void drawBallotBoxes(Canvas& canvas, const ViewInput& in, const QRectF& area, bool withCards) {
    const QRectF heading = lineOf(area, 0, kHeadingHeight);
    canvas.begin({});
    const double used = canvas.text(heading, {ViewText::tr("Ballot boxes")},
                                    {area.width() > 26 ? TextSize::Large : TextSize::Body, FontRole::Strong});
    drawStepBySwitch(canvas, in, heading.adjusted(used + 0.6, 0, 0, 0));
    const BallotColumns columns = ballotColumnsIn(canvas, in, area.width(), withCards);
    std::vector<const ServerView*> rows;
    for (const ServerView& server : in.cluster.servers)
        if (withCards || (!server.observer && isRunning(server))) rows.push_back(&server);
    if (rows.empty()) return;
    const QRectF table(area.topLeft(),
                       QSizeF(columns.cellOf({}, columns.voters.size()).left() + columns.tally, area.height()));

    double height = area.height() - kBallotBoxesTop;
    if (kLowestBallotRow * static_cast<double>(rows.size()) > height) {
        height -= kFoldedHeight + 0.1;
        std::stable_partition(rows.begin(), rows.end(), [](const ServerView* s) { return isRunning(*s); });
        const auto end = rows.begin() + static_cast<std::ptrdiff_t>(std::max(1.0, height / kLowestBallotRow));
        std::vector<const ServerView*> folded(end, rows.end());
        std::ranges::sort(folded, {}, &ServerView::id);
        const auto words = [&in](const ServerView& s) { return voteOrStateWords(s, in.cluster.myIds); };
        drawFoldedServers(canvas, in, folded, words, lineOf(area, area.height() - kFoldedHeight, kFoldedHeight));
        rows.erase(end, rows.end());
    }
    canvas.begin({});
    const bool hasWords = columns.pitch >= 4.2;
    if (!hasWords)
        canvas.text({area.left(), area.top() + kHeadingHeight, columns.head - 0.3, 1.2}, {ViewText::tr("from"), {}},
                    softType(canvas, TextSize::Small, Qt::AlignRight));
    for (std::size_t i = 0; i < columns.voters.size(); ++i) {
        const QString id = serverWord(columns.voters[i], in.cluster.myIds);
        canvas.text(
            columns.cellOf(lineOf(area, kHeadingHeight, 1.2), i),
            {hasWords ? ViewText::tr("from %1").arg(id) : id, id, shortIdWord(columns.voters[i], in.cluster.myIds), {}},
            softType(canvas, TextSize::Small, Qt::AlignHCenter));
    }
    const double pitch = std::min(3.0, height / std::max<double>(1, std::ssize(rows)));
    QRectF row = lineOf(table, kBallotBoxesTop, pitch - (pitch > 2 ? 0.4 : 0.25));
    for (const ServerView* server : rows) {
        drawBallotRow(canvas, in, *server, columns, row, withCards);
        row.translate(0, pitch);
    }
}

}  // namespace zab
