// SPDX-License-Identifier: GPL-3.0-or-later
// Clients beside their servers, with their last call and its reply. Those that do not fit are counted.
#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/wire/codes.h"
#include "ui/views/kit/client_words.h"
#include "ui/views/kit/countdown.h"
#include "ui/views/kit/owner_countdown.h"
#include "ui/views/kit/plain_words.h"
#include "ui/views/kit/room.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/views/overview/overview_parts.h"
#include "ui/words/text/stage_words.h"

namespace zab::overview {
namespace {

constexpr std::size_t kMostClientCards = 8, kMostClientsAtServer = 3;
constexpr std::array kClientCards{QSizeF(14.6, 5.8), QSizeF(10.8, 5.8)};
constexpr QSizeF kClientChip{6.2, 2.1}, kClientName{3, 1.6};

void drawSeenZxid(Canvas& canvas, const ViewInput& in, const ClientView& client, const QRectF& line,
                  Qt::Alignment align) {
    if (!in.shows(Detail::Zxids)) return;
    const QString zxid = zxidWord(client.lastZxid);
    canvas.text(line, {ViewText::tr("has seen zxid %1").arg(zxid), ViewText::tr("zxid %1").arg(zxid), {}},
                {TextSize::Small, FontRole::Body, align});
}

void drawLastCall(Canvas& canvas, const ViewInput& in, const ClientView& client, const LastCall& last,
                  const QRectF& inside, bool hasOneLine) {
    canvas.begin(keyOf("answer", client.id.value), {.kind = HitKind::Answer, .client = client.id}, inside);
    canvas.describe(ViewText::tr("%1's last request").arg(clientWord(client.id)),
                    last.call + QLatin1Char('\n') + last.outcome);
    if (hasOneLine) {
        canvas.userText(lineOf(inside, -0.25, 1.2).adjusted(0, 0, 0.55, 0), last.isOpen ? last.call : last.outcome,
                        {TextSize::Small, FontRole::Strong});
        return;
    }
    const double half = inside.height() / 2;
    canvas.userText(lineOf(inside, -0.1, half), last.call, {TextSize::Small});
    Type type{TextSize::Body, FontRole::Strong};
    if (canvas.widthOf(last.outcome, type) > inside.width()) type.size = TextSize::Small;
    const double used = canvas.userText(lineOf(inside, half, half).adjusted(0, 0, 0.55, 0), last.outcome, type);
    if (last.hasFailed && used + 1.4 < inside.width())
        canvas.icon({inside.left() + used + 0.9, inside.top() + 1.5 * half}, 1.05, "warning",
                    canvas.color(Ink::DownText));
    // Its first line is taken by its trouble, and the zxid decides which server accepts it.
    if (!client.connected && !last.hasFailed)
        drawSeenZxid(canvas, in, client, lineOf(inside, half, half).adjusted(used + 0.6, 0, 0, 0), Qt::AlignRight);
}

/// As small as its words allow. It sits where the wire meets its place, so that it grows without moving the wire.
QRectF clientCardIn(const QRectF& place, QSizeF size, QPointF wireEnd) {
    return movedInto(place, centeredAt(wireEnd, size.boundedTo(place.size())));
}

double idleClientWidth(const Canvas& canvas, const ClientView& client, const QString& state) {
    const bool hasZxid = state.isEmpty() && client.lastZxid != Zxid();
    const QString words = hasZxid ? ViewText::tr("zxid %1").arg(zxidWord(client.lastZxid)) : state;
    return std::max(kClientChip.width(), canvas.widthOf(clientWord(client.id), {TextSize::Large, FontRole::Strong}) +
                                             canvas.widthOf(words, {TextSize::Small, FontRole::Strong}) + 3.8);
}

/// Returns the wire to its server.
QLineF drawClient(Canvas& canvas, const ViewInput& in, const ClientView& client, ServerId home, const QRectF& place,
                  const QRectF& server) {
    const bool isFull = place.height() > kClientChip.height() + 1;
    LastCall last = isFull ? lastCallOf(in, client) : LastCall();
    if (last.isOld && !in.isFocus(client.id) && in.options.selected.client != client.id) last = {};
    const Countdown* countdown = shownCountdown(in, client.id);
    const QString trouble = troubleOf(in, client);
    const QString state = trouble.isEmpty() && last.isOpen && countdown ? ViewText::tr("waiting") : trouble;
    QSizeF size = place.size();
    if (last.outcome.isEmpty())
        size = countdown ? QSizeF(place.width(), 4.8) : QSizeF(idleClientWidth(canvas, client, state), 2.3);
    const QLineF wire = wireBetween(place, server);
    const QRectF card = clientCardIn(place, size, wire.p1());
    if (client.alive && client.server == home && in.shows(Detail::Servers)) {
        canvas.begin(keyOf("wire", client.id.value, home.value));
        canvas.line({wire.p1(), wire.p2()}, canvas.color(Ink::OnClient),
                    trouble.isEmpty() ? Edge::Normal : Edge::Dashed);
    }
    QRectF below;
    drawClientCard(canvas, in, client, card, state, [&](const QRectF& inside) {
        below = inside;
        if (!state.isEmpty()) return;
        const double id = canvas.widthOf(clientWord(client.id), {TextSize::Large, FontRole::Strong});
        const QRectF head(QPointF(inside.left() + id + 0.5, card.top() + 0.2),
                          QPointF(card.right() - 2.3, inside.top()));
        if (client.lastZxid != Zxid()) drawSeenZxid(canvas, in, client, head, Qt::AlignLeft);
    });
    if (!last.outcome.isEmpty()) drawLastCall(canvas, in, client, last, below, countdown != nullptr);
    drawCountdownOn(canvas, in, client.id, card,
                    isFull ? lineOf(below, below.height() - kCountdownHeight, kCountdownHeight) : QRectF());
    return wire;
}

/// The one thing that matters most about the client now.
QString standingOfClient(const ViewInput& in, const ClientView& client) {
    if (!in.shows(Detail::Servers)) return ViewText::tr("a program");
    if (QString trouble = troubleOf(in, client); !trouble.isEmpty()) return trouble;
    const LastCall last = lastCallOf(in, client);
    if (last.isOpen) return ViewText::tr("waiting");
    if (const QString news = lastNewsOf(in, client.id); !news.isEmpty()) return ViewText::tr("heard: %1").arg(news);
    const ServerView* server = in.server(client.server);
    for (const std::string& path : in.options.paths) {
        const Znode* znode = server ? server->tree.find(path) : nullptr;
        if (znode && znode->isEphemeral() && znode->ephemeralOwner == client.session)
            return ViewText::tr("owns %1").arg(shortPathWord(path));
    }
    if (!client.watches.empty()) return ViewText::tr("watches %1").arg(shortPathWord(client.watches.front().path));
    // A restarted client no longer has what it got in its old session.
    const Event* reply = in.trace.newest({{EventKind::ClientReply}, client.id});
    if (reply && fields::Call{*reply}.session() != client.session) return ViewText::tr("client");
    if (last.hasFailed) return ViewText::tr("refused");
    return last.call.isEmpty() ? ViewText::tr("client") : ViewText::tr("%1: %2").arg(last.call, last.outcome);
}

void drawLargeClient(Canvas& canvas, const ViewInput& in, const ClientView& client, const QRectF& card,
                     const QRectF& server, Ways& ways, ServerId home) {
    const QLineF wire = wireBetween(card, server);
    ways.add(client.id, home, {wire.p1(), wire.p2()});
    if (client.alive && client.connected && in.shows(Detail::Servers)) {
        canvas.begin(keyOf("wire", client.id.value, home.value));
        canvas.line({wire.p1(), wire.p2()}, canvas.color(Ink::OnClient), client.cut ? Edge::Dashed : Edge::Normal);
    }
    drawClientCard(canvas, in, client, card, {}, [&](const QRectF& inside) {
        const QString standing = standingOfClient(in, client);
        if (canvas.hasWords()) canvas.describe(clientWord(client.id), standing);
        const QRectF line = lineOf(inside, 0, 1.5).adjusted(0, 0, 0.4, 0);
        const bool fits = canvas.widthOf(standing) <= line.width();
        canvas.userText(line, standing, {fits ? TextSize::Body : TextSize::Small});
    });
    drawCountdownOn(canvas, in, client.id, card, lineOf(card, card.height() + 0.3, kCountdownHeight));
}

/// Something this small may cover a link, if it would be left out otherwise.
std::optional<QRectF> placeForChip(ServerId home, QSizeF size, const Ways& ways, const FreeRoom& room) {
    const std::optional<QRectF> clear = room.placeBeside(home, std::array{size}, ways);
    return clear ? clear : room.placeBeside(home, std::array{size}, ways, true);
}

/// Where the servers fill their side, a corner is the last place for a client that the caption names. It may be null.
QRectF freeCornerOf(const Canvas& canvas, const SidePlace& side) {
    const QRectF top(
        {side.frame.right() - kClientName.width() - 0.4, side.title.center().y() - kClientName.height() / 2},
        kClientName);
    for (const QRectF& corner : {top, top.translated(0, side.frame.bottom() - 0.2 - top.bottom())})
        if (canvas.isBlankInFrame(corner.adjusted(0, 0.3, 0, -0.3))) return corner;
    return {};
}

/// False if there is no room.
bool drawPile(Canvas& canvas, ServerId home, int count, bool isRest, const Floor& floor, const Ways& ways,
              FreeRoom& room, const MyIds& ids) {
    const QString words = (isRest ? QStringLiteral("+") : QString()) + clientsWord(count);
    const Type type{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    const std::optional<QRectF> place = placeForChip(home, {canvas.widthOf(words, type) + 1.2, 1.8}, ways, room);
    if (!place) return false;
    const QLineF wire = wireBetween(*place, floor.cards.at(home));
    canvas.begin(keyOf("clients", home.value), {HitKind::ClientPile, home}, *place);
    canvas.describe(StageText::tr("%n more clients at %1", nullptr, count).arg(serverWord(home, ids)));
    canvas.box(*place, toneOf(canvas, ClientView()), Edge::Thin);
    canvas.line({wire.p1(), wire.p2()}, canvas.color(Ink::OnClient), Edge::Thin);
    canvas.text(*place, {words}, type);
    room.take(*place);
    return true;
}

}  // namespace

int drawClients(Canvas& canvas, const ViewInput& in, const ClientsByServer& clients, const Floor& floor, Ways& ways,
                FreeRoom& room) {
    const bool areFew = in.cluster.clients.size() <= kMostClientCards;
    std::map<ServerId, int> counted;
    // The participants are placed first, because there may not be room for every card.
    std::vector<std::pair<ServerId, const ClientView*>> ordered;
    for (const auto& [home, all] : clients)
        for (const ClientView* client : all) ordered.emplace_back(home, client);
    if (in.hasEarlierExperiments)
        std::stable_partition(ordered.begin(), ordered.end(), [&in](const auto& one) {
            return in.cluster.experiment.participants.has(one.second->id);
        });
    sortByNeed(ordered, in, [](const auto& one) { return one.second->id; });
    for (const auto& [home, client] : ordered) {
        if (const auto own = floor.clients.find(client->id); own != floor.clients.end()) {
            drawLargeClient(canvas, in, *client, own->second, floor.cards.at(home), ways, home);
            continue;
        }
        const bool isNamed = needOf(in, client->id) == Need::Subject && in.subject.actors.size() <= kMostClientCards;
        const bool isLarge = areFew || in.options.selected.client == client->id || isNamed;
        const bool isShown = isLarge || (clients.at(home).size() <= kMostClientsAtServer && floor.cards.size() <= 7);
        std::optional<QRectF> place;
        if (isLarge) place = room.placeBeside(home, kClientCards, ways);
        if (!place && isShown) place = placeForChip(home, kClientChip, ways, room);
        // A card with only its name still says where the client is, and can be dragged.
        if (!place && isLarge) place = placeForChip(home, kClientName, ways, room);
        const bool needsCorner = !place && isNamed && floor.sides.size() > 1;
        if (const QRectF corner = needsCorner ? freeCornerOf(canvas, floor.sideOf(home)) : QRectF(); !corner.isNull()) {
            drawClientCard(canvas, in, *client, corner, {});
            drawCountdownOn(canvas, in, client->id, corner);
            room.take(corner);
            continue;
        }
        if (!place) {
            ++counted[home];
            continue;
        }
        const QLineF wire = drawClient(canvas, in, *client, home, *place, floor.cards.at(home));
        ways.add(client->id, home, {wire.p1(), wire.p2()});
        room.take(*place);
    }
    int hidden = 0;
    for (const auto& [home, count] : counted)
        if (!drawPile(canvas, home, count, count < std::ssize(clients.at(home)), floor, ways, room, in.cluster.myIds))
            hidden += count;
    return hidden;
}

}  // namespace zab::overview
