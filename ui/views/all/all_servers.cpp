// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/all/all_parts.h"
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
    }

    void draw() {
        if (runsStandalone(m_in.cluster)) return;  // It has no queue, and counts no ACKs.
        drawHeadings();
        for (const ServerRow& row : m_roster.servers) {
            const ServerView& server = *row.server;
            const double height = std::min(3.0, row.lane.height());
            const QRectF lane(m_lanes.left(), row.lane.center().y() - height / 2, m_lanes.width(), height);
            if (isElecting(server)) drawBallots(server, lane);
            else if (isLeading(server)) drawLeaderNote(server, lane);
            else if (isRunning(server)) drawQueue(server, lane);
        }
        if (m_leader) drawAcks();
    }

private:
    static bool isElecting(const ServerView& server) {
        return isRunning(server) && server.state == ServerState::Looking;
    }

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

    void drawHeadings() {
        const ClusterView& cluster = m_in.cluster;
        const bool isElection = !cluster.leader && std::ranges::any_of(cluster.servers, isElecting);
        QStringList leaders;
        for (const ServerView& server : cluster.servers)
            if (isLeading(server)) leaders << serverWord(server.id, cluster.myIds);
        if (isElection) drawBallotHeading();
        else
            drawAllHeading(m_canvas, m_lanes, ViewKind::Writes, ViewText::tr("FIFO queues"),
                           leaders.isEmpty() ? QString() : ViewText::tr("from %1").arg(listText(leaders)));
        if (m_leader || !isElection)
            drawAllHeading(
                m_canvas, m_acks.adjusted(0.6, 0, 0, 0), ViewKind::Writes, ViewText::tr("ACKs"),
                m_leader ? ViewText::tr("received by %1").arg(serverWord(m_leader->id, cluster.myIds)) : QString());
    }

    void drawBallotHeading() {
        drawAllHeading(m_canvas, m_lanes, ViewKind::Election, ViewText::tr("Ballot boxes"));
        m_canvas.begin({});
        for (const ServerView& voter : m_in.cluster.servers)
            if (voter.votes() && ballotPitch() > 0)
                m_canvas.text(
                    ballot(lineOf(m_lanes, m_roster.columnHeads.bottom() - m_lanes.top() - 1.2, 1.2), voter.id),
                    {serverWord(voter.id, m_in.cluster.myIds), {}},
                    softType(m_canvas, TextSize::Small, Qt::AlignHCenter));
    }

    /// 0 if there is only room for the tally.
    double ballotPitch() const {
        const double pitch = (m_lanes.width() - 5.6) / static_cast<double>(m_in.cluster.servers.size());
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
        QRectF rest = lane.adjusted(ballotPitch() * static_cast<double>(m_in.cluster.servers.size()) + 0.3, 0, 0, 0);
        if (!m_leader) rest.setRight(m_acks.right());
        drawTally(m_canvas, m_in, server, *box, rest);
    }

    void drawQueue(const ServerView& server, const QRectF& room) {
        const QRectF lane = room.adjusted(0.9, 0, 0, 0);
        const LinkView* link = linkBetween(m_in.cluster, server.leader, server.id);
        if (!link) return;
        const QPointF from(lane.left(), lane.center().y()), to(room.left() - 0.9, from.y());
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
                return form.arg(proposal.acks.size()).arg(proposal.needed);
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
    QRectF m_lanes, m_acks;
    const ServerView* m_leader = nullptr;
    double m_ackPitch = 0;
    std::size_t m_ackColumns = 0;
};

}  // namespace

void drawAllServers(Canvas& canvas, const ViewInput& in, const Roster& roster, double right) {
    AllServerRows(canvas, in, roster, right).draw();
}

}  // namespace zab
