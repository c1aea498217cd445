// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/all/all_parts.h"
#include "ui/views/kit/owner_countdown.h"
#include "ui/views/kit/session_time.h"
#include "ui/views/locks/lock_picture.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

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
    const bool isWide = card.width() >= 5.6;
    const double margin = isWide ? 0.6 : 0.3;
    canvas.userText(lineOf(card, 0.15, 1.4, margin), id, {TextSize::Body, FontRole::Strong});
    QString state = status.brief.isEmpty() ? status.full : status.brief;
    const Countdown* timeout = shownCountdown(in, client.id);
    if (timeout && timeout->kind == Countdown::Kind::SessionExpires && column.exists())
        state = ViewText::tr("%1 left").arg(countdownWord(timeout->deadline - in.cluster.now));
    canvas.userText(lineOf(card, 1.5, 1.4, margin), state, {isWide ? TextSize::Body : TextSize::Small});
}

}  // namespace

void drawAllWaiters(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    constexpr double kNarrowest = 4.3, kWidest = 6.1, kGap = 1.05;
    const RecipeView none;
    const RecipeView* found = lockOfAllView(in.cluster);
    const RecipeView& lock = found ? *found : none;
    const AllWaiters waiters =
        allWaitersOf(in, lock, static_cast<std::size_t>((area.width() + kGap) / (kNarrowest + kGap)));
    drawAllHeading(
        canvas, area, ViewKind::Locks, ViewText::tr("Lock waiters"),
        waiters.hidden > 0 ? ViewText::tr("%1 more").arg(waiters.hidden) : QString::fromStdString(lock.path));
    QRectF card = area.adjusted(0, kAllHeading + 0.2, 0, 0);
    if (waiters.shown.empty()) {
        canvas.begin({});
        canvas.text(lineOf(card, 0, 1.5), {ViewText::tr("none")}, softType(canvas));
        return;
    }
    card.setWidth(std::min(kWidest, (area.width() + kGap) / static_cast<double>(waiters.shown.size()) - kGap));
    ClientId ahead;
    for (const LockColumn& column : waiters.shown) {
        if (ahead && column.part && column.part->waitsFor == ahead) {
            canvas.begin(keyOf("all waits", column.client.value), {}, card);
            const QPointF from(card.left(), card.center().y());
            canvas.arrow(from, from - QPointF(kGap - 0.05, 0), canvas.color(Ink::OnClient));
        }
        drawAllWaiter(canvas, in, lock, column, card);
        ahead = column.client;
        card.translate(card.width() + kGap, 0);
    }
}

}  // namespace zab
