// SPDX-License-Identifier: GPL-3.0-or-later
// The ids of everything that a verdict, a badge or an explanation can state.
#pragma once

#include "engine/core/base/check.h"
#include "engine/simulator/trace/verdict.h"

#include <span>

namespace zab {

enum class ClauseId : std::uint16_t {
#define ZAB_CLAUSE(id, ...) id,
#include "engine/simulator/verdicts/clauses_list.h"
#undef ZAB_CLAUSE
    Count_,
};

/// Pairs each clause about the end of a session with its wording for a client that already has a new session.
inline constexpr std::array kOldSessionWordings{
    std::pair(ClauseId::Expired, ClauseId::OldExpired),
    std::pair(ClauseId::ExpiredWithZnode, ClauseId::OldExpiredWithZnode),
    std::pair(ClauseId::ExpiredWithChild, ClauseId::OldExpiredWithChild),
    std::pair(ClauseId::ExpiredWithMany, ClauseId::OldExpiredWithMany),
    std::pair(ClauseId::SessionGone, ClauseId::OldSessionGone),
    std::pair(ClauseId::SessionLost, ClauseId::OldSessionLost),
    std::pair(ClauseId::NotHeard, ClauseId::OldNotHeard),
};

/// What a clause's value means, and so how it is written.
enum class ValueType : std::uint8_t {
    Actor,
    Servers,  ///< "S1 and S2"
    AnyOf,    ///< "S1 or S2"
    Voters,   ///< "5 servers"; where some servers do not vote, "4 voters"
    Zxid,
    Time,     ///< measured, and rounded for reading
    Setting,  ///< a time that somebody has chosen, written exactly
    Number,
    Error,
    Path,
    Text,  ///< a user's data, or a name from ZooKeeper's source
    Message,
};

std::span<const ValueType> valueTypesOf(ClauseId id);
/// Some facts have several wordings. This is the id of the usual one, by which they are ranked.
ClauseId usualWordingOf(ClauseId id);
/// The id that `zab explain --json` prints. Programs know all wordings of one fact by the same id.
std::string_view publicNameOf(ClauseId id);
/// Whether the clause has exactly the values that its row lists.
bool isWellFormed(const Clause& clause);

template <class... Values>
Clause clauseOf(ClauseId id, const Values&... values) {
    Clause clause{id};
    (clause.values.emplace_back(values), ...);
    ZAB_CHECK(isWellFormed(clause));
    return clause;
}

/// The same sentence, continued after its last tail by a clause from the list of tails.
template <class... Values>
Clause continued(Clause clause, ClauseId tail, const Values&... values) {
    Clause* last = &clause;
    while (!last->tail.empty()) last = &last->tail.front();
    last->tail = {clauseOf(tail, values...)};
    return clause;
}

}  // namespace zab
