// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/ack_counters.h"

#include "ui/scene/stage_words.h"
#include "ui/views/writes/writes_facts.h"

namespace zab {
namespace {

constexpr double kCounterHeight = 5.4, kCounterGap = 0.4;

/// During a reconfig, both server lists need their quorum.
QString ackCountWords(const ProposalView& proposal) {
    if (proposal.lists.size() == 2)
        return ViewText::tr("old %1/%2, new %3/%4", "ACKs of ACKs needed, in the old and the new server list")
            .arg(proposal.lists[0].first)
            .arg(proposal.lists[0].second)
            .arg(proposal.lists[1].first)
            .arg(proposal.lists[1].second);
    return ViewText::tr("%n ACKs", nullptr, static_cast<int>(proposal.acks.size()));
}

/// One lamp for each voter. The leader's own ACK counts too.
void drawAckLamps(Canvas& canvas, const ViewInput& in, const ServerView& leader, const ProposalView& proposal,
                  const QRectF& line) {
    const double pitch = std::min(2.7, line.width() / std::max<double>(1, std::ssize(leader.counts)));
    const double radius = std::min(line.height(), pitch - 0.15) / 2;
    const Tone missing{canvas.color(Ink::Surface), canvas.color(Ink::TextSoft), canvas.color(Ink::TextSoft)};
    QPointF center(line.left() + radius, line.center().y());
    for (const ServerId voter : leader.counts) {
        const bool hasAcked = std::ranges::count(proposal.acks, voter) > 0;
        const QRectF bounds(center - QPointF(radius, radius), QSizeF(2, 2) * radius);
        canvas.begin(keyOf("ack", proposal.zxid.value, voter.value),
                     {.kind = HitKind::AckLamp,
                      .server = leader.id,
                      .other = voter,
                      .zxid = proposal.zxid,
                      .event = proposal.reason},
                     bounds);
        if (canvas.hasWords())
            canvas.describe(
                ViewText::tr("ACK for %1 from %2").arg(zxidWord(proposal.zxid), serverWord(voter, in.cluster.myIds)),
                hasAcked ? ViewText::tr("counted") : ViewText::tr("not counted"));
        if (hasAcked && focusedZxid(in, leader.id) == proposal.zxid && in.focus->peer == ActorId(voter)) canvas.focus();
        canvas.circle(center, radius, hasAcked ? canvas.solid(Ink::Ack, Ink::OnAck) : missing,
                      hasAcked ? Edge::Thin : Edge::Dashed);
        canvas.text(bounds.adjusted(0.1, 0, -0.1, 0),
                    {serverWord(voter, in.cluster.myIds), shortIdWord(voter, in.cluster.myIds), {}},
                    {TextSize::Small, hasAcked ? FontRole::Strong : FontRole::Body, Qt::AlignHCenter});
        center.rx() += pitch;
    }
}

void drawCounter(Canvas& canvas, const ViewInput& in, const ServerView& leader, const AckCounter& counter,
                 const QRectF& box) {
    const ProposalView& proposal = counter.proposal;
    const QString zxid = zxidWord(proposal.zxid), count = ackCountWords(proposal);
    const QString state = counter.isCommitted ? ViewText::tr("committed") : ViewText::tr("waiting");
    canvas.begin(keyOf("proposal", proposal.zxid.value),
                 {.kind = HitKind::Proposal, .server = leader.id, .zxid = proposal.zxid, .event = proposal.reason},
                 box);
    canvas.describe(ViewText::tr("Proposal %1").arg(zxid), count + QLatin1Char('\n') + state);
    Tone tone = canvas.plain();
    const bool isFocus = focusedZxid(in, leader.id) == proposal.zxid;
    if (isFocus) tone.edge = canvas.color(Ink::Leading);
    canvas.box(box, tone, isFocus ? Edge::Bold : Edge::Thin, 0.45);

    const QRectF top = lineOf(box, 0.2, 1.5, 0.6), bottom = lineOf(box, 3.85, 1.4, 0.6);
    const double used = canvas.userText(top, zxid, {TextSize::Large, FontRole::MonoStrong});
    const auto entry = std::ranges::find(leader.log, proposal.zxid, &LogCell::zxid);
    if (entry != leader.log.end() && top.width() - used > 4)
        canvas.userText(top.adjusted(used + 0.7, 0, 0, 0), writeWord(*entry), {TextSize::Body, FontRole::Mono});
    const Type verdict{TextSize::Body, FontRole::Strong, Qt::AlignRight,
                       canvas.color(counter.isCommitted ? Ink::LeadingText : Ink::LookingText)};
    const double taken = canvas.text(bottom, {state}, verdict);
    const QString full = ViewText::tr("%1, %2 needed").arg(count).arg(proposal.needed);
    canvas.text(bottom.adjusted(0, 0, -taken - 0.4, 0), {proposal.lists.empty() ? full : count, count, {}},
                {TextSize::Body, FontRole::Strong});
    drawAckLamps(canvas, in, leader, proposal, lineOf(box, 1.75, 2.05, 0.6));
}

/// The view lists only the oldest proposals, but the leader's log ends with the newest.
int hiddenWrites(const ServerView& leader, int listed) {
    const std::int64_t unlisted =
        leader.log.empty() ? 0 : leader.log.back().zxid.value - leader.outstanding.back().zxid.value;
    return listed + static_cast<int>(std::max<std::int64_t>(0, unlisted));
}

}  // namespace

void drawAckCounters(Canvas& canvas, const ViewInput& in, const ServerView& leader, const QRectF& area) {
    constexpr double kTitle = 1.8;
    const auto room = static_cast<std::size_t>(
        std::max(0.0, (area.height() - kTitle + kCounterGap) / (kCounterHeight + kCounterGap)));
    const std::vector<AckCounter> counters = ackCounters(in, leader, room);
    const auto hidden = static_cast<int>(std::ssize(leader.outstanding) -
                                         std::ranges::count(counters, false, &AckCounter::isCommitted));
    canvas.begin(keyOf("acks"));
    if (counters.empty() && hidden == 0) {
        if (area.height() >= 4)
            canvas.paragraph(area.adjusted(0, 0.5, 0, 0),
                             in.cluster.clients.empty() ? ViewText::tr("Click Write to watch the ACKs come in.")
                                                        : ViewText::tr("No write is waiting for ACKs."),
                             softType(canvas));
        return;
    }
    const QRectF title = lineOf(area, 0, kTitle - 0.3);
    const double used = canvas.text(title, {ViewText::tr("ACKs")}, {TextSize::Body, FontRole::Strong});
    const QString remark = hidden > 0 ? ViewText::tr("%n more writes", nullptr, hiddenWrites(leader, hidden))
                                      : ViewText::tr("a commit needs %1 of %2").arg(leader.needed).arg(leader.voters);
    canvas.text(title.adjusted(used + 0.5, 0, 0, 0), {remark, {}}, softType(canvas));
    QRectF box = lineOf(area, kTitle, kCounterHeight);
    for (const AckCounter& counter : counters) {
        drawCounter(canvas, in, leader, counter, box);
        box.translate(0, kCounterHeight + kCounterGap);
    }
}

}  // namespace zab
