// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/recipe_words.h"

#include "ui/words/text/event_text.h"
#include "ui/words/text/recipe_table.h"
#include "ui/words/text/stage_words.h"

#include <QCoreApplication>

#include <QStringList>

#include <algorithm>

namespace zab {
namespace {

/// A program may be wrong in any way, so its znode decides. One that uses no ephemeral znode is wrong only if it is not alone.
bool isOutdatedProgram(const RecipeView& recipe, const RecipePartView& part) {
    const bool hasZnode = part.token.value != 0;
    if (!part.session || (!hasZnode && !part.znode.empty())) return true;
    return std::ranges::any_of(recipe.parts, [&](const RecipePartView& p) {
        const bool isAhead = !hasZnode || (p.token < part.token && p.options.like == part.options.like);
        return p.client != part.client && p.state == RecipeState::Holding && p.token.value != 0 && isAhead;
    });
}

}  // namespace

QString recipeKindWord(const RecipeView& recipe) {
    return recipe.kind == RecipeKind::Lock && recipe.naive ? RecipeText::tr("naive lock") : RecipeText::tr(recipeSpec(recipe.kind).name);
}

QString recipeRoleWord(const std::string& role) {
    if (role == "read") return RecipeText::tr("read");
    if (role == "write") return RecipeText::tr("write");
    if (role == "offer") return RecipeText::tr("producer");
    if (role == "take") return RecipeText::tr("consumer");
    if (role == "provide") return RecipeText::tr("provider");
    if (role == "discover") return RecipeText::tr("subscriber");
    return QString::fromStdString(role);
}

QString recipeStateWord(RecipeKind kind, RecipeState state) {
    switch (state) {
        case RecipeState::Starting: return RecipeText::tr("starting");
        case RecipeState::Waiting: return RecipeText::tr("waiting");
        case RecipeState::Unsure: return RecipeText::tr("unsure");
        case RecipeState::Lost: return RecipeText::tr("lost");
        case RecipeState::Done: return RecipeText::tr("done");
        case RecipeState::Holding: return RecipeText::tr(recipeSpec(kind).holding);
        case RecipeState::Count_: break;
    }
    return {};
}

bool isDead(const RecipePartView& part) { return part.state == RecipeState::Lost && !part.znode.empty() && part.options.path.empty(); }   // no recipe runs for it

QString recipePartWord(const RecipeView& recipe, const RecipePartView& part) {
    if (isOutdated(recipe, part)) return RecipeText::tr("stale holder");
    if (part.state == RecipeState::Holding && part.role == "provide") return RecipeText::tr("is registered");
    if (part.state == RecipeState::Holding && part.role == "discover") return RecipeText::tr("is watching");
    return isDead(part) ? RecipeText::tr("crashed") : recipeStateWord(recipe.kind, part.state);
}

QString recipePartSentence(const RecipeView& recipe, const RecipePartView& part) {
    QStringList words{isDead(part) ? RecipeText::tr("crashed, but its znode stays until its session expires") : isOutdated(recipe, part) ? recipeStateWord(recipe.kind, part.state) : recipePartWord(recipe, part)};
    if (part.state == RecipeState::Waiting && part.waitsFor) words[0] = RecipeText::tr("waiting for %1").arg(actorText(part.waitsFor));
    if (isOutdated(recipe, part))
        words << (!isRealClient(part.client) ? RecipeText::tr("but another client has a newer token")
                  : part.token.value != 0    ? RecipeText::tr("but its znode is not first")
                                             : RecipeText::tr("but it has no znode"));
    if (!part.role.empty()) words << recipeRoleWord(part.role);
    if (part.number >= 0) words << RecipeText::tr("sequence number %1").arg(part.number);
    if (part.token.value) words << RecipeText::tr("fencing token %1").arg(zxidWord(part.token));
    if (!part.detail.empty()) words << QString::fromStdString(part.detail);
    return words.join(RecipeText::tr(", "));
}

bool isOutdated(const RecipeView& recipe, const RecipePartView& part) {
    if (part.state != RecipeState::Holding || !isChain(recipe.kind) || part.role == "read") return false;
    if (isRealClient(part.client)) return isOutdatedProgram(recipe, part);
    if (part.token < recipe.highestToken) return true;
    return std::any_of(recipe.parts.begin(), recipe.parts.end(),
                       [&](const RecipePartView& p) { return p.client != part.client && p.state == RecipeState::Holding && p.token > part.token && p.options.like == part.options.like; });
}

int countOf(const RecipeView& recipe, RecipeState state) {
    return static_cast<int>(std::count_if(recipe.parts.begin(), recipe.parts.end(), [&](const RecipePartView& p) { return p.state == state; }));
}

QString recipeSummary(const RecipeView& recipe) {
    QStringList holders, believers;
    int holding = 0;
    for (const RecipePartView& p : recipe.parts) {
        if (p.state != RecipeState::Holding) continue;
        if (isOutdated(recipe, p)) believers << actorText(p.client);
        else if (++holding <= 4) holders << actorText(p.client);
    }
    if (holding > holders.size()) holders << QStringLiteral("…");
    const QString word = recipeStateWord(recipe.kind, RecipeState::Holding);
    const QString who = holders.join(QLatin1Char(' '));
    QStringList all{holding == 0 ? RecipeText::tr("nobody %1").arg(word) : holding == 1 ? RecipeText::tr("%1 %2").arg(who, word) : RecipeText::tr("%1: %2").arg(word, who)};
    if (holding == 0 && isChain(recipe.kind) && !recipe.parts.empty() && !recipe.parts.front().znode.empty()) {
        const RecipePartView& first = recipe.parts.front();   // nobody else gets a turn while its znode is there
        if (isDead(first)) all[0] = RecipeText::tr("%1 is gone, but its znode is still first").arg(actorText(first.client));
        if (first.state == RecipeState::Unsure)
            all[0] = (isRealClient(first.client) ? RecipeText::tr("%1 is disconnected, but its znode is still first") : RecipeText::tr("%1 is disconnected and unsure of its status")).arg(actorText(first.client));
    }
    for (const QString& b : believers) all << RecipeText::tr("%1 thinks it is the holder").arg(b);
    const auto isHeldWith = [&](RecipeLibrary like) { return std::ranges::any_of(recipe.parts, [like](const RecipePartView& p) { return p.state == RecipeState::Holding && p.options.like == like; }); };
    if (isChain(recipe.kind) && isHeldWith(RecipeLibrary::Curator) && isHeldWith(RecipeLibrary::Kazoo)) all.prepend(RecipeText::tr("Curator and kazoo ignore each other's znodes"));
    all << RecipeText::tr("%1 waiting").arg(countOf(recipe, RecipeState::Waiting));
    return all.join(RecipeText::tr(", "));
}

PerRelease perRelease(const RecipeView& recipe) {
    PerRelease r;
    if (recipe.turns.empty()) return r;
    r = {0, 0, 0};
    const double n = static_cast<double>(recipe.turns.size());
    for (const RecipeTurnView& t : recipe.turns) {
        r.notifications += static_cast<double>(t.notifications) / n;
        r.reads += static_cast<double>(t.reads) / n;
        r.packets += static_cast<double>(t.packets) / n;
    }
    return r;
}

}  // namespace zab
