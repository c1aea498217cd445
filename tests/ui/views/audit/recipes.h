// SPDX-License-Identifier: GPL-3.0-or-later
// A lock or another recipe: the order of its line, who holds it, and who watches whom.
#pragma once

#include "tests/ui/views/audit/znodes.h"

namespace zab::tests::pictures {

inline bool isActive(const RecipePartView& part) {
    return part.state != RecipeState::Done && part.state != RecipeState::Lost;
}

inline void auditContender(const Picture& p, const RecipeView& recipe, const RecipePartView& part) {
    using enum RecipeState;
    const Item& card = p.one("lock part", part.client.value);
    card.reads<"a double barrier needs its count of clients">(R"(needs (\d+))", part.options.count);
    if (!card || !isChain(recipe.kind)) return;
    const RecipeZnodeView* znode = findBy(recipe.znodes, part.znode, &RecipeZnodeView::path);
    card.saysOnlyIf<"only a holder holds">("^(HOLDS|LEADS|READS|WRITES)", part.state == Holding);
    // A server that lags may still show a znode whose deletion is committed.
    const bool mayBeGone = recipe.server && p.server(recipe.server).lastProcessed < p.cluster.committed;
    card.saysOnlyIf<"only a holder without its znode is stale">(
        "^(thinks|stale)", part.state == Holding && (!znode || znode != recipe.znodes.data() || mayBeGone));
    card.saysOnlyIf<"only a waiter waits">("(waiting|ahead of it|in line)", part.state == Waiting);
    if (card.says("^(HOLDS|LEADS)"))
        card.holds<"a holder still has its znode">(
            znode || (recipe.server && p.server(recipe.server).lastProcessed < part.token));
    card.reads<"a holder reads or writes as it has asked">("^(READ|WRITE)S", spell(part.role).toUpper());
    card.reads<"a contender has its token">(R"(^token (\S+))", part.token);
    if (znode && recipe.kind != RecipeKind::ReadWriteLock && p.options.variants.empty())
        card.reads<"a waiter counts the znodes ahead of it">(R"((\d+) ahead)", znode - recipe.znodes.data(),
                                                             znode - recipe.znodes.data() > 1);
    if (p.view != ViewKind::Locks) return;
    if (znode && znode->owner == part.client)
        card.holds<"a contender is below its znode">(
            std::abs(p.at("lock znode", part.znode).bounds.left() - card.bounds.left()) < 1);
    const Item& watched = p.at("lock znode", part.watches);
    if (part.state == Waiting && watched && !watched.isDashed() && part.watches != recipe.wake.path)
        card.holds<"every waiter has an arrow">(p.at("lock watch", part.watches, part.client.value).isDrawn);
}

inline void auditLockArrows(const Picture& p, const RecipeView& recipe) {
    const auto joins = [](const Item& way, const Item& from, const Item& to) {
        const auto touches = [](QPointF end, const Item& item) { return Picture::distance(end, item.bounds) < 8; };
        const std::vector<Arrow> heads = way.arrows();
        return heads.size() == 1 && touches(way.shapes.at(0).points.first(), from) && touches(heads[0].tip, to);
    };
    for (const Item& way : p.all("lock watch")) {
        if (way.target.path != recipe.path) continue;
        const RecipePartView* part = findBy(recipe.parts, way.client(), &RecipePartView::client);
        way.holds<"only a client that takes part watches">(part && isActive(*part));
        if (!part || way.rest.isEmpty()) continue;
        const bool watchesParent = part->watches.empty() || part->watches == part->znode;
        way.holds<"a watch points from its client to the watched znode">(
            joins(way, p.card(part->client), p.at("lock znode", watchesParent ? recipe.path : part->watches)),
            recipe.naive);
    }
    for (const Item& way : p.all("lock notification")) {
        if (way.target.path != recipe.path) continue;
        way.equal<"a notification is dashed until it arrives">(way.isDashed(), !has(recipe.wake.received, way.client()),
                                                               way.isDashed());
        if (!way.rest.isEmpty())
            way.holds<"a notification points from the znode to a notified client">(
                has(recipe.wake.notified, way.client()) &&
                joins(way, p.at("lock znode", recipe.wake.path), p.card(way.client())));
    }
    const bool isBesideChain =
        recipe.naive && p.at("recipe tab", recipe.path).shapes.size() == 1 && p.all("recipe tab").size() == 2;
    p.one(isBesideChain ? "herd wake" : "lock wake")
        .reads<"a herd's notifications are counted">(R"(^(\d+) ×)", recipe.wake.notified.size());
}

inline void auditLockFooter(const Picture& p, const RecipeView& recipe) {
    const Item& resource = p.one("resource");
    resource.reads<"the resource knows its highest token">(R"(seen: (\S+))", recipe.highestToken,
                                                           recipe.highestToken != recipe.lastUse.token);
    resource.reads<"the resource counts its writes">(
        R"((\d+) OK, (\d+) rejected)", spell(recipe.accepted, recipe.rejected), recipe.accepted != recipe.rejected);
    for (const Item& use : p.all("resource use"))
        use.reads<"the last write has its token and its fate">(
            R"(token (\S+)\) (\w+))", spell(recipe.lastUse.token, recipe.lastUse.isAccepted ? "accepted" : "rejected"),
            !recipe.lastUse.isAccepted);
    for (const Item* words :
         {&p.one("handover", recipe.naive ? 1 : 0), &p.one("own handover", recipe.naive ? 1 : 0), &p.whole})
        words->reads<"a handover counts whom it woke">(
            words == &p.whole ? R"(woke (\d+) of (\d+))" : R"((\d+) of (\d+) woken)",
            spell(recipe.handover.woken, recipe.handover.waiting), recipe.handover.woken != recipe.handover.waiting);
}

inline void auditRecipe(const Picture& p, const RecipeView& recipe) {
    std::array<int, 2> folded{};
    for (const Item& fold : p.all("lock fold")) folded.at(static_cast<std::size_t>(fold.second)) += fold.more();
    int hiddenZnodes = !isChain(recipe.kind) && recipe.exists && !p.at("lock znode", recipe.path) ? 1 : 0,
        hiddenClients = 0;
    double left = 0;
    for (const RecipeZnodeView& znode : recipe.znodes) {
        const Item& box = p.at("lock znode", znode.path);
        if (!box) ++hiddenZnodes;
        box.holds<"a znode in line is not deleted">(!box.isDashed(), box.isDrawn);
        box.reads<"a znode in line names its owner">(R"(^(?:owner |orphaned by )?(C\d+)$)", znode.owner,
                                                     znode.number > 0);
        box.reads<"a znode in line has its number">(R"(…0*(\d+)$)", numberOf(znode.path), znode.number > 9);
        if (box && isChain(recipe.kind))
            box.holds<"a line is in the order of its numbers">(
                std::exchange(left, box.bounds.left()) < box.bounds.left(), znode.number > 1);
    }
    for (const RecipePartView& part : recipe.parts) {
        auditContender(p, recipe, part);
        if (!p.one("lock part", part.client.value)) ++hiddenClients;
        // A znode exists even if the only server that has applied its creation is down.
        const bool isUnapplied = isChain(recipe.kind) && recipe.server && !part.znode.empty() &&
                                 p.server(recipe.server).lastProcessed < part.token;
        if (isUnapplied && !p.at("lock znode", part.znode)) ++hiddenZnodes;
    }
    p.whole.equal<"the folds count the hidden znodes">(folded[0], hiddenZnodes, hiddenZnodes > 1);
    if (std::ranges::all_of(recipe.parts, isActive) && std::ranges::all_of(p.cluster.clients, &ClientView::alive))
        p.whole.equal<"the folds count the hidden clients">(folded[1], hiddenClients, hiddenClients > 1);
    const auto hiddenDone = std::ranges::count_if(recipe.parts, [&p](const RecipePartView& part) {
        return part.state == RecipeState::Done && !p.one("lock part", part.client.value);
    });
    const bool areAllRecent = std::ranges::all_of(recipe.parts, [&p](const RecipePartView& part) {
        return isActive(part) || part.reason >= p.cluster.experiment.first;
    });
    if (folded[1] == 0 && areAllRecent)
        p.whole.reads<"the clients that are done and hidden are counted">(R"(done, not shown: (\d+))", hiddenDone);
    p.at("lock znode", recipe.path)
        .reads<"a recipe's parent counts its children">(R"(children: (\d+))", recipe.childCount);
    auditLockArrows(p, recipe);
    auditLockFooter(p, recipe);
}

/// A recipe is shown if its tab is filled, or if it has a title instead of a tab.
inline void auditLocks(const Picture& p) {
    bool isAnyShown = false;
    for (const Item& tab : p.all("recipe tab")) {
        tab.reads<"a tab counts the other recipes">(R"(^\+(\d+) more)", p.cluster.recipes.size() - 1);
        if (tab.shapes.at(0).kind != ShapeKind::Label && !Picture::hasInk(tab.shapes.at(0).fill, Ink::Text)) continue;
        isAnyShown = true;
        auditRecipe(p, *recipeIn(p.cluster, tab.target.path));
    }
    p.whole.equal<"a recipe is shown if there is one">(isAnyShown, !p.cluster.recipes.empty());
}

inline void auditWaiters(const Picture& p) {
    const std::deque<Item>& cards = p.all("lock part");
    const RecipeView* lock = cards.empty() ? nullptr : recipeIn(p.cluster, cards.front().target.path);
    if (!lock) return;
    QStringList line, drawn;
    for (const RecipePartView& part : lock->parts) {
        auditContender(p, *lock, part);
        if (isActive(part)) line << spell(part.client);
        const Item& way = p.at("lock watch", part.watches, part.client.value);
        for (const Arrow& arrow : way.arrows())
            way.holds<"a waiter points at the client that it waits for">(
                Picture::distance(arrow.tip, p.one("lock part", part.waitsFor.value).bounds) < 4);
    }
    QStringList owners;
    for (const RecipeZnodeView& znode : lock->znodes) owners << spell(znode.owner);
    // While somebody joins or drops out, the clients and the servers disagree about the line.
    if (owners != line || findBy(lock->parts, RecipeState::Lost, &RecipePartView::state)) return;
    for (const Item& card : cards) drawn << spell(card.client());
    p.whole.equal<"the waiters are the front of the line">(drawn, line.mid(0, drawn.size()), drawn.size() > 2);
    for (const Item& heading : p.all(""))
        if (heading.labels.value(0) == "Lock waiters" && heading.labels.size() > 1)
            heading.equal<"the other waiters are counted">(drawn.size() + heading.more(), line.size(),
                                                           line.size() > 20);
}

}  // namespace zab::tests::pictures
