// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/locks/shown_recipe.h"

#include "engine/zookeeper/tree/paths.h"

#include <algorithm>

namespace zab {

const RecipeView* recipeOfTarget(const ClusterView& cluster, const HitTarget& target) {
    using enum HitKind;
    if (std::ranges::count(std::array{RecipePart, RecipeZnode, RecipeArrow, RecipeResource, RecipeTitle},
                           target.kind) == 0)
        return nullptr;
    const RecipeView* recipe = recipeIn(cluster, target.path);
    return recipe || target.kind != RecipeZnode ? recipe : recipeIn(cluster, parentPath(target.path));
}

const RecipeView* shownRecipe(const ClusterView& cluster, const HitTarget& selected) {
    if (const RecipeView* recipe = recipeOfTarget(cluster, selected)) return recipe;
    if (cluster.isReal() && selected.kind == HitKind::Value)
        if (const RecipeView* lock = recipeOfTarget(cluster, {.kind = HitKind::RecipeZnode, .path = selected.path}))
            return lock;
    const auto rankOf = [&cluster](const RecipeView& recipe) {
        return std::pair(cluster.experiment.participants.has(recipe.path), recipe.lastEvent);
    };
    return cluster.recipes.empty() ? nullptr : &*std::ranges::max_element(cluster.recipes, {}, rankOf);
}

}  // namespace zab
