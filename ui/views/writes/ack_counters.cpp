// SPDX-License-Identifier: GPL-3.0-or-later
// A leader's panel in the Writes view: a column for each write, in which every ACK lands in its sender's row.
#include <ranges>
#include "engine/simulator/lab/log_entry.h"
#include "ui/views/kit/acks.h"
#include "ui/views/kit/followed_write.h"
#include "ui/views/kit/leadership.h"
#include "ui/views/kit/plain_words.h"
#include "ui/views/kit/room.h"
#include "ui/views/kit/session_time.h"
#include "ui/views/writes/writes_parts.h"
#include "ui/words/text/quorum_words.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr double kWideColumn = 7.6, kNarrowestSlot = 1.05;

struct AckCountWords {
    QString full, brief;
    QString terse = brief;  ///< This lies between the two.
};

/// During a reconfig, both server lists need their quorum.
AckCountWords ackCountWords(const AckCounter& counter, const ClusterView& view, const ServerView& leader,
                            bool isRefused, bool hasSlots) {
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
    return {ViewText::tr("has %1, needs %2").arg(count).arg(needed),
            hasSlots ? QString() : acksAgainstQuorum({count, needed}),
            hasSlots ? ViewText::tr("has %1").arg(count) : ViewText::tr("%1, needs %2").arg(count).arg(needed)};
}

void drawCounterHead(Canvas& canvas, const ViewInput& in, const ServerView& leader, const AckCounter& counter,
                     const QRectF& head, bool hasSlots) {
    const ProposalView& proposal = counter.proposal;
    const QString zxid = shownWriteName(in, proposal.zxid);
    const LogCell* entry = entryAt(leader.log, proposal.zxid);
    const bool isRefused = isRefusedWrite(leader, proposal.zxid);
    const auto [count, brief, terse] = ackCountWords(counter, in.cluster, leader, isRefused, hasSlots);
    canvas.begin(keys::proposal(leader.id, proposal.zxid),
                 {.kind = HitKind::Proposal, .server = leader.id, .zxid = proposal.zxid, .event = proposal.reason},
                 head);
    canvas.describe(ViewText::tr("Proposal %1").arg(zxid), count);
    Tone tone = canvas.plain();
    const bool isFocus = focusedZxid(in, leader.id) == proposal.zxid;
    tone.edge = canvas.color(isFocus ? Ink::Leading : Ink::Line);
    if (proposal.zxid == in.subject.followed) tone.fill = canvas.color(Ink::Highlight);
    if (isRefused) tone = canvas.tinted(Ink::Down);
    canvas.box(head, tone, isFocus ? Edge::Bold : Edge::Thin, 0.4);
    const Type name{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    Type verdict = name;
    verdict.color = canvas.color(counter.isCommitted ? Ink::LeadingText : Ink::LookingText);
    if (counter.isCommitted && isRefused) verdict.color = canvas.color(Ink::DownText);
    const QRectF room = head.adjusted(0.1, 0, -0.1, 0);
    if (head.height() < 2) {
        const QString pattern = ViewText::tr("%1: %2");
        if (canvas.text(room, {pattern.arg(zxid, terse), brief.isEmpty() ? zxid : pattern.arg(zxid, brief), {}},
                        verdict) == 0)
            canvas.userText(room, zxid, verdict);
        return;
    }
    QString write, op;
    if (entry && !in.isPlain()) {
        write = writeWord(*entry).replace(QLatin1String("setData"), QLatin1String("set"));
        op = entry->path.empty() ? QString() : write.section(u' ', 0, 0).section(u'(', 0, 0);
        if (entry->op == OpCode::CreateSession) op = ViewText::tr("session");
        if (proposal.zxid == in.subject.followed && followedWriteName(in) != zxid) write = op = followedWriteName(in);
        if (isRefused && !counter.isCommitted) op = ViewText::tr("refused");
    }
    const auto after = [&zxid](const QString& words) { return (zxid + QLatin1Char(' ') + words).trimmed(); };
    if (canvas.text(lineOf(room, 0.08, 1.05), {after(write), after(op), zxid, {}}, name) == 0)
        canvas.userText(lineOf(room, 0.08, 1.05), zxid, name);
    const QRectF below = lineOf(room, 1.1, 1.05);
    if (canvas.text(below, {count, terse, brief, {}}, verdict) == 0 && counter.isCommitted)
        canvas.icon(below.center(), 1, isRefused ? "close" : "check", verdict.color);
}

/// The view lists only the oldest proposals, but the leader's log ends with the newest.
int hiddenWrites(const ServerView& leader, int listed) {
    const std::int64_t unlisted =
        leader.log.empty() ? 0 : leader.log.back().zxid.value - leader.outstanding.back().zxid.value;
    return listed + static_cast<int>(std::max<std::int64_t>(0, unlisted));
}

/// With two leaders, each panel keeps to the rows of its side, so that no queue runs through the other leader.
void drawPanelWithArm(Canvas& canvas, const ViewInput& in, const Roster& roster, const ServerView& leader,
                      const QRectF& panel, double armLeft, const std::vector<ServerId>& skipped) {
    const bool isPowerless = leader.life == ServerLife::Up && !leader.reachesQuorum && !isQuestionOpen(in);
    const Tone tone = isPowerless ? canvas.tinted(Ink::TextSoft) : toneOf(canvas, leader);
    canvas.begin(keyOf("leader panel", leader.id.value), {}, panel);
    canvas.backdrop();
    if (skipped.empty()) canvas.box(panel, tone);
    else canvas.box({panel.topLeft(), QPointF(panel.right(), roster.lanes.top() - 0.1)}, tone);
    for (const ServerRow& own : roster.servers)
        if (!skipped.empty() && std::ranges::count(skipped, own.server->id) == 0)
            canvas.box({panel.left(), own.lane.top(), panel.width(), own.lane.height()}, tone);
    const ServerRow* row = roster.rowOf(leader.id);
    if (!row) return;
    const double height = row->lane.height(), top = row->lane.center().y() - height / 2;
    canvas.box({armLeft, top, panel.left() - armLeft + 0.6, height}, {tone.fill, {}, {}, tone.stripes}, Edge::Thin, 0);
    for (const double y : {top, top + height})  // In the last row, the arm takes the place of the panel's corner.
        canvas.line({{armLeft, y}, {panel.left() + (y > panel.bottom() - 0.1 ? 0.7 : 0), y}}, tone.edge);
}

constexpr Type kNameOfSlots{TextSize::Small, FontRole::Strong};

/// Returns the right end of `title` that the slots take, after `name`. It is null if they don't fit.
QRectF roomOfSlots(const Canvas& canvas, const ServerView& leader, const QString& name, const QRectF& title) {
    constexpr double kForLeader = 4.2, kLeastForLeader = 1.8;
    const double forName = name.isEmpty() ? 0 : canvas.widthOf(name, kNameOfSlots) + 0.3;
    const double pitch =
        std::min(title.height(), std::max(kNarrowestSlot, (title.width() - kForLeader - forName) / leader.needed));
    const double rest = title.width() - forName - pitch * leader.needed;
    return rest < kLeastForLeader ? QRectF() : title.adjusted(rest, 0, 0, 0);
}

/// Draws a slot for each ACK that the write needs. They fill in turn.
void drawQuorumSlots(Canvas& canvas, const ServerView& leader, const ProposalView& proposal, const QString& name,
                     const QRectF& room) {
    canvas.begin(keyOf("quorum slots", leader.id.value), {}, room);
    const QRectF line = room.adjusted(name.isEmpty() ? 0 : canvas.text(room, {name}, kNameOfSlots) + 0.3, 0, 0, 0);
    const double pitch = line.width() / leader.needed, radius = pitch / 2 - 0.08;
    for (const int slot : std::views::iota(0, leader.needed)) {
        const QPointF center(line.left() + pitch * (slot + 0.5), line.center().y());
        if (slot < std::ssize(proposal.acks)) drawAckCheck(canvas, center, radius, false);
        else canvas.circle(center, radius, {canvas.color(Ink::Surface), canvas.color(Ink::TextSoft), {}});
    }
}

/// Returns the write whose ACKs the slots count, or nullptr if they cannot show its quorum or must not give it away.
const AckCounter* counterOfSlots(const ViewInput& in, const ServerView& leader, std::span<const AckCounter> counters) {
    // The title of an old or a frozen leader says so, which matters more.
    if (leader.isReplaced || leader.life == ServerLife::Frozen) return nullptr;
    if (counters.empty() || in.isPlain() || isQuestionOpen(in) || quorumWordsOf(in.cluster, leader)) return nullptr;
    // The slots stay with the write that the step is about, so that they are seen to fill.
    const auto named = std::ranges::find(counters, Need::Subject,
                                         [&in](const AckCounter& one) { return needOf(in, one.proposal.zxid); });
    const auto open = std::ranges::find(counters, false, &AckCounter::isCommitted);
    auto counter = named == counters.end() ? open : named;
    // Once all are committed, an older write's slots would say that the leader had gone back.
    if (open == counters.end() && in.subject.followed != counters.front().proposal.zxid) counter = std::prev(open);
    return counter->proposal.lists.size() == 2 ? nullptr : &*counter;
}

void drawLeaderTitle(Canvas& canvas, const ViewInput& in, const ServerView& leader, int hidden, const QRectF& line) {
    const QString id = serverWord(leader.id, in.cluster.myIds);
    QString title = leader.life == ServerLife::Frozen ? ViewText::tr("%1 is frozen") : ViewText::tr("Leader %1");
    if (leader.isReplaced && in.cluster.leader && leader.life != ServerLife::Frozen)
        title = ViewText::tr("Old leader %1");
    const Type type{line.width() >= 14 ? TextSize::Large : TextSize::Body, FontRole::Strong};
    // Beside the slots, a bare number would be taken for further ACKs.
    const QString more = ViewText::tr("%n more writes", nullptr, hidden), gap = QStringLiteral("…");
    const Type small{TextSize::Small, FontRole::Body};
    const double forHidden = hidden > 0 ? canvas.widthOf(gap, small) + 0.6 : 0;
    double used = canvas.text(line.adjusted(0, 0, -forHidden, 0), {title.arg(id), id, {}}, type);
    if (used == 0) used = canvas.userText(line, id, type);
    // A question may ask for that very number.
    const std::optional<QuorumWords> terms =
        in.isPlain() || isQuestionOpen(in) ? std::nullopt : quorumWordsOf(in.cluster, leader);
    const QRectF rest = line.adjusted(used + 0.5, 0.1, 0, 0);
    if (hidden > 0) canvas.text(rest, {more, ViewText::tr("+%n writes", nullptr, hidden), gap, {}}, small);
    else if (terms) canvas.text(rest, {terms->needs, {}}, {TextSize::Small, FontRole::Body, Qt::AlignRight});
}

/// Columns get narrower before a write that is not finished is hidden.
std::size_t columnsOfPanel(const Canvas& canvas, const ViewInput& in, const ServerView& leader, double width) {
    const auto fitting = [](double room, double each) { return static_cast<std::size_t>(std::max(0.0, room / each)); };
    const double narrow = std::max(2.35, canvas.widthOf(zxidWord(leader.lastLogged), kNameOfSlots) + 0.6);
    if (in.subject.followed != Zxid()) return 1 + fitting(width - kWideColumn, std::max(2.9, narrow));
    const std::size_t usual = std::max<std::size_t>(1, fitting(width, width >= 17.5 || in.isPlain() ? 6.6 : 4.6));
    if (in.isPlain()) return usual;
    const auto spreads = [&](const LogCell& entry) {
        return entry.committed && entry.zxid.epoch() == leader.currentEpoch && needOf(in, entry.zxid) > Need::Finished;
    };
    const std::size_t needed =
        leader.outstanding.size() + static_cast<std::size_t>(std::ranges::count_if(leader.log, spreads));
    return std::max(usual, std::min(needed, fitting(width, narrow)));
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
    drawPanelWithArm(canvas, in, roster, *leader, panel, armLeft, skipped);
    if (!in.shows(Detail::Acks)) return drawLeaderTitle(canvas, in, *leader, 0, title);
    const double inside = panel.width() - 0.5;
    const std::size_t columns = columnsOfPanel(canvas, in, *leader, inside);
    std::vector<AckCounter> counters = ackCounters(in, *leader, columns);
    std::erase_if(counters, [&in](const AckCounter& one) { return shownWriteName(in, one.proposal.zxid).isEmpty(); });
    const auto hidden = static_cast<int>(std::ssize(leader->outstanding) -
                                         std::ranges::count(counters, false, &AckCounter::isCommitted));
    const AckCounter* ofSlots = counterOfSlots(in, *leader, counters);
    const bool follows = !counters.empty() && counters.front().proposal.zxid == in.subject.followed;
    // The slots stand above the followed column. Above any other, they would seem to count the wrong write.
    const QString name = ofSlots && !follows && counters.size() > 1 ? zxidWord(ofSlots->proposal.zxid) : QString();
    const QRectF forSlots = ofSlots ? roomOfSlots(canvas, *leader, name, title) : QRectF();
    const bool hasSlots = ofSlots && !forSlots.isNull();
    drawLeaderTitle(canvas, in, *leader, hidden > 0 ? hiddenWrites(*leader, hidden) : 0,
                    title.adjusted(0, 0, hasSlots ? -forSlots.width() - 0.3 : 0, 0));
    if (hasSlots) drawQuorumSlots(canvas, *leader, ofSlots->proposal, name, forSlots);
    if (counters.empty() && !in.isPlain() && note.height() >= 5.6 && note.width() >= 8 && skipped.empty())
        canvas.paragraph(note,
                         in.cluster.clients.empty() && leader->canCommit
                             ? ViewText::tr("Click Write to watch the ACKs come in.")
                             : ViewText::tr("No write is waiting for ACKs."),
                         {TextSize::Small});
    // The newest write is nearest to the queues, so its messages pass no other column. The followed one stays put.
    const double first = follows && columns > 1 ? kWideColumn : inside / static_cast<double>(columns);
    const double pitch = follows && columns > 1 ? (inside - first) / static_cast<double>(columns - 1) : first;
    double right = panel.left() + 0.35 + (follows ? inside : pitch * static_cast<double>(counters.size()));
    for (const AckCounter& counter : counters) {
        const double width = &counter == counters.data() ? first : pitch;
        right -= width;
        const QRectF head(right, roster.columnHeads.top(), width - 0.2, roster.columnHeads.height());
        drawCounterHead(canvas, in, *leader, counter, head, hasSlots);
        for (const ServerRow& row : roster.servers) {
            const ServerId voter = row.server->id;
            // A voter that a reconfig has removed keeps the ACKs that it gave.
            const bool counts =
                std::ranges::count(leader->counts, voter) > 0 || std::ranges::count(counter.proposal.acks, voter) > 0;
            if (!counts || std::ranges::count(skipped, voter) > 0) continue;
            drawAckLamp(canvas, in, *leader, counter, voter, {head.center().x(), row.lane.center().y()},
                        std::min(1.05, row.lane.height() * 0.44));
        }
    }
}

void drawAckLegend(Canvas& canvas, const QRectF& line) {
    const Type type = softType(canvas, TextSize::Small, Qt::AlignRight);
    QRectF rest = line;
    canvas.begin({});
    for (const bool isLate : {true, false}) {
        const QRectF room = rest.adjusted(1.5, 0, 0, 0);
        const double used =
            isLate ? canvas.text(room, {ViewText::tr("ACK after the commit"), ViewText::tr("late ACK"), {}}, type)
                   : canvas.text(room, {QStringLiteral("ACK"), {}}, type);
        if (used == 0) return;
        drawAckCheck(canvas, {rest.right() - used - 0.95, rest.center().y()}, 0.52, isLate);
        rest.setRight(rest.right() - used - 2.5);
    }
}

}  // namespace zab
