// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/tree/sessions.h"

#include "ui/scene/stage_words.h"
#include "ui/views/tree/client_threads.h"
#include "ui/views/tree/tree_facts.h"

namespace zab {
namespace {

constexpr double kSessionCardHeight = 5.1, kSessionLineHeight = 2.2, kSessionGap = 0.5, kMoreClientsHeight = 1.2;
/// Of an open card, above and below its threads.
constexpr double kAboveThreads = 5, kBelowThreads = 0.5;

struct SessionWords {
    QString full, medium, brief;
    std::optional<double> share = {};  ///< of the timeout that is left
};

bool isSilentClient(const ClientView& client) {
    return !client.connected || client.frozen || std::ranges::count(client.cutFrom, client.server) > 0;
}

SessionWords countdownWords(const ClientView& client, SimTime left, SimTime timeout) {
    const QString time = countdownWord(left), limit = countdownWord(timeout);
    const double share = std::min(1.0, static_cast<double>(left.us) / static_cast<double>(timeout.us));
    const QString brief = ViewText::tr("%1 left").arg(time);
    if (isSilentClient(client))
        return {left > timeout ? ViewText::tr("silent: session expires in %1").arg(time)
                               : ViewText::tr("silent: session expires in %1 (timeout %2)").arg(time, limit),
                ViewText::tr("session expires in %1").arg(time), brief, share};
    const QString full = left > timeout ? ViewText::tr("session: %1 left (timeout %2, rounded up to a tick)")
                                        : ViewText::tr("session: %1 left (timeout %2, renewed by pings)");
    return {full.arg(time, limit), ViewText::tr("session: %1 left").arg(time), brief, share};
}

SessionWords sessionWordsOf(const ViewInput& in, const ServerView* shown, const ClientView& client) {
    const auto only = [](const QString& text) { return SessionWords{text, text, text}; };
    if (!client.lastSession) return only(ViewText::tr("no session"));
    const ServerView* leader = in.server(in.cluster.leader);
    const auto timeout = leader ? leader->tree.sessionTimeout(client.lastSession) : std::nullopt;
    if (const auto left = timeLeftOf(in, client.lastSession); left && timeout.value_or(0) > 0)
        return isQuestionOpen(in) ? only(ViewText::tr("session open")) : countdownWords(client, *left, msec(*timeout));
    if (client.state == ClientState::ReadOnly) return only(ViewText::tr("read-only session"));
    const bool isKnown = shown && shown->tree.sessionTimeout(client.lastSession);
    const QString ended = ViewText::tr("session ended"), open = ViewText::tr("session open");
    if (!shown || (!leader && isKnown)) return {ViewText::tr("session open: only a leader can end it"), open, open};
    if (isKnown)
        return {ViewText::tr("session ended, but not yet on %1").arg(serverWord(shown->id, in.cluster.myIds)), ended,
                ended};
    return only(leader ? ended : ViewText::tr("session unknown on %1").arg(serverWord(shown->id, in.cluster.myIds)));
}

QString connectionWord(const ClientView& client, const MyIds& ids) {
    const QString state = QString::fromLatin1(clientStateName(client.state));
    if (client.state == ClientState::Dead) return ViewText::tr("CRASHED");
    if (client.frozen) return ViewText::tr("FROZEN");
    if (client.cut) return ViewText::tr("CUT OFF");
    return client.connected ? ViewText::tr("CONNECTED to %1").arg(serverWord(client.server, ids)) : state;
}

/// Its oldest call without a reply, which is the change that the tree is about to show.
QString openCallWords(const ClientView& client) {
    if (client.pending.empty() || !client.alive) return {};
    const ClientCallView& call = client.pending.front();
    return ViewText::tr("sent: %1")
        .arg((QString::fromStdString(call.op) + QLatin1Char(' ') + shortPathWord(call.path)).trimmed());
}

void drawSessionBar(Canvas& canvas, const ClientView& client, const QRectF& bar, double share) {
    const double radius = bar.height() / 2;
    canvas.box(bar, {canvas.color(Ink::Surface), {}, {}}, Edge::Thin, radius);
    canvas.box({bar.topLeft(), QSizeF(bar.width() * share, bar.height())},
               {canvas.color(isSilentClient(client) ? Ink::Down : Ink::OnClient), {}, {}}, Edge::Thin, radius);
}

void drawSessionCard(Canvas& canvas, const ViewInput& in, const SessionCard& card, const SessionWords& words) {
    const ClientView& client = *card.client;
    const QString state = connectionWord(client, in.cluster.myIds), call = openCallWords(client);
    const bool isOneLine = card.rect.height() < kSessionCardHeight;
    drawClientCard(canvas, in, client, card.rect, state, [&](const QRectF& room) {
        if (canvas.hasWords())
            canvas.describe(ViewText::tr("Client %1").arg(clientWord(client.id)),
                            clientStateSentence(client, in.cluster.myIds) + QLatin1Char('\n') + words.full);
        if (isOneLine) {
            const double used = canvas.widthOf(clientWord(client.id), {TextSize::Large, FontRole::Strong}) +
                                canvas.widthOf(state, {TextSize::Small, FontRole::Strong});
            const QRectF rest = card.rect.adjusted(used + 1.8, 0.1, in.options.powerButtons ? -2.5 : -0.7, 0);
            if (canvas.text(rest, {call, {}}, {TextSize::Small, FontRole::Strong, Qt::AlignRight}) == 0)
                canvas.text(rest, {words.medium, words.brief, {}}, {TextSize::Small, FontRole::Body, Qt::AlignRight});
            return;
        }
        if (!call.isEmpty() && !card.isOpen)
            canvas.userText(lineOf(room, -0.1, 1.2), call, {TextSize::Small, FontRole::Strong});
        else canvas.text(lineOf(room, -0.1, 1.2), {words.full, words.medium, words.brief, {}}, {TextSize::Small});
        if (words.share) drawSessionBar(canvas, client, lineOf(room, 1.35, 0.6), *words.share);
    });
    if (card.isOpen)
        drawClientThreads(canvas, in, client, card.rect.adjusted(0.6, kAboveThreads, -0.6, -kBelowThreads));
}

/// The most important first.
std::vector<const ClientView*> clientsByRelevance(const ViewInput& in, const TreeLayout& tree,
                                                  const ClientView* opened) {
    std::set<SessionId> owners;
    for (std::size_t i = 0; i < tree.boxes.size(); ++i)
        if (const Znode* znode = tree.outline.items[i].znode; tree.isInside[i] && znode && znode->isEphemeral())
            owners.insert(znode->ephemeralOwner);
    std::set<int> notified;
    for (const PacketView& packet : in.cluster.packets)
        if (!packet.watchPath.empty()) notified.insert(packet.to.client().value);
    std::array<std::vector<const ClientView*>, 6> ranks;
    for (const ClientView& client : in.cluster.clients) {
        if (!hasEverConnected(client)) continue;
        const std::size_t rank = &client == opened                         ? 0
                                 : client.id == in.options.selected.client ? 1
                                 : notified.contains(client.id.value)      ? 2
                                 : owners.contains(client.lastSession)     ? 3
                                 : client.connected                        ? 4
                                                                           : 5;
        ranks.at(rank).push_back(&client);
    }
    std::vector<const ClientView*> clients;
    for (const auto& rank : ranks) clients.insert(clients.end(), rank.begin(), rank.end());
    return clients;
}

}  // namespace

QPointF SessionCard::sessionPort() const {
    return {rect.left(), rect.top() + std::min(rect.height(), kSessionCardHeight) / 2};
}

QPointF SessionCard::socketPort() const {
    return isOpen ? QPointF(rect.left(), std::min(rect.top() + kAboveThreads + 4.1, rect.bottom() - 5.5))
                  : sessionPort();
}

SessionColumn layOutSessions(const ViewInput& in, const TreeLayout& tree, const ClientView* opened,
                             const QRectF& area) {
    std::vector<const ClientView*> clients = clientsByRelevance(in, tree, opened);
    const auto count = static_cast<double>(clients.size());
    const double line = kSessionLineHeight + kSessionGap, frame = kAboveThreads + kBelowThreads;
    // The open card leaves room for three other clients if it can, and always for the line that counts them.
    const double reserved = std::min(count - 1, 3.0) * line + (count > 4 ? kMoreClientsHeight + kSessionGap : 0);
    const double least = frame + kLeastThreadsHeight;
    if (least + (count > 1 ? kMoreClientsHeight + kSessionGap : 0) > area.height()) opened = nullptr;
    const double open = opened ? std::clamp(area.height() - reserved, least, frame + threadsHeightOf(in, *opened)) : 0;
    const double others = count - (opened ? 1 : 0), room = area.height() - (opened ? open : -kSessionGap) + 0.01;
    const double height = others * (kSessionCardHeight + kSessionGap) <= room ? kSessionCardHeight : kSessionLineHeight;
    SessionColumn column{{}, 0, area};
    if (others * line > room)
        column.hidden =
            static_cast<int>(others - std::max(0.0, std::floor((room - kMoreClientsHeight - kSessionGap) / line)));
    clients.resize(clients.size() - static_cast<std::size_t>(column.hidden));
    std::ranges::sort(clients, {}, [](const ClientView* client) { return client->id.value; });
    const double spare = column.hidden > 0 ? 0 : std::max(0.0, room - others * (height + kSessionGap));
    const double extra = std::min(0.8, spare / (count + 1));
    double top = (spare - extra * (count - 1)) / 2;
    for (const ClientView* client : clients) {
        column.cards.push_back({client, lineOf(area, top, client == opened ? open : height), client == opened});
        top += column.cards.back().rect.height() + kSessionGap + extra;
    }
    return column;
}

void drawSessions(Canvas& canvas, const ViewInput& in, const ServerView* shown, const SessionColumn& column) {
    for (const SessionCard& card : column.cards)
        drawSessionCard(canvas, in, card, sessionWordsOf(in, shown, *card.client));
    if (column.hidden == 0) return;
    canvas.begin({});
    canvas.text(lineOf(column.area, column.area.height() - kMoreClientsHeight, kMoreClientsHeight, 0.7),
                {ViewText::tr("%n more clients", nullptr, column.hidden)}, softType(canvas));
}

}  // namespace zab
