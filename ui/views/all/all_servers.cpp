// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/playback/pacing.h"
#include "ui/views/all/all_parts.h"
#include "ui/views/kit/ballot_box.h"
#include "ui/views/kit/candidates.h"
#include "ui/views/kit/folded_servers.h"
#include "ui/views/kit/owner_countdown.h"
#include "ui/views/writes/writes_facts.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

class AllServerRows {
public:
    AllServerRows(Canvas& canvas, const ViewInput& in, const QRectF& area) : m_canvas(canvas), m_in(in), m_area(area) {
        findLeader();
        placeColumns();
        placeRows();
    }

    void draw() {
        drawHeadings();
        for (std::size_t i = 0; i < m_rows.size(); ++i) {
            const ServerView& server = *m_rows[i];
            drawVote(server, cell(m_votes, i));
            drawServerCard(m_canvas, m_in, server, cell(m_cards, i));
            if (isElecting(server)) drawBallots(server, cell(m_lanes, i));
            else if (isLeading(server)) drawLeaderNote(server, cell(m_lanes, i));
            else if (isRunning(server)) drawQueue(server, cell(m_cards, i), cell(m_lanes, i));
        }
        if (!m_folded.empty())
            drawFoldedServers(
                m_canvas, m_in, m_folded, [](const ServerView& server) { return stateWord(server); },
                {m_cards.left(), m_bottom - kFoldedHeight - 0.1, m_area.right() - m_cards.left(), kFoldedHeight});
        if (m_leader) drawAcks();
        drawPace();
    }

private:
    static constexpr double kLabels = 1.2, kFooter = 1.3;

    static bool isElecting(const ServerView& server) {
        return isRunning(server) && server.state == ServerState::Looking;
    }

    // Of two leaders, the ACKs of the newer one are shown.
    void findLeader() {
        for (const ServerView& server : m_in.cluster.servers)
            if (isLeading(server) && (!m_leader || server.vote.round > m_leader->vote.round)) m_leader = &server;
        if (const ServerView* established = m_in.server(m_in.cluster.leader)) m_leader = established;
    }

    void placeColumns() {
        const bool isWide = m_area.width() >= 54, isNarrow = m_area.width() < 43;
        double left = m_area.left();
        const auto take = [&](double width, double gap) {
            return QRectF(std::exchange(left, left + width + gap), m_area.top(), width, m_area.height());
        };
        const QString longest = zxidWord(Zxid{m_in.cluster.committed.value + 100});
        m_ackPitch = std::max(3.6, m_canvas.widthOf(longest, {TextSize::Small, FontRole::Mono}) + 0.6);
        m_ackColumns = isWide ? 4 : isNarrow ? 2 : 3;
        const double acks = m_ackPitch * static_cast<double>(m_ackColumns);
        m_votes = take(isWide ? 8.2 : isNarrow ? 3.1 : 3.9, isWide ? 0.9 : 0.4);
        m_cards = take(isNarrow ? 7 : 12.4, 1.7);
        m_lanes = take(m_area.right() - acks - 0.6 - left, 0.6);
        m_acks = take(acks, 0);
    }

    // The highest ids keep their rows, because they win elections. A leader with a lower id borrows the first row.
    void placeRows() {
        constexpr double kLowest = 2.1, kHighest = 3.6;
        const std::vector<ServerView>& servers = m_in.cluster.servers;
        m_top = m_area.top() + kAllHeading + kLabels;
        double room = m_area.bottom() - kFooter - m_top;
        const double fold = room < kLowest * static_cast<double>(servers.size()) ? kFoldedHeight + 0.3 : 0;
        room -= fold;
        const std::size_t rows = fold > 0 ? static_cast<std::size_t>(std::max(1.0, room / 2.4)) : servers.size();
        for (std::size_t i = 0; i < servers.size(); ++i)
            (i + rows < servers.size() ? m_folded : m_rows).push_back(&servers[i]);
        if (std::erase(m_folded, m_leader) > 0) m_folded.push_back(std::exchange(m_rows.front(), m_leader));
        m_pitch = std::min(kHighest, room / static_cast<double>(rows));
        m_bottom = m_top + m_pitch * static_cast<double>(rows) + fold;
    }

    QRectF cell(const QRectF& column, std::size_t row) const {
        const double gap = m_pitch > 3.1 ? 0.5 : 0.28;
        return {column.left(), m_top + m_pitch * static_cast<double>(row) + gap / 2, column.width(), m_pitch - gap};
    }

    void drawHeadings() {
        const ClusterView& cluster = m_in.cluster;
        const bool isElection = !cluster.leader && std::ranges::any_of(cluster.servers, isElecting);
        Round round = m_leader ? m_leader->vote.round : 0;
        QStringList leaders;
        for (const ServerView& server : cluster.servers) {
            if (isElection && isElecting(server)) round = std::max(round, server.round);
            if (isLeading(server)) leaders << serverWord(server.id, cluster.myIds);
        }
        drawAllHeading(m_canvas, m_votes, ViewKind::Election, ViewText::tr("Votes"),
                       round > 0 ? ViewText::tr("round %1").arg(round) : QString());
        drawAllHeading(m_canvas, m_cards, ViewKind::Overview, ViewText::tr("Servers"));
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
                m_canvas.text(ballot(lineOf(m_lanes, kAllHeading, kLabels), voter.id),
                              {serverWord(voter.id, m_in.cluster.myIds), {}},
                              softType(m_canvas, TextSize::Small, Qt::AlignHCenter));
    }

    void drawVote(const ServerView& server, QRectF room) {
        if (!isRunning(server) || !server.votes() || !server.vote.leader) return;
        m_canvas.begin(keyOf("own vote", server.id.value), {}, room);
        if (room.width() > 7) {
            m_canvas.text(room.adjusted(0, 0, -3.4, 0), {ViewText::tr("votes for"), {}},
                          softType(m_canvas, TextSize::Body));
            room.setLeft(room.right() - 3.3);
        }
        drawCandidate(m_canvas, room, server.vote.leader, m_in.cluster.myIds);
    }

    /// 0 if there is only room for the tally.
    double ballotPitch() const {
        const double pitch = (m_lanes.width() - 4.8) / static_cast<double>(m_in.cluster.servers.size());
        return pitch < 0.9 ? 0 : std::min(3.4, pitch);
    }
    QRectF ballot(const QRectF& lane, ServerId from) const {
        const double height = std::min(2.2, lane.height());
        return {lane.left() + ballotPitch() * (from.value - 1), lane.center().y() - height / 2, ballotPitch() - 0.25,
                height};
    }

    void drawBallots(const ServerView& server, const QRectF& lane) {
        if (const LinkView* link = m_leader ? linkBetween(m_in.cluster, m_leader->id, server.id) : nullptr)
            drawScissors(m_canvas, m_in, *link, {(m_cards.right() + lane.left()) / 2, lane.center().y()});
        const std::optional<BallotBox> box = ballotBoxOf(m_in, server);
        if (!box) return;
        for (const ServerId from : server.counts)
            if (ballotPitch() > 0) drawBallot(m_canvas, m_in, server, *box, from, ballot(lane, from));
        QRectF rest = lane.adjusted(ballotPitch() * static_cast<double>(m_in.cluster.servers.size()) + 0.3, 0, 0, 0);
        if (!m_leader) rest.setRight(m_area.right());
        drawTally(m_canvas, m_in, server, *box, rest);
    }

    void drawQueue(const ServerView& server, const QRectF& card, const QRectF& lane) {
        const LinkView* link = linkBetween(m_in.cluster, server.leader, server.id);
        if (!link) return;
        const QPointF from(lane.left(), lane.center().y()), to(m_cards.right() + 0.15, from.y());
        m_canvas.begin(keyOf("all lane", server.id.value), {}, lane);
        m_canvas.box(lane, {m_canvas.color(Ink::Raised), m_canvas.color(Ink::Line), {}}, Edge::Thin, 0.4);
        beginLink(m_canvas, *link, {from, to}, m_in.cluster.myIds);
        m_canvas.arrow(from, to, m_canvas.color(Ink::TextSoft));
        drawScissors(m_canvas, m_in, *link, (from + to) / 2);
        const double margin = std::clamp((lane.height() - 2.31) / 2, 0.0, 0.2);
        const QueueLane cells{lane.adjusted(0.2, margin, -0.2, -margin), false, {lane.right() - 3, from.y()}, from};
        const QRectF rest = drawQueueCells(m_canvas, m_in, messagesBetween(m_in, server.leader, server.id), cells,
                                           keyOf("all more", server.id.value));
        drawCountdownOn(m_canvas, m_in, server.id, card, rest.width() > 11 ? rest.adjusted(0.4, 0, -0.4, 0) : QRectF());
    }

    void drawLeaderNote(const ServerView& leader, const QRectF& room) {
        if (shownCountdown(m_in, leader.id)) return drawCountdownOn(m_canvas, m_in, leader.id, room, room);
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
            const QRectF head = lineOf(column, kAllHeading, kLabels);
            m_canvas.begin(
                keyOf("all proposal", proposal.zxid.value),
                {.kind = HitKind::Proposal, .server = m_leader->id, .zxid = proposal.zxid, .event = proposal.reason},
                head);
            if (m_canvas.hasWords()) m_canvas.describe(ViewText::tr("ACKs for %1").arg(zxid), count);
            m_canvas.text(head, {zxid}, {TextSize::Small, FontRole::Mono, Qt::AlignHCenter});
            m_canvas.text(lineOf(column, m_bottom - column.top(), kFooter, 0.1),
                          {count, counted(QStringLiteral("%1/%2"))},
                          {TextSize::Small, FontRole::Strong, Qt::AlignHCenter});
            for (std::size_t i = 0; i < m_rows.size(); ++i)
                if (std::ranges::count(m_leader->counts, m_rows[i]->id) > 0)
                    drawAckLamp(m_canvas, m_in, *m_leader, counter, m_rows[i]->id, cell(column, i).center(),
                                std::min(1.0, m_pitch * 0.37));
            column.translate(m_ackPitch, 0);
        }
    }

    void drawPace() {
        if (!m_in.cluster.traffic.isOn) return;
        static_assert(kTrafficSpeed == 0.5, "The texts below name the speed.");
        const QString delay = durationText(m_in.cluster.traffic.delay);
        m_canvas.begin({});
        m_canvas.text({m_area.left(), m_area.bottom() - kFooter, m_lanes.right() - m_area.left(), kFooter},
                      {ViewText::tr("Slowed down: packets between servers take about %1, and 1× is half of real time.")
                           .arg(delay),
                       ViewText::tr("Slowed down: %1 per packet, and 1× is half of real time.").arg(delay),
                       ViewText::tr("%1 per packet, half speed").arg(delay)},
                      softType(m_canvas));
    }

    Canvas& m_canvas;
    const ViewInput& m_in;
    QRectF m_area, m_votes, m_cards, m_lanes, m_acks;
    const ServerView* m_leader = nullptr;
    std::vector<const ServerView*> m_rows, m_folded;
    double m_top = 0, m_bottom = 0, m_pitch = 0, m_ackPitch = 0;
    std::size_t m_ackColumns = 0;
};

}  // namespace

void drawAllServers(Canvas& canvas, const ViewInput& in, const QRectF& area) { AllServerRows(canvas, in, area).draw(); }

}  // namespace zab
