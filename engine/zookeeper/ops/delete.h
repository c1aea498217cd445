// SPDX-License-Identifier: GPL-3.0-or-later
// delete, and the leader's own deleteContainer (§5.2).
#pragma once

#include "engine/zookeeper/ops/stages.h"

namespace zab::ops {

struct DeleteTxn {
    OpCode op = OpCode::Delete;
    std::string path = {};
    bool operator==(const DeleteTxn&) const = default;

    static void fields(auto& r, auto& io) { io(r.path); }
    /// It has passed its checks.
    TxnBody foretold(Preparing& p) const {
        const PathRef parentRef(cutParent(path));
        if (Prep::Future parent = p.futureOf(parentRef)) {
            --parent->numChildren;
            parent->pzxid = p.stamp.zxid;
            p.change(parentRef, std::move(parent));
        }
        p.change(PathRef(path), std::nullopt);
        return *this;
    }
    Reply apply(Applying& a) const { return a.tree.remove(a.stamp.zxid, path, a.changes); }
};

struct Delete {
    OpCode op = OpCode::Delete;
    std::string path = {};
    std::int32_t version = -1;  ///< expected; -1: any
    bool operator==(const Delete&) const = default;

    static void fields(auto& r, auto& io) { io(r.path, r.version); }
    TxnBody prepare(Preparing& p) const {
        if (p.isExpired()) return ErrorCode::SessionExpired;
        if (!canBeCut(path) || isSpecialPath(path)) return ErrorCode::BadArguments;
        const Prep::Future parent = p.futureOf(PathRef(cutParent(path))), node = p.futureOf(PathRef(path));
        if (!parent) return ErrorCode::NoNode;
        if (!p.may(*parent, AclEntry::kDelete)) return ErrorCode::NoAuth;
        if (!node) return ErrorCode::NoNode;
        if (!isVersion(version, node->version)) return ErrorCode::BadVersion;
        if (node->numChildren > 0) return ErrorCode::NotEmpty;
        return DeleteTxn{op, path}.foretold(p);
    }
};

/// Of ContainerManager, which has no session. What a client sends of that kind is no path to the real server.
struct DeleteContainer {
    OpCode op = OpCode::DeleteContainer;
    std::string path = {};
    bool operator==(const DeleteContainer&) const = default;

    static void fields(auto& r, auto& io) { io(r.path); }
    TxnBody prepare(Preparing& p) const {
        if (p.stamp.session || !canBeCut(path) || isSpecialPath(path)) return ErrorCode::BadArguments;
        const Prep::Future node = p.futureOf(PathRef(path));
        if (!node) return ErrorCode::NoNode;
        if (node->numChildren > 0) return ErrorCode::NotEmpty;
        if (node->isEphemeral()) return ErrorCode::BadVersion;  // of a later life
        return DeleteTxn{op, path}.foretold(p);
    }
};

}  // namespace zab::ops
