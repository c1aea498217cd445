// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the real programs that take part in a lock or an election. Their recipes run outside the simulator, so they are
// recognized by the names of their znodes and by what they claim.
#pragma once

#include "engine/simulator/lab/recipe_view.h"

#include <map>

namespace zab {

class DataTree;
class Trace;
class World;

/// Adds the real clients that have ephemeral znodes at a lock, watch it, or claim it. A path is a lock if a program has
/// ever claimed it, if its name says so, or if its children have the names of Curator's or kazoo's.
///
/// Once a lock has been claimed, its holders are the clients that claim it. A holder that has lost its znode has no
/// token, and one that has lost its session has no session. Until then, a client's place in line gives it its state.
/// O(real clients × claimed paths + their ephemeral znodes and the siblings of those, sorted).
void addRealContenders(std::map<std::string, RecipeView>& byPath, const World& world, const DataTree& tree,
                       const Trace& trace);

}  // namespace zab
