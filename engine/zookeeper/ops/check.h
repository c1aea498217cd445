// SPDX-License-Identifier: GPL-3.0-or-later
// check, a part of a multi (§5.4). Alone it is refused, except as in a release before 3.8.5 (ZOOKEEPER-2623).
#pragma once

#include "engine/zookeeper/ops/stages.h"

namespace zab::ops {

struct CheckTxn {
    OpCode op = OpCode::Check;
    std::string path = {};
    std::int32_t version = 0;
    bool operator==(const CheckTxn&) const = default;

    static void fields(auto& r, auto& io) { io(r.path, r.version); }
    static Reply apply(Applying&) { return {}; }
};

struct Check {
    OpCode op = OpCode::Check;
    std::string path = {};
    std::int32_t version = -1;  ///< expected; -1: any
    bool operator==(const Check&) const = default;

    static void fields(auto& r, auto& io) { io(orEmpty(r.path), r.version); }
    TxnBody prepare(Preparing& p) const {
        if (p.isExpired()) return ErrorCode::SessionExpired;
        if (!isValidPath(path)) return ErrorCode::BadArguments;
        const Prep::Future node = p.futureOf(PathRef(path));
        if (!node) return ErrorCode::NoNode;
        if (!p.may(*node, AclEntry::kRead)) return ErrorCode::NoAuth;
        if (!isVersion(version, node->version)) return ErrorCode::BadVersion;
        return CheckTxn{op, path, nextVersion(node->version)};
    }
};

}  // namespace zab::ops
