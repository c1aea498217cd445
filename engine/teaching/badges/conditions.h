// SPDX-License-Identifier: GPL-3.0-or-later
// The conditions that have a badge. Their tests are cautious: in a borderline case, no badge
// says either that something holds or that it does not.
#pragma once

#include "engine/simulator/verdicts/clauses.h"
#include "engine/teaching/badges/badge_input.h"

#include <optional>
#include <string_view>
#include <utility>

namespace zab::badges {

using enum ClauseId;
using Said = std::optional<Badge>;

template <class... Names>
Badge tell(ClauseId id, const Names&... names) {
    return {clauseOf(id, names...)};
}
/// These return a badge whose %1 is the first of the servers, or all of them. An empty set gives no badge.
template <class... Names>
Said tellOfFirst(ClauseId id, ServerSet set, Names... names) {
    return any(set) ? Said(tell(id, firstOf(set), names...)) : std::nullopt;
}
template <class... Names>
Said tellOfAll(ClauseId id, ServerSet set, Names... names) {
    return any(set) ? Said(tell(id, set, names...)) : std::nullopt;
}

struct Condition {
    std::string_view name;
    Given given;
    SimTime after;
    Said (*condition)(const BadgeInput&);
    /// Its badge, if it holds now.
    Said of(const BadgeInput& f) const { return f.is(given) ? condition(f) : std::nullopt; }
};

#define ZAB_CONDITION(condition, name, given, afterMs) Said condition(const BadgeInput& f);
#include "engine/teaching/badges/conditions_list.h"
#undef ZAB_CONDITION

inline constexpr Condition kConditions[] = {
#define ZAB_CONDITION(condition, name, given, afterMs) {name, Given::given, msec(afterMs), condition},
#include "engine/teaching/badges/conditions_list.h"
#undef ZAB_CONDITION
};

}  // namespace zab::badges
