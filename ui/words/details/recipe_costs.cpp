// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/details/recipe_costs.h"

#include "ui/words/text/event_text.h"
#include "ui/words/text/recipe_words.h"

namespace zab {
namespace {

/// Empty before the first release.
QString releaseCostWords(const RecipeView& recipe) {
    const PerRelease cost = perRelease(recipe);
    const auto number = [](double value) { return QString::number(value, 'f', value < 10 ? 1 : 0); };
    if (cost.notifications < 0) return {};
    return RecipeText::tr("notifications: %1, reads: %2, packets: %3")
        .arg(number(cost.notifications), number(cost.reads), number(cost.packets));
}

QString instancesWords(const std::vector<std::string>& instances) {
    QStringList all;
    for (const std::string& instance : instances) all << QString::fromStdString(instance);
    return all.isEmpty() ? RecipeText::tr("none") : listText(all);
}

}  // namespace

Inspection inspectRecipe(const std::string& path, const ClusterView& cluster) {
    constexpr std::size_t kMostTurns = 12, kMostParts = 24;
    Inspection inspection;
    const RecipeView* recipe = recipeIn(cluster, path);
    if (!recipe) return inspection;
    const auto add = [&inspection](const QString& name, const QString& value) {
        if (!value.isEmpty()) inspection.facts.emplace_back(name, value);
    };
    inspection.badge = QString::fromStdString(path);
    inspection.title = recipeKindWord(*recipe);
    add(RecipeText::tr("Now"), recipeSummary(*recipe));
    add(RecipeText::tr("Turns"), QString::number(recipe->turnCount));
    add(RecipeText::tr("Per release"), releaseCostWords(*recipe));
    for (const RecipeView& other : cluster.recipes)
        if (&other != recipe && !releaseCostWords(*recipe).isEmpty())
            add(RecipeText::tr("Per release of %1").arg(QString::fromStdString(other.path)), releaseCostWords(other));
    for (std::size_t i = 0; i < std::min(kMostTurns, recipe->turns.size()); ++i) {
        const RecipeTurnView& turn = recipe->turns[recipe->turns.size() - 1 - i];
        add(RecipeText::tr("Turn %1").arg(std::max<std::int64_t>(recipe->turnCount, std::ssize(recipe->turns)) -
                                          static_cast<std::int64_t>(i)),
            RecipeText::tr("%1 waited %2, held it for %3, and woke %4")
                .arg(actorText(turn.client), outageText(turn.acquired - turn.asked),
                     outageText(turn.released - turn.acquired))
                .arg(turn.notifications));
    }
    for (const RecipePartView& part : recipe->parts)
        if (inspection.also.size() < kMostParts)
            inspection.also.push_back(
                {RecipeText::tr("%1: %2").arg(actorText(part.client), recipePartWord(*recipe, part)),
                 Selection::ofRecipePart(part.client, path)});
    return inspection;
}

void addServiceFacts(Inspection& inspection, const Selection& selection, const ClusterView& cluster) {
    const CapView& cap = cluster.cap;
    auto& facts = inspection.facts;
    if (selection.kind == Selection::Kind::Server && !cap.paths.empty())
        if (const CapServerView* server = findBy(cap.servers, selection.server, &CapServerView::id))
            facts.emplace_back(RecipeText::tr("Instances with a znode"), instancesWords(server->znodes));
    const CapClientView* client = findBy(cap.clients, selection.client, &CapClientView::id);
    if (selection.kind != Selection::Kind::Client || !client) return;
    if (!client->provides.empty()) facts.emplace_back(RecipeText::tr("Provides"), instancesWords(client->provides));
    if (client->every.us > 0) facts.emplace_back(RecipeText::tr("Looks up every"), durationText(client->every));
    if (client->eurekaServer)
        facts.emplace_back(RecipeText::tr("Eureka server"), actorText(client->eurekaServer, cluster.myIds));
    if (!client->fetched) return;
    facts.emplace_back(RecipeText::tr("Eureka's list"), instancesWords(client->cache));
    facts.emplace_back(RecipeText::tr("Age of that list"), outageText(client->cacheAge));
}

}  // namespace zab
