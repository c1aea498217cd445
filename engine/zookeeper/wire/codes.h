// SPDX-License-Identifier: GPL-3.0-or-later
// The numbers of the client protocol, and their names (§5.10, §8.3).
#pragma once

#include "engine/core/base/types.h"

#include <cstdint>
#include <span>
#include <string_view>

namespace zab {

enum class OpCode : std::int32_t {
#define ZAB_OP(id, code, ...) id = (code),
#include "engine/zookeeper/wire/ops_list.h"
#undef ZAB_OP
};

/// Which way a request takes (§4).
enum class Route : std::uint8_t {
    AtOnce,  ///< answered before it enters any queue
    Local,   ///< answered by the client's server, behind the session's writes
    Leader,  ///< travels to the leader and back
    Write,   ///< becomes a transaction there
};

struct OpInfo {
    /// What a reply holds, in the order of the wire.
    enum Holds : unsigned {
        kNothing = 0,
        kPath = 1,
        kData = 2,
        kAcl = 4,
        kNames = 8,
        kNumber = 16,
        kStat = 32,
        kIds = 64,
        kParts = 128
    };
    std::string_view name = "?";
    Route route = Route::AtOnce;
    unsigned reply = kNothing;
};
/// The default for a code that ZooKeeper does not know. O(1).
OpInfo opInfo(OpCode op);
std::span<const OpCode> allOps();
inline std::string_view opName(OpCode op) { return opInfo(op).name; }
inline bool isWrite(OpCode op) { return opInfo(op).route == Route::Write; }
inline bool isForwarded(OpCode op) {
    const Route route = opInfo(op).route;
    return route == Route::Leader || route == Route::Write;
}
constexpr bool isCreate(OpCode op) {
    return op == OpCode::Create || op == OpCode::Create2 || op == OpCode::CreateContainer || op == OpCode::CreateTtl;
}
constexpr bool isGetChildren(OpCode op) { return op == OpCode::GetChildren || op == OpCode::GetChildren2; }

enum class ErrorCode : std::int32_t {
    Ok = 0,
    SystemError = -1,
    RuntimeInconsistency = -2,
    ConnectionLoss = -4,
    MarshallingError = -5,
    Unimplemented = -6,
    BadArguments = -8,
    NewConfigNoQuorum = -13,
    ReconfigInProgress = -14,
    NoNode = -101,
    NoAuth = -102,
    BadVersion = -103,
    NoChildrenForEphemerals = -108,
    NodeExists = -110,
    NotEmpty = -111,
    SessionExpired = -112,
    InvalidAcl = -114,
    AuthFailed = -115,
    SessionMoved = -118,
    NotReadOnly = -119,
    NoWatcher = -121,
    ReconfigDisabled = -123,
    QuotaExceeded = -125,
};
struct ErrorInfo {
    ErrorCode code;
    std::string_view name;  ///< "NONODE", as in KeeperException.Code
};
std::span<const ErrorInfo> allErrors();
std::string_view errorName(ErrorCode e);  ///< "?" for an unknown one

enum class CreateMode : std::int32_t {
    Persistent = 0,
    Ephemeral = 1,
    PersistentSequential = 2,
    EphemeralSequential = 3,
    Container = 4,
    Ttl = 5,
    SequentialTtl = 6,
};
constexpr bool isEphemeral(CreateMode m) { return m == CreateMode::Ephemeral || m == CreateMode::EphemeralSequential; }
constexpr bool isSequential(CreateMode m) {
    return m == CreateMode::PersistentSequential || m == CreateMode::EphemeralSequential ||
           m == CreateMode::SequentialTtl;
}
constexpr bool hasTtl(CreateMode m) { return m == CreateMode::Ttl || m == CreateMode::SequentialTtl; }
/// Containers and znodes with a time to live have op codes of their own (ZooKeeper.create).
constexpr OpCode createOp(CreateMode m) {
    if (hasTtl(m)) return OpCode::CreateTtl;
    return m == CreateMode::Container ? OpCode::CreateContainer : OpCode::Create;
}

// The values of ephemeralOwner for a znode that no session owns (EphemeralType, §5.2). Clients never see them.
constexpr SessionId kContainerOwner{INT64_MIN};
constexpr std::int64_t kLongestTtlMs = (std::int64_t{1} << 40) - 1, kTtlMark = -(std::int64_t{1} << 56);
constexpr SessionId ttlOwner(std::int64_t ttlMs) { return {kTtlMark | (ttlMs & kLongestTtlMs)}; }
/// In ms; 0: it has none.
constexpr std::int64_t ttlOf(SessionId owner) {
    return (owner.value & ~kLongestTtlMs) == kTtlMark ? owner.value & kLongestTtlMs : 0;
}
constexpr bool isSession(SessionId owner) { return owner && owner != kContainerOwner && ttlOf(owner) == 0; }

/// The last three are made by the client itself when it takes watches back.
enum class WatchEventType : std::int32_t {
    None = -1,
    NodeCreated = 1,
    NodeDeleted = 2,
    NodeDataChanged = 3,
    NodeChildrenChanged = 4,
    DataWatchRemoved = 5,
    ChildWatchRemoved = 6,
    PersistentWatchRemoved = 7,
};
std::string_view watchEventName(WatchEventType t);  ///< "NodeCreated"; None is a change of the client's state

/// What a watch is at the server: one for each connection and path (WatcherMode, §7.1). AddWatch takes one of the first
/// two.
enum class WatchMode : std::int32_t { Persistent = 0, PersistentRecursive = 1, Standard = 2 };
/// Which watches RemoveWatches takes back and CheckWatches asks for (Watcher.WatcherType).
/// The last two are new in 3.9.
enum class WatcherType : std::int32_t { Children = 1, Data = 2, Any = 3, Persistent = 4, PersistentRecursive = 5 };

/// Numbers that no call of an application has (§7.4).
constexpr std::int32_t kNotificationXid = -1, kPingXid = -2, kAuthXid = -4;
/// The number of the next call: they go from 1 to 2^31 - 2 and begin again (ClientCnxn.getXid).
constexpr std::int32_t xidAfter(std::int32_t xid) { return xid >= INT32_MAX - 1 ? 1 : xid + 1; }

}  // namespace zab
