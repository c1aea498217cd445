// SPDX-License-Identifier: GPL-3.0-or-later
// The messages of an election, from their senders' rows on the left to their receivers' rows on the right.
#include "engine/simulator/lab/view_voting.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/views/election/election_parts.h"
#include "ui/views/kit/ballot_box.h"
#include "ui/views/kit/candidates.h"
#include "ui/views/kit/leftovers.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr Type kExchangeLabelType{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};

/// A lesson about the phases says what a packet is for, until it shows the names of packets.
QString recoveryPacketWords(const ViewInput& in, MessageType type) {
    if (showsTextbookPhases(in) && !in.shows(Detail::Packets)) {
        switch (type) {
            case MessageType::FollowerInfo:
            case MessageType::ObserverInfo: return ViewText::tr("my last epoch");
            case MessageType::LeaderInfo: return ViewText::tr("the new epoch");
            case MessageType::AckEpoch: return ViewText::tr("epoch accepted");
            case MessageType::NewLeader: return ViewText::tr("please confirm");
            case MessageType::UpToDate: return ViewText::tr("start serving");
            default: break;
        }
    }
    return QString::fromUtf8(messageName(type));
}

bool isAboutRounds(const ViewInput& in) { return !in.isPlain() && hasCaptionWith(in.trace, "logical clock"); }

/// Votes name their rounds only where those differ, or are the topic. The round of a reply does not matter.
bool namesRounds(const ViewInput& in, const ElectionRace& race, const std::vector<const Event*>& arrivals) {
    const auto differs = [&race](const ServerView& s) { return isLookingVoter(s) && s.round != race.round; };
    const auto isNewer = [&in](const Event* vote) { return voteLedTo(in, *vote, RuleId::RoundNewerClearsTally); };
    return in.shows(Detail::Rounds) && (isAboutRounds(in) || std::ranges::any_of(in.cluster.servers, differs) ||
                                        std::ranges::any_of(arrivals, isNewer));
}

/// A newcomer follows a leader only once a quorum has named it, so the earlier replies count as much as the last.
void addEarlierReplies(const ViewInput& in, std::vector<const Event*>& arrivals) {
    if (arrivals.size() != 1 || !isReplyWithLeader(*arrivals.front()) || in.cluster.isReal()) return;
    const Event& last = *arrivals.front();
    if (!anyEffectOf(in, last, [](const Event& e) { return e.kind == EventKind::LeaderElected; })) return;
    for (EventId id = last.id - 1; id >= in.oldestEvent(); --id) {
        const Event& e = in.trace.at(id);
        if (e.actor == last.actor && e.kind == EventKind::RoundStarted) return;
        if (e.actor == last.actor && isVoteArrival(e) && isReplyWithLeader(e) &&
            voteOfEvent(e).leader == voteOfEvent(last).leader &&
            std::ranges::count(arrivals, e.peer, &Event::peer) == 0)
            arrivals.push_back(&e);
    }
}

/// Returns, for each LOOKING server, the best of the votes in flight that beat its own.
std::map<ActorId, const PacketView*> votesThatChangeMinds(const ViewInput& in) {
    const auto voteIn = [](const PacketView& one) { return VoteView{one.voteLeader, one.zxid, one.voteEpoch}; };
    std::map<ActorId, const PacketView*> best;
    for (const PacketView& packet : in.cluster.packets) {
        if (packet.type != MessageType::Notification || packet.held || packet.stale || !packet.voteLeader) continue;
        const ServerView& receiver = *in.server(packet.to.server());
        if (!isLookingVoter(receiver)) continue;
        const auto rival = best.find(packet.to);
        if (compareVotes(in.cluster, voteIn(packet), rival == best.end() ? receiver.vote : voteIn(*rival->second))
                .firstWins)
            best[packet.to] = &packet;
    }
    return best;
}

class ElectionExchange {
public:
    ElectionExchange(Canvas& canvas, const ViewInput& in, const Roster& roster, ElectionZone zone, bool hasRounds)
        : m_canvas(canvas), m_in(in), m_roster(roster), m_zone(zone), m_hasRounds(hasRounds) {}

    /// The vote at the tail of its arrows: that of a decisive one, or else the last that it has sent.
    void drawSentVotes(const std::vector<const Event*>& arrivals) {
        constexpr double kWidth = 2.9, kEarlier = 5;
        if (m_zone.width < kWidth + 5) return;
        const QRectF head = m_zone.of(lineOf(m_roster.columnHeads, m_roster.columnHeads.height() - 1.15, 1.1));
        const bool hasEarlier = isAboutRounds(m_in) && m_zone.width >= kWidth + kEarlier + 5;
        const ElectionZone sent{m_zone.left + (hasEarlier ? kEarlier : 0), kWidth};
        const QString brief = ViewText::tr("Vote sent"), full = ViewText::tr("Votes sent · round = logical clock");
        m_canvas.begin({});
        m_canvas.text(head, {hasEarlier ? full : brief, brief, {}}, softType(m_canvas));
        m_zone = {sent.right() + 0.3, m_zone.right() - sent.right() - 0.3};
        for (const ServerRow& row : m_roster.servers) {
            const ServerView& server = *row.server;
            const bool hasVote = server.life == ServerLife::Up && server.votes() && server.known.hasVote;
            VoteView vote{hasVote && !server.serving ? server.vote.leader : ServerId(), {}, 0, server.round};
            if (const auto own = std::ranges::find(arrivals, ActorId(server.id), &Event::peer); own != arrivals.end())
                vote = voteOfEvent(**own);
            if (!vote.leader) continue;
            drawSentVote(keys::sentVote(server.id), vote, sent.of(row.lane));
            const std::optional<VoteView> first = hasEarlier ? firstVoteOf(m_in, server.id) : std::nullopt;
            if (!first || (vote.leader == server.id && vote.round == first->round)) continue;
            drawSentVote(keyOf("first vote", server.id.value), *first, sent.of(row.lane).translated(-kEarlier, 0));
            const QPointF tip(sent.left + 0.2, row.lane.center().y());
            m_canvas.arrow(tip - QPointF(kEarlier - kWidth - 0.1, 0), tip, m_canvas.color(Ink::TextSoft), Edge::Thin);
        }
    }

    void drawLinksToLeaders() {
        for (const ServerRow& row : m_roster.servers) {
            const ServerView& server = *row.server;
            const LinkView* link = linkBetween(m_in.cluster, server.leader, server.id);
            const QLineF way = wayOf(server.leader, server.id);
            if (!link || way.isNull() || !isRunning(server) || server.state == ServerState::Looking) continue;
            const bool isCut = link->cutAB || link->cutBA;
            beginLink(m_canvas, *link, {way.p1(), way.p2()}, m_in.cluster.myIds);
            m_canvas.line({way.p1(), way.p2()}, m_canvas.color(isCut ? Ink::Down : Ink::LineStrong),
                          isCut || !link->connected ? Edge::Dashed : Edge::Thin);
            if (row.lane.height() >= 1.8) drawScissors(m_canvas, m_in, *link, way.p2() - QPointF(kButtonRadius, 0));
        }
    }

    /// A vote that will change a mind is a chip with its candidate, and any other is a faint arrowhead. Too many lines
    /// would only hide the few that matter.
    void drawVotesInFlight(bool areFaint) {
        constexpr std::ptrdiff_t kMostLines = 24, kMostVotes = 72;
        const auto isVote = [](const PacketView& p) { return p.type == MessageType::Notification && !p.held; };
        const auto count = std::ranges::count_if(m_in.cluster.packets, isVote);
        std::map<std::pair<ActorId, ActorId>, int> ahead;
        std::ptrdiff_t drawn = 0;
        const PacketView* example = areFaint || count > kMostLines ? nullptr : exampleOfFirstVotes();
        const std::map<ActorId, const PacketView*> changing = votesThatChangeMinds(m_in);
        for (const PacketView& packet : m_in.cluster.packets) {
            const QLineF way = isVote(packet) ? wayOf(packet.from.server(), packet.to.server()) : QLineF();
            if (way.isNull() || !isRunning(*m_in.server(packet.to.server()))) continue;
            if (++drawn > kMostVotes) break;
            const int place = ahead[{packet.from, packet.to}]++;
            if (place == 0 && count <= kMostLines) {
                m_canvas.begin(keyOf("way of votes", packet.from.value, packet.to.value));
                m_canvas.line({way.p1(), way.p2()}, m_canvas.color(Ink::Line), Edge::Thin);
            }
            if (&packet == example) continue;
            // Each sender's votes are at their own distance, or all would form one stripe.
            const double rank = (packet.from.value - 1.0) / static_cast<double>(m_in.cluster.servers.size());
            const double reached = shareOfLane(packet, m_in.cluster.now, 0.92);
            const double front = reached + 0.5 * (0.92 - reached) * (0.7 - rank);
            const double share = std::max(0.08, front - 1.3 * place / way.length());
            const QPointF center = way.pointAt(share),
                          along = (way.p2() - way.p1()) / way.length() * (areFaint ? 0.7 : 1);
            const QPointF across(-along.y() * 0.4, along.x() * 0.4);
            const bool counts = !packet.stale && m_in.server(packet.from.server())->votes();
            if (packet.stale && place == 0 && m_hasRounds && isLookingVoter(*m_in.server(packet.to.server()))) {
                QString words = ViewText::tr("round %1: too old").arg(packet.voteRound);
                if (const QString whole = joinedByDot(serverWord(packet.voteLeader, m_in.cluster.myIds), words);
                    widthOf(whole) <= m_zone.width)
                    words = whole;
                if (drawNamedPacket(packet, words, way, way.pointAt(0.9 * reached))) continue;
            }
            const auto decisive = changing.find(packet.to);
            if (m_in.isPlain() || (decisive != changing.end() && decisive->second == &packet)) {
                drawNamedPacket(packet, serverWord(packet.voteLeader, m_in.cluster.myIds), way,
                                way.pointAt(std::max(0.1, 0.9 * reached - 3.2 * place / way.length())));
                continue;
            }
            beginMessage(m_canvas, m_in, packet, {center - QPointF(0.5, 0.5), QSizeF(1, 1)});
            m_canvas.travels(way.p1(), way.p2());
            m_canvas.polygon({center - along * 0.3, center + across - along * 0.55, center + along * 0.6,
                              center - across - along * 0.55},
                             (counts ? candidateTone(m_canvas, packet.voteLeader) : m_canvas.plain()).edge);
            m_canvas.fade();
        }
        if (example) drawVoteWithFields(*example);
    }

    /// The color tells that the other arrows carry the same vote, so only one of them gets a label.
    void drawDecisiveVotes(const std::vector<const Event*>& arrivals, bool doesEpochDecide) {
        for (const Event* arrival : arrivals) {
            const QLineF way = wayOf(arrival->peer.server(), arrival->actor.server());
            if (way.isNull()) continue;
            m_canvas.begin(keyOf("decisive", arrival->id));
            m_canvas.arrow(way.p1(), way.p2(), candidateTone(m_canvas, voteOfEvent(*arrival).leader).fill, Edge::Bold);
        }
        std::set<QString> labeled;
        for (const Event* arrival : arrivals) {
            const VoteView vote = voteOfEvent(*arrival);
            const QLineF way = wayOf(arrival->peer.server(), arrival->actor.server());
            const QString words = decisiveWords(*arrival, doesEpochDecide);
            if (way.isNull() || labeled.contains(words)) continue;
            const QRectF pill = takePlace(words, way.pointAt(isReplyWithLeader(*arrival) ? 0.2 : 0.4));
            if (pill.isNull()) continue;
            labeled.insert(words);
            m_canvas.begin(keyOf("handled", arrival->id), {.kind = HitKind::Decision, .event = arrival->id}, pill);
            m_canvas.givesWay();
            m_canvas.describe(words, ViewText::tr("from %1 to %2")
                                         .arg(actorText(arrival->peer, m_in.cluster.myIds),
                                              actorText(arrival->actor, m_in.cluster.myIds)));
            m_canvas.box(pill, candidateTone(m_canvas, vote.leader), Edge::Thin, pill.height() / 2);
            m_canvas.text(pill, {words}, kExchangeLabelType);
        }
    }

    /// The messages of discovery and synchronization. Their labels are in the learner's row.
    void drawRecovery() {
        std::map<std::pair<ServerId, ServerId>, std::vector<const PacketView*>> byWay;
        for (const PacketView& packet : m_in.cluster.packets) {
            const bool acksNewLeader = packet.type == MessageType::Ack && packet.zxid.counter() == 0;
            const bool isShown = !packet.held && (Theme::packetInk(packet.type) == Ink::Sync || acksNewLeader);
            if (isShown && !wayOf(packet.from.server(), packet.to.server()).isNull())
                byWay[{packet.from.server(), packet.to.server()}].push_back(&packet);
        }
        for (const auto& [ends, packets] : byWay) {
            const QLineF way = wayOf(ends.first, ends.second);
            m_canvas.begin(keyOf("way of recovery", ends.first.value, ends.second.value));
            m_canvas.arrow(way.p1(), way.p2(), m_canvas.color(Ink::Sync));
        }
        for (const auto& [ends, packets] : byWay) {
            const QLineF way = wayOf(ends.first, ends.second);
            const bool isToLeader = m_in.server(ends.second)->state == ServerState::Leading;
            QStringList names;
            for (const PacketView* packet : packets) names << recoveryPacketWords(m_in, packet->type);
            const QString words = widthOf(listText(names)) + 3 <= m_zone.width ? listText(names) : names.front();
            const double nearLearner = std::min(0.45, (widthOf(words) / 2 + 1.2) / m_zone.width);
            const double stretch = std::min(0.3, 1 - 2 * nearLearner);
            const double start = isToLeader ? nearLearner : 1 - nearLearner - stretch;
            const double share = start + stretch * shareOfWay(*packets.front(), m_in.cluster.now);
            drawNamedPacket(*packets.front(), words, way, way.pointAt(share));
        }
    }

private:
    void drawSentVote(const QString& key, const VoteView& vote, const QRectF& room) {
        const double pill = std::min(room.width(), candidateWidth(m_canvas, vote.leader, m_in.cluster.myIds));
        m_canvas.begin(key, {}, room);
        drawCandidate(m_canvas, room.adjusted(room.width() - pill, 0, 0, 0), vote.leader, m_in.cluster.myIds);
        if (!m_hasRounds || m_roster.rowHeight() < 2.9) return;
        const QRectF below(room.right() - pill / 2 - 2.3, room.center().y() + 0.8, 4.6, 1.1);
        m_canvas.text(below, {ViewText::tr("round %1").arg(vote.round), {}},
                      {TextSize::Small, FontRole::Strong, Qt::AlignHCenter, m_canvas.color(Ink::Text)});
        m_labels.push_back(below);
    }

    /// The label names what the receiver has gone by: the sender's state, the round, the epoch or the zxid.
    QString decisiveWords(const Event& arrival, bool doesEpochDecide) const {
        const VoteView vote = voteOfEvent(arrival);
        const QString name = serverWord(vote.leader, m_in.cluster.myIds);
        const auto fitting = [this](const QString& full, const QString& brief) {
            return widthOf(full) <= m_zone.width ? full : brief;
        };
        if (isReplyWithLeader(arrival)) {
            const QString leads = ViewText::tr("%1 leads").arg(name),
                          state = QString::fromLatin1(stateName(fields::Vote{arrival}.state()));
            return m_in.isPlain() ? leads : fitting(ViewText::tr("%1: %2").arg(state, leads), leads);
        }
        const QString withRound = joinedByDot(name, ViewText::tr("round %1").arg(vote.round));
        if (m_in.shows(Detail::Rounds) && voteLedTo(m_in, arrival, RuleId::RoundOlderIgnored))
            return fitting(ViewText::tr("%1: ignored").arg(withRound), withRound);
        QString field = m_in.shows(Detail::Zxids) ? zxidWord(vote.zxid) : QString();
        if (doesEpochDecide && m_in.shows(Detail::Epochs)) field = StageText::tr("epoch %1").arg(vote.peerEpoch);
        return m_hasRounds ? fitting(joinedByDot(withRound, field), withRound) : joinedByDot(name, field);
    }

    /// Until a server has heard a vote, nothing else tells what the arrowheads carry. nullptr if none is to be labeled.
    const PacketView* exampleOfFirstVotes() const {
        const auto hasHeardOthers = [](const ServerView& server) {
            return isRunning(server) && (server.state != ServerState::Looking ||
                                         std::ranges::any_of(server.heard, [&server](const HeardVote& vote) {
                                             return vote.from != server.id;
                                         }));
        };
        if (m_in.isPlain() || std::ranges::any_of(m_in.cluster.servers, hasHeardOthers)) return nullptr;
        for (const PacketView& packet : m_in.cluster.packets) {
            if (packet.type != MessageType::Notification || packet.held || packet.stale) continue;
            if (wayOf(packet.from.server(), packet.to.server()).isNull()) continue;
            const ServerView& sender = *m_in.server(packet.from.server());
            const bool isCurrent = isRunning(sender) && sender.votes() && packet.voteLeader == sender.id &&
                                   sender.vote.leader == sender.id && packet.voteRound == sender.round;
            if (isCurrent && isRunning(*m_in.server(packet.to.server())))
                return widthOf(fieldsOfVote(sender.vote)) + 2 <= m_zone.width ? &packet : nullptr;
        }
        return nullptr;
    }

    QString fieldsOfVote(const VoteView& vote) const {
        const QStringList fields{QString::number(vote.peerEpoch), zxidWord(vote.zxid),
                                 QString::number(m_in.cluster.myIds.of(vote.leader))};
        const QString named = filled(ViewText::tr("epoch %1 · zxid %2 · myid %3"), fields);
        return widthOf(named) + 2 <= m_zone.width ? named : filled(QStringLiteral("(%1, %2, %3)"), fields);
    }

    void drawVoteWithFields(const PacketView& packet) {
        const QLineF way = wayOf(packet.from.server(), packet.to.server());
        const QString words = fieldsOfVote(m_in.server(packet.from.server())->vote);
        m_canvas.begin(keyOf("way of example"));
        m_canvas.arrow(way.p1(), way.p2(), candidateTone(m_canvas, packet.voteLeader).fill);
        const double end = (widthOf(words) / 2 + 0.5) / m_zone.width;
        drawNamedPacket(packet, words, way,
                        way.pointAt(end + std::max(0.0, 1 - 2 * end) * shareOfWay(packet, m_in.cluster.now)));
    }

    /// Draws a vote or a packet of the recovery as a pill. A newcomer cannot tell a vote by its color alone.
    /// Returns false if there is no room.
    bool drawNamedPacket(const PacketView& packet, const QString& name, const QLineF& way, QPointF center) {
        const QRectF pill = takePlace(name, center);
        if (pill.isNull()) return false;
        beginMessage(m_canvas, m_in, packet, pill);
        m_canvas.travels(way.p1(), way.p2());
        const bool isVote = packet.type == MessageType::Notification;
        Tone tone = isVote ? candidateTone(m_canvas, packet.voteLeader) : m_canvas.tinted(Ink::Sync);
        if (isVote && packet.stale && m_hasRounds) tone = m_canvas.tinted(Ink::Down);
        m_canvas.box(pill, tone, isVote ? Edge::Thin : Edge::Normal, pill.height() / 2);
        m_canvas.text(pill, {name}, kExchangeLabelType);
        return true;
    }

    /// Null unless both have a row.
    QLineF wayOf(ServerId from, ServerId to) const {
        if (from == to || !m_roster.rowOf(from) || !m_roster.rowOf(to)) return {};
        return {m_zone.left, m_roster.yOf(from), m_zone.right(), m_roster.yOf(to)};
    }

    double widthOf(const QString& words) const { return m_canvas.widthOf(words, kExchangeLabelType) + 1.1; }

    /// As near to `center` as the other labels allow. Null if there is no room.
    QRectF takePlace(const QString& words, QPointF center) {
        if (widthOf(words) > m_zone.width) return {};
        for (const double shift : {0.0, -0.7, 0.7, -1.4, 1.4}) {
            QRectF pill(0, center.y() + shift - 0.68, widthOf(words), 1.36);
            pill.moveLeft(
                std::clamp(center.x() - pill.width() / 2, m_zone.left, m_zone.right() + 0.001 - pill.width()));
            const auto isInTheWay = [&pill](const QRectF& other) { return other.intersects(pill); };
            const bool isInside =
                pill.top() > m_roster.lanes.top() - 0.1 && pill.bottom() < m_roster.lanes.bottom() + 0.1;
            if (!isInside || std::ranges::any_of(m_labels, isInTheWay)) continue;
            m_labels.push_back(pill);
            return pill;
        }
        return {};
    }

    Canvas& m_canvas;
    const ViewInput& m_in;
    const Roster& m_roster;
    ElectionZone m_zone;
    bool m_hasRounds;
    std::vector<QRectF> m_labels;
};

}  // namespace

void drawElectionMessages(Canvas& canvas, const ViewInput& in, const Roster& roster, const ElectionRace& race,
                          bool hasVotes, ElectionZone zone) {
    std::vector<const Event*> arrivals = decisiveVotes(in);
    std::erase_if(arrivals, [](const Event* e) { return !voteOfEvent(*e).leader; });
    // The arrows stand for votes that have arrived, so they go as soon as the next messages set out.
    if (in.isPassing() && in.cluster.step > in.cluster.subject.end) arrivals.clear();
    addEarlierReplies(in, arrivals);
    ElectionExchange exchange(canvas, in, roster, zone, namesRounds(in, race, arrivals));
    if (!hasVotes) exchange.drawLinksToLeaders();
    else if (!in.isPlain()) exchange.drawSentVotes(arrivals);
    // Beside the votes that have decided a step, a swarm of others would say nothing.
    if (arrivals.empty() || in.options.stepByVote || in.isPassing()) exchange.drawVotesInFlight(!arrivals.empty());
    exchange.drawDecisiveVotes(arrivals, race.decides == VoteComparison::Field::Epoch);
    if (in.shows(Detail::Sync)) exchange.drawRecovery();
}

}  // namespace zab
