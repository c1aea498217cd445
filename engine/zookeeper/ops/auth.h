// SPDX-License-Identifier: GPL-3.0-or-later
// Who a connection is (§5.6). The next server knows nothing of it, so a client says it again after every reconnect.
#pragma once

#include "engine/zookeeper/ops/stages.h"

namespace zab::ops {

struct Auth {
    OpCode op = OpCode::Auth;
    std::int32_t type = 0;  ///< nobody looks at it
    std::string scheme = {};
    std::string data = {};  ///< what the scheme asks for: "user:password"
    bool isNull = false;
    bool operator==(const Auth&) const = default;

    static void fields(auto& r, auto& io) { io(r.type, orEmpty(r.scheme), nullable(r.data, r.isNull)); }
    /// "digest anna": no password.
    std::string brief() const { return scheme == "digest" ? scheme + ' ' + data.substr(0, data.find(':')) : scheme; }
    /// Every connection has its address as an id already.
    Reply answer(Answering& a) const {
        const bool isDigest = scheme == "digest" && !isNull, isKnown = isDigest || scheme == "ip";
        a.decided(isKnown ? RuleId::AuthTaken : RuleId::AuthRefused, {a.session.value}, brief());
        if (!isDigest) return isKnown ? ErrorCode::Ok : ErrorCode::AuthFailed;
        const std::string id = digestIdOf(data);
        if (id == a.config.superDigest) a.addId({"super", {}});
        a.addId({scheme, id});
        return {};
    }
};

/// As by a server without a login configuration: there is no token to give back.
struct Sasl {
    OpCode op = OpCode::Sasl;
    std::string token = {};
    bool operator==(const Sasl&) const = default;

    static void fields(auto& r, auto& io) { io(orEmpty(r.token)); }
    static Reply answer(Answering&) {
        Reply reply;
        reply.isNull = true;
        return reply;
    }
};

struct WhoAmI {
    OpCode op = OpCode::WhoAmI;
    bool operator==(const WhoAmI&) const = default;

    static void fields(auto&, auto&) {}
    static Reply answer(Answering& a) {
        Reply reply;
        for (const AuthId& id : a.ids()) reply.ids.push_back({id.scheme, userOf(id)});
        return reply;
    }
};

}  // namespace zab::ops
