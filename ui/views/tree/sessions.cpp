// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/tree/sessions.h"

#include "engine/simulator/trace/event_fields.h"
#include "ui/views/kit/leftovers.h"
#include "ui/views/kit/owner_countdown.h"
#include "ui/views/kit/plain_words.h"
#include "ui/views/kit/room.h"
#include "ui/views/roster/request_lines.h"
#include "ui/views/tree/client_threads.h"
#include "ui/views/tree/tree_facts.h"
#include "ui/views/tree/tree_view.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

/// By the number of lines below its name.
constexpr std::array kSessionCardHeights{2.2, 3.7, 6.1};
constexpr double kSessionGap = 0.5, kMoreClientsHeight = 1.2;
/// Of an open card, above and below its threads.
constexpr double kAboveThreads = 4.1, kBelowThreads = 0.5;

/// An open card needs no line for its session if the lesson shows neither sessions nor countdowns.
double heightAboveThreads(const ViewInput& in) {
    return in.shows(Detail::Sessions) || in.shows(Detail::Timeouts) ? kAboveThreads : kAboveThreads - 1.5;
}

struct SessionWords {
    QString full, medium, brief;
    bool isRoutine = false;
};

SessionWords sessionWordsOf(const ViewInput& in, const ServerView* shown, const ClientView& client) {
    const auto only = [](const QString& text) { return SessionWords{text, text, text}; };
    if (!client.lastSession) return only(ViewText::tr("no session"));
    const ServerView* leader = in.server(in.cluster.leader);
    const auto timeout = leader ? leader->tree.sessionTimeout(client.lastSession) : std::nullopt;
    const QString ended = ViewText::tr("session ended"), open = ViewText::tr("session open");
    if (timeout && timeLeftOf(in, client.lastSession)) {
        const QString limit =
            isQuestionOpen(in) ? open : ViewText::tr("session timeout: %1").arg(countdownWord(msec(*timeout)));
        const bool sendsPings = client.alive && client.connected && !client.frozen && !client.cut;
        if (!in.isPlain() || !sendsPings || isQuestionOpen(in)) return {limit, open, open, true};
        return {ViewText::tr("sends heartbeats · timeout: %1").arg(countdownWord(msec(*timeout))), limit, open, true};
    }
    if (client.state == ClientState::ReadOnly) return only(ViewText::tr("read-only session"));
    const bool isKnown = shown && shown->tree.sessionTimeout(client.lastSession);
    if (!shown || (!leader && isKnown)) return {ViewText::tr("session open: only a leader can end it"), open, open};
    if (isKnown)
        return {ViewText::tr("session ended, but not yet on %1").arg(serverWord(shown->id, in.cluster.myIds)), ended,
                ended};
    return only(leader ? ended : ViewText::tr("session unknown on %1").arg(serverWord(shown->id, in.cluster.myIds)));
}

QString connectionWord(const ViewInput& in, const ClientView& client, bool isBrief) {
    const MyIds& ids = in.cluster.myIds;
    if (!in.shows(Detail::States))
        if (QString trouble = troubleOf(in, client); !trouble.isEmpty()) return trouble;
    const QString state = QString::fromLatin1(clientStateName(client.state));
    if (client.state == ClientState::Dead) return ViewText::tr("CRASHED");
    if (client.frozen) return ViewText::tr("FROZEN");
    if (client.connected && !client.cut && isBrief) return ViewText::tr("on %1").arg(serverWord(client.server, ids));
    if (client.cut) return ViewText::tr("CUT OFF");
    return client.connected ? ViewText::tr("CONNECTED to %1").arg(serverWord(client.server, ids)) : state;
}

/// What it has last read or been told is what a lesson about watches asks for.
void drawPlainSessionLines(Canvas& canvas, const ViewInput& in, const ClientView& client, const QRectF& room) {
    const LastCall last = lastCallOf(in, client);
    const QString news = lastNewsOf(in, client.id);
    const bool hasTwoLines = room.height() >= 2.5;
    if (!last.call.isEmpty() && (hasTwoLines || news.isEmpty()))
        canvas.text(lineOf(room, 0, 1.2), {ViewText::tr("%1: %2").arg(last.call, last.outcome), last.outcome, {}},
                    {TextSize::Body, FontRole::Strong});
    if (news.isEmpty()) return;
    canvas.text(lineOf(room, hasTwoLines ? 1.5 : 0, 1.2), {ViewText::tr("last heard: %1").arg(news), news, {}},
                {TextSize::Body, FontRole::Strong});
}

bool hasCallToShow(const ClientView& client) {
    return client.alive && (!client.pending.empty() || client.newest.op != OpCode::None);
}

/// Returns the type of the notification that came after the client's last reply, or an empty text. A lesson's card
/// keeps the reply, which shows that a notification brings no data.
QString newestNotificationOf(const ViewInput& in, const ClientView& client) {
    const Event* e = in.trace.newest(
        {{EventKind::ClientReply, EventKind::ClientWatchEvent}, client.id, in.trace.size(), in.oldestEvent()});
    if (!e || e->kind != EventKind::ClientWatchEvent || in.isPlain() || isNarrated(in.trace)) return {};
    const WatchEventType type = fields::Watch{{*e}}.type();
    return type == WatchEventType::None ? QString() : QString::fromUtf8(watchEventName(type));
}

/// Returns the words for a call without its path.
QString verbOfCall(const QString& call) { return call.section(u' ', 0, 0).section(u'(', 0, 0); }

/// Its oldest call without a reply, which is the change that the tree is about to show, or else what it last got.
void drawSessionCall(Canvas& canvas, const ViewInput& in, const ClientView& client, const QRectF& line) {
    if (!client.pending.empty()) {
        const QString call = shownCallWords(in, client.pending.front().op, client.pending.front().path);
        const QString sent = ViewText::tr("sent: %1");
        canvas.text(line, {sent.arg(call), sent.arg(verbOfCall(call)), {}}, {TextSize::Body, FontRole::Strong});
        return;
    }
    if (const QString type = newestNotificationOf(in, client); !type.isEmpty()) {
        if (canvas.text(line, {ViewText::tr("notified: %1").arg(type), type, {}}) == 0)
            canvas.userText(line.adjusted(-0.3, 0, 0.5, 0), type, {TextSize::Small});
        return;
    }
    const auto [call, result] = lastReplyWords(in, client);
    const QString end = QStringLiteral(" → ") + result;
    if (canvas.text(line, {call + end, verbOfCall(call) + end, {}}) == 0) canvas.userText(line, result);
}

/// A healthy session is worth a line only while it keeps a znode alive.
bool hasSessionToShow(const ViewInput& in, const ServerView* shown, const TreeLayout& tree, const ClientView& client) {
    return in.isPlain() || shownCountdown(in, client.id) || !sessionWordsOf(in, shown, client).isRoutine ||
           std::ranges::any_of(tree.outline.items, [&client](const OutlineItem& item) {
               return item.znode && item.znode->isEphemeral() && item.znode->ephemeralOwner == client.lastSession;
           });
}

void drawThreadsButton(Canvas& canvas, const ViewInput& in, const ClientView& client, QPointF center) {
    if (!in.hasButtons() || !in.shows(Detail::Threads) || client.state == ClientState::Dead) return;
    const ClientId id = client.id;
    const bool folds = requestedClient(in) == &client;
    const QRectF button(center - QPointF(1, 1) * kButtonRadius, QSizeF(2, 2) * kButtonRadius);
    canvas.begin(keyOf("threads button", id.value),
                 {.kind = HitKind::Button, .client = id, .path = folds ? kHideThreads : kShowThreads}, button);
    canvas.describe(
        (folds ? ViewText::tr("Hide %1's threads") : ViewText::tr("Show %1's threads")).arg(clientWord(id)));
    canvas.circle(button.center(), kButtonRadius, canvas.plain(), Edge::Thin);
    canvas.icon(button.center(), 1.1, folds ? "chevron-up" : "chevron-down", canvas.color(Ink::Text));
}

void drawSessionCard(Canvas& canvas, const ViewInput& in, const SessionCard& card, const SessionWords& words) {
    const ClientView& client = *card.client;
    const double forState =
        card.rect.width() - 5.3 - canvas.widthOf(clientWord(client.id), {TextSize::Large, FontRole::Strong});
    const auto fits = [&](const QString& text) {
        return canvas.widthOf(text, {TextSize::Small, FontRole::Strong}) <= forState;
    };
    const bool isBrief = !in.shows(Detail::States) || !fits(connectionWord(in, client, false));
    const QString state = connectionWord(in, client, isBrief);
    const bool countsDown = shownCountdown(in, client.id) != nullptr;
    QRectF forSession;
    drawClientCard(canvas, in, client, card.rect, state, [&](const QRectF& room) {
        if (canvas.hasWords())
            canvas.describe(ViewText::tr("Client %1").arg(clientWord(client.id)),
                            clientStateSentence(client, in.cluster.myIds) + QLatin1Char('\n') + words.full);
        if (room.height() < 1) return;
        forSession = lineOf(room, 0, 1.2);
        if (!in.shows(Detail::Calls) && !in.shows(Detail::Sessions) && !card.isOpen && !countsDown)
            return drawPlainSessionLines(canvas, in, client, room);
        const bool hasTwoLines = room.height() >= 3;
        const bool isSessionFirst = !words.isRoutine || countsDown || (in.isPlain() && in.shows(Detail::Sessions));
        if (!card.isOpen && hasCallToShow(client) && (hasTwoLines || !isSessionFirst)) {
            drawSessionCall(canvas, in, client, forSession);
            if (!hasTwoLines) return;
            forSession = room.adjusted(0, 1.25, 0, 0);
        }
        const bool isWanted = in.shows(Detail::Sessions) || (!words.isRoutine && !card.isOpen);
        if (isWanted && !countsDown)
            canvas.text(forSession, {words.full, words.medium, words.brief, {}}, {TextSize::Small});
    });
    drawCountdownOn(canvas, in, client.id, card.rect, forSession);
    if (fits(state))
        drawThreadsButton(canvas, in, client,
                          card.rect.topRight() + QPointF(-3.15, card.rect.height() < 4.4 ? 1.13 : 1.35));
    if (card.isOpen)
        drawClientThreads(canvas, in, client, card.rect.adjusted(0.6, heightAboveThreads(in), -0.6, -kBelowThreads));
}

/// The most important first.
void sortByRelevance(std::vector<const ClientView*>& clients, const ViewInput& in, const TreeLayout& tree,
                     const ClientView* opened) {
    std::set<SessionId> owners;
    for (std::size_t i = 0; i < tree.boxes.size(); ++i)
        if (const Znode* znode = tree.outline.items[i].znode; tree.isInside[i] && znode && znode->isEphemeral())
            owners.insert(znode->ephemeralOwner);
    std::set<int> notified;
    for (const PacketView& packet : in.cluster.packets)
        if (!packet.watchPath.empty()) notified.insert(packet.to.client().value);
    std::ranges::stable_sort(clients, std::greater(), [&](const ClientView* client) {
        return std::tuple(client == opened, client->id == in.options.selected.client, needOf(in, client->id),
                          notified.contains(client->id.value),
                          in.hasEarlierExperiments && in.cluster.experiment.participants.has(client->id),
                          owners.contains(client->lastSession),
                          owners.contains(client->lastSession) || client->connected);
    });
}

/// A session that has ended stays, because it explains why its znodes are gone.
bool hasSessionAtTree(const ViewInput& in, const ServerView* shown, const ClientView& client) {
    if (!client.lastSession) return false;
    const ServerView* leader = in.server(in.cluster.leader);
    return (shown && !shown->tree.ephemeralsOf(client.lastSession).empty()) ||
           (leader && !leader->tree.sessionTimeout(client.lastSession));
}

}  // namespace

QPointF SessionCard::sessionPort() const {
    return {isBelow ? rect.right() : rect.left(), rect.top() + kSessionCardHeights[0] / 2};
}

QPointF SessionCard::socketPort() const {
    const QPointF port = sessionPort();
    return isOpen ? QPointF(port.x(), std::min(rect.top() + kAboveThreads + 4.1, rect.bottom() - 5.5)) : port;
}

std::vector<const ClientView*> clientsAtTree(const ViewInput& in, const ServerView* shown, const SpentWatches& spent) {
    // Recipes and traffic keep setting watches, so their clients would go back and forth.
    std::set<ClientId> involved;
    for (const RecipeView& recipe : in.cluster.recipes)
        for (const RecipePartView& part : recipe.parts) involved.insert(part.client);
    for (const auto& [path, watchers] : spent)
        for (const auto& [client, server] : watchers.first) involved.insert(client);
    for (const ClientView* client : {requestedClient(in), notifiedClient(in)})
        if (client) involved.insert(client->id);
    std::vector<const ClientView*> clients;
    for (const ClientView& client : in.cluster.clients) {
        // A client that a lesson names keeps its place even after it has closed, so that no other card moves.
        const bool isNamed = in.isPlain() && std::ranges::count(in.options.opened, client.id) > 0;
        const bool asksForWatch = std::ranges::any_of(client.pending, &ClientCallView::watch) ||
                                  std::ranges::any_of(client.outgoing, &ClientCallView::watch);
        const bool isAtTree = involved.contains(client.id) || asksForWatch || in.cluster.traffic.has(client.id) ||
                              !client.watches.empty() || hasSessionAtTree(in, shown, client);
        if (isNamed || (isOnStage(client) && isAtTree)) clients.push_back(&client);
    }
    const auto isOld = [&in](const std::string& path) { return isLeftOver(in, path); };
    std::erase_if(clients, [&](const ClientView* client) {
        const bool isAskedFor = in.cluster.experiment.participants.has(client->id) || client == requestedClient(in) ||
                                client == notifiedClient(in);
        if (!shown || isAskedFor || !involved.contains(client->id)) return false;
        const auto& owned = shown->tree.ephemeralsOf(client->lastSession);
        return !owned.empty() && std::ranges::all_of(owned, isOld) &&
               std::ranges::all_of(client->watches, isOld, &ClientWatchView::path);
    });
    return clients;
}

double sessionsHeightOf(const ViewInput& in, std::size_t count, const ClientView* opened) {
    const double open = opened ? heightAboveThreads(in) + kBelowThreads + threadsHeightOf(in, *opened) : 0;
    return open + (static_cast<double>(count) - (opened ? 1 : 0)) * (kSessionCardHeights[1] + kSessionGap);
}

SessionColumn layOutSessions(const ViewInput& in, const ServerView* shown, const TreeLayout& tree,
                             std::vector<const ClientView*> clients, const ClientView* opened, const QRectF& area,
                             double openWidth) {
    sortByRelevance(clients, in, tree, opened);
    const auto count = static_cast<double>(clients.size());
    const double line = kSessionCardHeights[0] + kSessionGap, frame = heightAboveThreads(in) + kBelowThreads;
    // The open card leaves room for three other clients if it can, and always for the line that counts them.
    const double reserved = std::min(count - 1, 3.0) * line + (count > 4 ? kMoreClientsHeight + kSessionGap : 0);
    const double least = frame + kLeastThreadsHeight;
    if (least + (count > 1 ? kMoreClientsHeight + kSessionGap : 0) > area.height()) opened = nullptr;
    const double open = opened ? std::clamp(area.height() - reserved, least, frame + threadsHeightOf(in, *opened)) : 0;
    const double others = count - (opened ? 1 : 0), room = area.height() - (opened ? open : -kSessionGap) + 0.01;
    std::size_t mostLines = kSessionCardHeights.size() - 1;
    while (mostLines > 0 && others * (kSessionCardHeights.at(mostLines) + kSessionGap) > room) --mostLines;
    SessionColumn column{{}, 0, area};
    if (others * line > room)
        column.hidden =
            static_cast<int>(others - std::max(0.0, std::floor((room - kMoreClientsHeight - kSessionGap) / line)));
    clients.resize(clients.size() - static_cast<std::size_t>(column.hidden));
    std::ranges::sort(clients, {}, [](const ClientView* client) { return client->id.value; });
    // Each client has a slot of the same height, so a card that grows or joins moves no other.
    double top = 0;
    for (const ClientView* client : clients) {
        const bool isOpen = client == opened;
        const std::size_t lines =
            (hasCallToShow(*client) ? 1U : 0U) + (hasSessionToShow(in, shown, tree, *client) ? 1U : 0U);
        QRectF rect = lineOf(area, top, isOpen ? open : kSessionCardHeights.at(std::min(lines, mostLines)));
        if (isOpen) rect.setLeft(area.right() - openWidth);
        column.cards.push_back({client, rect, isOpen});
        top += (isOpen ? open : kSessionCardHeights.at(mostLines)) + kSessionGap;
    }
    return column;
}

void drawRosterSessions(Canvas& canvas, const ViewInput& in, Roster roster, double right) {
    if (right < roster.lanes.left()) return;
    for (ClientRow& row : roster.clients) {
        drawThreadsButton(canvas, in, *row.client, {row.lane.left() + 0.3, row.lane.center().y()});
        if (in.hasButtons() && in.shows(Detail::Threads)) row.lane.adjust(1.6, 0, 0, 0);
    }
    drawRequestLines(canvas, in, roster, right);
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
