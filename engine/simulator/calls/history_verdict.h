// SPDX-License-Identifier: GPL-3.0-or-later
// Whether what the clients saw is linearizable, and what happened inside if it is not.
#pragma once

#include "engine/simulator/calls/call_history.h"
#include "engine/zookeeper/zab/variants.h"

namespace zab {

/// Each number here is an index into CallHistory::calls.
struct HistoryVerdict {
    enum class Kind : std::uint8_t { Linearizable, NotLinearizable, NotChecked };
    /// ZooKeeper allows the first four, because a read may lag as long as its session never goes back.
    enum class Cause : std::uint8_t {
        ServerBehind,
        SyncAtOldLeader,
        SyncTooEarly,
        ReadsMayLag,  ///< No single read has missed a write that was committed before it.
        UncommittedRead,
        Fault,  ///< See `lostData` and `variants`.
        Unknown,
    };

    Kind kind = Kind::Linearizable;
    /// If it is linearizable, this is one possible order. Writes of unknown outcome that it can do without are missing.
    std::vector<std::size_t> order = {};
    /// No order explains these replies, even if all other outcomes are unknown. Without any one of them, an order
    /// exists. They are in the order of sending.
    std::vector<std::size_t> conflict = {};

    // The rest is set only for a conflict.
    std::optional<std::size_t> staleRead = {};
    /// This call knew a newer state of the znode, and came before the stale read.
    std::optional<std::size_t> witness = {};
    bool isAllowedByZooKeeper = false;  ///< An order exists if reads may lag.
    Cause cause = Cause::Unknown;
    EventId lostData = kNoEvent;  ///< This command has wiped or replaced a disk, or made it lie.
    Variants variants = {};
};

/// The verdict rests only on the calls, their replies and the starting values. It has no cause yet.
HistoryVerdict searchForOrder(const CallHistory& history);
/// Adds what happened inside to a result of searchForOrder(). That takes no search.
HistoryVerdict withCause(HistoryVerdict verdict, const CallHistory& history, const Trace& trace,
                         const Variants& variants);

inline HistoryVerdict verdictOn(const CallHistory& history, const Trace& trace, const Variants& variants) {
    return withCause(searchForOrder(history), history, trace, variants);
}

}  // namespace zab
