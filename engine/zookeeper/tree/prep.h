// SPDX-License-Identifier: GPL-3.0-or-later
// The future of the tree, against which the leader checks a request (PrepRequestProcessor, §5.3).
#pragma once

#include "engine/zookeeper/tree/data_tree.h"

#include <set>
#include <string>
#include <vector>

namespace zab {

/// Shadow records of what the proposed but not yet applied transactions will do ("outstandingChanges"). All calls O(log n) unless said otherwise.
class Prep {
public:
    /// What a znode will be once everything proposed so far is applied; nothing: it will not be there.
    using Future = std::optional<ZnodeHead>;

    Future futureOf(const DataTree& tree, const PathRef& ref) const;
    /// Transaction `zxid` makes it so.
    void change(const DataTree& tree, const PathRef& ref, Zxid zxid, Future future);
    std::set<std::string> ephemeralsOf(const DataTree& tree, SessionId session) const;   ///< O(shadows)
    void markSession(SessionId session, Zxid zxid, bool closing);
    /// It is unknown, or its end is proposed. Never without a session: then the server itself asks.
    bool isExpired(const DataTree& tree, SessionId session) const;
    /// That of the tree once everything proposed so far is applied (§9.3).
    std::uint64_t digest(const DataTree& tree) const { return m_records.empty() ? tree.digest() : m_digest; }

    /// Runs `changes`; if they say false, none of them has been made: a multi.
    void allOrNothing(const std::function<bool()>& changes);

    /// Transaction `zxid` has been applied: shadow records up to it are forgotten.
    void applied(Zxid zxid);
    void clear();  ///< a new leader starts with none

    void addTo(StateDigest& d) const;   ///< all that can matter (state_digest.cpp)

    /// Nothing proposed that is not applied.
    bool empty() const { return m_head == m_queue.size(); }
    std::size_t size() const { return m_records.size(); }   ///< znodes that have a shadow

private:
    struct Record {
        Zxid zxid;  ///< of the transaction that made the record
        Future future;
        std::uint32_t share = 0;  ///< of the digest
    };
    struct SessionMark {
        Zxid zxid;
        bool closing = false;
    };
    /// One record or mark was made; ranks and ids instead of paths keep the queue cheap to copy.
    struct Change {
        Zxid zxid;
        std::uint64_t key = 0;  ///< rank of the path, or session id
        bool ofSession = false;
    };

    void forgetPath(const Change& change);
    void forgetSession(const Change& change);

    PersistentMap<PathKey, Record, PathOrder> m_records;
    PersistentMap<std::int64_t, SessionMark> m_sessions;
    std::vector<Change> m_queue;  ///< by zxid; from m_head on
    std::size_t m_head = 0;
    std::uint64_t m_digest = 0;
};

}  // namespace zab
