// SPDX-License-Identifier: GPL-3.0-or-later
// The situations that have a caption, each with its condition. To say "has", a condition asks for the stricter fact; to
// say "has not", for the wider one; between the two nothing is said.
#pragma once

#include "engine/teaching/badges/captions.h"
#include "engine/teaching/badges/facts.h"

#include <optional>
#include <string_view>
#include <utility>

namespace zab::caption {

using Said = std::optional<Caption>;

template <class... Names>
Caption tell(CaptionId id, Names... names) {
    return {id, {Caption::Name(std::move(names))...}};
}
/// Of the first of these servers, or of all of them, as %1; nothing if there is none.
template <class... Names>
Said tellOfFirst(CaptionId id, ServerSet set, Names... names) {
    return any(set) ? Said(tell(id, firstOf(set), names...)) : std::nullopt;
}
template <class... Names>
Said tellOfAll(CaptionId id, ServerSet set, Names... names) {
    return any(set) ? Said(tell(id, Caption::Servers{set.bits()}, names...)) : std::nullopt;
}
inline Caption::Servers allOf(ServerSet set) { return {set.bits(), false}; }
inline Caption::Servers oneOf(ServerSet set) { return {set.bits(), true}; }

struct Situation {
    std::string_view name;
    Given given;
    SimTime after;
    Said (*condition)(const Facts&);
    /// Its caption, if it holds now.
    Said of(const Facts& f) const { return f.is(given) ? condition(f) : std::nullopt; }
};

#define ZAB_SITUATION(condition, name, given, afterMs) Said condition(const Facts& f);
#include "engine/teaching/badges/situations_list.h"
#undef ZAB_SITUATION

inline constexpr Situation kSituations[] = {
#define ZAB_SITUATION(condition, name, given, afterMs) {name, Given::given, msec(afterMs), condition},
#include "engine/teaching/badges/situations_list.h"
#undef ZAB_SITUATION
};

}  // namespace zab::caption
