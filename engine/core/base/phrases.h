// SPDX-License-Identifier: GPL-3.0-or-later
// The phrases of phrases_list.h by name, for whoever speaks: `return say::isFrozen(server);`. One that lacks a part does not compile.
#pragma once

#include "engine/core/base/phrase.h"

namespace zab {

enum class PhraseId : std::uint16_t {
    None,
#define ZAB_PHRASE(id, places, sentence) id,
#include "engine/core/base/phrases_list.h"
#undef ZAB_PHRASE
    Count_
};

template <int Places>
struct PhraseForm {
    PhraseId id;
    template <class... Parts> requires(sizeof...(Parts) == Places && Places > 0)
    Phrase operator()(Parts&&... parts) const { return {id, std::vector<Phrase>{Phrase(std::forward<Parts>(parts))...}}; }
    operator Phrase() const requires(Places == 0) { return {id, {}}; }
};

namespace say {
#define ZAB_PHRASE(id, places, sentence) inline constexpr PhraseForm<places> id{PhraseId::id};
#include "engine/core/base/phrases_list.h"
#undef ZAB_PHRASE
}  // namespace say

}  // namespace zab
