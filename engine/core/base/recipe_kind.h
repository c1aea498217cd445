// SPDX-License-Identifier: GPL-3.0-or-later
// The recipes that a client can play and how far it has come in one (§10).
#pragma once

#include "engine/core/base/kind_table.h"

#include <cstdint>
#include <optional>
#include <string_view>

namespace zab {

/// Traces store these numbers, so add new kinds at the end. Each has a row below and one in ui/words/text/recipe_table.cpp.
enum class RecipeKind : std::uint8_t { Lock, ReadWriteLock, Election, Barrier, DoubleBarrier, Queue, Group, Config, Service, Count_ };

/// What the client itself believes. Whether it is right is another question: a paused holder believes that it holds.
enum class RecipeState : std::uint8_t {
    Starting,   ///< creates its znode, reads the children
    Waiting,    ///< for another client's znode, or for something to come
    Holding,    ///< has the lock, leads, is a member, has passed the barrier
    Unsure,     ///< the connection is gone: what it held is not safe any more
    Lost,       ///< the session has expired
    Done,       ///< released, left, resigned
    Count_
};

/// What a client is in a recipe that has more than one part.
enum class RecipeRole : std::uint8_t { None, Read, Write, Offer, Take, Provide, Discover, Count_ };

/// The word with which a part ends.
enum class RecipeEnd : std::uint8_t { Release, Resign, Leave, Stop, Count_ };

/// What follows the path in a .lab line. Member and Address are optional.
enum class RecipeOperand : std::uint8_t { None, LockOptions, Count, Item, Member, Address };

/// A .lab command that starts a recipe.
struct RecipeVerb {
    std::string_view word;
    RecipeEnd end = RecipeEnd::Stop;
    RecipeOperand operand = RecipeOperand::None;
    RecipeRole role = RecipeRole::None;
    bool takesLibrary = false, takesTimes = false;   ///< "like kazoo" and "times 5" after the operand
    bool mayHaveText() const { return operand == RecipeOperand::Member || operand == RecipeOperand::Address; }
};

struct RecipeRow {
    RecipeKind kind;
    std::string_view name;        ///< as in traces
    RecipeVerb first, second{};   ///< only a recipe with two sides has a second verb
};

inline constexpr RecipeRow kRecipeRows[] = {
    {RecipeKind::Lock, "lock", {"lock", RecipeEnd::Release, RecipeOperand::LockOptions}},
    {RecipeKind::ReadWriteLock, "read/write lock", {"lock", RecipeEnd::Release, RecipeOperand::LockOptions}},
    {RecipeKind::Election, "election", {"elect", RecipeEnd::Resign, RecipeOperand::LockOptions}},
    {RecipeKind::Barrier, "barrier", {"barrier"}},
    {RecipeKind::DoubleBarrier, "double barrier", {"enter", RecipeEnd::Leave, RecipeOperand::Count}},
    {RecipeKind::Queue, "queue",
     {.word = "offer", .operand = RecipeOperand::Item, .role = RecipeRole::Offer, .takesLibrary = true},
     {.word = "take", .role = RecipeRole::Take, .takesLibrary = true, .takesTimes = true}},
    {RecipeKind::Group, "group", {"join", RecipeEnd::Leave, RecipeOperand::Member}},
    {RecipeKind::Config, "configuration", {"configure"}},
    {RecipeKind::Service, "service",
     {"provide", RecipeEnd::Leave, RecipeOperand::Address, RecipeRole::Provide},
     {.word = "discover", .role = RecipeRole::Discover}},
};
static_assert(hasRowForEachKind(kRecipeRows));

constexpr const RecipeRow& recipeRow(RecipeKind k) { return kRecipeRows[static_cast<std::size_t>(k)]; }
/// Whether its clients wait in one line, as for a lock.
constexpr bool isChain(RecipeKind k) { return recipeRow(k).first.operand == RecipeOperand::LockOptions; }
const RecipeVerb& recipeVerb(RecipeKind k, RecipeRole r);
RecipeEnd recipeEnd(RecipeKind k, RecipeRole r);
std::string_view recipeEndWord(RecipeEnd e);       ///< "release", "resign", "leave", "stop"

std::string_view recipeKindName(RecipeKind k);     ///< "lock", "read/write lock", "election" ...
std::string_view recipeStateName(RecipeState s);   ///< as a .lab word: "starting", "waiting", "holding", "unsure", "lost", "done"
std::string_view recipeRoleName(RecipeRole r);     ///< as a .lab word: "", "read", "write", "offer", "take", "provide", "discover"

}  // namespace zab
