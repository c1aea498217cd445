// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/vote_comparison.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/scene/stage_words.h"
#include "ui/views/election/election_facts.h"

namespace zab {
namespace {

void drawComparedField(Canvas& canvas, const VoteComparison& comparison, VoteComparison::Field field,
                       const QRectF& column, const MyIds& ids) {
    using Field = VoteComparison::Field;
    constexpr std::array kTitles{"1. epoch", "2. zxid", "3. myid"};
    const auto index = static_cast<std::size_t>(field);
    const double line = column.height() / 4;
    const bool decides = comparison.decides == field;
    canvas.begin(keyOf("field", static_cast<std::int64_t>(index)));
    if (decides) canvas.box(column, canvas.tinted(Ink::Looking));
    canvas.text(
        lineOf(column, 0.1, line), {QString::fromLatin1(kTitles.at(index))},
        {TextSize::Body, FontRole::Strong, Qt::AlignHCenter, canvas.color(decides ? Ink::Text : Ink::TextSoft)});
    const auto valueOf = [field, &ids](const VoteView& vote) {
        if (field == Field::Epoch) return QString::number(vote.peerEpoch);
        return field == Field::Zxid ? zxidWord(vote.zxid) : QString::number(ids.of(vote.leader));
    };
    const QString own = valueOf(comparison.own), received = valueOf(comparison.received);
    for (const bool isReceived : {false, true}) {
        const bool wins = decides && isReceived == comparison.receivedWins;
        Type type{TextSize::Huge, wins ? FontRole::MonoStrong : FontRole::Mono, Qt::AlignHCenter,
                  canvas.color(field > comparison.decides ? Ink::TextSoft : Ink::Text)};
        if (canvas.widthOf(isReceived ? received : own, type) > column.width() - 0.4) type.size = TextSize::Small;
        canvas.userText(lineOf(column, line * (isReceived ? 2 : 1), line, 0.2), isReceived ? received : own, type);
    }
    const QString verdict = decides                      ? ViewText::tr("decides")
                            : field > comparison.decides ? ViewText::tr("not needed")
                            : own == received            ? ViewText::tr("equal")
                                                         : ViewText::tr("ignored");
    Type type = softType(canvas, TextSize::Small, Qt::AlignHCenter);
    if (decides) type = {TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    canvas.text(lineOf(column, 3 * line - 0.1, line), {verdict, {}}, type);
}

void drawComparisonTable(Canvas& canvas, const VoteComparison& comparison, bool isNow, const QRectF& area,
                         const MyIds& ids) {
    const QString title = (isNow ? ViewText::tr("How %1 decides") : ViewText::tr("How %1 decided"))
                              .arg(serverWord(comparison.server, ids));
    const ServerId winner = (comparison.receivedWins ? comparison.received : comparison.own).leader;
    const QString outcome = ViewText::tr("%1 is the better candidate").arg(serverWord(winner, ids));
    drawHeading(canvas, lineOf(area, 0, kHeadingHeight), title, outcome);
    const QRectF table = area.adjusted(0, kHeadingHeight + 0.1, 0, -0.4);
    const double names = std::clamp(table.width() * 0.33, 9.0, 13.0), line = table.height() / 4;
    const double pitch = std::min(9.0, (table.width() - names) / 3);
    const QRectF words(table.left(), table.top() + line, names - 0.3, line);
    canvas.begin(keyOf("comparison"), {.kind = HitKind::Decision, .event = comparison.event},
                 table.adjusted(-0.3, 0.1, 0, -0.1));
    canvas.describe(title, outcome);
    canvas.userText(words, ViewText::tr("its vote: %1").arg(serverWord(comparison.own.leader, ids)),
                    {TextSize::Body, comparison.receivedWins ? FontRole::Body : FontRole::Strong});
    canvas.userText(words.translated(0, line),
                    ViewText::tr("received: %1").arg(serverWord(comparison.received.leader, ids)),
                    {TextSize::Body, comparison.receivedWins ? FontRole::Strong : FontRole::Body});
    QRectF column(table.left() + names, table.top(), pitch - 0.3, table.height());
    for (const auto field : {VoteComparison::Field::Epoch, VoteComparison::Field::Zxid, VoteComparison::Field::MyId}) {
        drawComparedField(canvas, comparison, field, column, ids);
        column.translate(pitch, 0);
    }
}

void drawWhyNoComparison(Canvas& canvas, const QRectF& area, const QString& title, const QString& reason) {
    drawHeading(canvas, lineOf(area, 0, kHeadingHeight), title);
    canvas.paragraph(area.adjusted(0, kHeadingHeight + 0.4, 0, -0.4), reason, softType(canvas, TextSize::Body));
}

}  // namespace

void drawVoteComparison(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    if (in.cluster.source == ViewSource::Live)
        return drawWhyNoComparison(
            canvas, area, ViewText::tr("Votes are not visible"),
            ViewText::tr("A running server does not report its votes. Open its log to see them."));
    if (const ServerView* leader = leaderBeforeNewcomer(in))
        return drawWhyNoComparison(canvas, area,
                                   ViewText::tr("%1 has already won").arg(serverWord(leader->id, in.cluster.myIds)),
                                   ViewText::tr("A server that is not LOOKING does not vote again. It tells the "
                                                "new server which leader to follow."));
    const Event* handled = handledVote(in);
    const ServerView* receiver = handled ? in.server(handled->actor.server()) : nullptr;
    const auto ledTo = [&](RuleId rule) {
        return receiver && anyEffectOf(in, *handled, [rule](const Event& e) { return e.rule == rule; });
    };
    if (ledTo(RuleId::NotificationLookingAnswered))
        return drawWhyNoComparison(canvas, area,
                                   ViewText::tr("%1 is not LOOKING").arg(serverWord(receiver->id, in.cluster.myIds)),
                                   ViewText::tr("It just replies that %1 was elected; no votes are compared.")
                                       .arg(serverWord(receiver->vote.leader, in.cluster.myIds)));
    if (ledTo(RuleId::RoundOlderIgnored))
        return drawWhyNoComparison(canvas, area,
                                   ViewText::tr("A vote from round %1").arg(fields::Vote{*handled}.round()),
                                   ViewText::tr("%1 is in round %2, so it neither compares nor counts this vote.")
                                       .arg(serverWord(receiver->id, in.cluster.myIds))
                                       .arg(receiver->round));
    if (const std::optional<VoteComparison> comparison = shownComparison(in))
        return drawComparisonTable(canvas, *comparison, handled && handled->id < comparison->event, area,
                                   in.cluster.myIds);
    // The order of the fields stays hidden until the run shows it, because lessons ask about it.
    drawWhyNoComparison(
        canvas, area, ViewText::tr("How votes are compared"),
        ViewText::tr("When a server receives a vote that differs from its own, this shows which wins and why."));
}

}  // namespace zab
