// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/acks.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

bool isCommitQueued(const ViewInput& in, ServerId leader, Zxid zxid) {
    return std::ranges::any_of(in.cluster.packets, [&](const PacketView& packet) {
        return packet.type == MessageType::Commit && packet.zxid == zxid && packet.from == ActorId(leader);
    });
}

/// Newest first. The leader forgets a proposal when it commits it, so only the trace has its ACKs.
std::vector<AckCounter> recentCommits(const ViewInput& in, ServerId leader, std::size_t most) {
    std::vector<AckCounter> commits;
    std::map<Zxid, std::vector<ServerId>> late;
    std::size_t complete = 0;
    bool isBeforeQuestion = false;
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent() && complete < most; --id) {
        const Event& e = in.trace.at(id);
        isBeforeQuestion = isBeforeQuestion || e.kind == EventKind::Ask;
        if (e.actor != ActorId(leader)) continue;
        if (e.kind == EventKind::LeaderElected) break;
        if (e.rule == RuleId::AckAlreadyCommitted) late[fields::Write{e}.zxid()].push_back(e.peer.server());
        if (e.kind != EventKind::Committed && e.kind != EventKind::AckCounted) continue;
        const Zxid zxid = fields::Write{e}.zxid();
        if (e.kind == EventKind::Committed && isBeforeQuestion && !isCommitQueued(in, leader, zxid))
            most = commits.size();
        if (e.kind == EventKind::Committed && commits.size() < most) {
            ProposalView proposal{zxid, {}, static_cast<int>(fields::Acks{e}.needed()), id};
            if (const fields::TwoQuorums both{e}; e.rule == RuleId::TwoQuorumsCommit) {
                proposal.needed = static_cast<int>(fields::Acks{e}.count());
                proposal.lists = {{both.current(), both.needed()}, {both.other(), both.otherNeeded()}};
            }
            commits.push_back({proposal, true, late[zxid]});
        }
        const auto commit = std::ranges::find(commits, zxid, [](const AckCounter& c) { return c.proposal.zxid; });
        if (e.kind != EventKind::AckCounted || commit == commits.end()) continue;
        if (std::ranges::count(commit->proposal.acks, e.peer.server()) > 0) continue;
        std::erase(commit->late, e.peer.server());  // a duplicate
        commit->proposal.acks.push_back(e.peer.server());
        if (fields::Acks{e}.count() == 1) ++complete;
    }
    std::erase_if(commits, [](const AckCounter& c) { return !c.proposal.hasQuorum(); });
    return commits;
}

std::vector<AckCounter> fromFollowedOn(const ViewInput& in, const ServerView& leader, std::size_t most) {
    const auto commits = std::max<std::int64_t>(0, leader.lastCommitted.value - in.subject.followed.value + 1);
    std::vector<AckCounter> counters = recentCommits(in, leader.id, static_cast<std::size_t>(commits));
    std::ranges::reverse(counters);
    for (const ProposalView& proposal : leader.outstanding)
        if (proposal.zxid >= in.subject.followed) counters.push_back({proposal, false});
    counters.resize(std::min(most, counters.size()));
    return counters;
}

}  // namespace

std::vector<AckCounter> ackCounters(const ViewInput& in, const ServerView& leader, std::size_t most) {
    if (in.subject.followed.epoch() == leader.currentEpoch && in.subject.followed != Zxid())
        return fromFollowedOn(in, leader, most);
    const Zxid focused = focusedZxid(in, leader.id);
    const bool isFocusOnCommit = focused != Zxid() && focused <= leader.lastCommitted;
    const std::size_t least = std::min<std::size_t>(most, isFocusOnCommit ? 1 : 0);
    std::vector<AckCounter> counters =
        recentCommits(in, leader.id, std::max(least, most - std::min(most, leader.outstanding.size())));
    std::ranges::reverse(counters);
    for (const ProposalView& proposal : leader.outstanding) {
        if (counters.size() < most) counters.push_back({proposal, false});
        else if (proposal.zxid == focused && most > 0) counters.back() = {proposal, false};
    }
    return counters;
}

QString acksAgainstQuorum(const std::pair<int, int>& list) {
    return QString::number(list.first) + QChar(list.first < list.second ? u'<' : u'≥') + QString::number(list.second);
}

Zxid focusedZxid(const ViewInput& in, ServerId server) {
    if (!in.isFocus(server)) return {};
    const Event& e = *in.subject.event;
    const bool arrives =
        e.kind == EventKind::PacketDelivered &&
        (e.message == MessageType::Proposal || e.message == MessageType::Commit || e.message == MessageType::Inform);
    const bool counts = e.kind == EventKind::ProposalMade || e.kind == EventKind::AckCounted ||
                        e.kind == EventKind::Committed || e.rule == RuleId::AckAlreadyCommitted;
    return arrives || counts || e.kind == EventKind::TxnApplied ? fields::Write{e}.zxid() : Zxid();
}

void drawAckLamp(Canvas& canvas, const ViewInput& in, const ServerView& leader, const AckCounter& counter,
                 ServerId voter, QPointF center, double radius) {
    const ProposalView& proposal = counter.proposal;
    const bool isCounted = std::ranges::count(proposal.acks, voter) > 0;
    const bool isLate = std::ranges::count(counter.late, voter) > 0;
    canvas.begin(keys::ack(leader.id, proposal.zxid, voter),
                 {.kind = HitKind::AckLamp,
                  .server = leader.id,
                  .other = voter,
                  .zxid = proposal.zxid,
                  .event = proposal.reason},
                 {center - QPointF(radius, radius), QSizeF(2, 2) * radius});
    if (canvas.hasWords())
        canvas.describe(
            ViewText::tr("ACK for %1 from %2").arg(zxidWord(proposal.zxid), serverWord(voter, in.cluster.myIds)),
            isCounted ? ViewText::tr("counted")
            : isLate  ? ViewText::tr("arrived after the commit")
                      : ViewText::tr("not counted"));
    if (!isCounted && !isLate)
        return canvas.circle(center, radius, {canvas.color(Ink::Surface), canvas.color(Ink::LineStrong), {}},
                             Edge::Dashed);
    if (focusedZxid(in, leader.id) == proposal.zxid &&
        (in.subject.event->peer == ActorId(voter) ||
         (in.subject.event->kind == EventKind::AckCounted && in.cluster.subject.has(voter))))
        canvas.focus();
    drawAckCheck(canvas, center, radius, isLate);
}

void drawAckCheck(Canvas& canvas, QPointF center, double radius, bool isLate) {
    const QColor &gray = canvas.color(Ink::TextSoft), &green = canvas.color(Ink::Ack);
    if (isLate) return canvas.circle(center, radius * 0.4, {gray, gray, {}});
    canvas.circle(center, radius, {green, green, {}});
    canvas.icon(center, radius * 1.3, "check", canvas.color(Ink::Surface));
}

}  // namespace zab
