// SPDX-License-Identifier: GPL-3.0-or-later
// Looks for one order of a history's calls in which a single server would have given the same replies.
#pragma once

#include "engine/simulator/calls/znode_model.h"

#include <unordered_set>

namespace zab {

/// Both keep each session's order of sending.
enum class OrderRule : std::uint8_t {
    Linearizable,  ///< A call that ended before another began comes first.
    OfZooKeeper,   ///< The same holds only if the later call is a write, so a read may lag.
};

enum class OrderResult : std::uint8_t { Found, Impossible, GaveUp };

class OrderSearch {
public:
    /// There must be at most CallHistory::kMostCalls calls, and both lists must outlive the search.
    OrderSearch(std::span<const StartingZnode> start, std::span<const HistoryCall> calls, OrderRule rule);

    /// The calls whose replies say something about znodes.
    const CallSet& replies() const { return m_replies; }
    /// Only the replies in `known` count. Any other write may take effect at any time after it began, or never. The
    /// search gives up after it has tried `mostSteps` calls.
    OrderResult find(const CallSet& known, int mostSteps);
    /// After Found, these are the calls that take effect, in their order.
    const std::vector<std::size_t>& order() const { return m_order; }

private:
    using State = ZnodeModel::State;
    struct Position {
        CallSet done, used;  ///< These are the known calls so far, and the writes of unknown outcome.
        State state;
    };

    bool goOn(const Position& at);
    bool leadUpTo(std::size_t call, const Position& at);
    /// Returns the position after the call, or nothing if it cannot take effect there.
    std::optional<Position> after(std::size_t call, const Position& at);
    bool isReady(std::size_t call, const Position& at) const { return (m_before[call] & m_known & ~at.done).none(); }
    bool isNew(const Position& at, std::size_t next);
    /// Returns the call and the writes of unknown outcome that can affect it, by zxid.
    const std::vector<std::size_t>& withHelpers(std::size_t call);

    ZnodeModel m_model;
    std::vector<std::size_t> m_byZxid;       ///< The order inside the ensemble is tried first.
    std::vector<CallSet> m_before, m_later;  ///< If its reply is known, a call in the first list has to come earlier.
    CallSet m_replies, m_writes;

    CallSet m_known, m_unknown;
    CallSet m_once;  ///< The search lets the other writes of unknown outcome take effect any number of times.
    std::vector<std::vector<std::size_t>> m_withHelpers;
    std::unordered_set<std::string> m_seen;  ///< It is never iterated.
    std::string m_key;                       ///< Its memory serves every position.
    std::vector<std::size_t> m_order;
    int m_stepsLeft = 0;
};

}  // namespace zab
