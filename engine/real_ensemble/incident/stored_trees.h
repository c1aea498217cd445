// SPDX-License-Identifier: GPL-3.0-or-later
// The tree at any recent zxid: a snapshot, and the transactions after it.
#pragma once

#include "engine/real_ensemble/incident/stored_directories.h"
#include "engine/real_ensemble/incident/stored_verdicts.h"

#include <deque>
#include <mutex>

namespace zab::real::stored {

class Trees {
public:
    /// Loads a snapshot from which the logs lead, without a gap, to the newest transaction.
    Slices<> load(const std::vector<Directory>& directories, const Verdicts& verdicts, StoredLimits limits,
                  Reading& reading);

    /// Takes the history's transactions in order.
    void append(const TxnRef& txn);
    /// Discards the trees that are older than `zxid`.
    void forgetBefore(Zxid zxid);
    /// The oldest tree that is kept; nullptr if there is none.
    [[nodiscard]] const DataTree* oldest() const { return m_base ? &*m_base : nullptr; }
    /// Returns the limit that caused all trees to be left out, if any.
    [[nodiscard]] TreeLimit limit() const { return m_limit; }
    /// The snapshot that was loaded, unless a transaction has the same or a later zxid. Call it after the last
    /// append().
    [[nodiscard]] std::optional<LastSnapshot> lastSnapshot() const;
    /// Call it after the last append(), from any thread. A zxid that was dropped gives the tree before it.
    [[nodiscard]] std::optional<DataTree> at(Zxid zxid);

private:
    std::optional<DataTree> m_base;
    Zxid m_baseZxid;
    Zxid m_exactFrom;  ///< a snapshot is written while the tree changes, so it can hold later transactions
    std::int64_t m_mostBytes = 0;
    TreeLimit m_limit;
    bool m_endsWithSnapshot = false;
    std::deque<TxnRef> m_later;

    std::mutex m_mutex;
    std::map<std::size_t, DataTree> m_checkpoints;  ///< by the number of transactions applied
    std::optional<std::pair<std::size_t, DataTree>> m_lastAsked;
};

}  // namespace zab::real::stored
