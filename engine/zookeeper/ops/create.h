// SPDX-License-Identifier: GPL-3.0-or-later
// create, create2, createContainer and createTTL (§5.2).
#pragma once

#include "engine/zookeeper/ops/stages.h"

#include <algorithm>
#include <cstdio>

namespace zab::ops {

struct CreateTxn {
    OpCode op = OpCode::Create;
    std::string path = {}, data = {};
    bool isNull = false;
    Acl acl = {};
    bool ephemeral = false;
    std::int32_t parentCVersion = -1;  ///< the parent's persisted cversion afterwards
    std::int64_t ttlMs = 0;
    bool operator==(const CreateTxn&) const = default;

    static void fields(auto& r, auto& io) {
        io(r.path, nullable(r.data, r.isNull), r.acl);
        if (r.op == OpCode::Create || r.op == OpCode::Create2) io(r.ephemeral);
        io(r.parentCVersion);
        if (r.op == OpCode::CreateTtl) io(r.ttlMs);
    }
    ZnodeHead head(const Stamp& stamp) const {
        if (op == OpCode::CreateContainer) return newZnode(stamp, kContainerOwner, acl);
        if (op == OpCode::CreateTtl) return newZnode(stamp, ttlOwner(ttlMs), acl);
        return newZnode(stamp, ephemeral ? stamp.session : SessionId(), acl);
    }
    Reply apply(Applying& a) const {
        const ErrorCode error = a.tree.create(path, {head(a.stamp), data, isNull}, parentCVersion, a.changes);
        Reply reply = op == OpCode::Create ? Reply(error) : a.withStat(error, path);
        if (error == ErrorCode::Ok) reply.path = path;
        return reply;
    }
};

struct Create {
    OpCode op = OpCode::Create;
    std::string path = {}, data = {};
    bool isNull = false;
    Acl acl = {};
    CreateMode mode = CreateMode::Persistent;
    std::int64_t ttlMs = -1;
    /// As if so many children had been created there before; -1: as it was. No client of ZooKeeper can say that: it
    /// stands for the years that such a counter takes.
    std::int32_t after = -1;
    bool operator==(const Create&) const = default;

    static void fields(auto& r, auto& io) {
        io(r.path, nullable(r.data, r.isNull), r.acl, r.mode);
        if (r.op == OpCode::CreateTtl) io(r.ttlMs);
    }
    ErrorCode checkMode(const EnsembleConfig& config) const {
        if (mode < CreateMode::Persistent || mode > CreateMode::SequentialTtl) return ErrorCode::BadArguments;
        if (hasTtl(mode) && !config.extendedTypes) return ErrorCode::Unimplemented;
        const bool fits = hasTtl(mode) ? ttlMs > 0 && ttlMs <= kLongestTtlMs : op != OpCode::CreateTtl;
        return fits ? ErrorCode::Ok : ErrorCode::BadArguments;
    }
    std::string name(std::int32_t parentCVersion) const {
        char digits[16] = "";
        if (isSequential(mode)) std::snprintf(digits, sizeof digits, "%010d", static_cast<int>(parentCVersion));
        return path + digits;
    }
    TxnBody prepare(Preparing& p) const {
        if (const ErrorCode error = checkMode(p.config); error != ErrorCode::Ok) return error;
        if (p.isExpired()) return ErrorCode::SessionExpired;
        if (!canBeCut(path)) return ErrorCode::BadArguments;
        const std::optional<Acl> settled = settledAcl(acl, p.ids);
        if (!settled) return ErrorCode::InvalidAcl;
        const PathRef parentRef(cutParent(path));
        Prep::Future parent = p.futureOf(parentRef);
        if (!parent) return ErrorCode::NoNode;
        if (!p.may(*parent, AclEntry::kCreate)) return ErrorCode::NoAuth;
        const std::int32_t before = after >= 0 ? std::max(parent->cversion, after) : parent->cversion;
        CreateTxn txn{op,
                      name(before),
                      data,
                      isNull,
                      *settled,
                      isEphemeral(mode) && op != OpCode::CreateContainer,
                      nextVersion(before),
                      hasTtl(mode) ? ttlMs : 0};
        if (!isValidPath(txn.path)) return ErrorCode::BadArguments;
        const PathRef ref(txn.path);
        if (p.futureOf(ref)) return ErrorCode::NodeExists;
        if (parent->isEphemeral()) return ErrorCode::NoChildrenForEphemerals;
        if (p.exceedsQuota(txn.path, 1, std::ssize(data))) return ErrorCode::QuotaExceeded;

        if (txn.parentCVersion == INT32_MIN) p.out.decided(RuleId::SequenceCounterEnds, {INT32_MAX, INT32_MIN});
        parent->cversion = txn.parentCVersion;
        parent->pzxid = p.stamp.zxid;
        ++parent->numChildren;
        p.change(parentRef, std::move(parent));
        ZnodeHead made = txn.head(p.stamp);
        made.noteContent(txn.path, data);
        p.change(ref, std::move(made));
        return txn;
    }
};

}  // namespace zab::ops
