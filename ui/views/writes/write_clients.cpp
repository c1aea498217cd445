// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/write_clients.h"

#include "ui/views/kit/owner_countdown.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/words/text/stage_words.h"

#include <span>

namespace zab {
namespace {

QString clientAnswerWords(const ClientView& client) {
    if (client.outstanding > 1) return ViewText::tr("%n calls waiting", nullptr, client.outstanding);
    if (client.outstanding > 0) return ViewText::tr("waiting");
    if (client.answer.op == OpCode::GetData && client.answer.error == ErrorCode::Ok)
        return ViewText::tr("read “%1”").arg(QString::fromStdString(client.answer.value));
    return QString::fromStdString(client.lastReply);
}

constexpr double kIdleWriterHeight = 2.1, kWriterLine = 1.2, kWriterGap = 0.2, kWriterChipHeight = 1.4;

/// The lines below its name: its call, the reply, and a countdown.
int writerLinesOf(const ViewInput& in, const ClientView& client) {
    return (client.alive && !client.lastCall.empty() ? 2 : 0) + (shownCountdown(in, client.id) ? 1 : 0);
}

double writerHeightOf(int lines) {
    return lines == 0 ? kIdleWriterHeight : lines == 1 ? 3.5 : 2.6 + lines * kWriterLine;
}

QString writerStateOf(const ClientView& client) {
    if (!client.alive) return client.closes ? ViewText::tr("closed") : ViewText::tr("crashed");
    if (client.frozen) return ViewText::tr("frozen");
    if (client.expired) return ViewText::tr("expired");
    if (client.cut) return ViewText::tr("cut off");
    return client.connected ? QString() : ViewText::tr("connecting");
}

void drawWriterReply(Canvas& canvas, const ClientView& client, const QRectF& line) {
    const QString answer = clientAnswerWords(client);
    if (canvas.text(line, {answer, {}}, {TextSize::Body, FontRole::Strong}) > 0) return;
    if (canvas.text(line, {answer, {}}, {TextSize::Small, FontRole::Strong}) > 0) return;
    canvas.userText(line, answer, {TextSize::Small});
}

/// In a low card, the call gives way first, and the reply last.
void drawWriter(Canvas& canvas, const ViewInput& in, const ClientView& client, std::size_t hidden, const QRectF& card) {
    const bool hasCall = client.alive && !client.lastCall.empty(),
               countsDown = shownCountdown(in, client.id) != nullptr;
    QString state = writerStateOf(client);
    if (!client.connected && canvas.widthOf(state, {TextSize::Small, FontRole::Strong}) > card.width() - 5.4)
        state = ViewText::tr("offline");
    if (state.isEmpty() && hidden > 0) state = ViewText::tr("+%1 more").arg(hidden);
    if (state.isEmpty() && hasCall && card.height() < 3.4) state = clientAnswerWords(client);
    QRectF forCountdown;
    drawClientCard(canvas, in, client, card, state, [&](const QRectF& room) {
        int lines = static_cast<int>((card.bottom() - room.top()) / kWriterLine);
        QRectF line(card.left() + 0.45, room.top() - 0.15, card.width() - 0.7, kWriterLine);
        if (countsDown && lines > (hasCall ? 1 : 0)) forCountdown = line.translated(0, --lines * kWriterLine);
        if (!hasCall || lines == 0) return;
        if (lines > 1) {
            const QString call = QString::fromStdString(client.lastCall), op = call.section(QLatin1Char(' '), 0, 0);
            const QString path = shortPathWord(call.section(QLatin1Char(' '), 1).toStdString());
            canvas.text(line, {(op + QLatin1Char(' ') + path).trimmed(), op, {}}, {TextSize::Small, FontRole::Mono});
            line.translate(0, kWriterLine);
        }
        drawWriterReply(canvas, client, line);
    });
    drawCountdownOn(canvas, in, client.id, card, forCountdown);
}

/// The clients that have no room for a card of their own.
void drawWriterChips(Canvas& canvas, const ViewInput& in, std::span<const SeatedClient> clients, QRectF line) {
    for (; !clients.empty(); clients = clients.subspan(1)) {
        const ClientView& client = *clients.front().client;
        const double width = canvas.widthOf(clientWord(client.id), {TextSize::Body, FontRole::Strong}) + 1;
        if (width + (clients.size() > 1 ? 2.4 : 0) > line.width()) break;
        drawClientCard(canvas, in, client, {line.topLeft(), QSizeF(width, line.height())}, {});
        line.setLeft(line.left() + width + 0.3);
    }
    canvas.begin({});
    if (!clients.empty()) canvas.text(line, {QStringLiteral("+%1").arg(clients.size()), {}}, softType(canvas));
}

/// `way` leads from the client to its server. A read turns around in the server's card.
void drawClientWire(Canvas& canvas, const SeatedClient& seat, ServerId server, const QLineF& way) {
    if (!seat.client->alive) return;
    const QColor color = canvas.color(Ink::OnClient);
    canvas.begin(keyOf(seat.hasReadLocally ? "local read" : "wire", seat.client->id.value));
    if (!seat.hasReadLocally)
        return canvas.line({way.p1(), way.p2()}, color,
                           seat.client->connected && seat.client->server == server ? Edge::Thin : Edge::Dashed);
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
    const auto heightOf = [&in](const SeatedClient& seat, int mostLines) {
        return writerHeightOf(std::min(mostLines, writerLinesOf(in, *seat.client)));
    };
    const auto totalOf = [&](int mostLines) {
        double total = -kWriterGap;
        for (const SeatedClient& seat : clients) total += heightOf(seat, mostLines) + kWriterGap;
        return total;
    };
    QRectF room = area.adjusted(area.width() > 13 ? 4.8 : 1.4, 0, 0, 0);
    const int lines = clients.size() > 1 && totalOf(3) > room.height() && totalOf(1) <= room.height() ? 1 : 3;
    std::size_t hidden = 0;
    if (clients.size() > 1 && totalOf(lines) > room.height()) {
        const bool hasChips = room.height() >= 3.4 + kWriterGap + kWriterChipHeight;
        const QRectF line = lineOf(room, room.height() - kWriterChipHeight, kWriterChipHeight);
        if (hasChips) drawWriterChips(canvas, in, std::span(clients).subspan(1), line);
        if (hasChips) room.setBottom(line.top() - kWriterGap);
        else hidden = clients.size() - 1;
        clients.resize(1);
    }
    std::ranges::sort(clients, {}, [](const SeatedClient& seat) { return seat.client->id; });
    for (const SeatedClient& seat : clients) {
        QRectF card = lineOf(room, 0, std::min(room.height(), heightOf(seat, lines)));
        if (hidden == 0 && writerLinesOf(in, *seat.client) == 0 && writerStateOf(*seat.client).isEmpty())
            card.setWidth(6.2);
        const double y = card.center().y(), height = std::min(1.3, card.height() / 2);
        const QLineF way(card.left(), y, area.left(), y);
        drawClientWire(canvas, seat, server, way);
        drawWriter(canvas, in, *seat.client, hidden, card);
        const double offset = std::min(1.2, (card.height() - height) / 2);
        const QRectF pill(area.left() + 0.2, y - height / 2, card.left() - area.left() - 0.4, height);
        drawClientMessages(canvas, in, seat, server, way, pill.translated(0, -offset), pill.translated(0, offset));
        room.setTop(card.bottom() + kWriterGap);
    }
}

}  // namespace zab
