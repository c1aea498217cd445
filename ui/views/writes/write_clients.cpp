// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/write_clients.h"

#include "ui/scene/stage_words.h"

namespace zab {
namespace {

QString clientAnswerWords(const ClientView& client) {
    if (client.outstanding > 1) return ViewText::tr("%n calls waiting", nullptr, client.outstanding);
    if (client.outstanding > 0) return ViewText::tr("waiting");
    if (client.answer.op == OpCode::GetData && client.answer.error == ErrorCode::Ok)
        return ViewText::tr("read “%1”").arg(QString::fromStdString(client.answer.value));
    return QString::fromStdString(client.lastReply);
}

/// The operation alone says more than a call with its middle cut out.
QString fittingCall(const Canvas& canvas, const ClientView& client, double width) {
    const QString call = QString::fromStdString(client.lastCall);
    const bool isReadable = width >= 9 || canvas.widthOf(call, {TextSize::Small, FontRole::Mono}) <= width;
    return isReadable ? call : call.section(QLatin1Char(' '), 0, 0);
}

QString moreClientsWords(std::size_t others) {
    return others > 0 ? ViewText::tr("and %n more clients", nullptr, static_cast<int>(others)) : QString();
}

void drawClientCall(Canvas& canvas, const ClientView& client, std::size_t others, const QRectF& room) {
    constexpr double kPitch = 1.2;
    int line = 0;
    const auto write = [&](const QString& text, const Type& type) {
        if (!text.isEmpty() && (line + 1) * kPitch <= room.height() + 0.25 && room.width() > 5)
            canvas.userText(lineOf(room, kPitch * line++ - 0.1, kPitch), text, type);
    };
    if (room.height() >= 2 * kPitch - 0.25)
        write(fittingCall(canvas, client, room.width()), {TextSize::Small, FontRole::Mono});
    write(clientAnswerWords(client), {TextSize::Body, FontRole::Strong});
    write(moreClientsWords(others), softType(canvas));
}

/// `way` leads from the client to its server. A read turns around in the server's card.
void drawClientWire(Canvas& canvas, const SeatedClient& seat, const QLineF& way) {
    const QColor color = canvas.color(Ink::OnClient);
    canvas.begin(keyOf(seat.hasReadLocally ? "local read" : "wire", seat.client->id.value));
    if (!seat.hasReadLocally)
        return canvas.line({way.p1(), way.p2()}, color, seat.client->connected ? Edge::Thin : Edge::Dashed);
    const QPointF along = (way.p2() - way.p1()) / way.length(), side = QPointF(-along.y(), along.x()) * 0.35;
    const QPointF turn = way.p2() + along * 0.25, tip = way.p2() + along * 0.55;
    canvas.line({way.p1() + side, turn + side, tip + side * 0.45, tip - side * 0.45, turn - side}, color);
    canvas.arrow(turn - side, way.p1() - side, color);
}

/// The oldest message of each direction. Where no request is in flight, its place tells of a local read.
void drawClientMessages(Canvas& canvas, const ViewInput& in, const SeatedClient& seat, ServerId server,
                        const QLineF& way, const QRectF& request, const QRectF& reply) {
    const auto drawOldest = [&](ActorId from, ActorId to, const QRectF& pill, const QLineF& route) {
        const std::vector<const PacketView*> messages = messagesBetween(in, from, to);
        if (messages.empty()) return false;
        drawMessage(canvas, in, *messages.front(), pill, route);
        if (isFocusedMessage(in, *messages.front())) canvas.focus();
        return true;
    };
    drawOldest(server, seat.client->id, reply, {way.p2(), way.p1()});
    if (drawOldest(seat.client->id, server, request, way) || !seat.hasReadLocally) return;
    canvas.begin(keyOf("local read label", seat.client->id.value));
    canvas.text(request.adjusted(-0.1, 0, 0.1, 0), {ViewText::tr("local read"), {}},
                {TextSize::Small, FontRole::Strong, Qt::AlignHCenter, canvas.color(Ink::OnClient)});
}

}  // namespace

void drawClientsBeside(Canvas& canvas, const ViewInput& in, ServerId server, std::vector<SeatedClient> clients,
                       const QRectF& area) {
    constexpr double kLowestCard = 5.1, kHighestCard = 6.6, kCardGap = 0.3;
    const std::size_t all = clients.size();
    clients.resize(std::min(all, static_cast<std::size_t>(std::max(1.0, area.height() / (kLowestCard + kCardGap)))));
    std::ranges::sort(clients, {}, [](const SeatedClient& seat) { return seat.client->id; });
    const auto count = static_cast<double>(clients.size());
    const double height = std::min(kHighestCard, (area.height() + kCardGap) / count - kCardGap);
    const double gap = area.width() > 10 ? 5.4 : 1.5;
    QRectF card = lineOf(area, (area.height() + kCardGap - count * (height + kCardGap)) / 2, height);
    card.setLeft(area.left() + gap);
    for (const SeatedClient& seat : clients) {
        const ClientView& client = *seat.client;
        const std::size_t others = &seat == &clients.back() ? all - clients.size() : 0;
        const double y = card.center().y();
        const QLineF way(card.left(), y, area.left(), y);
        drawClientWire(canvas, seat, way);
        const QString state = !client.connected            ? ViewText::tr("connecting")
                              : others > 0 && height < 6.3 ? ViewText::tr("%1 more").arg(others)
                                                           : QString();
        drawClientCard(canvas, in, client, card, state,
                       [&](const QRectF& room) { drawClientCall(canvas, client, height < 6.3 ? 0 : others, room); });
        const double offset = std::min(1.2, height / 2 - 0.6);
        const QRectF pill(area.left() + 0.35, y - 0.65, gap - 0.7, 1.3);
        drawClientMessages(canvas, in, seat, server, way, pill.translated(0, -offset), pill.translated(0, offset));
        card.translate(0, height + kCardGap);
    }
}

void drawClientAbove(Canvas& canvas, const ViewInput& in, ServerId server, const std::vector<SeatedClient>& clients,
                     const QRectF& area) {
    const SeatedClient& seat = clients.front();
    const ClientView& client = *seat.client;
    const QRectF card = lineOf(area, 0, 2.3);
    const double x = area.left() + 5.6;
    const QLineF way(x, card.bottom(), x, area.bottom());
    drawClientWire(canvas, seat, way);
    canvas.text({x + 5.6, card.bottom(), area.right() - x - 5.6, way.dy()}, {moreClientsWords(clients.size() - 1), {}},
                softType(canvas, TextSize::Small, Qt::AlignRight));
    drawClientCard(canvas, in, client, card, {}, [&](const QRectF&) {
        const double id = canvas.widthOf(clientWord(client.id), {TextSize::Large, FontRole::Strong});
        const QRectF room = card.adjusted(id + 1.3, 0, -2.4, 0);
        const Type answer{TextSize::Small, FontRole::Strong, Qt::AlignRight};
        const double used =
            canvas.userText(room.adjusted(room.width() * 0.4, 0, 0, 0), clientAnswerWords(client), answer);
        canvas.userText(room.adjusted(0, 0, -used - 0.5, 0), fittingCall(canvas, client, room.width() - used - 0.5),
                        {TextSize::Small, FontRole::Mono});
    });
    const QRectF pill(x - 5.3, way.center().y() - 0.65, 4.7, 1.3);
    drawClientMessages(canvas, in, seat, server, way, pill, pill.translated(5.9, 0));
}

}  // namespace zab
