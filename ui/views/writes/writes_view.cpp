// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/writes_view.h"

#include "ui/scene/stage_words.h"
#include "ui/views/writes/ack_counters.h"
#include "ui/views/writes/queues.h"
#include "ui/views/writes/writes_facts.h"

namespace zab {
namespace {

constexpr double kLowestRow = 3.3, kHighestRow = 10.5, kLogHeight = 2.1;

/// From left to right: the leader, the queues, the learners, and the learners' clients.
struct WriteColumns {
    QRectF leader, queues, learners, clients;
    std::vector<Zxid> zxids;
    double logPitch = 0;
};

WriteColumns writeColumnsOf(const Canvas& canvas, const ViewInput& in, const QRectF& area, bool hasClients) {
    const bool isWide = area.width() >= 64;
    const double leader = std::clamp(area.width() * 0.255, 13.0, 21.0);
    const double clients = !hasClients ? 0 : isWide ? area.width() * 0.2 : 5;
    const double learners = !isWide && hasClients ? 7.5 : std::min(area.width() * (hasClients ? 0.18 : 0.22), 18.0);
    WriteColumns columns;
    columns.leader = {area.topLeft(), QSizeF(leader, area.height())};
    columns.clients = area.adjusted(area.width() - clients, 0, 0, 0);
    columns.learners = {columns.clients.left() - learners, area.top(), learners, area.height()};
    columns.queues = {columns.leader.topRight(), columns.learners.bottomLeft()};
    columns.logPitch = 3;
    for (const Zxid zxid : logColumns(in.cluster, 6))
        columns.logPitch =
            std::max(columns.logPitch, canvas.widthOf(zxidWord(zxid), {TextSize::Body, FontRole::MonoStrong}) + 0.8);
    columns.zxids = logColumns(in.cluster, static_cast<std::size_t>((learners - 1.1) / columns.logPitch));
    return columns;
}

void drawLogRow(Canvas& canvas, const ServerView& server, const WriteColumns& columns, const QRectF& line) {
    if (line.height() < 1.4) return;
    const auto isShown = [&columns](const LogCell& entry) {
        return !entry.voided && std::ranges::count(columns.zxids, entry.zxid) > 0;
    };
    for (const LogCell& entry : server.log) {
        if (!isShown(entry)) continue;
        const auto column = static_cast<double>(std::ranges::find(columns.zxids, entry.zxid) - columns.zxids.begin());
        const QRectF cell(line.left() + column * columns.logPitch, line.top(), columns.logPitch - 0.3, line.height());
        drawLogEntry(canvas, server.id, entry, cell);
    }
    if (server.log.empty() || std::ranges::any_of(server.log, isShown)) return;
    canvas.begin(keyOf("behind", server.id.value));
    canvas.text(line, {ViewText::tr("log ends at %1").arg(zxidWord(server.log.back().zxid)), {}}, softType(canvas));
}

// --- Clients ---------------------------------------------------------------------------------------------------------

QString answerWords(const ClientView& client) {
    if (!client.connected) return ViewText::tr("connecting");
    if (client.outstanding > 1) return ViewText::tr("%n calls waiting", nullptr, client.outstanding);
    if (client.outstanding > 0) return ViewText::tr("waiting");
    if (client.answer.op == OpCode::GetData && client.answer.error == ErrorCode::Ok)
        return ViewText::tr("read “%1”").arg(QString::fromStdString(client.answer.value));
    return QString::fromStdString(client.lastReply);
}

void drawCall(Canvas& canvas, const ClientView& client, std::size_t others, const QRectF& room) {
    const QString more = ViewText::tr("and %n more clients", nullptr, static_cast<int>(others));
    const double pitch = 1.25;
    int line = 0;
    const auto write = [&](const QString& text, const Type& type) {
        if (!text.isEmpty() && (line + 1) * pitch <= room.height() + 0.2 && room.width() > 5)
            canvas.userText(lineOf(room, pitch * line++, pitch), text, type);
    };
    write(QString::fromStdString(client.lastCall), {TextSize::Small, FontRole::Mono});
    write(answerWords(client), {TextSize::Small, FontRole::Strong});
    write(others > 0 ? more : QString(), softType(canvas));
}

/// The oldest message of one direction between a client and its server.
void drawClientMessage(Canvas& canvas, const ViewInput& in, ActorId from, ActorId to, const QLineF& way,
                       const QRectF& pill) {
    const std::vector<const PacketView*> messages = messagesBetween(in, from, to);
    if (!messages.empty()) drawMessage(canvas, in, *messages.front(), pill, way);
}

void drawClientBeside(Canvas& canvas, const ViewInput& in, ServerId server, const QRectF& area) {
    const std::vector<const ClientView*> clients = clientsOf(in, server);
    if (clients.empty()) return;
    const ClientView& client = *clients.front();
    const double gap = area.width() > 10 ? 5.2 : 1.5, y = area.center().y();
    const QRectF card = area.adjusted(gap, 0, 0, 0);
    const QLineF way(card.left(), y, area.left(), y);
    canvas.begin(keyOf("wire", client.id.value));
    canvas.line({way.p1(), way.p2()}, canvas.color(Ink::OnClient), client.connected ? Edge::Thin : Edge::Dashed);
    drawClientCard(canvas, in, client, card, {},
                   [&](const QRectF& room) { drawCall(canvas, client, clients.size() - 1, room); });
    const QRectF pill(area.left() + 0.3, y - 1.5, gap - 0.6, 1.35);
    drawClientMessage(canvas, in, client.id, server, way, pill);
    drawClientMessage(canvas, in, server, client.id, {way.p2(), way.p1()}, pill.translated(0, 1.65));
}

void drawClientAbove(Canvas& canvas, const ViewInput& in, ServerId server, const QRectF& area) {
    const std::vector<const ClientView*> clients = clientsOf(in, server);
    const ClientView& client = *clients.front();
    const QRectF card = lineOf(area, 0, 2.3);
    const double x = area.left() + 5.6;
    const QLineF way(x, card.bottom(), x, area.bottom());
    canvas.begin(keyOf("wire", client.id.value));
    canvas.line({way.p1(), way.p2()}, canvas.color(Ink::OnClient), client.connected ? Edge::Thin : Edge::Dashed);
    const QString more = ViewText::tr("and %n more clients", nullptr, static_cast<int>(clients.size()) - 1);
    if (clients.size() > 1)
        canvas.text({x + 5.4, card.bottom(), area.right() - x - 5.4, way.dy()}, {more, {}},
                    softType(canvas, TextSize::Small, Qt::AlignRight));
    drawClientCard(canvas, in, client, card, {}, [&](const QRectF&) {
        const double id = canvas.widthOf(clientWord(client.id), {TextSize::Large, FontRole::Strong});
        const QRectF room = card.adjusted(id + 1.3, 0, -2.4, 0);
        const Type answer{TextSize::Small, FontRole::Strong, Qt::AlignRight};
        const double used = canvas.userText(room.adjusted(room.width() * 0.45, 0, 0, 0), answerWords(client), answer);
        canvas.userText(room.adjusted(0, 0, -used - 0.5, 0), QString::fromStdString(client.lastCall),
                        {TextSize::Small, FontRole::Mono});
    });
    const QRectF pill(x - 5, way.center().y() - 0.65, 4.6, 1.3);
    drawClientMessage(canvas, in, client.id, server, way, pill);
    drawClientMessage(canvas, in, server, client.id, {way.p2(), way.p1()}, pill.translated(5.4, 0));
}

// --- Servers ---------------------------------------------------------------------------------------------------------

void drawLeader(Canvas& canvas, const ViewInput& in, const ServerView& leader, const WriteColumns& columns) {
    constexpr double kClientHeight = 4.1;
    QRectF card = columns.leader, inside;
    if (!clientsOf(in, leader.id).empty()) {
        drawClientAbove(canvas, in, leader.id, lineOf(card, 0, kClientHeight));
        card.setTop(card.top() + kClientHeight);
    }
    drawServerCard(canvas, in, leader, card, [&inside](const QRectF& room) { inside = room; });
    if (!columns.zxids.empty() && inside.height() >= 10.4) {
        drawLogRow(canvas, leader, columns, lineOf(inside, 0, kLogHeight));
        inside.setTop(inside.top() + kLogHeight + 0.5);
    }
    drawAckCounters(canvas, in, leader, inside);
}

void drawNoLeader(Canvas& canvas, const WriteColumns& columns) {
    canvas.begin(keyOf("no leader"));
    canvas.box(columns.leader, canvas.plain(), Edge::Dashed);
    const QRectF words = lineOf(columns.leader, columns.leader.height() / 2 - 3, 2, 1);
    canvas.text(words, {ViewText::tr("No leader")}, {TextSize::Large, FontRole::Strong, Qt::AlignHCenter});
    canvas.paragraph({words.bottomLeft(), QSizeF(words.width(), 6)},
                     ViewText::tr("Nothing can be written until a leader is elected."),
                     softType(canvas, TextSize::Body, Qt::AlignHCenter));
}

/// Where not all fit, the ones that differ from a healthy follower without clients come first.
std::vector<const ServerView*> learnersToShow(const ViewInput& in, const ServerView* leader, std::size_t rows) {
    std::vector<const ServerView*> learners;
    for (const ServerView& server : in.cluster.servers)
        if (&server != leader) learners.push_back(&server);
    if (learners.size() <= rows) return learners;
    std::ranges::stable_sort(learners, std::greater(), [&](const ServerView* server) {
        const LinkView* link = leader ? linkBetween(in.cluster, leader->id, server->id) : nullptr;
        return std::tuple(server->sessions > 0, link && (link->cutAB || link->cutBA), !server->serving);
    });
    learners.resize(rows);
    std::ranges::sort(learners, {}, &ServerView::id);
    return learners;
}

}  // namespace

void drawWrites(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    constexpr double kFooter = 1.3;
    const ServerView* leader = leaderOfWrites(in);
    const double height = area.height() - kFooter;
    const std::vector<const ServerView*> learners =
        learnersToShow(in, leader, static_cast<std::size_t>(std::max(1.0, height / kLowestRow)));
    const bool hasClients =
        std::ranges::any_of(learners, [&in](const ServerView* server) { return !clientsOf(in, server->id).empty(); });
    const WriteColumns columns = writeColumnsOf(canvas, in, area, hasClients);
    if (leader) drawLeader(canvas, in, *leader, columns);
    else drawNoLeader(canvas, columns);

    const auto count = static_cast<double>(learners.size());
    const double pitch = std::min(kHighestRow, height / std::max(1.0, count)), cardHeight = std::min(6.4, pitch - 0.4);
    const double skip = leader && !clientsOf(in, leader->id).empty() ? 4.1 : 0;
    double top = std::min(height - pitch * count, (height + skip - pitch * count) / 2);
    for (const ServerView* learner : learners) {
        if (leader) drawQueues(canvas, in, *leader, *learner, lineOf(columns.queues, top, pitch - 0.15));
        const double cardTop = top + (pitch - cardHeight) / 2;
        QRectF inside;
        drawServerCard(canvas, in, *learner, lineOf(columns.learners, cardTop, cardHeight),
                       [&inside](const QRectF& room) { inside = room; });
        const double log = std::min(kLogHeight, inside.height());
        drawLogRow(canvas, *learner, columns, lineOf(inside, (inside.height() - log) / 2, log));
        drawClientBeside(canvas, in, learner->id, lineOf(columns.clients, cardTop, cardHeight));
        top += pitch;
    }

    QRectF footer = lineOf(area, height + 0.2, kFooter).adjusted(columns.leader.width() + 0.8, 0, 0, 0);
    const auto hidden = static_cast<int>(in.cluster.servers.size() - learners.size()) - (leader ? 1 : 0);
    canvas.begin({});
    if (hidden > 0)
        footer.adjust(
            canvas.text(footer, {ViewText::tr("%n more servers are not shown", nullptr, hidden)}, softType(canvas)) + 1,
            0, 0, 0);
    if (!columns.zxids.empty()) drawLogLegend(canvas, footer);
}

}  // namespace zab
