// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/base/recipe_kind.h"

#include <cstddef>
#include <optional>

namespace zab {

const RecipeVerb& recipeVerb(RecipeKind k, RecipeRole r) {
    const RecipeRow& row = recipeRow(k);
    return row.second.word.empty() || row.first.role == r ? row.first : row.second;
}

RecipeEnd recipeEnd(RecipeKind k, RecipeRole r) { return recipeVerb(k, r).end; }

std::string_view recipeEndWord(RecipeEnd e) {
    constexpr std::string_view words[] = {"release", "resign", "leave", "stop"};
    return words[static_cast<std::size_t>(e)];
}

std::string_view recipeKindName(RecipeKind k) { return recipeRow(k).name; }

std::string_view recipeStateName(RecipeState s) {
    constexpr std::string_view names[] = {"starting", "waiting", "holding", "unsure", "lost", "done"};
    return names[static_cast<std::size_t>(s)];
}

std::string_view recipeRoleName(RecipeRole r) {
    constexpr std::string_view names[] = {"", "read", "write", "offer", "take", "provide", "discover"};
    return names[static_cast<std::size_t>(r)];
}

}  // namespace zab
