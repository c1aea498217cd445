// SPDX-License-Identifier: GPL-3.0-or-later
// The transactions in an ensemble's data directories, and the trees that they lead to.
#pragma once

#include "engine/real_ensemble/observed/evidence.h"
#include "engine/zookeeper/tree/data_tree.h"
#include "engine/zookeeper/wire/codes.h"

#include <functional>
#include <map>
#include <optional>

namespace zab::real {

struct StoredTransaction {
    Zxid zxid;
    WallTime at = 0;
    OpCode op = OpCode::None;  ///< None: the write failed
    std::string path;
    SessionId session;
    bool committed = true;  ///< false: the ensemble dropped it
    /// How certain `committed` is. Unknown means that nothing shows whether a majority logged the transaction.
    Certainty certainty = Certainty::Unknown;
    std::vector<MyId> holders;  ///< the servers that have it in their logs
    LineRef file;               ///< one of those logs
};

struct EpochTransactions {
    Epoch epoch = 0;
    Zxid last;
    std::map<std::string, std::int64_t> kinds;  ///< "create": 10
    std::int64_t undecided = 0;                 ///< how many of the newest transactions are not known to be committed
};

/// Names the limit in StoredLimits that caused trees to be left out.
struct TreeLimit {
    enum class Kind : std::uint8_t { None, Transactions, TransactionBytes, SnapshotBytes, TreeBytes };
    Kind kind = Kind::None;
    std::int64_t most = 0;
};

/// A snapshot that no logged transaction follows.
struct LastSnapshot {
    Zxid name;
    Zxid newest;  ///< the newest change in the snapshot; after `name` if the tree changed during the write
    DataTree tree;
};

struct StoredHistory {
    std::vector<EpochTransactions> epochs;        ///< all are counted, except those that were dropped
    std::vector<StoredTransaction> transactions;  ///< by zxid; of very many, only the newest
    /// The committed tree after that transaction; nothing if the files do not reach back so far.
    std::function<std::optional<DataTree>(Zxid)> treeAt;
    std::int64_t omitted = 0;          ///< older transactions that are counted, but not listed
    std::vector<MyId> servers;         ///< whose directories were read
    std::vector<std::string> folders;  ///< the version-2 folders that were read
    std::int64_t snapCount = 0;        ///< estimated from the names of the snapshots; 0 if they are too few
    TreeLimit treeLimit;               ///< the first two kinds cost only the trees before `transactions`
    std::optional<LastSnapshot> lastSnapshot;
};

}  // namespace zab::real
