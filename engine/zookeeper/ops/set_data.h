// SPDX-License-Identifier: GPL-3.0-or-later
// setData (§5.1).
#pragma once

#include "engine/zookeeper/ops/stages.h"

#include <algorithm>

namespace zab::ops {

struct SetDataTxn {
    OpCode op = OpCode::SetData;
    std::string path = {}, data = {};
    bool isNull = false;
    std::int32_t version = 0;  ///< afterwards
    /// Not in the log: the leader computes them once for all servers. None in a transaction that was read from a file.
    std::optional<DataTree::Hashes> hashes = {};
    bool operator==(const SetDataTxn& o) const {
        return op == o.op && path == o.path && data == o.data && isNull == o.isNull && version == o.version;
    }

    static void fields(auto& r, auto& io) { io(r.path, nullable(r.data, r.isNull), r.version); }
    /// It has passed its checks.
    void foretell(Preparing& p, ZnodeHead node) const {
        node.version = version;
        node.mzxid = p.stamp.zxid;
        node.mtime = p.stamp.timeMs;
        const auto [rank, contentCrc] = hashes ? *hashes : DataTree::Hashes::of(PathRef(path), data);
        node.noteContent(contentCrc, data.size());
        p.change(PathRef(path, rank), std::move(node));
    }
    Reply apply(Applying& a) const {
        return a.withStat(a.tree.setData(a.stamp, path, data, isNull, version, a.changes, hashes));
    }
};

struct SetData {
    OpCode op = OpCode::SetData;
    std::string path = {}, data = {};
    bool isNull = false;
    std::int32_t version = -1;  ///< expected; -1: any
    std::int32_t after = -1;    ///< as if it had been written so often; see Create
    bool operator==(const SetData&) const = default;

    static void fields(auto& r, auto& io) { io(orEmpty(r.path), nullable(r.data, r.isNull), r.version); }
    TxnBody prepare(Preparing& p) const {
        if (p.isExpired()) return ErrorCode::SessionExpired;
        if (!isValidPath(path)) return ErrorCode::BadArguments;
        const PathRef ref(path);
        const Prep::Future node = p.futureOf(ref);
        if (!node) return ErrorCode::NoNode;
        if (!p.may(*node, AclEntry::kWrite)) return ErrorCode::NoAuth;
        if (p.exceedsQuota(path, 0, std::ssize(data) - node->dataLength)) return ErrorCode::QuotaExceeded;
        const std::int32_t present = after >= 0 ? std::max(node->version, after) : node->version;
        if (!isVersion(version, present)) return ErrorCode::BadVersion;

        SetDataTxn txn{op, path, data, isNull, nextVersion(present), DataTree::Hashes::of(ref, data)};
        if (txn.version == INT32_MIN) p.out.decided(RuleId::VersionRunsOver, {INT32_MAX, INT32_MIN});
        txn.foretell(p, *node);
        return txn;
    }
};

}  // namespace zab::ops
