// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/election_view.h"

#include "ui/scene/stage_words.h"
#include "ui/text/server_names.h"
#include "ui/views/election/ballot_boxes.h"
#include "ui/views/election/election_facts.h"
#include "ui/views/election/vote_ring.h"

namespace zab {
namespace {

constexpr double kComparisonHeight = 10.4;

void drawRoundHeading(Canvas& canvas, const ViewInput& in, const QRectF& line) {
    std::optional<Round> least, most;
    for (const ServerView& server : in.cluster.servers) {
        if (!isRunning(server) || server.state != ServerState::Looking) continue;
        least = std::min(least.value_or(server.round), server.round);
        most = std::max(most.value_or(server.round), server.round);
    }
    QString title = ViewText::tr("No election");
    if (in.cluster.leader) title = ViewText::tr("%1 is the leader").arg(serverWord(in.cluster.leader));
    else if (!most && std::ranges::any_of(in.cluster.servers, isRunning)) title = ViewText::tr("The votes are in");
    if (least && most)
        title = least == most ? ViewText::tr("Round %1").arg(*most)
                              : ViewText::tr("Rounds %1 to %2").arg(*least).arg(*most);
    drawHeading(canvas, line, title,
                ViewText::tr("a leader needs %1 of %2 votes").arg(in.cluster.needed).arg(in.cluster.voters));
}

void drawComparedField(Canvas& canvas, const std::optional<VoteComparison>& comparison, VoteComparison::Field field,
                       const QRectF& column) {
    using Field = VoteComparison::Field;
    constexpr std::array kTitles{"1. epoch", "2. zxid", "3. myid"};
    const auto index = static_cast<std::size_t>(field);
    const double line = column.height() / 4;
    const bool decides = comparison && comparison->decides == field;
    canvas.begin(keyOf("field", static_cast<std::int64_t>(index)));
    if (decides) canvas.box(column, canvas.tinted(Ink::Looking));
    canvas.text(
        lineOf(column, 0.1, line), {QString::fromLatin1(kTitles.at(index))},
        {TextSize::Body, FontRole::Strong, Qt::AlignHCenter, canvas.color(decides ? Ink::Text : Ink::TextSoft)});
    if (!comparison) return;
    const auto valueOf = [field](const VoteView& vote) {
        if (field == Field::Epoch) return QString::number(vote.peerEpoch);
        return field == Field::Zxid ? zxidWord(vote.zxid) : QString::number(shownMyIds()->of(vote.leader));
    };
    const QString own = valueOf(comparison->own), received = valueOf(comparison->received);
    for (const bool isReceived : {false, true}) {
        const bool wins = decides && isReceived == comparison->receivedWins;
        Type type{TextSize::Huge, wins ? FontRole::MonoStrong : FontRole::Mono, Qt::AlignHCenter,
                  canvas.color(field > comparison->decides ? Ink::TextSoft : Ink::Text)};
        if (canvas.widthOf(isReceived ? received : own, type) > column.width() - 0.4) type.size = TextSize::Small;
        canvas.userText(lineOf(column, line * (isReceived ? 2 : 1), line, 0.2), isReceived ? received : own, type);
    }
    const QString verdict = decides                       ? ViewText::tr("decides")
                            : field > comparison->decides ? ViewText::tr("not needed")
                            : own == received             ? ViewText::tr("equal")
                                                          : ViewText::tr("ignored");
    Type type = softType(canvas, TextSize::Small, Qt::AlignHCenter);
    if (decides) type = {TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    canvas.text(lineOf(column, 3 * line - 0.1, line), {verdict, {}}, type);
}

void drawComparison(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    const std::optional<VoteComparison> comparison = shownComparison(in);
    const Event* handled = handledVote(in);
    QString title = ViewText::tr("How votes are compared"), outcome;
    if (comparison) {
        const bool isNow = handled && handled->id < comparison->event;
        title = (isNow ? ViewText::tr("How %1 decides") : ViewText::tr("How %1 decided"))
                    .arg(serverWord(comparison->server));
        const ServerId winner = (comparison->receivedWins ? comparison->received : comparison->own).leader;
        outcome = comparison->decides == VoteComparison::Field::None
                      ? ViewText::tr("the votes agree")
                      : ViewText::tr("%1 is the better candidate").arg(serverWord(winner));
    }
    drawHeading(canvas, lineOf(area, 0, kHeadingHeight), title, outcome);
    const QRectF table = area.adjusted(0, kHeadingHeight + 0.1, 0, -0.4);
    const double names = std::clamp(table.width() * 0.33, 9.0, 13.0), line = table.height() / 4;
    const double pitch = std::min(9.0, (table.width() - names) / 3);
    const QRectF words(table.left(), table.top() + line, names - 0.3, line);
    if (comparison) {
        canvas.begin(keyOf("comparison"), {.kind = HitKind::Decision, .event = comparison->event}, table);
        canvas.describe(title, outcome);
        const bool agree = comparison->decides == VoteComparison::Field::None;
        canvas.userText(words, ViewText::tr("its vote: %1").arg(serverWord(comparison->own.leader)),
                        {TextSize::Body, comparison->receivedWins || agree ? FontRole::Body : FontRole::Strong});
        canvas.userText(words.translated(0, line),
                        ViewText::tr("received: %1").arg(serverWord(comparison->received.leader)),
                        {TextSize::Body, comparison->receivedWins ? FontRole::Strong : FontRole::Body});
    } else {
        canvas.paragraph(lineOf(table, line * 1.3, line * 2.7),
                         ViewText::tr("The first field that differs decides, and the higher value wins."),
                         softType(canvas, TextSize::Body));
    }
    QRectF column(table.left() + (comparison ? names : 0), table.top(), pitch - 0.3, table.height());
    for (const auto field : {VoteComparison::Field::Epoch, VoteComparison::Field::Zxid, VoteComparison::Field::MyId}) {
        drawComparedField(canvas, comparison, field, column);
        column.translate(pitch, 0);
    }
}

}  // namespace

// With too little room for the ring, the ballot boxes carry the servers' cards.
void drawElection(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    const auto count = static_cast<double>(in.cluster.servers.size());
    const QRectF left(area.topLeft(), QSizeF(std::min(area.width() * 0.5, area.width() - 34), area.height()));
    const QRectF ring = left.adjusted(0.3, kHeadingHeight + 0.4, -0.3, -0.2);
    const double boxesHeight = 3.6 + 1.9 * count;
    if (hasRoomForRing(in, ring.size())) {
        QRectF right = area.adjusted(left.width() + 2.4, 0, 0, 0);
        drawRoundHeading(canvas, in, lineOf(left, 0, kHeadingHeight));
        canvas.line({{left.right() + 1.2, area.top() + 0.5}, {left.right() + 1.2, area.bottom()}},
                    canvas.color(Ink::Border), Edge::Thin);
        drawVoteRing(canvas, in, ring);
        const double comparison = std::min(kComparisonHeight, right.height() - 3.6 - 1.6 * count);
        if (comparison >= 8.7) {
            drawComparison(canvas, in, lineOf(right, 0, comparison));
            right.setTop(right.top() + comparison);
        }
        return drawBallotBoxes(canvas, in, right, false);
    }
    QRectF rest = area;
    if (area.width() >= 66) {
        const QRectF side(area.topLeft(), QSizeF(26, area.height()));
        drawRoundHeading(canvas, in, lineOf(side, 0, kHeadingHeight));
        drawComparison(canvas, in, lineOf(side, kHeadingHeight + 1, kComparisonHeight));
        rest.setLeft(side.right() + 1.5);
    } else {
        drawRoundHeading(canvas, in, lineOf(area, 0, kHeadingHeight));
        rest.setTop(area.top() + kHeadingHeight);
        if (rest.height() >= kComparisonHeight + boxesHeight) {
            drawComparison(canvas, in, lineOf(rest, 0, kComparisonHeight));
            rest.setTop(rest.top() + kComparisonHeight);
        }
    }
    drawBallotBoxes(canvas, in, rest, true);
}

}  // namespace zab
