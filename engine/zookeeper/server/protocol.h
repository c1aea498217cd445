// SPDX-License-Identifier: GPL-3.0-or-later
// What clients and servers, and servers among themselves, say above zab: the bodies of the packets that zab only carries.
#pragma once

#include "engine/zookeeper/ops/request.h"
#include "engine/zookeeper/wire/client_protocol.h"
#include "engine/zookeeper/zab/message.h"

#include <utility>
#include <vector>

namespace zab {

// Between a client and its server (§8.2, §8.3)
struct ConnectRequest final : Opaque, Handshake {
    ConnectRequest(Handshake h, std::string from) : Handshake(std::move(h)), address(std::move(from)) {}
    const std::string address;   ///< not in the frame: where its connection comes from, without the port
    void addTo(StateDigest& d) const override;
};
struct ConnectResponse final : Opaque {
    ConnectResponse(std::int32_t t, SessionId s, bool r = false) : timeoutMs(t), session(s), readOnly(r) {}
    const std::int32_t timeoutMs;   ///< 0 = the session has expired
    const SessionId session;
    const bool readOnly;
    void addTo(StateDigest& d) const override;
};
struct ClientCallBody final : Opaque {
    ClientCallBody(std::int32_t x, Request r, ErrorCode e = ErrorCode::Ok, bool strict = false) : xid(x), injectedError(e), isStrict(strict), request(std::move(r)) {}
    const std::int32_t xid;
    const ErrorCode injectedError;   ///< not on the wire: a fault makes the server reply with it, in order, and do nothing else
    const bool isStrict;             ///< not on the wire: see Variants::repliesAsIn()
    const Request request;
    void addTo(StateDigest& d) const override;
};
struct ClientReplyBody final : Opaque {
    ClientReplyBody(std::int32_t x, OpCode o, Reply r) : xid(x), op(o), reply(std::move(r)) {}
    const std::int32_t xid;
    const OpCode op;           ///< not on the wire: what it answers, for those who look on
    const Reply reply;
    void addTo(StateDigest& d) const override;
};
struct WatcherEventBody final : Opaque {
    WatcherEventBody(WatchEventType t, std::string p) : type(t), path(std::move(p)) {}
    const WatchEventType type;
    const std::string path;
    void addTo(StateDigest& d) const override;
};

// Between a learner and its leader, inside REQUEST, SYNC, REVALIDATE and PING (§3.1)
struct ForwardedCall final : Opaque {
    ForwardedCall(SessionId s, std::shared_ptr<const ClientCallBody> c, std::shared_ptr<const AuthIds> i = {}) : session(s), call(std::move(c)), ids(std::move(i)) {}
    const SessionId session;
    const std::shared_ptr<const ClientCallBody> call;
    const std::shared_ptr<const AuthIds> ids;   ///< of its connection; nullptr: none
    void addTo(StateDigest& d) const override;
};
struct Revalidation final : Opaque {
    Revalidation(SessionId s, std::int32_t t, bool v) : session(s), timeoutMs(t), valid(v) {}
    const SessionId session;
    const std::int32_t timeoutMs;
    const bool valid;   ///< in the answer
    void addTo(StateDigest& d) const override;
};
struct TouchedSessions final : Opaque {
    explicit TouchedSessions(std::vector<std::pair<SessionId, std::int32_t>> s) : sessions(std::move(s)) {}
    const std::vector<std::pair<SessionId, std::int32_t>> sessions;
    void addTo(StateDigest& d) const override;
};

}  // namespace zab
