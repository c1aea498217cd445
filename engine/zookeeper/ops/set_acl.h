// SPDX-License-Identifier: GPL-3.0-or-later
// setACL (§5.6). It fires no watch.
#pragma once

#include "engine/zookeeper/ops/stages.h"

namespace zab::ops {

struct SetAclTxn {
    OpCode op = OpCode::SetAcl;
    std::string path = {};
    Acl acl = {};
    std::int32_t version = 0;  ///< aversion afterwards
    bool operator==(const SetAclTxn&) const = default;

    static void fields(auto& r, auto& io) { io(r.path, r.acl, r.version); }
    Reply apply(Applying& a) const { return a.withStat(a.tree.setAcl(path, acl, version), path); }
};

struct SetAcl {
    OpCode op = OpCode::SetAcl;
    std::string path = {};
    Acl acl = {};
    std::int32_t version = -1;  ///< expected aversion; -1: any
    bool operator==(const SetAcl&) const = default;

    static void fields(auto& r, auto& io) { io(orEmpty(r.path), r.acl, r.version); }
    TxnBody prepare(Preparing& p) const {
        if (p.isExpired()) return ErrorCode::SessionExpired;
        if (!isValidPath(path)) return ErrorCode::BadArguments;
        const std::optional<Acl> settled = settledAcl(acl, p.ids);
        if (!settled) return ErrorCode::InvalidAcl;
        const PathRef ref(path);
        Prep::Future node = p.futureOf(ref);
        if (!node) return ErrorCode::NoNode;
        if (!p.may(*node, AclEntry::kAdmin)) return ErrorCode::NoAuth;
        if (!isVersion(version, node->aversion)) return ErrorCode::BadVersion;

        node->acl = *settled;
        node->aversion = nextVersion(node->aversion);
        p.change(ref, node);
        return SetAclTxn{op, path, *settled, node->aversion};
    }
};

}  // namespace zab::ops
