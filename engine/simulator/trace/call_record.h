// SPDX-License-Identifier: GPL-3.0-or-later
// A request, a reply or a commit in full. Its event has no values, and cannot gain any without changing every digest.
#pragma once

#include "engine/zookeeper/ops/request.h"
#include "engine/zookeeper/tree/data_tree.h"
#include "engine/zookeeper/zab/txn.h"

#include <variant>

namespace zab {

/// What a client was told about one operation.
struct OpResult {
    ErrorCode error = ErrorCode::Ok;
    std::string value = {};                  ///< the data that was read, or the path that was created
    std::int32_t version = -1;               ///< This is -1 if the reply has none.
    std::vector<std::string> children = {};  ///< sorted
    bool operator==(const OpResult&) const = default;
};

struct SentCall {
    ClientId client;
    SessionId session;
    std::int64_t xid = 0;
    Request request;
};

struct CallReply {
    ClientId client;
    SessionId session;
    std::int64_t xid = 0;
    ServerId server;
    Zxid zxid;
    ErrorCode error = ErrorCode::Ok;
    std::vector<OpResult> results = {};  ///< There is one for each operation, or none if the reply was not kept.
};

/// These clients will never get their replies.
struct CrashOfCallers {
    ClientId first, last;
};

struct CommittedTxns {
    std::vector<TxnRef> txns = {};  ///< A new leader commits all that it has inherited at once.
    /// Some commits have the tree that they leave. Any later tree follows from it and the transactions.
    std::optional<DataTree> tree = {};
};

struct CallRecord {
    EventId event = kNoEvent;
    SimTime time = {};
    Zxid committed = {};       ///< This is the ensemble's newest write, including those of this record.
    int commitsSinceTree = 0;  ///< This counts the records since the last one with a tree.
    std::variant<SentCall, CallReply, CrashOfCallers, CommittedTxns> what = {};
};

}  // namespace zab
