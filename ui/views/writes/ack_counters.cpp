// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/ack_counters.h"

#include "ui/views/kit/znode_facts.h"
#include "ui/views/writes/writes_facts.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr double kCounterHeight = 6.4, kCounterGap = 0.35;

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
void drawAckLamps(Canvas& canvas, const ViewInput& in, const ServerView& leader, const AckCounter& counter,
                  const QRectF& room) {
    const double pitch = std::min(2.8, room.width() / std::max<double>(1, std::ssize(leader.counts)));
    QRectF place(room.topLeft(), QSizeF(pitch, room.height()));
    for (const ServerId voter : leader.counts) {
        drawAckLamp(canvas, in, leader, counter, voter, {place.center().x(), place.top() + 0.95},
                    std::min(0.92, pitch * 0.42));
        if (pitch >= 1.25)
            canvas.text(lineOf(place, 2.05, 1),
                        {serverWord(voter, in.cluster.myIds), shortIdWord(voter, in.cluster.myIds), {}},
                        {TextSize::Small, FontRole::Body, Qt::AlignHCenter});
        place.translate(pitch, 0);
    }
}

void drawCounter(Canvas& canvas, const ViewInput& in, const ServerView& leader, const AckCounter& counter,
                 const QRectF& box) {
    const ProposalView& proposal = counter.proposal;
    const QString zxid = zxidWord(proposal.zxid), count = ackCountWords(proposal);
    const QString state = counter.isCommitted ? ViewText::tr("committed") : ViewText::tr("waiting");
    canvas.begin(keyOf("proposal", proposal.zxid.value, leader.id.value),
                 {.kind = HitKind::Proposal, .server = leader.id, .zxid = proposal.zxid, .event = proposal.reason},
                 box);
    canvas.describe(ViewText::tr("Proposal %1").arg(zxid), count + QLatin1Char('\n') + state);
    Tone tone = canvas.plain();
    const bool isFocus = focusedZxid(in, leader.id) == proposal.zxid;
    if (isFocus) tone.edge = canvas.color(Ink::Leading);
    canvas.box(box, tone, isFocus ? Edge::Bold : Edge::Thin, 0.45);

    const QRectF top = lineOf(box, 0.2, 1.5, 0.45), bottom = lineOf(box, 4.9, 1.35, 0.45);
    const double used = canvas.userText(top, zxid, {TextSize::Large, FontRole::MonoStrong});
    const auto entry = std::ranges::find(leader.log, proposal.zxid, &LogCell::zxid);
    if (entry != leader.log.end()) {
        LogCell brief = *entry;
        brief.path = shortPathWord(brief.path).toStdString();
        const QString write = writeWord(brief),
                      op = brief.path.empty() ? QString() : write.section(QLatin1Char(' '), 0, 0);
        canvas.text(top.adjusted(used + 0.6, 0, 0, 0), {write, op, {}}, {TextSize::Small, FontRole::Mono});
    }
    const TextSize size = box.width() >= 16.5 ? TextSize::Body : TextSize::Small;
    const Type verdict{size, FontRole::Strong, Qt::AlignRight,
                       canvas.color(counter.isCommitted ? Ink::LeadingText : Ink::LookingText)};
    const QString full = proposal.lists.empty() ? ViewText::tr("%1, %2 needed").arg(count).arg(proposal.needed) : count;
    // Of a write that waits, the count says more than its state.
    const double kept = counter.isCommitted ? 0 : canvas.widthOf(full, verdict) + 0.45;
    const double taken = canvas.text(bottom.adjusted(kept, 0, 0, 0), {state, {}}, verdict);
    canvas.text(bottom.adjusted(0, 0, taken > 0 ? -taken - 0.4 : 0.2, 0), {full, count, {}}, {size, FontRole::Strong});
    drawAckLamps(canvas, in, leader, counter, lineOf(box, 1.8, 3.05, 0.2));
}

/// The view lists only the oldest proposals, but the leader's log ends with the newest.
int hiddenWrites(const ServerView& leader, int listed) {
    const std::int64_t unlisted =
        leader.log.empty() ? 0 : leader.log.back().zxid.value - leader.outstanding.back().zxid.value;
    return listed + static_cast<int>(std::max<std::int64_t>(0, unlisted));
}

}  // namespace

void drawAckCounters(Canvas& canvas, const ViewInput& in, const ServerView& leader, const QRectF& area) {
    constexpr double kTitle = 1.5;
    if (area.height() < kTitle) return;
    const auto room = static_cast<std::size_t>(
        std::max(0.0, (area.height() - kTitle + kCounterGap) / (kCounterHeight + kCounterGap)));
    const std::vector<AckCounter> counters = ackCounters(in, leader, room);
    const auto hidden = static_cast<int>(std::ssize(leader.outstanding) -
                                         std::ranges::count(counters, false, &AckCounter::isCommitted));
    canvas.begin(keyOf("acks", leader.id.value));
    if (counters.empty() && hidden == 0) {
        if (area.height() >= 4)
            canvas.paragraph(area.adjusted(0.2, 0, 0, 0),
                             in.cluster.clients.empty() ? ViewText::tr("Click Write to watch the ACKs come in.")
                                                        : ViewText::tr("No write is waiting for ACKs."),
                             softType(canvas));
        return;
    }
    const QRectF title = lineOf(area, 0, kTitle - 0.3, 0.2);
    if (counters.empty()) {  // a low panel has room only for the count of the oldest write
        const ProposalView& oldest = leader.outstanding.front();
        const QString count = ViewText::tr("%1: %2").arg(zxidWord(oldest.zxid), ackCountWords(oldest));
        const QString full = ViewText::tr("%1, %2 needed").arg(count).arg(oldest.needed);
        canvas.text(title, {oldest.lists.empty() ? full : count, count, {}}, {TextSize::Body, FontRole::Strong});
        return;
    }
    const double used = canvas.text(title, {ViewText::tr("ACKs")}, {TextSize::Body, FontRole::Strong});
    const QString remark = hidden > 0 ? ViewText::tr("%n more writes", nullptr, hiddenWrites(leader, hidden))
                                      : ViewText::tr("a commit needs %1 of %2").arg(leader.needed).arg(leader.voters);
    canvas.text(title.adjusted(used + 0.5, 0, 0, 0),
                {remark, hidden > 0 ? QString() : ViewText::tr("%1 needed").arg(leader.needed), {}}, softType(canvas));
    QRectF box = lineOf(area, kTitle, kCounterHeight);
    for (const AckCounter& counter : counters) {
        drawCounter(canvas, in, leader, counter, box);
        box.translate(0, kCounterHeight + kCounterGap);
    }
}

double drawAckLegend(Canvas& canvas, const QRectF& line) {
    QRectF rest = line;
    for (const bool isLate : {false, true}) {
        drawAckCheck(canvas, {rest.left() + 0.55, rest.center().y()}, 0.52, isLate);
        rest.setLeft(rest.left() + 1.5);
        rest.setLeft(rest.left() + 1 +
                     canvas.text(rest, {isLate ? ViewText::tr("ACK after the commit") : QStringLiteral("ACK")},
                                 softType(canvas)));
    }
    return rest.left();
}

}  // namespace zab
