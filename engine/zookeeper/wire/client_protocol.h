// SPDX-License-Identifier: GPL-3.0-or-later
// The frames between a client and its server (§8.2 to §8.4), but for the bodies of requests: those are read by their
// records in engine/zookeeper/ops. Whatever writes here appends one frame, with its length in front.
#pragma once

#include "engine/zookeeper/wire/records.h"

#include <optional>

namespace zab {

/// The first frame of a connection (ConnectRequest).
struct Handshake {
    Zxid lastZxidSeen;
    std::int32_t timeoutMs = 0;
    SessionId session;  ///< none: a new one
    std::string password;
    std::optional<bool> readOnly;  ///< clients before 3.4 do not say
};
/// Nothing where the bytes are no such record.
std::optional<Handshake> readHandshake(std::string_view frame);
/// Without a session it says that the one that was asked for has expired. `readOnly`: nothing for a client that has not
/// said.
void writeConnected(std::string& out, std::int32_t timeoutMs, SessionId session, std::optional<bool> readOnly);
/// 16 bytes that any server can compute (§6.2).
std::string passwordOf(SessionId session);

/// This header precedes each part of a multi, and follows the last one.
struct MultiHeader {
    OpCode op = OpCode::Error;
    bool isEnd = true;
    std::int32_t error = -1;
    static void fields(auto& r, auto& io) { io(r.op, r.isEnd, r.error); }
};

void writeReply(std::string& out, std::int32_t xid, OpCode op, const Reply& reply);
void writeNotification(std::string& out, WatchEventType type, std::string_view path);

}  // namespace zab
