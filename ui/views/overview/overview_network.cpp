// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/overview/overview_network.h"

#include "ui/views/kit/candidates.h"
#include "ui/views/kit/ping_pulse.h"
#include "ui/views/kit/plain_words.h"
#include "ui/views/kit/ways.h"
#include "ui/words/text/stage_words.h"

#include <cmath>
#include <set>

namespace zab::overview {
namespace {

constexpr std::size_t kMostWithIdleLinks = 5, kMostLabeled = 8, kMostMessages = 48;
constexpr int kMostLinkNotes = 6;
constexpr double kLaneOffset = 0.6;
constexpr QSizeF kScissorsSize{2 * kButtonRadius + 0.2, 2 * kButtonRadius + 0.2};

bool hasCut(const LinkView& link) { return link.cutAB || link.cutBA; }
bool isImpaired(const LinkView& link) { return link.slow || link.lossPpm > 0 || link.duplicatePpm > 0; }

QString faultWords(const LinkView& link, const MyIds& ids) {
    const auto percent = [](std::int64_t ppm) { return QString::number(static_cast<double>(ppm) / 10000, 'g', 3); };
    if (link.cutAB && link.cutBA) return {};
    if (hasCut(link))
        return StageText::tr("cut from %1 to %2")
            .arg(serverWord(link.cutAB ? link.a : link.b, ids), serverWord(link.cutAB ? link.b : link.a, ids));
    QStringList words;
    if (link.slow) words << StageText::tr("slow, %1").arg(durationWord(link.latency));
    if (link.lossPpm > 0) words << StageText::tr("%1% loss").arg(percent(link.lossPpm));
    if (link.duplicatePpm > 0) words << StageText::tr("%1% duplicates").arg(percent(link.duplicatePpm));
    return words.join(QStringLiteral(" · "));
}

void drawLink(Canvas& canvas, const ViewInput& in, const LinkView& link, const QPolygonF& way) {
    beginLink(canvas, link, way, in.cluster.myIds);
    const bool bothRun = isRunning(*in.server(link.a)) && isRunning(*in.server(link.b));
    const bool isInUse = link.connected && bothRun, isStrong = isInUse && in.cluster.servers.size() <= 9;
    const Ink ink = hasCut(link) ? Ink::Down : isImpaired(link) ? Ink::Looking : isInUse ? Ink::TextSoft : Ink::Line;
    canvas.line(way, canvas.color(ink), hasCut(link) || !bothRun ? Edge::Dashed : isStrong ? Edge::Normal : Edge::Thin);
    if (link.cutAB == link.cutBA) return;
    // The arrow shows the direction that still works.
    QLineF end = link.cutAB ? QLineF(way[0], way[1]) : QLineF(way.last(), way[way.size() - 2]);
    end.setLength(std::min(end.length(), 2.2));
    canvas.arrow(end.p2(), end.pointAt(0.3), canvas.color(Ink::TextSoft));
}

/// False if there is no room.
bool drawLinkNote(Canvas& canvas, const LinkView& link, const QPolygonF& way, FreeRoom& room, const MyIds& ids) {
    const QString words = faultWords(link, ids);
    if (words.isEmpty()) return false;
    const Type type{TextSize::Small, FontRole::Body, Qt::AlignHCenter};
    const QSizeF size(canvas.widthOf(words, type) + 0.9, 1.4);
    // On the link, or beside one that is too short.
    const QLineF ahead = wayAhead(way, 0.5), across = ahead.normalVector().unitVector();
    const QPointF aside = QPointF(across.dx(), across.dy()) *
                          (std::abs(across.dx()) * size.width() / 2 + std::abs(across.dy()) * size.height() / 2 + 1.4);
    for (const QPointF offset : {QPointF(), aside, -aside}) {
        const QPolygonF shifted = way.translated(offset);
        const std::optional<double> share = room.shareOn(shifted, 0.5, size);
        if (!share) continue;
        const QRectF note = centeredAt(wayAhead(shifted, *share).p1(), size);
        canvas.begin(keyOf("link note", link.a.value, link.b.value));
        canvas.givesWay();
        canvas.box(note, canvas.tinted(hasCut(link) ? Ink::Down : Ink::Looking), Edge::Thin, 0.4);
        canvas.text(note, {words}, type);
        room.take(grown(note, 0.1));
        return true;
    }
    return false;
}

void placeScissors(Canvas& canvas, const ViewInput& in, const LinkView& link, const QPolygonF& way, FreeRoom& room) {
    const std::optional<double> share = room.shareOn(way, 0.5, kScissorsSize);
    if (!share) return;
    const QPointF center = wayAhead(way, *share).p1();
    drawScissors(canvas, in, link, center);
    room.take(centeredAt(center, kScissorsSize));
}

/// The messages in one direction of a link. They are placed from the front, and none may overtake another.
struct Lane {
    QPolygonF way;
    int waiting = 0;   ///< not placed yet
    double front = 1;  ///< the share of the way at which the last one was placed
};

/// A pill with these words, or a dot without. False if there is no room.
bool placeMessage(Canvas& canvas, const ViewInput& in, const PacketView& packet, const QString& words, Lane& lane,
                  FreeRoom& room) {
    const QPolygonF& way = lane.way;
    const Type type{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    const QSizeF size = words.isEmpty() ? QSizeF(0.8, 0.8) : QSizeF(canvas.widthOf(words, type) + 1.1, 1.5);
    const QLineF chord(way.first(), way.last());
    const double pitch = std::min((size.width() + 0.9) / std::max(std::abs(chord.dx()), 1e-9),
                                  (size.height() + 0.5) / std::max(std::abs(chord.dy()), 1e-9));
    const double least = pitch * (lane.waiting - 0.3);
    const double wanted =
        std::max(shareOfLane(packet, in.cluster.now), least + (0.85 - least) * shareOfWay(packet, in.cluster.now));
    const std::optional<double> share = room.shareOn(way, std::min(wanted, 0.85), size + QSizeF(0.2, 0.2), lane.front);
    if (!share) return false;
    lane.front = *share;
    const QLineF ahead = wayAhead(way, *share);
    const QRectF pill = centeredAt(ahead.p1(), size);
    const Tone tone = packet.type == MessageType::Notification ? candidateTone(canvas, packet.voteLeader)
                                                               : toneOf(canvas, in, packet);
    beginMessage(canvas, in, packet, words.isEmpty() ? grown(pill, 0.15) : pill);
    canvas.travels(way);
    canvas.box(pill, packet.held || packet.stale ? Tone{canvas.plain().fill, tone.edge, canvas.plain().text} : tone,
               packet.held ? Edge::Dashed : Edge::Thin, size.height() / 2);
    room.take(pill);
    if (in.subject.event && in.subject.event->id == packet.event) canvas.focus();
    if (words.isEmpty()) return true;
    canvas.text(pill, {words}, type);
    const QLineF unit = ahead.unitVector();
    const double toEdge = std::min(size.width() / 2 / std::max(std::abs(unit.dx()), 1e-9),
                                   size.height() / 2 / std::max(std::abs(unit.dy()), 1e-9));
    const QRectF head = centeredAt(unit.pointAt(toEdge + 0.75), {0.1, 0.1});
    if (!room.isFree(head)) return true;
    canvas.arrow(unit.pointAt(toEdge), unit.pointAt(toEdge + 0.85), tone.edge, Edge::Thin);
    room.take(head);
    return true;
}

UndrawnMessages drawMessages(Canvas& canvas, const ViewInput& in, const Ways& ways, FreeRoom& room) {
    UndrawnMessages undrawn;
    const auto count = [&undrawn](const PacketView& packet) { ++(packet.held ? undrawn.held : undrawn.inFlight); };
    std::map<std::pair<ActorId, ActorId>, Lane> lanes;
    std::vector<const PacketView*> shown;  // the next to arrive first
    for (const PacketView& packet : in.cluster.packets) {
        if (!isShownPacket(in, packet)) continue;
        const QPolygonF way = shown.size() < kMostMessages ? ways.between(packet.from, packet.to) : QPolygonF();
        if (way.isEmpty()) {
            count(packet);
            continue;
        }
        Lane& lane = lanes[{packet.from, packet.to}];
        lane.way = packet.from.isServer() && packet.to.isServer() ? rightLaneOf(way, kLaneOffset) : way;
        ++lane.waiting;
        shown.push_back(&packet);
    }
    for (const PacketView* packet : shown) {
        Lane& lane = lanes.at({packet->from, packet->to});
        const auto place = [&](const QString& words) { return placeMessage(canvas, in, *packet, words, lane, room); };
        const bool isLabeled =
            shown.size() <= kMostLabeled && (place(shownPacketWords(in, *packet)) ||
                                             (!in.isPlain() && place(packetShortWord(*packet, in.cluster.myIds))));
        if (!isLabeled && !place({})) count(*packet);
        --lane.waiting;
    }
    return undrawn;
}

void drawPingPulses(Canvas& canvas, const ViewInput& in, const Ways& ways, const FreeRoom& room) {
    bool isNamed = false;
    for (const PingPulse& pulse : pingPulsesOf(in)) {
        const QPolygonF way = ways.between(pulse.leader, pulse.learner);
        if (way.isEmpty()) continue;
        const QPointF place = placeOfPing(pulse, way, ways.between(pulse.learner, pulse.leader));
        if (room.isFree(centeredAt(place, {0.6, 0.6}))) drawPingPulse(canvas, pulse, place);
        const QPointF center = wayAhead(way, 0.5).p1();
        canvas.begin(keyOf("name of ping", pulse.learner.value));
        for (const QPointF offset : {QPointF(3.1, 0), QPointF(0, -1.1), QPointF(-2.8, -1), QPointF(2.8, -1)}) {
            const QRectF label = centeredAt(center + offset, {4.6, 1.2});
            if (isNamed || !room.isFree(label) || ways.cross(grown(label, 0.3), {}, true)) continue;
            isNamed = canvas.text(label, {ViewText::tr("last ping"), {}},
                                  softType(canvas, TextSize::Small, Qt::AlignHCenter)) > 0;
        }
    }
}

}  // namespace

void drawLinks(Canvas& canvas, const ViewInput& in, const Floor& floor, const Ways& ways) {
    std::set<std::pair<ActorId, ActorId>> carrying;
    for (const PacketView& packet :
         std::span(in.cluster.packets).first(std::min(in.cluster.packets.size(), kMostMessages)))
        carrying.emplace(std::min(packet.from, packet.to), std::max(packet.from, packet.to));
    for (const LinkView& link : in.cluster.links) {
        const bool isIdle =
            !link.connected && !hasCut(link) && !isImpaired(link) && !carrying.contains({link.a, link.b});
        if (isIdle && (in.isPlain() || floor.sideOf(link.a).servers.size() > kMostWithIdleLinks)) continue;
        if (const QPolygonF way = ways.between(link.a, link.b); !way.isEmpty()) drawLink(canvas, in, link, way);
    }
}

UndrawnMessages drawTraffic(Canvas& canvas, const ViewInput& in, const Ways& ways, FreeRoom& room) {
    int notes = 0;
    for (const LinkView& link : in.cluster.links) {
        const QPolygonF way = hasCut(link) || isImpaired(link) ? ways.between(link.a, link.b) : QPolygonF();
        if (way.isEmpty()) continue;
        if (hasCut(link)) placeScissors(canvas, in, link, way, room);
        if (notes < kMostLinkNotes && drawLinkNote(canvas, link, way, room, in.cluster.myIds)) ++notes;
    }
    const UndrawnMessages undrawn = drawMessages(canvas, in, ways, room);
    // Last, so that pointing at a link moves no message.
    const HitTarget& hovered = in.options.hovered;
    const LinkView* pointedAt = linkBetween(in.cluster, hovered.server, hovered.other);
    if (pointedAt && !hasCut(*pointedAt))
        if (const QPolygonF way = ways.between(pointedAt->a, pointedAt->b); !way.isEmpty())
            placeScissors(canvas, in, *pointedAt, way, room);
    drawPingPulses(canvas, in, ways, room);
    return undrawn;
}

}  // namespace zab::overview
