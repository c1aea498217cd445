// SPDX-License-Identifier: GPL-3.0-or-later
// The right column of the All view: the Tree view's znodes above the Locks view's waiters.
#include "ui/views/all/all_parts.h"
#include "ui/views/all/all_view.h"
#include "ui/views/locks/lock_picture.h"
#include "ui/views/tree/znodes.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

/// A holder and two waiters are the shortest chain that shows one waiter behind another.
constexpr std::size_t kShortestChain = 3;
constexpr double kStairPitch = 1.8;

/// The leader, or else the running server that has applied the most. A minority comes last, because the tree of a
/// server that has lost its leader holds writes that will be dropped.
const ServerView* serverWithNewestTree(const ViewInput& in) {
    if (in.cluster.leader) return in.server(in.cluster.leader);
    const auto rankOf = [](const ServerView& one) { return std::pair(one.reachesQuorum, one.lastProcessed); };
    const ServerView* newest = nullptr;
    for (const ServerView& server : in.cluster.servers)
        if (isRunning(server) && (!newest || rankOf(server) >= rankOf(*newest))) newest = &server;
    return newest;
}

/// Returns the lock of the traffic, or else that of the participants, or else the one that changed last.
const RecipeView* lockOfAllView(const ClusterView& cluster) {
    if (cluster.traffic.isOn) return recipeIn(cluster, kTrafficLock);
    const auto rankOf = [&cluster](const RecipeView& recipe) {
        return std::pair(cluster.experiment.participants.has(recipe.path), recipe.lastEvent);
    };
    const RecipeView* newest = nullptr;
    for (const RecipeView& recipe : cluster.recipes)
        if (isChain(recipe.kind) && (!newest || rankOf(recipe) > rankOf(*newest))) newest = &recipe;
    return newest;
}

void drawTrafficOffer(Canvas& canvas, const ViewInput& in, QRectF room) {
    constexpr double kButtonHeight = 2.2;
    canvas.begin({});
    canvas.text(lineOf(room, 0, 1.4), {ViewText::tr("No znodes yet."), {}}, softType(canvas));
    if (!in.hasButtons() || in.options.attempt || room.height() < 1.8 + kButtonHeight) return;
    const QString label = ViewText::tr("Start traffic");
    const Type type{TextSize::Body, FontRole::Strong, Qt::AlignHCenter};
    room.setWidth(std::min(room.width(), canvas.widthOf(label, type) + 2));
    const QRectF button = lineOf(room, 1.8, kButtonHeight);
    canvas.begin(QLatin1String(kStartTraffic), {.kind = HitKind::Button, .path = kStartTraffic}, button);
    canvas.describe(label);
    canvas.box(button, canvas.solid(Ink::Text, Ink::Surface), Edge::Thin, 0.45);
    canvas.text(button, {label}, type);
}

/// The children of `lock` are shown as its waiters instead.
void drawAllZnodes(Canvas& canvas, const ViewInput& in, const std::string& lock, const QRectF& area) {
    const ServerView* server = serverWithNewestTree(in);
    drawAllHeading(
        canvas, area, ViewKind::Tree,
        server ? ViewText::tr("Znodes on %1").arg(serverWord(server->id, in.cluster.myIds)) : ViewText::tr("Tree"));
    if (!server) return;
    const QRectF room = area.adjusted(0, kAllHeading + 0.1, 0, 0);
    const TreeLayout tree = layOutSmallTree(canvas, in, *server, lock, room);
    drawZnodes(canvas, in, *server, tree, {});
    drawZnodesOutOfView(canvas, tree, room);
    if (tree.boxes.size() == 1 && !in.cluster.traffic.isOn) drawTrafficOffer(canvas, in, room.adjusted(2.4, 0.9, 0, 0));
}

/// The rows go down like stairs, and an arrow leads from each waiter to the client that it waits for.
void drawAllWaiters(Canvas& canvas, const ViewInput& in, const RecipeView& lock, const QRectF& area) {
    constexpr std::size_t kColumns = 16;
    std::vector<LockColumn> shown;
    int hidden = 0;
    const LockLine line = lockLineOf(in, lock, kColumns, kColumns);
    for (const LockColumn& column : line.columns) {
        hidden += column.foldedClients;
        const bool isInLine = column.exists() || (column.part && !column.is(RecipeState::Done));
        if (!isInLine || !clientIn(in.cluster, column.client)) continue;
        if (hidden > 0 || shown.size() == kShortestChain) ++hidden;
        else shown.push_back(column);
    }
    drawAllHeading(canvas, area, ViewKind::Locks, ViewText::tr("Lock waiters"),
                   hidden > 0 ? ViewText::tr("%1 more").arg(hidden) : QString::fromStdString(lock.path));
    const double indent = area.width() >= 14 ? 1.5 : 0.9;
    QRectF row(area.left(), area.top() + kAllHeading, std::min(13.0, area.width() - indent * (kShortestChain - 1)),
               kStairPitch - 0.2);
    canvas.begin({});
    if (shown.empty()) canvas.text(row, {ViewText::tr("none")}, softType(canvas));
    const LockColumn* ahead = nullptr;
    for (const LockColumn& column : shown) {
        // The arrow is the watch, which exists only once its request has reached the server.
        const auto isOwn = [&](const LockLink& watch) { return line.columns[watch.client].client == column.client; };
        if (ahead && column.part && column.part->waitsFor == ahead->client &&
            std::ranges::any_of(line.watches, isOwn)) {
            const QPointF from(row.left(), row.center().y()), bend(from.x() - indent / 2, from.y());
            canvas.begin(keyOf("lock watch", std::string(ahead->path), column.client.value), {}, row);
            canvas.line({from, bend}, canvas.color(Ink::OnClient));
            canvas.arrow(bend, {bend.x(), row.bottom() - kStairPitch + 0.05}, canvas.color(Ink::OnClient));
        }
        drawLockRow(canvas, in, lock, column, row);
        ahead = &column;
        row.translate(indent, kStairPitch);
    }
}

}  // namespace

void drawAllApplication(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    constexpr double kLeastForZnodes = 6.8, kForWaiters = kAllHeading + kStairPitch * kShortestChain - 0.2;
    const RecipeView none;
    const RecipeView* lock = lockOfAllView(in.cluster);
    if (area.height() < kLeastForZnodes + kForWaiters) return drawAllZnodes(canvas, in, {}, area);
    drawAllZnodes(canvas, in, lock ? lock->path : std::string(), area.adjusted(0, 0, 0, -kForWaiters - 0.1));
    drawAllWaiters(canvas, in, lock ? *lock : none, area.adjusted(0, area.height() - kForWaiters, 0, 0));
}

}  // namespace zab
