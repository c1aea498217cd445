// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/roster/roster.h"

#include "engine/core/base/one_of.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/world/command.h"
#include "ui/views/kit/alerts.h"
#include "ui/views/kit/client_words.h"
#include "ui/views/kit/room.h"

namespace zab {
namespace {

/// From one server to the next.
constexpr double kHighestPitch = 12, kLowestTwoLinePitch = 2.7, kOneLinePitch = 2.1, kLowestPitch = 1.45;
constexpr double kClientsGap = 0.45, kLowestClientPitch = 2.1, kPlainClientPitch = 2.4, kHighestClientPitch = 3;

constexpr double kHighestCard = 8.4;

/// The height for the clients and the footer. It grows by three rows at a time, so that the servers seldom move.
double roomBelowServers(double height, double servers, double clients, bool isNarrow) {
    constexpr double kForOneClient = 3.7, kForTwoClients = 5.8, kGoodPitch = 3.55;
    const double usual = std::clamp(height * 0.31, 4.3, 9.0);
    if (clients <= 1 && isNarrow) return kForOneClient;
    if (clients <= 2) return std::min(usual, kForTwoClients);
    const double wanted = 3 * std::ceil(clients / 3) * (kLowestClientPitch + 0.2) + kBadgeLineHeight;
    return std::max(usual, std::min(wanted, height - kGoodPitch * std::max(5.0, servers)));
}

/// A plain picture has no footer, and its clients need only their rows.
double plainRoomBelowServers(const ViewInput& in, bool hasClients) {
    const auto clients = hasClients ? std::ssize(in.cluster.clients) : 0;
    return kClientsGap + kPlainClientPitch * static_cast<double>(std::clamp<std::ptrdiff_t>(clients, 1, 3));
}

/// The room below the servers gives way first to cards of two lines, and then to a card for every server.
double serverPitchFor(double height, double servers, double usualBelow) {
    constexpr double kLeastBelow = kBadgeLineHeight + 0.3;
    const double tightBelow = usualBelow * 0.9;
    const auto pitchAbove = [&](double below) { return (height - below) / servers; };
    if (pitchAbove(usualBelow) >= kLowestTwoLinePitch) return std::min(kHighestPitch, pitchAbove(usualBelow));
    if (pitchAbove(tightBelow) >= kLowestTwoLinePitch) return kLowestTwoLinePitch;
    if (pitchAbove(tightBelow) >= kOneLinePitch) return pitchAbove(tightBelow);
    if (pitchAbove(4.3) >= kLowestPitch + 0.2) return std::min(kOneLinePitch, pitchAbove(4.3));
    if (pitchAbove(kLeastBelow) >= kLowestPitch) return pitchAbove(kLeastBelow);
    return (height - kLeastBelow) / std::max(2.0, std::floor((height - kLeastBelow) / kLowestPitch));
}

/// A leader keeps its row before a server that is down, and that one before the others.
void foldServers(Roster& roster, const ViewInput& in, std::vector<const ServerView*>& servers, std::size_t rows) {
    std::ranges::stable_sort(servers, std::greater(), [](const ServerView* server) {
        return std::pair(isRunning(*server) && server->state == ServerState::Leading, server->life != ServerLife::Up);
    });
    sortByNeed(servers, in, &ServerView::id);
    roster.folded.assign(servers.begin() + static_cast<std::ptrdiff_t>(rows), servers.end());
    servers.resize(rows);
    for (auto* part : {&servers, &roster.folded}) std::ranges::sort(*part, {}, &ServerView::id);
}

/// Returns the bottom of the last card.
double placeServers(Roster& roster, const ViewInput& in, const QRectF& column, bool isNarrow, bool hasClients) {
    std::vector<const ServerView*> servers;
    servers.reserve(in.cluster.servers.size());
    for (const ServerView& server : in.cluster.servers) servers.push_back(&server);
    const auto count = static_cast<double>(servers.size()), clients = static_cast<double>(in.cluster.clients.size());
    const double below = in.isPlain() ? plainRoomBelowServers(in, hasClients)
                                      : roomBelowServers(column.height(), count, clients, isNarrow);
    const double pitch = serverPitchFor(column.height(), count, below);
    const auto fitting = static_cast<std::size_t>((column.height() - kBadgeLineHeight - 0.29) / pitch);
    if (fitting < servers.size()) foldServers(roster, in, servers, std::max<std::size_t>(2, fitting) - 1);
    QRectF card = lineOf(column, 0, std::min(kHighestCard, pitch - std::clamp(0.3 * (pitch - 2.1), 0.16, 0.6)));
    for (const ServerView* server : servers) {
        roster.servers.push_back(
            {server, card, {roster.heading.left(), card.top(), roster.heading.width(), card.height()}});
        card.translate(0, pitch);
    }
    if (roster.folded.empty()) return roster.servers.back().card.bottom();
    roster.foldedCard = card;
    return card.bottom();
}

bool startsLoad(const Trace& trace, const Event& e) {
    const Command* command = e.kind == EventKind::Command ? trace.command(e) : nullptr;
    return command && isOneOf<SetTraffic, ClientLoad>(*command);
}

/// The participants come first, and then other clients with events in this experiment. Busy clients come after those,
/// but before any that has been idle since they began.
void rankClients(const ViewInput& in, std::vector<const ClientView*>& clients) {
    const auto isBusy = [&in](const ClientView* one) { return one->loading || in.cluster.traffic.has(one->id); };
    const bool isAnyBusy = std::ranges::any_of(clients, isBusy);
    std::map<ClientId, EventId> lastActed;
    for (EventId id = in.trace.size() - 1; id >= std::max(in.oldestEvent(), in.cluster.experiment.first); --id) {
        const Event& e = in.trace.at(id);
        if (isAnyBusy && startsLoad(in.trace, e)) break;
        const bool isCall = e.kind == EventKind::ClientRequest && fields::Call{e}.xid() > 0 &&
                            in.cluster.experiment.participants.has(e.actor.client());
        if (isCall || e.kind == EventKind::WatchFired || e.kind == EventKind::RecipeLost)
            lastActed.try_emplace((e.actor.isClient() ? e.actor : e.peer).client(), id);
    }
    std::ranges::stable_sort(clients, std::greater(), [&](const ClientView* client) {
        const bool isParticipant = in.cluster.experiment.participants.has(client->id);
        const bool isInTrouble =
            isParticipant && ((!client->alive && !client->closes) || client->frozen || client->cut);
        const bool isWaiting = !isBusy(client) && client->outstanding > 0;
        // Under load, another client would have acted last in every frame.
        const EventId acted = isBusy(client) ? 0 : lastActed[client->id];
        const bool isIdle = isAnyBusy && !isBusy(client) && !isWaiting && !isInTrouble && acted == 0;
        return std::tuple(!isIdle, isParticipant, isInTrouble, !isBusy(client), acted);
    });
    sortByNeed(clients, in, &ClientView::id);
}

/// The administrator's client leaves by itself, and keeps no row.
bool wasClosedByUser(const ViewInput& in, const ClientView& client) {
    return client.closes && in.cluster.experiment.participants.has(client.id) &&
           std::ranges::count(in.cluster.administrators, client.id) == 0;
}

void placeClients(Roster& roster, const ViewInput& in, const QRectF& column) {
    std::vector<const ClientView*> clients;
    for (const ClientView& client : in.cluster.clients)
        if (isOnStage(client) || wasClosedByUser(in, client)) clients.push_back(&client);
    const auto rows =
        std::min(clients.size(), static_cast<std::size_t>(std::max(0.0, (column.height() + 0.1) / kLowestClientPitch)));
    if (rows < clients.size()) rankClients(in, clients);
    roster.chips.assign(clients.begin() + static_cast<std::ptrdiff_t>(rows), clients.end());
    clients.resize(rows);
    for (auto* part : {&clients, &roster.chips}) std::ranges::sort(*part, {}, &ClientView::id);
    sortByNeed(roster.chips, in, &ClientView::id);
    if (clients.empty()) return;
    const double pitch = std::min(kHighestClientPitch, (column.height() + 0.1) / static_cast<double>(rows));
    QRectF card = lineOf(column, 0, pitch - (pitch > 2.6 ? 0.45 : 0.25));
    for (const ClientView* client : clients) {
        roster.clients.push_back(
            {client, card, {roster.heading.left(), card.top(), roster.heading.width(), card.height()}});
        card.translate(0, pitch);
    }
}

}  // namespace

const ServerRow* Roster::rowOf(ServerId server) const {
    return findBy(servers, server, [](const ServerRow& one) { return one.server->id; });
}

bool Roster::hasRow(ActorId actor) const {
    if (actor.isServer()) return rowOf(actor.server()) != nullptr;
    return std::ranges::any_of(clients, [actor](const ClientRow& row) { return row.client->id == actor.client(); });
}

double Roster::yOf(ActorId actor) const {
    if (actor.isServer()) {
        const ServerRow* row = rowOf(actor.server());
        return (row ? row->card : foldedCard).center().y();
    }
    const auto row = std::ranges::find(clients, actor.client(), [](const ClientRow& one) { return one.client->id; });
    return (row == clients.end() ? chipLine : row->card).center().y();
}

Roster Roster::endingAt(double right) const {
    Roster part = *this;
    for (QRectF* area : {&part.heading, &part.columnHeads, &part.lanes, &part.below}) area->setRight(right);
    for (ServerRow& row : part.servers) row.lane.setRight(right);
    for (ClientRow& row : part.clients) row.lane.setRight(right);
    return part;
}

Roster rosterOf(const Canvas& canvas, const ViewInput& in, const QRectF& area, bool hasClients) {
    const bool isWide = canvas.fullWidth() >= 66, isHigh = area.height() >= 24;
    QRectF column(area.left() + (isWide ? 1.5 : 1.1), area.top(), isWide ? 14 : 11.2, area.height());
    if (canvas.isNarrow()) column.setWidth(7.2);
    const QRectF view = area.adjusted(column.right() - area.left() + (isWide ? 1.3 : 0.9), 0, 0, 0);
    const double titleHeight = isHigh ? 1.9 : 1.5, headHeight = isHigh ? 2.4 : 1.4;
    Roster roster;
    roster.title = lineOf(column, 0, titleHeight);
    roster.heading = lineOf(view, 0, titleHeight);
    roster.summary = lineOf(column, titleHeight, headHeight - 0.1);
    roster.columnHeads = lineOf(view, titleHeight, headHeight - 0.1);
    // The last line reaches into the margin, which nothing else needs.
    roster.footer = lineOf(view, view.height() + 0.4 - kBadgeLineHeight, kBadgeLineHeight);
    roster.chipLine = lineOf(column, roster.footer.top() - column.top() + 0.05, kBadgeLineHeight - 0.1);

    const double bottom =
        placeServers(roster, in, column.adjusted(0, titleHeight + headHeight, 0, 0), canvas.isNarrow(), hasClients);
    roster.lanes = {roster.servers.front().lane.topLeft(), roster.servers.back().lane.bottomRight()};
    const double aboveFooter = roster.footer.top() - 0.15, end = in.isPlain() ? roster.footer.bottom() : aboveFooter;
    roster.below = {QPointF(view.left(), std::min(end, bottom + kClientsGap)), QPointF(view.right(), end)};
    if (hasClients)
        placeClients(roster, in, {column.left(), roster.below.top(), column.width(), roster.below.height()});
    for (const ActorId named : in.subject.actors)
        if (const ClientView* client = clientIn(in.cluster, named); client && !hasClients && isOnStage(*client))
            roster.chips.push_back(client);
    // A what-if has a badge, even in the plain picture of its lesson.
    if (in.options.badge.hasRow) roster.below.setBottom(std::max(roster.below.top(), aboveFooter));
    return roster;
}

}  // namespace zab
