// SPDX-License-Identifier: GPL-3.0-or-later
// What the UI knows about each recipe. The texts are untranslated.
#pragma once

#include "engine/core/base/recipe_kind.h"

namespace zab {

struct RecipeSpec {
    RecipeKind kind;
    const char* usualPath;
    const char* title;    ///< in the dialog that starts a recipe
    const char* name;     ///< inside a sentence
    const char* holding;  ///< what a client does in RecipeState::Holding
    const char* rule;     ///< the heading of the Locks view
};

const RecipeSpec& recipeSpec(RecipeKind kind);

}  // namespace zab
