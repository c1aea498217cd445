// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/votes_in_flight.h"

#include "ui/views/election/election_facts.h"
#include "ui/views/kit/candidates.h"
#include "ui/words/text/stage_words.h"

#include <set>

namespace zab {
namespace {

constexpr double kVotePillHeight = 1.5;
constexpr Type kVotePillType{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};

/// Finds places on the links where a vote covers nothing.
class VotePlaces {
public:
    explicit VotePlaces(const Ring& ring) : m_ring(ring) {}

    void reserve(const QRectF& rect) { m_taken.push_back(rect); }
    bool isFree(const QRectF& rect) const {
        const auto overlaps = [&rect](const QRectF& other) { return other.intersects(rect); };
        return !m_ring.touchesCard(rect) && std::ranges::none_of(m_taken, overlaps);
    }
    /// As near to `share` of the way as possible, and before `limit`. Returns that share.
    std::optional<double> take(const QLineF& way, double share, double limit, const QRectF& aroundOrigin) {
        constexpr int kTries = 24;
        for (int i = 0; i < kTries; ++i) {
            const double at = share + (i % 2 == 0 ? 0.04 : -0.04) * i;
            const QRectF rect = aroundOrigin.translated(way.pointAt(at));
            if (at < 0 || at >= limit || !isFree(rect)) continue;
            reserve(rect);
            return at;
        }
        return std::nullopt;
    }

private:
    const Ring& m_ring;
    std::vector<QRectF> m_taken;
};

QRectF rectAroundOrigin(double width, double height) { return {-width / 2, -height / 2, width, height}; }

QPointF directionOfVote(const QLineF& way) { return (way.p2() - way.p1()) / std::max(way.length(), 1e-6); }

QRectF votePillFor(const Canvas& canvas, const QString& words) {
    return rectAroundOrigin(canvas.widthOf(words, kVotePillType) + 1.1, kVotePillHeight);
}

QLineF wayOfArrival(const Ring& ring, const Event& arrival) {
    return ring.wayBetween(arrival.peer.server(), arrival.actor.server());
}

/// On its arrow, or nearer to the middle of the ring. False if there is no room.
bool labelDecisiveVote(Canvas& canvas, const Event& arrival, const Ring& ring, VotePlaces& places, const MyIds& ids) {
    const QLineF way = wayOfArrival(ring, arrival), inward(way.center(), ring.center());
    const VoteView vote = voteOfEvent(arrival);
    const QString name = serverWord(vote.leader, ids);
    const QString words = isReplyWithLeader(arrival) ? ViewText::tr("%1 leads").arg(name)
                                                     : name + QStringLiteral(" · ") + zxidWord(vote.zxid);
    QRectF pill = votePillFor(canvas, words);
    if (const auto along = places.take(way, 0.5, 1, pill)) pill.translate(way.pointAt(*along));
    else if (const auto aside = places.take(inward, 0, 1, pill)) pill.translate(inward.pointAt(*aside));
    else return false;
    canvas.begin(keyOf("handled", arrival.id), {.kind = HitKind::Decision, .event = arrival.id}, pill);
    canvas.describe(words, ViewText::tr("from %1 to %2")
                               .arg(serverWord(arrival.peer.server(), ids), serverWord(arrival.actor.server(), ids)));
    canvas.box(pill, candidateTone(canvas, vote.leader), Edge::Thin, kVotePillHeight / 2);
    canvas.text(pill, {words}, kVotePillType);
    return true;
}

/// The votes that the step is about get arrows all the way, and labels. False if there are none.
bool drawDecisiveVotes(Canvas& canvas, const ViewInput& in, const Ring& ring, VotePlaces& places) {
    std::vector<const Event*> arrivals = decisiveVotes(in);
    std::erase_if(arrivals,
                  [&ring](const Event* e) { return wayOfArrival(ring, *e).isNull() || !voteOfEvent(*e).leader; });
    std::ranges::stable_sort(arrivals, {}, [&ring](const Event* e) { return -wayOfArrival(ring, *e).length(); });
    for (const Event* arrival : arrivals) {
        const QLineF way = wayOfArrival(ring, *arrival);
        canvas.begin(keyOf("decisive", arrival->id));
        canvas.arrow(way.p1(), way.p2() - directionOfVote(way) * 0.3,
                     candidateTone(canvas, voteOfEvent(*arrival).leader).fill, Edge::Bold);
        places.reserve(rectAroundOrigin(2.4, 2.4).translated(way.p2()));
    }
    std::set<ServerId> labeled;  // the color tells that the other arrows carry the same vote
    for (const Event* arrival : arrivals) {
        const ServerId candidate = voteOfEvent(*arrival).leader;
        if (!labeled.contains(candidate) && labelDecisiveVote(canvas, *arrival, ring, places, in.cluster.myIds))
            labeled.insert(candidate);
    }
    return !arrivals.empty();
}

/// The messages of discovery and synchronization, each of which moves its receiver on.
bool isOfRecovery(const PacketView& packet) { return Theme::packetInk(packet.type) == Ink::Sync; }

/// A small arrow in its candidate's color, or a named pill for a message of the recovery. Returns how far it has come.
double drawFlyingVote(Canvas& canvas, const ViewInput& in, const PacketView& packet, const QLineF& way, double limit,
                      bool isFaint, VotePlaces& places) {
    const QPointF along = directionOfVote(way);
    const double share = std::min(limit, 0.25 + 0.5 * shareOfWay(packet, in.cluster.now));
    Tone tone = canvas.tinted(Ink::Sync);  // a solid color would stand for a candidate
    if (isOfRecovery(packet)) {
        const QString words = QString::fromUtf8(messageName(packet.type));
        const QRectF pill = votePillFor(canvas, words);
        if (const auto at = places.take(way, std::min(limit, std::max(share, 0.55)), limit, pill)) {
            const QRectF place = pill.translated(way.pointAt(*at));
            beginMessage(canvas, in, packet, place);
            canvas.travels(way.p1(), way.p2());
            canvas.box(place, tone, Edge::Normal, kVotePillHeight / 2);
            canvas.text(place, {words}, kVotePillType);
            return *at;
        }
    } else {
        tone = packet.stale || in.server(packet.from.server())->observer ? canvas.plain()
                                                                         : candidateTone(canvas, packet.voteLeader);
    }
    // Votes keep to their right, so that the two directions of a link do not meet.
    const QLineF lane = way.translated(QPointF(-along.y(), along.x()) * 0.45);
    const QRectF spot = rectAroundOrigin(1, 1);
    const std::optional<double> free = places.take(lane, share, limit, spot);
    if (!free) return limit;
    const QPointF center = lane.pointAt(*free), across(-along.y() * 0.4, along.x() * 0.4);
    const double size = isFaint ? 0.6 : 1;
    if (isFaint) tone.edge.setAlpha(110);
    beginMessage(canvas, in, packet, spot.translated(center));
    canvas.travels(way.p1(), way.p2());
    canvas.polygon({center - along * 0.3 * size, center + (across - along * 0.55) * size, center + along * 0.6 * size,
                    center - (across + along * 0.55) * size},
                   tone.edge);
    return *free;
}

}  // namespace

void drawVotesInFlight(Canvas& canvas, const ViewInput& in, const Ring& ring) {
    VotePlaces places(ring);
    for (const LinkView& link : in.cluster.links)
        if (link.cutAB || link.cutBA)
            places.reserve(rectAroundOrigin(2, 2).translated(ring.wayBetween(link.a, link.b).center()));
    const bool hasDecisive = drawDecisiveVotes(canvas, in, ring, places);
    std::map<std::pair<ActorId, ActorId>, double> ahead;  // no message overtakes another on its link
    for (const PacketView& packet : in.cluster.packets) {
        if (packet.held || (packet.type != MessageType::Notification && !isOfRecovery(packet))) continue;
        const QLineF way = ring.wayBetween(packet.from.server(), packet.to.server());
        if (way.isNull() || !isRunning(*in.server(packet.to.server()))) continue;
        double& limit = ahead.try_emplace({packet.from, packet.to}, 1).first->second;
        limit = drawFlyingVote(canvas, in, packet, way, limit, hasDecisive, places);
    }
}

}  // namespace zab
