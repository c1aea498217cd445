// SPDX-License-Identifier: GPL-3.0-or-later
// A fault that waits for one request of a client, chosen by operation, path, and count.
#pragma once

#include "engine/core/base/types.h"
#include "engine/zookeeper/wire/codes.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace zab {

/// The numbers are part of the trace.
enum class FaultKind : std::uint8_t {
    LoseRequest,        ///< the connection breaks before the server reads the request
    LoseReply,          ///< the server carries out the request, and the connection breaks before the reply arrives
    FailWithError,      ///< the server replies with an error, and does nothing else
    CrashBeforeCommit,  ///< the leader's process dies as the request reaches the client's server
    CrashAfterCommit,   ///< like LoseReply, and the leader's process dies at the same time
    ExpireSession,      ///< like LoseRequest, and the session has expired when the client comes back
    DisconnectAfter,    ///< the reply arrives, and then the connection breaks
    ExpireAfter,        ///< like DisconnectAfter, and the session has expired when the client comes back
};
constexpr bool followsReply(FaultKind kind) {
    return kind == FaultKind::DisconnectAfter || kind == FaultKind::ExpireAfter;
}
/// The server carries out the request, and the fault waits for the reply.
constexpr bool hitsReply(FaultKind kind) {
    return kind == FaultKind::LoseReply || kind == FaultKind::CrashAfterCommit || followsReply(kind);
}

struct RequestFault {
    ClientId client{};         ///< 0: any client
    OpCode op = OpCode::None;  ///< a value of opFamily(); None: any call of the program itself
    std::string path{};        ///< empty: any path. A * stands for any characters within one name.
    std::int64_t nth = 1;      ///< counts the matching requests that reach a server from now on
    FaultKind kind = FaultKind::LoseRequest;
    ErrorCode error = ErrorCode::Ok;  ///< for FailWithError

    bool matches(ClientId sender, OpCode requestOp, std::string_view requestPath) const;
    bool operator==(const RequestFault&) const = default;
};

/// Libraries use different op codes for one call, such as create2 and createTTL for create. This is the plain one.
OpCode opFamily(OpCode op);
/// False for what a library sends on its own: pings, credentials, restored watches, and the end of the session.
bool isProgramCall(OpCode op);
/// O(pattern × path) at worst.
bool matchesPathPattern(std::string_view pattern, std::string_view path);

}  // namespace zab
