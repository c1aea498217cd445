// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/view_voting.h"
#include "ui/views/all/all_parts.h"
#include "ui/views/election/election_parts.h"
#include "ui/views/kit/ballot_box.h"
#include "ui/views/kit/leadership.h"
#include "ui/views/writes/writes_facts.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/stage_words.h"
#include "ui/words/text/standalone.h"

namespace zab {
namespace {

class AllServerRows {
public:
    AllServerRows(Canvas& canvas, const ViewInput& in, const Roster& roster, double right)
        : m_canvas(canvas), m_in(in), m_roster(roster) {
        findLeader();
        placeColumns(right);
        if (hasElection()) makeRoomForCandidates();
    }

    void draw() {
        if (runsStandalone(m_in.cluster)) return;  // It has no queue, and counts no ACKs.
        drawHeadings();
        if (hasCandidates())
            drawVoteFields(m_canvas, m_in, m_roster, electionRaceOf(m_in), {m_candidates.left(), m_candidates.width()});
        for (const ServerRow& row : m_roster.servers) {
            const ServerView& server = *row.server;
            const double height = std::min(3.0, row.lane.height());
            const QRectF lane(m_lanes.left(), row.lane.center().y() - height / 2, m_lanes.width(), height);
            if (isElecting(server)) drawBallots(server, lane);
            else if (isLeading(server)) drawLeaderNote(server, lane);
            else if (isRunning(server)) drawQueue(server, lane);
        }
        if (m_leader && hasAcks()) drawAcks();
    }

private:
    static constexpr double kNarrowestTally = 5.6, kWordyTally = 10.8, kGoodBallot = 1.7;

    static bool isElecting(const ServerView& server) {
        return isRunning(server) && server.state == ServerState::Looking;
    }

    /// A quorum can elect while a leader that it cannot reach still leads. Fewer servers only ask who leads.
    bool hasElection() const {
        ServerIds electing;
        for (const ServerView& server : m_in.cluster.servers)
            if (isElecting(server)) electing.push_back(server.id);
        return !electing.empty() && (!m_in.cluster.leader || quorumOfSide(m_in.cluster, electing).isEnough);
    }
    bool hasCandidates() const { return !m_candidates.isNull(); }
    bool hasAcks() const { return m_acks.width() > 0; }
    double serverCount() const { return static_cast<double>(m_in.cluster.servers.size()); }

    // Of two leaders, the ACKs of the newer one are shown.
    void findLeader() {
        for (const ServerView& server : m_in.cluster.servers)
            if (isLeading(server) && (!m_leader || server.vote.round > m_leader->vote.round)) m_leader = &server;
        if (const ServerView* established = m_in.server(m_in.cluster.leader)) m_leader = established;
    }

    void placeColumns(double right) {
        const QRectF area(m_roster.heading.topLeft(), QPointF(right, m_roster.lanes.bottom()));
        const QString longest = zxidWord(Zxid{m_in.cluster.committed.value + 100});
        m_ackPitch = std::max(3.6, m_canvas.widthOf(longest, {TextSize::Small, FontRole::Mono}) + 0.6);
        m_ackColumns = static_cast<std::size_t>(std::clamp(area.width() / 11, 2.0, 4.0));
        const double acks = m_ackPitch * static_cast<double>(m_ackColumns);
        m_lanes = area.adjusted(0.6, 0, -acks - 0.6, 0);
        m_acks = area.adjusted(area.width() - acks, 0, 0, 0);
    }

    /// An election's caption compares epoch, zxid and myid. The ACKs give way to these numbers, but the ballots don't.
    void makeRoomForCandidates() {
        constexpr double kGap = 0.5, kNarrowestBallot = 1.25;
        const double all = m_acks.right() - m_lanes.left();
        // Between these widths, only some of the three headings would have room for their numbers.
        const double width = all >= 34 ? 13 : std::clamp(all * 0.4, 9.6, 10.7);
        const double ballots = ballotPitch() > 0 ? kNarrowestBallot * serverCount() : 0;
        if (all - width - kGap < ballots + kNarrowestTally) return;
        m_candidates = {m_lanes.topLeft(), QSizeF(width, m_lanes.height())};
        m_lanes.setLeft(m_candidates.right() + kGap);
        if (m_lanes.width() >= kGoodBallot * serverCount() + kNarrowestTally) return;
        m_lanes.setRight(m_acks.right());
        m_acks = {m_acks.topRight(), QSizeF(0, 0)};
    }

    void drawHeadings() {
        const ClusterView& cluster = m_in.cluster;
        const bool isElection = hasElection();
        QStringList leaders;
        for (const ServerView& server : cluster.servers)
            if (isLeading(server)) leaders << serverWord(server.id, cluster.myIds);
        if (isElection) drawBallotHeading();
        else
            drawAllHeading(m_canvas, m_lanes, ViewKind::Writes, ViewText::tr("FIFO queues"),
                           leaders.isEmpty() ? QString() : ViewText::tr("from %1").arg(listText(leaders)));
        if (hasAcks() && (m_leader || !isElection))
            drawAllHeading(
                m_canvas, m_acks.adjusted(0.6, 0, 0, 0), ViewKind::Writes, ViewText::tr("ACKs"),
                m_leader ? ViewText::tr("received by %1").arg(serverWord(m_leader->id, cluster.myIds)) : QString());
    }

    void drawBallotHeading() {
        if (hasCandidates()) drawAllHeading(m_canvas, m_candidates, ViewKind::Election, ViewText::tr("Candidates"));
        drawAllHeading(m_canvas, m_lanes, ViewKind::Election, ViewText::tr("Ballot boxes"));
        m_canvas.begin({});
        for (const ServerView& voter : m_in.cluster.servers)
            if (voter.votes() && ballotPitch() > 0)
                m_canvas.text(
                    ballot(lineOf(m_lanes, m_roster.columnHeads.bottom() - m_lanes.top() - 1.2, 1.2), voter.id),
                    {serverWord(voter.id, m_in.cluster.myIds), shortIdWord(voter.id, m_in.cluster.myIds), {}},
                    softType(m_canvas, TextSize::Small, Qt::AlignHCenter));
    }

    /// 0 if there is only room for the tally.
    double ballotPitch() const {
        const auto pitchBeside = [this](double tally) { return (m_lanes.width() - tally) / serverCount(); };
        // Without the room of the ACKs to spread into, the tally needs its own for its words.
        const bool sparesRoom = !hasAcks() && pitchBeside(kWordyTally) >= kGoodBallot;
        const double pitch = pitchBeside(sparesRoom ? kWordyTally : kNarrowestTally);
        return pitch < 0.9 ? 0 : std::min(3.4, pitch);
    }
    QRectF ballot(const QRectF& lane, ServerId from) const {
        const double height = std::min(2.2, lane.height());
        return {lane.left() + ballotPitch() * (from.value - 1), lane.center().y() - height / 2, ballotPitch() - 0.25,
                height};
    }

    void drawBallots(const ServerView& server, const QRectF& lane) {
        const std::optional<BallotBox> box = ballotBoxOf(m_in, server);
        if (!box) return;
        for (const ServerId from : server.counts)
            if (ballotPitch() > 0) drawBallot(m_canvas, m_in, server, *box, from, ballot(lane, from));
        QRectF rest = lane.adjusted(ballotPitch() * serverCount() + 0.3, 0, 0, 0);
        if (!m_leader) rest.setRight(m_acks.right());
        drawTally(m_canvas, m_in, server, *box, rest);
    }

    void drawQueue(const ServerView& server, const QRectF& room) {
        const QRectF lane = room.adjusted(0.9, 0, 0, 0);
        const LinkView* link = linkBetween(m_in.cluster, server.leader, server.id);
        if (!link) return;
        const double reach = hasCandidates() ? 0.4 : 0.9;
        const QPointF from(lane.left(), lane.center().y()), to(room.left() - reach, from.y());
        m_canvas.begin(keyOf("all lane", server.id.value), {}, lane);
        m_canvas.backdrop();
        m_canvas.box(lane, {m_canvas.color(Ink::Raised), m_canvas.color(Ink::Line), {}}, Edge::Thin, 0.4);
        beginLink(m_canvas, *link, {from, to}, m_in.cluster.myIds);
        m_canvas.arrow(from, to, m_canvas.color(Ink::TextSoft));
        if (lane.height() >= 1.7) drawScissors(m_canvas, m_in, *link, (from + to) / 2);
        const double margin = std::clamp((lane.height() - 2.31) / 2, 0.0, 0.2);
        const QueueLane cells{lane.adjusted(0.2, margin, -0.2, -margin), false, {lane.right() - 3, from.y()}, from};
        drawQueueCells(m_canvas, m_in, messagesBetween(m_in, server.leader, server.id), cells,
                       keyOf("all more", server.id.value));
    }

    void drawLeaderNote(const ServerView& leader, const QRectF& room) {
        if (leader.phase == Phase::Broadcast || leader.life != ServerLife::Up) return;
        m_canvas.begin({});
        m_canvas.text(room,
                      {leader.phase == Phase::Synchronization ? ViewText::tr("synchronizes its followers")
                                                              : ViewText::tr("agrees on a new epoch"),
                       {}},
                      softType(m_canvas, TextSize::Body));
    }

    void drawAcks() {
        QRectF column(m_acks.topLeft(), QSizeF(m_ackPitch, m_acks.height()));
        for (const AckCounter& counter : ackCounters(m_in, *m_leader, m_ackColumns)) {
            const ProposalView& proposal = counter.proposal;
            const QString zxid = zxidWord(proposal.zxid);
            const auto counted = [&](const QString& form) {
                if (proposal.lists.empty()) return form.arg(proposal.acks.size()).arg(m_leader->voters);
                // A reconfig needs a quorum of both lists, and the column has room for the one that lacks more ACKs.
                const auto lacking = [](const std::pair<int, int>& list) { return list.second - list.first; };
                return acksAgainstQuorum(std::ranges::max(proposal.lists, {}, lacking));
            };
            const QString count = counter.isCommitted ? ViewText::tr("done") : counted(ViewText::tr("%1 of %2"));
            const QRectF head(column.left(), m_roster.columnHeads.top(), m_ackPitch, m_roster.columnHeads.height());
            m_canvas.begin(
                keyOf("all proposal", proposal.zxid.value),
                {.kind = HitKind::Proposal, .server = m_leader->id, .zxid = proposal.zxid, .event = proposal.reason},
                head);
            if (m_canvas.hasWords()) m_canvas.describe(ViewText::tr("ACKs for %1").arg(zxid), count);
            m_canvas.text(lineOf(head, 0.1, 1.1), {zxid}, {TextSize::Small, FontRole::Mono, Qt::AlignHCenter});
            if (head.height() >= 2.2)
                m_canvas.text(lineOf(head, 1.15, 1.1, 0.1), {count, counted(QStringLiteral("%1/%2"))},
                              {TextSize::Small, FontRole::Strong, Qt::AlignHCenter});
            for (const ServerRow& row : m_roster.servers)
                if (std::ranges::count(m_leader->counts, row.server->id) > 0)
                    drawAckLamp(m_canvas, m_in, *m_leader, counter, row.server->id,
                                {head.center().x(), row.lane.center().y()}, std::min(1.0, row.lane.height() * 0.44));
            column.translate(m_ackPitch, 0);
        }
    }

    Canvas& m_canvas;
    const ViewInput& m_in;
    const Roster& m_roster;
    QRectF m_candidates, m_lanes, m_acks;
    const ServerView* m_leader = nullptr;
    double m_ackPitch = 0;
    std::size_t m_ackColumns = 0;
};

}  // namespace

void drawAllServers(Canvas& canvas, const ViewInput& in, const Roster& roster, double right) {
    AllServerRows(canvas, in, roster, right).draw();
}

}  // namespace zab
