// SPDX-License-Identifier: GPL-3.0-or-later
// The ids of everything that a verdict or an explanation can state.
#pragma once

#include "engine/simulator/trace/verdict.h"

#include <utility>

namespace zab {

enum class ClauseId : std::uint16_t {
#define ZAB_CLAUSE(id, ...) id,
#include "engine/simulator/verdicts/clauses_list.h"
#undef ZAB_CLAUSE
    Count_,
};

template <class... Values>
Clause clauseOf(ClauseId id, const Values&... values) {
    Clause clause{id};
    (clause.values.emplace_back(values), ...);
    return clause;
}

}  // namespace zab
