// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/votes_in_flight.h"

#include "engine/simulator/trace/event_fields.h"
#include "ui/scene/stage_words.h"
#include "ui/views/election/election_facts.h"

namespace zab {
namespace {

constexpr std::size_t kMostLabeledVotes = 12;
constexpr double kVotePillHeight = 1.5, kVoteTipLength = 0.95;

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

QString votePillWords(ServerId candidate, bool namesLeader, bool isShort, const MyIds& ids) {
    if (namesLeader) return ViewText::tr("%1 leads").arg(serverWord(candidate, ids));
    return (isShort ? ViewText::tr("for %1") : ViewText::tr("vote for %1")).arg(serverWord(candidate, ids));
}

Tone votePillTone(const Canvas& canvas, bool namesLeader) {
    return namesLeader ? canvas.solid(Ink::Following, Ink::OnFollowing) : canvas.solid(Ink::Vote, Ink::OnVote);
}

/// The one vote that the step is about gets an arrow all the way.
void drawHandledVote(Canvas& canvas, const Event& arrival, const Ring& ring, VotePlaces& places, const MyIds& ids) {
    const QLineF way = ring.wayBetween(arrival.peer.server(), arrival.actor.server());
    if (way.isNull()) return;
    const bool namesLeader = isReplyWithLeader(arrival);
    const QString words = votePillWords(fields::Vote{arrival}.candidate(), namesLeader, false, ids);
    const Type type{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    QRectF pill = rectAroundOrigin(canvas.widthOf(words, type) + 1.2, 1.6).translated(way.center());
    const QLineF inward(way.center(), ring.center());
    for (int i = 0; i < 24 && inward.length() > 1 && !places.isFree(pill); ++i)
        pill.translate(directionOfVote(inward) * 0.4);
    canvas.begin(keyOf("handled", arrival.id), {.kind = HitKind::Decision, .event = arrival.id}, pill);
    canvas.describe(words, ViewText::tr("from %1 to %2")
                               .arg(serverWord(arrival.peer.server(), ids), serverWord(arrival.actor.server(), ids)));
    const Tone tone = votePillTone(canvas, namesLeader);
    canvas.arrow(way.p1(), way.p2(), tone.fill, Edge::Bold);
    const bool hasPill = places.isFree(pill);
    places.reserve(rectAroundOrigin(1.6, 1.6).translated(way.p2()));
    if (!hasPill) return;
    places.reserve(pill);
    canvas.box(pill, tone, Edge::Thin, 0.8);
    canvas.text(pill, {words}, type);
}

/// A pill with an arrow in front, or only the arrow where the words do not fit. Returns how far it has come.
double drawFlyingVote(Canvas& canvas, const ViewInput& in, const PacketView& packet, const QLineF& way, double limit,
                      std::size_t votes, VotePlaces& places) {
    const bool namesLeader = in.trace.has(packet.event) && isReplyWithLeader(in.trace.at(packet.event));
    const Tone strong = votePillTone(canvas, namesLeader);
    const QColor color = packet.stale ? canvas.color(Ink::LineStrong) : strong.fill;
    const QPointF along = directionOfVote(way);
    const double share = std::min(limit, 0.2 + 0.6 * shareOfWay(packet, in.cluster.now));
    if (votes <= kMostLabeledVotes) {
        const QString words = votePillWords(packet.voteLeader, namesLeader, votes > 3, in.cluster.myIds);
        const Type type{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
        const QRectF pill = rectAroundOrigin(canvas.widthOf(words, type) + 1, kVotePillHeight);
        const QPointF edge = along * std::min(pill.right() / std::max(std::abs(along.x()), 1e-6),
                                              pill.bottom() / std::max(std::abs(along.y()), 1e-6));
        const QPointF tip = edge + along * kVoteTipLength;
        if (const auto at = places.take(way, share, limit, pill.united(rectAroundOrigin(0.3, 0.3).translated(tip)))) {
            const QPointF center = way.pointAt(*at);
            beginMessage(canvas, in, packet, pill.translated(center));
            canvas.travels(way.p1(), way.p2());
            canvas.arrow(center, center + tip, color);
            canvas.box(pill.translated(center),
                       packet.stale ? canvas.plain() : canvas.tinted(namesLeader ? Ink::Following : Ink::Vote),
                       Edge::Normal, kVotePillHeight / 2);
            canvas.text(pill.translated(center), {words}, type);
            return *at;
        }
    }
    // Votes keep to their right, so that the two directions of a link do not meet.
    const QLineF lane = way.translated(QPointF(-along.y(), along.x()) * 0.35);
    const QRectF spot = rectAroundOrigin(0.9, 0.9);
    const double at = places.take(lane, share, limit, spot).value_or(share);
    beginMessage(canvas, in, packet, spot.translated(lane.pointAt(at)));
    canvas.travels(way.p1(), way.p2());
    canvas.arrow(lane.pointAt(at) - along * 0.7, lane.pointAt(at) + along * 0.6, color);
    return at;
}

}  // namespace

void drawVotesInFlight(Canvas& canvas, const ViewInput& in, const Ring& ring) {
    VotePlaces places(ring);
    for (const LinkView& link : in.cluster.links)
        if (link.cutAB || link.cutBA)
            places.reserve(rectAroundOrigin(2, 2).translated(ring.wayBetween(link.a, link.b).center()));
    if (const Event* arrival = handledVote(in)) drawHandledVote(canvas, *arrival, ring, places, in.cluster.myIds);

    std::vector<const PacketView*> votes;
    for (const PacketView& packet : in.cluster.packets)
        if (packet.type == MessageType::Notification && !packet.held) votes.push_back(&packet);
    std::map<std::pair<ActorId, ActorId>, double> ahead;  // no vote overtakes another on its link
    for (const PacketView* vote : votes) {
        const QLineF way = ring.wayBetween(vote->from.server(), vote->to.server());
        if (way.isNull()) continue;
        double& limit = ahead.try_emplace({vote->from, vote->to}, 1).first->second;
        limit = drawFlyingVote(canvas, in, *vote, way, limit, votes.size(), places);
    }
}

}  // namespace zab
