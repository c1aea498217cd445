// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/ballot_boxes.h"

#include "ui/scene/stage_words.h"
#include "ui/views/election/election_facts.h"
#include "ui/views/election/vote_ring.h"
#include "ui/views/kit/folded_servers.h"

namespace zab {
namespace {

struct BallotColumns {
    std::vector<ServerId> voters;
    double head = 0, pitch = 0, tally = 0;  ///< widths

    QRectF cellOf(const QRectF& row, std::size_t column) const {
        return {row.left() + head + pitch * static_cast<double>(column), row.top(), pitch * 0.9, row.height()};
    }
};

QString voteOrStateWords(const ServerView& server, const MyIds& ids) {
    return isRunning(server) ? voteWords(server, ids) : stateWord(server);
}

/// A vote that was discarded or only replied to leaves the box as it was.
bool isBallotOfStep(const ViewInput& in, ServerId server, ServerId from) {
    const Event* handled = handledVote(in);
    return handled && handled->actor == ActorId(server) && handled->peer == ActorId(from) &&
           anyEffectOf(in, *handled, [](const Event& e) { return e.kind == EventKind::VoteRecorded; });
}

void drawBallotRow(Canvas& canvas, const ViewInput& in, const ServerView& server, const BallotColumns& columns,
                   const QRectF& row, bool withCard) {
    const QRectF head(row.topLeft(), QSizeF(columns.head - 0.5, row.height()));
    if (withCard) drawServerCard(canvas, in, server, head);
    canvas.begin(keyOf("row", server.id.value));
    if (!withCard) canvas.userText(head, serverWord(server.id, in.cluster.myIds), {TextSize::Large, FontRole::Strong});
    const std::optional<BallotBox> box = ballotBoxOf(in, server);
    if (!box) {
        canvas.text(row.adjusted(columns.head, 0, 0, 0), {voteOrStateWords(server, in.cluster.myIds)},
                    softType(canvas, TextSize::Body));
        return;
    }
    for (std::size_t i = 0; i < columns.voters.size(); ++i)
        drawBallot(canvas, in, server, *box, columns.voters[i], columns.cellOf(row, i),
                   isBallotOfStep(in, server.id, columns.voters[i]));
    drawTally(canvas, in, server, *box, row.adjusted(row.width() - columns.tally + 0.4, 0, 0, 0));
}

}  // namespace

void drawBallotBoxes(Canvas& canvas, const ViewInput& in, const QRectF& area, bool withCards) {
    constexpr double kTop = 3.7, kLowestRow = 1.55;
    drawHeading(canvas, lineOf(area, 0, kHeadingHeight), ViewText::tr("Ballot boxes"),
                ViewText::tr("votes each server received"));
    BallotColumns columns;
    std::vector<const ServerView*> rows;
    for (const ServerView& server : in.cluster.servers) {
        if (!server.observer) columns.voters.push_back(server.id);
        if (withCards || !server.observer) rows.push_back(&server);
    }
    const bool isMany = columns.voters.size() > 7;
    columns.head = withCards ? (area.width() >= (columns.voters.size() <= 5 ? 46 : 52) && !isMany ? 12.5 : 6.2) : 3;
    columns.tally = area.width() < 46 && isMany ? 5.5 : area.width() < 36 ? 8.6 : 10;
    columns.pitch =
        std::min(4.6, (area.width() - columns.head - columns.tally) / std::max<double>(1, std::ssize(columns.voters)));
    columns.tally =
        std::min(13.0, area.width() - columns.head - columns.pitch * static_cast<double>(columns.voters.size()));
    const QRectF table(area.topLeft(),
                       QSizeF(columns.cellOf({}, columns.voters.size()).left() + columns.tally, area.height()));

    double height = area.height() - kTop;
    if (kLowestRow * static_cast<double>(rows.size()) > height) {
        height -= kFoldedHeight + 0.1;
        std::stable_partition(rows.begin(), rows.end(), [](const ServerView* s) { return isRunning(*s); });
        const auto end = rows.begin() + static_cast<std::ptrdiff_t>(std::max(1.0, height / kLowestRow));
        std::vector<const ServerView*> folded(end, rows.end());
        std::ranges::sort(folded, {}, &ServerView::id);
        const auto words = [&in](const ServerView& s) { return voteOrStateWords(s, in.cluster.myIds); };
        drawFoldedServers(canvas, in, folded, words, lineOf(area, area.height() - kFoldedHeight, kFoldedHeight));
        rows.erase(end, rows.end());
    }
    const bool hasWords = columns.pitch >= 4;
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
    const double pitch = std::min(4.2, height / std::max<double>(1, std::ssize(rows)));
    QRectF row = lineOf(table, kTop, pitch - (pitch > 2.8 ? 0.5 : 0.2));
    for (const ServerView* server : rows) {
        drawBallotRow(canvas, in, *server, columns, row, withCards);
        row.translate(0, pitch);
    }
}

}  // namespace zab
