// SPDX-License-Identifier: GPL-3.0-or-later
// The transactions in an ensemble's data directories, and the trees that they lead to.
#pragma once

#include "engine/observed/evidence.h"
#include "engine/tree/data_tree.h"
#include "engine/wire/codes.h"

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
    bool committed = true;
    std::vector<MyId> holders;  ///< the servers that have it in their logs
    LineRef file;               ///< one of those logs
};

struct EpochTransactions {
    Epoch epoch = 0;
    Zxid last;
    std::map<std::string, std::int64_t> kinds;  ///< "create": 10
};

struct StoredHistory {
    std::vector<EpochTransactions> epochs;        ///< the committed ones, all counted
    std::vector<StoredTransaction> transactions;  ///< by zxid; of very many, only the newest
    /// The committed tree after that transaction; nothing if the files do not reach back so far.
    std::function<std::optional<DataTree>(Zxid)> treeAt;
};

}  // namespace zab::real
