// SPDX-License-Identifier: GPL-3.0-or-later
// A leader's panel in the Writes view: a column for each write, in which every ACK lands in its sender's row.
#include "engine/simulator/lab/log_entry.h"
#include "ui/views/kit/acks.h"
#include "ui/views/kit/leadership.h"
#include "ui/views/kit/plain_words.h"
#include "ui/views/kit/session_time.h"
#include "ui/views/writes/writes_parts.h"
#include "ui/words/text/quorum_words.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

struct AckCountWords {
    QString full, brief;
    QString terse = brief;  ///< This and the next lie between the two.
    QString needs = brief;
};

/// During a reconfig, both server lists need their quorum.
AckCountWords ackCountWords(const AckCounter& counter, const ClusterView& view, const ServerView& leader,
                            bool isRefused) {
    const ProposalView& proposal = counter.proposal;
    if (counter.isCommitted && isRefused) return {ViewText::tr("refused"), ViewText::tr("refused")};
    if (counter.isCommitted) return {ViewText::tr("committed"), ViewText::tr("done")};
    if (proposal.lists.size() == 2) {
        const auto words = [](const std::pair<int, int>& list) {
            return ViewText::tr("has %1, needs %2").arg(list.first).arg(list.second);
        };
        const auto &old = proposal.lists[0], &next = proposal.lists[1];
        return {ViewText::tr("old list %1; new list %2").arg(words(old), words(next)),
                acksAgainstQuorum(old) + QLatin1Char(' ') + acksAgainstQuorum(next)};
    }
    if (const auto terms = quorumWordsOf(view, leader, proposal.acks)) return {terms->count, terms->brief};
    const int count = static_cast<int>(proposal.acks.size()), needed = leader.needed;
    return {ViewText::tr("has %1, needs %2").arg(count).arg(needed), acksAgainstQuorum({count, needed}),
            ViewText::tr("%1, needs %2").arg(count).arg(needed), ViewText::tr("needs %1", "ACKs").arg(needed)};
}

void drawCounterHead(Canvas& canvas, const ViewInput& in, const ServerView& leader, const AckCounter& counter,
                     const QRectF& head) {
    const ProposalView& proposal = counter.proposal;
    const QString zxid = shownWriteName(in, proposal.zxid);
    const LogCell* entry = entryAt(leader.log, proposal.zxid);
    const bool isRefused = isRefusedWrite(leader, proposal.zxid);
    const auto [count, brief, terse, needs] = ackCountWords(counter, in.cluster, leader, isRefused);
    canvas.begin(keys::proposal(leader.id, proposal.zxid),
                 {.kind = HitKind::Proposal, .server = leader.id, .zxid = proposal.zxid, .event = proposal.reason},
                 head);
    canvas.describe(ViewText::tr("Proposal %1").arg(zxid), count);
    Tone tone = canvas.plain();
    const bool isFocus = focusedZxid(in, leader.id) == proposal.zxid;
    tone.edge = canvas.color(isFocus ? Ink::Leading : Ink::Line);
    if (isRefused) tone = canvas.tinted(Ink::Down);
    canvas.box(head, tone, isFocus ? Edge::Bold : Edge::Thin, 0.4);
    const Type name{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    Type verdict = name;
    verdict.color = canvas.color(counter.isCommitted ? Ink::LeadingText : Ink::LookingText);
    if (counter.isCommitted && isRefused) verdict.color = canvas.color(Ink::DownText);
    const QRectF room = head.adjusted(0.1, 0, -0.1, 0);
    if (head.height() < 2) {
        if (canvas.text(room, {ViewText::tr("%1: %2").arg(zxid, brief), {}}, verdict) == 0)
            canvas.userText(room, zxid, verdict);
        return;
    }
    QString write, op;
    if (entry && !in.isPlain()) {
        write = writeWord(*entry).replace(QLatin1String("setData"), QLatin1String("set"));
        op = entry->path.empty() ? QString() : write.section(u' ', 0, 0).section(u'(', 0, 0);
        if (entry->op == OpCode::CreateSession) op = ViewText::tr("session");
        if (isRefused && !counter.isCommitted) op = ViewText::tr("refused");
    }
    const auto after = [&zxid](const QString& words) { return (zxid + QLatin1Char(' ') + words).trimmed(); };
    if (canvas.text(lineOf(room, 0.08, 1.05), {after(write), after(op), zxid, {}}, name) == 0)
        canvas.userText(lineOf(room, 0.08, 1.05), zxid, name);
    canvas.text(lineOf(room, 1.1, 1.05), {count, terse, needs, brief, {}}, verdict);
}

/// The view lists only the oldest proposals, but the leader's log ends with the newest.
int hiddenWrites(const ServerView& leader, int listed) {
    const std::int64_t unlisted =
        leader.log.empty() ? 0 : leader.log.back().zxid.value - leader.outstanding.back().zxid.value;
    return listed + static_cast<int>(std::max<std::int64_t>(0, unlisted));
}

void drawPanelWithArm(Canvas& canvas, const Roster& roster, const ServerView& leader, const QRectF& panel,
                      double armLeft) {
    const Tone tone = toneOf(canvas, leader);
    canvas.begin(keyOf("leader panel", leader.id.value), {}, panel);
    canvas.backdrop();
    canvas.box(panel, tone);
    const ServerRow* row = roster.rowOf(leader.id);
    if (!row) return;
    const double height = row->lane.height(), top = row->lane.center().y() - height / 2;
    canvas.box({armLeft, top, panel.left() - armLeft + 0.6, height}, {tone.fill, {}, {}, tone.stripes}, Edge::Thin, 0);
    for (const double y : {top, top + height})  // In the last row, the arm takes the place of the panel's corner.
        canvas.line({{armLeft, y}, {panel.left() + (y > panel.bottom() - 0.1 ? 0.7 : 0), y}}, tone.edge);
}

void drawLeaderTitle(Canvas& canvas, const ViewInput& in, const ServerView& leader, int hidden, const QRectF& line) {
    const QString id = serverWord(leader.id, in.cluster.myIds);
    QString title = leader.life == ServerLife::Frozen ? ViewText::tr("%1 is frozen") : ViewText::tr("Leader %1");
    if (leader.isReplaced && in.cluster.leader && leader.life != ServerLife::Frozen)
        title = ViewText::tr("Old leader %1");
    const Type type{line.width() >= 14 ? TextSize::Large : TextSize::Body, FontRole::Strong};
    double used = canvas.text(line, {title.arg(id), id, {}}, type);
    if (used == 0) used = canvas.userText(line, id, type);
    // A question may ask for that very number.
    const bool tellsQuorum = !in.isPlain() && !isQuestionOpen(in);
    const std::optional<QuorumWords> terms = quorumWordsOf(in.cluster, leader);
    const QString quorum = terms ? terms->needs : ViewText::tr("needs %n ACKs", nullptr, leader.needed);
    const QString more = ViewText::tr("%n more writes", nullptr, hidden), plus = QStringLiteral("+%1").arg(hidden);
    const QRectF rest = line.adjusted(used + 0.5, 0.1, 0, 0);
    const Type small{TextSize::Small, FontRole::Body, Qt::AlignRight};
    if (hidden > 0) canvas.text(rest, {more, tellsQuorum ? quorum : plus, plus, {}}, small);
    else if (tellsQuorum) canvas.text(rest, {quorum, {}}, small);
}

}  // namespace

void drawLeaderPanel(Canvas& canvas, const ViewInput& in, const Roster& roster, const ServerView* leader,
                     const QRectF& panel, double armLeft, const std::vector<ServerId>& skipped) {
    const QRectF title = lineOf(panel, 0.1, roster.heading.height() - 0.15, 0.55);
    const QRectF note(QPointF(title.left(), roster.columnHeads.top() + 0.2), QPointF(title.right(), panel.bottom()));
    if (!leader || !isLeading(*leader)) {
        canvas.begin(keyOf("leader panel", leader ? leader->id.value : 0), {}, panel);
        canvas.box(panel, canvas.plain(), Edge::Dashed);
        canvas.text(title, {ViewText::tr("No leader")}, {TextSize::Body, FontRole::Strong});
        if (note.height() >= 5.6 && note.width() >= 8)
            canvas.paragraph(note, ViewText::tr("Nothing can be written until a leader is elected."), softType(canvas));
        return;
    }
    drawPanelWithArm(canvas, roster, *leader, panel, armLeft);
    if (!in.shows(Detail::Acks)) return drawLeaderTitle(canvas, in, *leader, 0, title);
    const double least = panel.width() >= 18 || in.isPlain() ? 6.6 : 4.6, inside = panel.width() - 0.5;
    const auto columns = static_cast<std::size_t>(std::max(1.0, inside / least));
    std::vector<AckCounter> counters = ackCounters(in, *leader, columns);
    std::erase_if(counters, [&in](const AckCounter& one) { return shownWriteName(in, one.proposal.zxid).isEmpty(); });
    const auto hidden = static_cast<int>(std::ssize(leader->outstanding) -
                                         std::ranges::count(counters, false, &AckCounter::isCommitted));
    drawLeaderTitle(canvas, in, *leader, hidden > 0 ? hiddenWrites(*leader, hidden) : 0, title);
    if (counters.empty() && !in.isPlain() && note.height() >= 5.6 && note.width() >= 8 && skipped.empty())
        canvas.paragraph(note,
                         in.cluster.clients.empty() && leader->canCommit
                             ? ViewText::tr("Click Write to watch the ACKs come in.")
                             : ViewText::tr("No write is waiting for ACKs."),
                         {TextSize::Small});
    QRectF head(panel.left() + 0.35, roster.columnHeads.top(), inside / static_cast<double>(columns) - 0.2,
                roster.columnHeads.height());
    // The newest write is nearest to the queues, so its messages pass no other column.
    std::ranges::reverse(counters);
    for (const AckCounter& counter : counters) {
        drawCounterHead(canvas, in, *leader, counter, head);
        for (const ServerRow& row : roster.servers) {
            const ServerId voter = row.server->id;
            if (std::ranges::count(leader->counts, voter) == 0 || std::ranges::count(skipped, voter) > 0) continue;
            drawAckLamp(canvas, in, *leader, counter, voter, {head.center().x(), row.lane.center().y()},
                        std::min(1.05, row.lane.height() * 0.44));
        }
        head.translate(head.width() + 0.2, 0);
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
