// SPDX-License-Identifier: GPL-3.0-or-later
// What is wrong with a reply: its error, or a write that it misses.
#pragma once

#include "engine/simulator/check/safety.h"
#include "engine/simulator/facts/reach.h"
#include "engine/simulator/trace/read_record.h"
#include "engine/simulator/trace/trace.h"
#include "engine/simulator/verdicts/clauses.h"

namespace zab {

inline bool readsZnode(OpCode op) { return op == OpCode::GetData || op == OpCode::Exists || isGetChildren(op); }
/// `server` is 0 if the client's own library refused the request.
Clause rejectionOf(ClientId client, OpCode op, const std::string& path, ServerId server, ErrorCode error);

/// Of the servers that serve, the one that has applied the most; 0 if none serves. It may be frozen.
ServerId mostAdvanced(const Reach& reach);

/// A committed write that changed the znode's data or its children, and that `server` has not applied; 0 if none is
/// known.
Zxid writeMissingAt(const Reach& reach, ServerId server, std::string_view path, bool isOfChildren);

/// How many readable records of the file have a zxid up to this one. O(log records).
std::size_t recordsUpTo(const LogFile& file, Zxid zxid);
/// Returns nullptr if the log has no readable record with that zxid.
TxnRef recordOf(const TxnLog& log, Zxid zxid);

enum class ZnodeEdit : std::uint8_t { Created, Set, Deleted };
using EditFilter = std::function<bool(std::string_view path, ZnodeEdit edit)>;
/// Whether the transaction does something to a znode that `fits` accepts.
bool changesAny(const Txn& txn, const EditFilter& fits);
/// Whether it creates, sets or deletes that znode, or else one of its children.
bool changes(const Txn& txn, std::string_view path, bool isOfChildren);
inline auto changing(std::string_view path, bool isOfChildren = false) {
    return [path, isOfChildren](const Txn& txn) { return changes(txn, path, isOfChildren); };
}
bool deletes(const Txn& txn, std::string_view path);
/// Whether the transaction changes the reply to that read, and so would fire its watch.
bool changesRead(const Txn& txn, OpCode read, std::string_view path);

/// The ReplySent behind a ClientReply; nullptr if the client's own library has made the reply.
const Event* sendingOf(const Trace& trace, const Event& reply);
/// Searches all logs for a write in (seen, committed] that matters.
Freshness freshnessAt(Zxid seen, Zxid committed, const std::function<bool(const Txn&)>& matters, const World& world,
                      const SafetyChecker& checker);
/// `sent` is the ReplySent of a read of one znode.
Freshness freshnessOf(const Event& sent, const Trace& trace, const World& world, const SafetyChecker& checker);

struct ReadWait {
    SimTime length = {};            ///< from the read's arrival at the server to its reply
    const Event* behind = nullptr;  ///< the ReplySent of the session's own write or sync, if that held the read back
};
ReadWait waitOfRead(const Event& sent, const Trace& trace);

}  // namespace zab
