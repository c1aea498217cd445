// SPDX-License-Identifier: GPL-3.0-or-later
// Which of a run's recipes the Locks view draws.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "ui/drawing/scene/shapes.h"

namespace zab {

/// The recipe that a thing of the Locks view belongs to; nullptr for any other thing.
const RecipeView* recipeOfTarget(const ClusterView& cluster, const HitTarget& target);
/// Returns the recipe of the selection, or else that of the experiment's participants, or else the one that changed
/// last. Returns nullptr if the run has no recipe.
const RecipeView* shownRecipe(const ClusterView& cluster, const HitTarget& selected);

}  // namespace zab
