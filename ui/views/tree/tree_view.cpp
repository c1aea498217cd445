// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/tree/tree_view.h"

#include "engine/real_ensemble/observed/live_roles.h"
#include "engine/real_ensemble/observed/seen_tree.h"
#include "ui/views/kit/alerts.h"
#include "ui/views/kit/client_words.h"
#include "ui/views/kit/leftovers.h"
#include "ui/views/kit/plain_words.h"
#include "ui/views/tree/client_threads.h"
#include "ui/views/tree/sessions.h"
#include "ui/views/tree/tree_facts.h"
#include "ui/views/tree/znodes.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

void drawTreeHeading(Canvas& canvas, const ViewInput& in, const ServerView* shown, const Roster& roster) {
    const QRectF& room = roster.heading;
    drawHeading(canvas, roster.title, ViewText::tr("Tree"), {}, "tree");
    if (!shown) return;
    if (in.cluster.source == ViewSource::Live) {
        drawHeading(canvas, room, ViewText::tr("Znodes"),
                    real::hasOnlyReadOnlySources(in.cluster) ? ViewText::tr("read-only server: may be outdated")
                                                             : ViewText::tr("as last read"));
        return;
    }
    const Zxid zxid = in.cluster.isReal() ? shown->lastCommitted : shown->lastProcessed;
    // The server's card has the last zxid that it has logged, which may be a later one.
    const QString words = canvas.isNarrow() ? ViewText::tr("at zxid %1") : ViewText::tr("applied up to %1");
    QString remark = in.shows(Detail::Zxids) ? words.arg(zxidWord(zxid)) : QString();
    if (!in.cluster.isReal() && !shown->serving) remark = ViewText::tr("not serving");
    const ServerView* chosen = in.server(in.options.treeServer);
    if (chosen && chosen != shown && !isRunning(*chosen) && chosen->known.state != Certainty::Unknown)
        remark +=
            QStringLiteral(" · ") + ViewText::tr("%1 is down").arg(serverWord(in.options.treeServer, in.cluster.myIds));
    drawHeading(canvas, room, ViewText::tr("Znodes on %1").arg(serverWord(shown->id, in.cluster.myIds)), remark,
                "znode");
    const ServerRow* row = roster.rowOf(shown->id);
    if (!row) return;
    const QPointF tip(row->lane.left() - 0.15, row->card.center().y());
    const double half = std::min(0.7, row->card.height() / 2 - 0.1), back = row->card.right() + 0.2;
    canvas.begin(QStringLiteral("tree server"), {}, {back, tip.y() - half, tip.x() - back, 2 * half});
    canvas.polygon({tip, QPointF(back, tip.y() - half), QPointF(back, tip.y() + half)}, canvas.color(Ink::Text));
}

/// Of the strip on the right, through which lines reach the cards below the tree.
constexpr double kTreeChannel = 2.4;

/// From the right edge of the tree to a port of the card.
QPolygonF wayToSession(const SessionCard& card, QPointF from, QPointF port) {
    if (!card.isBelow) return levelCurve(from, port);
    const double x = card.rect.right() + kTreeChannel - 0.9;
    return {from, QPointF(x, from.y()), QPointF(x, port.y()), port};
}

void drawEphemeralTies(Canvas& canvas, const TreeLayout& tree, const SessionColumn& column) {
    for (std::size_t i = 0; i < tree.boxes.size(); ++i) {
        const OutlineItem& item = tree.outline.items[i];
        if (!tree.isInside[i] || !item.znode || !item.znode->isEphemeral()) continue;
        for (const SessionCard& card : column.cards) {
            if (card.client->lastSession != item.znode->ephemeralOwner) continue;
            QPolygonF way = tree.wayOut(i);
            const QPointF bend = way.takeLast();
            way << wayToSession(card, bend, card.sessionPort());
            canvas.begin(keyOf("tie", item.path), {.path = item.path});
            canvas.line(way, canvas.color(Ink::OnClient), Edge::Dashed);
        }
    }
}

/// The next notification for a client, on its way from its znode.
struct TreeNotification {
    const PacketView* packet = nullptr;
    const SessionCard* card = nullptr;
    QString text;  ///< empty where the lane only has room for an icon
    QRectF pill;
    QPolygonF way;  ///< from the znode to the arrow at the client
};

/// `rest` counts the notifications behind it. The pill is beside its znode if there is room, and else at the client.
TreeNotification placeNotification(const Canvas& canvas, const ViewInput& in, const TreeLayout& tree,
                                   const SessionCard& card, const PacketView& packet, const QString& rest,
                                   bool isFirstOfZnode) {
    const auto widthOf = [&canvas](const QString& text) {
        return text.isEmpty() ? 1.7 : canvas.widthOf(text, {TextSize::Small, FontRole::Strong}) + 1.4;
    };
    const QPointF port = card.socketPort();
    const QString event = shownEventWord(in, packet.watchEvent);
    QString text = in.shows(Detail::Calls) ? event + QLatin1Char(' ') + shortPathWord(packet.watchPath) + rest
                                           : shownPacketWords(in, packet) + rest;
    QPolygonF way = tree.wayOut(tree.outline.nearest(packet.watchPath));
    if (card.isBelow) {
        const QRectF pill(port.x() + kTreeChannel - 1.7, port.y() - 0.85, 1.7, 1.7);
        const QPointF bend = way.isEmpty() ? QPointF(tree.right, tree.window.bottom()) : way.takeLast();
        way << wayToSession(card, bend, pill.center());
        return {&packet, &card, {}, pill, way};
    }
    const bool hasOwnRow = isFirstOfZnode && way.size() == 2 && tree.style.detail != ZnodeDetail::Name;
    const double beside = hasOwnRow ? tree.right - way.front().x() - 1.5 : 0;
    const bool isBeside = widthOf(event + rest) <= beside;
    if (widthOf(text) > (isBeside ? beside : port.x() - tree.right - 4)) text = event + rest;
    if (!isBeside && widthOf(text) + 1.3 > port.x() - tree.right) text.clear();
    QRectF pill(port.x() - 1.1 - widthOf(text), port.y() - 0.85, widthOf(text), 1.7);
    if (isBeside) pill.moveCenter((way.front() + way.back()) / 2);
    const double free = isBeside ? (beside - pill.width()) / 2 : pill.left() - tree.right - 2;
    const double slack = std::clamp(free, 0.0, 8.0), start = pill.left() - slack;
    pill.moveLeft(start + slack * shareOfWay(packet, in.cluster.now));
    const QPointF bend = way.isEmpty() ? QPointF(tree.right, port.y()) : way.takeLast();
    way << levelCurve(bend, {isBeside ? port.x() - 1.1 : std::max(start, bend.x() + 1.5), port.y()});
    return {&packet, &card, text, pill, way};
}

std::vector<TreeNotification> notificationsFor(const Canvas& canvas, const ViewInput& in, const TreeLayout& tree,
                                               const SessionColumn& column) {
    std::vector<TreeNotification> notifications;
    std::set<std::size_t> znodes;
    for (const SessionCard& card : column.cards) {
        const auto isForIt = [&card](const PacketView& p) {
            return !p.watchPath.empty() && p.to == ActorId(card.client->id);
        };
        const auto packet = std::ranges::find_if(in.cluster.packets, isForIt);
        if (packet == in.cluster.packets.end()) continue;
        const auto behind = std::ranges::count_if(in.cluster.packets, isForIt) - 1;
        notifications.push_back(placeNotification(canvas, in, tree, card, *packet,
                                                  behind > 0 ? QStringLiteral(" +%1").arg(behind) : QString(),
                                                  znodes.insert(tree.outline.nearest(packet->watchPath)).second));
    }
    return notifications;
}

void drawNotificationWay(Canvas& canvas, const ViewInput& in, const TreeNotification& notification) {
    const QColor& color = canvas.color(Ink::Looking);
    canvas.begin(keys::notificationWay(notification.card->client->id));
    canvas.line(notification.way, color, notification.packet->held ? Edge::Dashed : Edge::Normal);
    canvas.arrow(notification.way.back(), notification.card->socketPort(), color);
    if (!notification.text.isEmpty() || notification.way.size() < 3) return;
    // A token that has no room for its name gets it below its way.
    const QString name = shownEventWord(in, notification.packet->watchEvent);
    const Type type{TextSize::Body, FontRole::Strong, Qt::AlignLeft, canvas.color(Ink::LookingText)};
    const QRectF way = notification.way.boundingRect();
    const QRectF label(way.left(), way.bottom() + 0.95, canvas.widthOf(name, type) + 0.1, 1.4);
    if (label.right() < way.right() && label.bottom() < canvas.size().height() - 2 && canvas.isBlank(label))
        canvas.text(label, {name}, type);
}

void drawNotification(Canvas& canvas, const ViewInput& in, const TreeNotification& notification) {
    const auto& [packet, card, text, pill, way] = notification;
    beginMessage(canvas, in, *packet, pill);
    if (canvas.hasWords())
        canvas.describe(packetName(*packet, in.cluster.myIds),
                        QString::fromStdString(packet->watchEvent) + QLatin1Char(' ') +
                            shortPathWord(packet->watchPath) + QLatin1Char('\n') +
                            packetState(*packet, in.cluster.now, in.cluster.myIds));
    canvas.travels(QPolygonF(way) << card->socketPort());
    canvas.box(pill, canvas.solid(Ink::Looking, Ink::OnLooking), Edge::Thin, pill.height() / 2);
    if (in.subject.event && in.subject.event->kind == EventKind::WatchFired &&
        (in.subject.event->peer == packet->to || in.cluster.subject.has(packet->to)))
        canvas.focus();
    if (text.isEmpty()) canvas.icon(pill.center(), 1.1, "observer", canvas.color(Ink::OnLooking));
    else canvas.text(pill, {text}, {TextSize::Small, FontRole::Strong, Qt::AlignHCenter});
}

void drawTreeHints(Canvas& canvas, const ViewInput& in, const TreeLayout& tree, const QRectF& area) {
    canvas.begin(kTreeWindowKey, {}, tree.window);
    canvas.begin(kTreeExtentKey, {}, tree.extent);
    drawZnodesOutOfView(canvas, tree, area,
                        in.options.powerButtons ? ViewText::tr("drag to pan, scroll to zoom") : QString());
    if (tree.outline.items.size() > 1 || in.isPlain()) return;
    const QRectF room(QPointF(tree.right + 0.6, area.center().y() - 0.7), area.bottomRight());
    if (room.height() < 4.1 && room.width() < 30) return;
    const UnreadZnode* root = real::unreadAt(in.cluster, "/");
    canvas.paragraph(room,
                     root && root->isDenied ? ViewText::tr("An ACL denies reading the root.")
                     : in.hasButtons()      ? ViewText::tr("No znodes yet. Right-click the root to create one.")
                                            : ViewText::tr("No znodes yet."),
                     softType(canvas, TextSize::Body));
}

QString whyNoTree(const ClusterView& cluster) {
    if (!cluster.isReal()) return ViewText::tr("All servers are down. Start one to see its znodes.");
    if (cluster.source == ViewSource::Live) return ViewText::tr("No znodes have been read yet.");
    if (std::ranges::any_of(cluster.servers, [](const ServerView& server) { return server.known.hasTree; }))
        return ViewText::tr("No server is known to be running at this point.");
    return ViewText::tr("Logs do not show znodes. Open the servers' data directories together with their logs.");
}

/// Of what is right of the tree: a client's card, and `all` with the lane of the notifications.
struct TreeSideWidths {
    double folded = 0, open = 0, all = 0;
};

/// Threads that unfold by themselves take the lane, so that the tree stays where it is.
TreeSideWidths treeSideWidthsOf(const ViewInput& in, double width) {
    constexpr double kLeastLane = 3;
    const double folded = std::clamp(width * (in.isPlain() ? 0.3 : 0.23), 12.5, 18.0),
                 lane = std::clamp((width - 40) * 0.42, kLeastLane, 11.0);
    const bool mayUnfold = width >= 44 && in.shows(Detail::Threads) && !in.isPlain() && !in.cluster.traffic.isOn;
    const double unfolded = std::max(folded + lane - kLeastLane, mayUnfold ? kLeastThreadsWidth : 0);
    if (!requestedClient(in)) return {folded, unfolded, std::max(folded + lane, unfolded + 0.6)};
    // Whoever opens a client wants its queue and the steps of its watches, which matter more than a wide tree.
    const double open = std::clamp(std::max(width * 0.42, std::min(width - 14, 27.5)), kLeastThreadsWidth, 31.0);
    return {folded, open, open + (width < 56 ? 2 : lane)};
}

/// The kinds of watches that the legend explains. A small view has no legend.
std::set<WatchBand> bandsToExplain(const ViewInput& in, const SpentWatches& spent,
                                   const std::vector<std::string>& active, const QRectF& body) {
    std::set<WatchBand> bands;
    if (body.height() < 24 || body.width() < 50 || in.isPlain()) return bands;
    for (const std::string& path : active)
        for (const auto& [band, watchers] : watchesOn(in.cluster, spent, path)) bands.insert(band);
    return bands;
}

/// How the tree, the clients at it, and the requests of the other clients share the view.
struct TreeRooms {
    QRectF tree, sessions;
    const ClientView* opened = nullptr;
    double openWidth = 0;
    double requestsRight = 0;  ///< 0 if the requests have no room
};

/// `floor` is where the requests begin. They give way to an open client in a small view.
TreeRooms treeRoomsOf(const ViewInput& in, const Roster& roster, const QRectF& body, double floor,
                      std::size_t clients) {
    constexpr double kLeastRequest = 18, kLeastTree = 5;
    TreeRooms rooms{body, body, requestedClient(in), 0, body.right()};
    rooms.tree.setBottom(floor);
    if (clients == 0) return rooms;
    const TreeSideWidths side = treeSideWidthsOf(in, body.width());
    rooms.openWidth = roster.isNarrow() ? body.width() - kTreeChannel : side.open;
    if (!rooms.opened && rooms.openWidth >= kLeastThreadsWidth) rooms.opened = notifiedClient(in);
    if (!roster.isNarrow() && body.width() - side.open >= kLeastRequest) {
        rooms.requestsRight -= side.open + 1;
    } else if (rooms.opened) {
        rooms.requestsRight = 0;
        rooms.tree = body;
    } else {
        rooms.sessions.setBottom(floor);
    }
    if (!roster.isNarrow()) {
        rooms.tree.adjust(0, 0, -side.all, 0);
        rooms.sessions.setLeft(body.right() - side.folded);
        return rooms;
    }
    const double most = rooms.opened ? body.height() - kLeastTree - 1 : rooms.tree.height() * 0.45;
    rooms.sessions.setTop(rooms.sessions.bottom() - std::min(most, sessionsHeightOf(in, clients, rooms.opened)));
    rooms.sessions.setWidth(rooms.openWidth);
    rooms.tree.setBottomRight(rooms.sessions.topRight() - QPointF(0, 0.4));
    return rooms;
}

/// The tables of an opened client's watches go below the tree, in place of the legend. Null if they are not shown.
QRectF watchTablesRoomOf(const ViewInput& in, const TreeRooms& rooms) {
    constexpr double kLeastTree = 5.5, kLeastWidth = 17;
    const ClientView* client = in.isPlain() || in.cluster.isReal() ? nullptr : requestedClient(in);
    const double width = std::min(46.0, rooms.sessions.right() - rooms.openWidth - 1 - rooms.tree.left());
    const double height = client && client->server ? watchTablesHeightOf(in, *client, width) : 0;
    const QRectF room(rooms.tree.left(), rooms.tree.bottom() - height - 0.3, width, height);
    return height > 0 && width >= kLeastWidth && room.top() - rooms.tree.top() >= kLeastTree ? room : QRectF();
}

/// Returns the roster with the rows of the clients that stay in it. Their requests take height from the tree, so if
/// that needs all of it, they go to `atTree` too.
Roster withStayingClients(const ViewInput& in, Roster roster, const ServerView* shown,
                          std::vector<const ClientView*>& atTree) {
    constexpr double kSystemZnodes = 4, kHeightPerZnode = 4;
    double znodes = shown ? static_cast<double>(shown->tree.size()) - kSystemZnodes : 0;
    for (const std::string& folded : leftOverRecipes(in))
        znodes -= static_cast<double>(recipeIn(in.cluster, folded)->childCount);
    const double height = roster.lanes.bottom() - roster.columnHeads.top();
    if (!roster.isNarrow() && height < std::max(znodes * kHeightPerZnode, roster.below.height()))
        for (const ClientRow& row : roster.clients)
            if (isOnStage(*row.client) && std::ranges::count(atTree, row.client) == 0) atTree.push_back(row.client);
    std::erase_if(roster.clients, [&](const ClientRow& row) { return std::ranges::count(atTree, row.client) > 0; });
    return roster;
}

}  // namespace

void drawTree(Canvas& canvas, const ViewInput& in, const Roster& roster) {
    const ServerView* shown = treeServerOf(in);
    drawTreeHeading(canvas, in, shown, roster);
    // The body of a plain picture already includes the footer.
    const bool takesFooter = !in.options.badge.hasRow && !in.isPlain();
    const QRectF body = roster.body().adjusted(0, 0.3, 0, takesFooter ? kBadgeLineHeight - 0.3 : 0);
    const SpentWatches spent = spentWatchesOf(in);
    std::vector<const ClientView*> clients = clientsAtTree(in, shown, spent);
    const Roster staying = withStayingClients(in, roster, shown, clients);
    const double floor = staying.clients.empty() ? body.bottom() : staying.clients.front().card.top() - 0.3;
    const TreeRooms rooms = treeRoomsOf(in, roster, body, floor, clients.size());
    const std::vector<PendingWrite> writes = shown ? pendingWritesOn(in, *shown) : std::vector<PendingWrite>();
    const std::vector<std::string> active =
        shown ? activePaths(in, *shown, requestedClient(in), writes) : std::vector<std::string>();
    const QRectF tables = watchTablesRoomOf(in, rooms);
    const auto explained = tables.isNull() ? bandsToExplain(in, spent, active, body) : std::set<WatchBand>();
    QRectF treeArea = rooms.tree.adjusted(0, 0, 0, -static_cast<double>(explained.size()) * kWatchLegendPitch);
    if (!tables.isNull()) treeArea.setBottom(tables.top() - 0.3);
    const TreeLayout tree = shown ? layOutTree(canvas, in, *shown, active, writes, spent, treeArea) : TreeLayout();
    SessionColumn column =
        layOutSessions(in, shown, tree, std::move(clients), rooms.opened, rooms.sessions, rooms.openWidth);
    for (SessionCard& card : column.cards) card.isBelow = roster.isNarrow();
    drawRosterSessions(canvas, in, staying, rooms.requestsRight);
    if (!shown) {
        canvas.begin({});
        canvas.paragraph(treeArea.adjusted(0, treeArea.height() / 2 - 2, 0, 0), whyNoTree(in.cluster),
                         softType(canvas, TextSize::Body));
        return drawSessions(canvas, in, shown, column);
    }
    drawEphemeralTies(canvas, tree, column);
    const std::vector<TreeNotification> notifications = notificationsFor(canvas, in, tree, column);
    for (const TreeNotification& notification : notifications) drawNotificationWay(canvas, in, notification);
    drawZnodes(canvas, in, *shown, tree, writes);
    drawSessions(canvas, in, shown, column);
    for (const TreeNotification& notification : notifications) drawNotification(canvas, in, notification);
    drawTreeHints(canvas, in, tree, treeArea);
    if (!tables.isNull()) drawWatchTables(canvas, in, *rooms.opened, tables);
    const QRectF legend(treeArea.bottomLeft(), QPointF(body.right() - rooms.openWidth - 1, rooms.tree.bottom()));
    if (!isQuestionOpen(in)) drawWatchLegend(canvas, explained, legend);
}

}  // namespace zab
