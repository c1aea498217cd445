// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/all/all_parts.h"
#include "ui/views/kit/owner_countdown.h"
#include "ui/views/kit/session_time.h"
#include "ui/views/locks/lock_picture.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

/// A holder and two waiters are the shortest chain that shows one waiter behind another.
constexpr std::size_t kShortestChain = 3;
constexpr double kNarrowestWaiter = 4.5, kWidestWaiter = 6.1, kWaiterGap = 1.05, kWaiterRowHeight = 5.2;
constexpr double kStairPitch = 1.75, kStairIndent = 1.4;
constexpr double kStairsHeight = kAllHeading + kStairPitch * kShortestChain;

std::size_t waitersInRow(double width) {
    return static_cast<std::size_t>((width + kWaiterGap) / (kNarrowestWaiter + kWaiterGap));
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

struct AllWaiters {
    std::vector<LockColumn> shown;
    int hidden = 0;
};

AllWaiters allWaitersOf(const ViewInput& in, const RecipeView& lock, std::size_t most) {
    constexpr std::size_t kColumns = 16;
    AllWaiters waiters;
    const auto add = [&](const LockColumn& column) {
        if (waiters.hidden > 0 || waiters.shown.size() == most) ++waiters.hidden;
        else waiters.shown.push_back(column);
    };
    const std::vector<LockColumn> line = lockLineOf(in, lock, kColumns, kColumns).columns;
    for (const LockColumn& column : line) {
        waiters.hidden += column.foldedClients;
        const bool isInLine = column.exists() || (column.part && !column.is(RecipeState::Done));
        if (clientIn(in.cluster, column.client) && isInLine) add(column);
    }
    return waiters;
}

void drawAllWaiter(Canvas& canvas, const ViewInput& in, const RecipeView& lock, const LockColumn& column,
                   const QRectF& card) {
    const ClientView& client = *clientIn(in.cluster, column.client);
    const LockStatus status = statusInLock(canvas, lock, column, client);
    const QString id = clientWord(client.id);
    canvas.begin(keyOf("lock part", client.id.value),
                 {.kind = HitKind::RecipePart, .client = client.id, .path = lock.path}, card);
    if (canvas.hasWords()) canvas.describe(ViewText::tr("Client %1").arg(id), status.full);
    canvas.box(card, !client.alive || client.frozen ? toneOf(canvas, client) : status.card,
               in.isFocus(client.id) ? Edge::Bold : Edge::Normal);
    QString state = status.brief.isEmpty() ? status.full : status.brief;
    const Countdown* timeout = shownCountdown(in, client.id);
    if (timeout && timeout->kind == Countdown::Kind::SessionExpires && column.exists())
        state = ViewText::tr("%1 left").arg(countdownWord(timeout->deadline - in.cluster.now));
    const bool isWide = card.width() >= 5.6, isOneLine = card.height() < kStairPitch;
    const double margin = isWide ? 0.5 : 0.3;
    const QRectF first = isOneLine ? lineOf(card, 0, card.height(), margin) : lineOf(card, 0.15, 1.4, margin);
    const double used = canvas.userText(first, id, {TextSize::Body, FontRole::Strong});
    canvas.userText(isOneLine ? first.adjusted(used + 0.5, 0, 0, 0) : lineOf(card, 1.5, 1.4, margin), state,
                    {isWide ? TextSize::Body : TextSize::Small});
}

/// The arrow from a waiter's card to the one before it in the chain.
void drawAllWait(Canvas& canvas, ClientId waiter, const QRectF& card, const QRectF& before) {
    const QColor& color = canvas.color(Ink::OnClient);
    const QPointF from(card.left(), card.center().y());
    canvas.begin(keyOf("all waits", waiter.value), {}, card);
    if (card.top() < before.bottom()) return canvas.arrow(from, {before.right() + 0.05, from.y()}, color);
    const QPointF bend(before.left() + kStairIndent / 2, from.y());
    canvas.line({from, bend}, color);
    canvas.arrow(bend, {bend.x(), before.bottom() + 0.05}, color);
}

}  // namespace

double allWaitersHeight(QSizeF column) {
    constexpr double kLeastForZnodes = 5.2;
    const double spare = column.height() - kLeastForZnodes;
    if (waitersInRow(column.width()) < kShortestChain && spare >= kStairsHeight) return kStairsHeight;
    return spare >= kWaiterRowHeight ? kWaiterRowHeight : 0;
}

void drawAllWaiters(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    // Where a row is too short for a chain, the cards go down like stairs.
    const bool hasStairs = area.height() > kWaiterRowHeight + 1;
    const RecipeView none;
    const RecipeView* found = lockOfAllView(in.cluster);
    const RecipeView& lock = found ? *found : none;
    const AllWaiters waiters = allWaitersOf(in, lock, hasStairs ? kShortestChain : waitersInRow(area.width()));
    drawAllHeading(
        canvas, area, ViewKind::Locks, ViewText::tr("Lock waiters"),
        waiters.hidden > 0 ? ViewText::tr("%1 more").arg(waiters.hidden) : QString::fromStdString(lock.path));
    QRectF card = area.adjusted(0, kAllHeading + 0.2, 0, 0);
    if (waiters.shown.empty()) {
        canvas.begin({});
        canvas.text(lineOf(card, 0, 1.5), {ViewText::tr("none")}, softType(canvas));
        return;
    }
    const auto count = static_cast<double>(waiters.shown.size());
    if (hasStairs) card.setSize({area.width() - kStairIndent * (kShortestChain - 1), kStairPitch - 0.3});
    else card.setWidth(std::min(kWidestWaiter, (area.width() + kWaiterGap) / count - kWaiterGap));
    const QPointF step = hasStairs ? QPointF(kStairIndent, kStairPitch) : QPointF(card.width() + kWaiterGap, 0);
    ClientId ahead;
    for (const LockColumn& column : waiters.shown) {
        if (ahead && column.part && column.part->waitsFor == ahead)
            drawAllWait(canvas, column.client, card, card.translated(-step));
        drawAllWaiter(canvas, in, lock, column, card);
        ahead = column.client;
        card.translate(step);
    }
}

}  // namespace zab
