// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/roster/wires.h"

#include "ui/views/kit/followed_write.h"
#include "ui/views/kit/plain_words.h"
#include "ui/views/kit/queue_cells.h"
#include "ui/views/kit/ways.h"
#include "ui/words/text/stage_words.h"

#include <map>

namespace zab {
namespace {

constexpr double kWireTokenRadius = 0.72;

/// From the client to the server. The wires of higher rows run further inside, so that few of them cross.
QPolygonF wireOfRow(const Roster& roster, std::size_t index, ServerId server, double inset) {
    const auto& [client, card, lane] = roster.clients[index];
    const double edge = card.left() - inset;
    const auto share =
        static_cast<double>(index + 1) / static_cast<double>(std::max<std::size_t>(3, roster.clients.size()));
    const double x = edge - 0.1 - (edge - std::min(0.8, edge / 2)) * share, y = roster.yOf(server);
    return {{client->at ? edge : card.left(), card.center().y()}, {x, card.center().y()}, {x, y}, {edge, y}};
}

/// Returns the nearest height at which nothing lies between the roster and `from`.
double freeHeightLeftOf(const Canvas& canvas, const Roster& roster, QPointF from) {
    const double top = roster.heading.bottom() + 0.1, left = roster.lanes.left() + 0.2;
    for (int step = 0; step < 80; ++step)
        for (const double y : {from.y() + 0.5 * step, from.y() - 0.5 * step})
            if (y > top && y < roster.footer.top() && canvas.isBlank({left, y - 0.2, from.x() - left, 0.4})) return y;
    return top;
}

/// A client that the view has taken into its picture has a wire only while something passes. That leads around the
/// picture, and then along the roster.
QPolygonF wayOfDrawnClient(const Canvas& canvas, const Roster& roster, ClientId client, ServerId server) {
    const QRectF card = canvas.boundsOf({.kind = HitKind::Client, .client = client});
    if (card.isEmpty()) return {};
    const double x = roster.lanes.left() - kWireTokenRadius, below = card.bottom() + kWireTokenRadius;
    const QRectF goal = roster.rowOf(server)->card;
    if (card.right() > roster.lanes.right() - 1 && !canvas.isBlank({x + 1, below, card.left() - x - 2, 0.1})) {
        const QPointF start(card.left(), card.top() + 1), beside = start - QPointF(kWireTokenRadius + 0.1, 0);
        const double y = freeHeightLeftOf(canvas, roster, beside);
        return {start, beside, {beside.x(), y}, {x, y}, {x, goal.center().y()}, {goal.right(), goal.center().y()}};
    }
    return {{card.center().x(), card.bottom()},
            {card.center().x(), below},
            {x, below},
            {x, goal.center().y()},
            {goal.right(), goal.center().y()}};
}

struct WireToken {
    const PacketView* packet = nullptr;
    QPolygonF way;
    QPointF center;
    bool hasRoomForName = false;

    bool isNear(QPointF place) const {
        return std::max(std::abs(center.x() - place.x()), std::abs(center.y() - place.y())) <
               2 * kWireTokenRadius + 0.05;
    }
};

/// Wires run close together, so a token may have to stay back to be clear of those on the others.
double clearDistanceOn(const QPolygonF& way, double distance, const std::vector<WireToken>& others) {
    for (int step = 0; step < 8 && distance - 0.4 * step > 0; ++step) {
        const QPointF place = pointAlong(way, distance - 0.4 * step);
        if (std::ranges::none_of(others, [place](const WireToken& other) { return other.isNear(place); }))
            return distance - 0.4 * step;
    }
    return distance;
}

void drawWireToken(Canvas& canvas, const ViewInput& in, const WireToken& token, bool isClear) {
    const PacketView& packet = *token.packet;
    const QPointF center = token.center;
    Tone tone = packet.type == MessageType::ClientReply ? toneOf(canvas, in, packet)
                                                        : canvas.solid(Ink::OnClient, Ink::Surface);
    const char* icon = packet.to.isServer() ? "chevron-up" : "chevron-down";
    if (packet.type == MessageType::ClientReply) icon = "check";
    if (packet.type == MessageType::Disconnect || isRefusal(in, packet)) icon = "close";
    if (!packet.watchPath.empty()) {
        tone = canvas.solid(Ink::Looking, Ink::OnLooking);
        icon = "observer";
    }
    if (packet.held) tone = {canvas.color(Ink::Surface), tone.edge, canvas.color(Ink::Text)};
    // Beside the tags of a partition, a narrow view leaves room only for a dot.
    double radius = std::clamp(center.x() + 0.2, 0.25, kWireTokenRadius);
    if (isOfOtherCall(in, packet)) {
        tone = canvas.solid(Ink::LineStrong, Ink::Text);
        radius = std::min(radius, 0.3);
    }
    beginMessage(canvas, in, packet, {center - QPointF(radius, radius), QSizeF(2, 2) * radius});
    canvas.travels(token.way);
    canvas.circle(center, radius, tone, packet.held ? Edge::Dashed : Edge::Thin);
    const bool isNamed =
        packet.type == MessageType::ClientRequest && radius > 0.5 && isClear && token.hasRoomForName &&
        namesClients(in) &&
        canvas.text({center - QPointF(radius, radius), QSizeF(2, 2) * radius}, {clientWord(packet.from.client()), {}},
                    {TextSize::Small, FontRole::Strong, Qt::AlignHCenter}) > 0;
    if (radius > 0.5 && !isNamed) canvas.icon(center, 1, icon, tone.text);
    if (isFocusedMessage(in, packet)) canvas.focus();
}

void drawWireTokens(Canvas& canvas, const ViewInput& in, const Roster& roster, double inset) {
    constexpr int kMostOnWire = 2, kMostTokens = 24;
    std::map<std::pair<ActorId, ActorId>, std::vector<double>> drawn;  // how far along its wire each token is
    std::map<std::pair<ClientId, ServerId>, QPolygonF> ways;
    std::vector<WireToken> tokens;
    for (const PacketView& packet : in.cluster.packets) {
        if (packet.from.isServer() == packet.to.isServer()) continue;
        const ServerId server = (packet.to.isServer() ? packet.to : packet.from).server();
        const ClientId client = (packet.to.isServer() ? packet.from : packet.to).client();
        const auto row = std::ranges::find(roster.clients, client, [](const ClientRow& one) { return one.client->id; });
        const bool hasRow = row != roster.clients.end();
        if ((!hasRow && (!in.isPassing() || !packet.watchPath.empty())) || !roster.rowOf(server)) continue;
        std::vector<double>& ahead = drawn[{packet.from, packet.to}];
        const HitTarget target{.kind = HitKind::Packet, .sequence = packet.sequence, .event = packet.event};
        if (std::ssize(ahead) == kMostOnWire || !isShownPacket(in, packet) || canvas.has(target)) continue;
        const auto [known, isNew] = ways.try_emplace({client, server});
        if (isNew)
            known->second =
                hasRow ? wireOfRow(roster, static_cast<std::size_t>(row - roster.clients.begin()), server, inset)
                       : wayOfDrawnClient(canvas, roster, client, server);
        QPolygonF way = known->second;
        if (way.isEmpty()) continue;
        if (!hasRow && isNew) {
            canvas.begin(keyOf("way of client", client.value, server.value));
            canvas.line(way, canvas.color(Ink::OnClient), Edge::Thin);
        }
        if (packet.from.isServer()) std::ranges::reverse(way);
        double distance = lengthOf(way) * shareOfLane(packet, in.cluster.now, 0.75);
        if (!ahead.empty()) distance = std::min(distance, ahead.back() - 2 * kWireTokenRadius - 0.1);
        ahead.push_back(clearDistanceOn(way, distance, tokens));
        const QPointF center = pointAlong(way, ahead.back());
        const bool isBesideCards = hasRow && inset == 0 && center.x() > 0.65 && center.x() < row->card.left() - 0.55;
        tokens.push_back({&packet, way, center, !canvas.isNarrow() && (isBesideCards || !hasRow)});
        if (std::ssize(tokens) == kMostTokens) break;
    }
    for (const WireToken& token : tokens) {
        const auto isNear = [&token](const WireToken& other) { return &other != &token && other.isNear(token.center); };
        drawWireToken(canvas, in, token, std::ranges::none_of(tokens, isNear));
    }
}

}  // namespace

void drawClientWires(Canvas& canvas, const ViewInput& in, const Roster& roster, double inset) {
    for (std::size_t i = 0; i < roster.clients.size(); ++i) {
        const ClientView& client = *roster.clients[i].client;
        if (!client.alive || !client.connected || !roster.rowOf(client.server)) continue;
        canvas.begin(keyOf("wire", client.id.value, client.server.value));
        canvas.backdrop();
        canvas.line(wireOfRow(roster, i, client.server, inset), canvas.color(Ink::OnClient),
                    client.cut ? Edge::Dashed : Edge::Thin);
    }
    drawWireTokens(canvas, in, roster, inset);
}

void drawPacketsBesideRoster(Canvas& canvas, const ViewInput& in, const Roster& roster) {
    using enum MessageType;
    constexpr std::array kOfWrite{Request, Proposal, Ack, Commit, Inform};
    constexpr std::size_t kMostPackets = 48;
    constexpr double kRadius = 0.5;
    if (!in.isPassing() || in.cluster.packets.size() > kMostPackets) return;
    for (const PacketView& packet : in.cluster.packets) {
        if (std::ranges::count(kOfWrite, packet.type) == 0 || !isShownPacket(in, packet)) continue;
        const ServerRow *from = roster.rowOf(packet.from.server()), *to = roster.rowOf(packet.to.server());
        if (!from || !to || canvas.has({.kind = HitKind::Packet, .sequence = packet.sequence, .event = packet.event}))
            continue;
        const double edge = from->card.right(), x = edge + kRadius + 0.1;
        const double start = from->card.center().y(), end = to->card.center().y();
        const QPointF center(x, start + (end - start) * shareOfLane(packet, in.cluster.now));
        beginMessage(canvas, in, packet, {center - QPointF(kRadius, kRadius), QSizeF(2, 2) * kRadius});
        canvas.travels({{edge, start}, {x, start}, {x, end}, {edge, end}});
        canvas.circle(center, kRadius, toneOf(canvas, in, packet), Edge::Thin);
    }
}

}  // namespace zab
