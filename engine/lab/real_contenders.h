// SPDX-License-Identifier: GPL-3.0-or-later
// Real programs in a lock or an election. Their recipes run outside the lab: they are known by the names of their
// znodes.
#pragma once

#include "engine/lab/recipe_view.h"

#include <map>

namespace zab {

class DataTree;
class World;

/// Adds a part for each znode of a real client that has a name of Curator's or kazoo's. Its state is what its place in
/// the line gives it, whatever the program believes. O(ephemeral znodes of real clients + their siblings, sorted).
void addRealContenders(std::map<std::string, RecipeView>& byPath, const World& world, const DataTree& tree);

}  // namespace zab
