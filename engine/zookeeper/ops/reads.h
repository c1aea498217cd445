// SPDX-License-Identifier: GPL-3.0-or-later
// What a server answers from its own tree (§5.5). A read takes almost any path: one that is malformed is merely not
// there.
#pragma once

#include "engine/zookeeper/ops/child_order.h"
#include "engine/zookeeper/ops/stages.h"

namespace zab::ops {

/// NONODE, NOAUTH, or the stat and what `fill` adds. No permission is asked where `permissions` is 0.
inline Reply readZnode(Answering& a, std::string_view path, std::int32_t permissions, const auto& fill) {
    a.decided(RuleId::ReadLocal, {a.applied.value});
    if (path.empty()) path = "/";  // the root's other name
    const Znode* node = a.tree.find(path);
    if (!node) return ErrorCode::NoNode;
    if (permissions != 0 && !allows(node->acl, permissions, a.ids())) return ErrorCode::NoAuth;
    Reply reply;
    reply.stat = a.tree.stat(*node);
    fill(reply, path, *node);
    return reply;
}

struct Exists {
    OpCode op = OpCode::Exists;
    std::string path = {};
    bool watch = false;
    bool operator==(const Exists&) const = default;

    static void fields(auto& r, auto& io) { io(r.path, r.watch); }
    Reply answer(Answering& a) const {
        if (path.find('\0') != std::string::npos) return ErrorCode::BadArguments;
        const bool asksNoAcl = a.config.variants.has(Defect::Zk2590);
        Reply reply =
            readZnode(a, path, asksNoAcl ? 0 : AclEntry::kRead, [&](Reply&, std::string_view, const Znode& node) {
                if (asksNoAcl && !allows(node.acl, AclEntry::kRead, a.ids()))
                    a.decided(RuleId::ExistsAsksNoAcl, {a.session.value});
            });
        if (watch && reply.error != ErrorCode::NoAuth) a.leaveWatch(WatchKind::Data, path, op);  // found or not
        return reply;
    }
};

struct GetData {
    OpCode op = OpCode::GetData;
    std::string path = {};
    bool watch = false;
    bool operator==(const GetData&) const = default;

    static void fields(auto& r, auto& io) { io(r.path, r.watch); }
    Reply answer(Answering& a) const {
        return readZnode(a, path, AclEntry::kRead, [&](Reply& reply, std::string_view, const Znode& node) {
            reply.data = node.data;
            reply.isNull = node.isNull;
            if (watch) a.leaveWatch(WatchKind::Data, path, op);
        });
    }
};

/// getChildren2 as well.
struct GetChildren {
    OpCode op = OpCode::GetChildren;
    std::string path = {};
    bool watch = false;
    bool operator==(const GetChildren&) const = default;

    static void fields(auto& r, auto& io) { io(r.path, r.watch); }
    Reply answer(Answering& a) const {
        return readZnode(a, path, AclEntry::kRead, [&](Reply& reply, std::string_view found, const Znode&) {
            reply.children = a.tree.children(found);
            if (a.release()) putInHashOrder(reply.children, a.tree, found);
            if (op == OpCode::GetChildren) reply.stat = {};
            if (watch) a.leaveWatch(WatchKind::Child, path, OpCode::GetChildren);
        });
    }
};

struct GetAcl {
    OpCode op = OpCode::GetAcl;
    std::string path = {};
    bool operator==(const GetAcl&) const = default;

    static void fields(auto& r, auto& io) { io(r.path); }
    Reply answer(Answering& a) const {
        return readZnode(a, path, AclEntry::kRead | AclEntry::kAdmin,
                         [&](Reply& reply, std::string_view, const Znode& node) {
                             reply.acl = allows(node.acl, AclEntry::kAdmin, a.ids()) ? node.acl : maskedAcl(node.acl);
                         });
    }
};

struct GetAllChildrenNumber {
    OpCode op = OpCode::GetAllChildrenNumber;
    std::string path = {};
    bool operator==(const GetAllChildrenNumber&) const = default;

    static void fields(auto& r, auto& io) { io(r.path); }
    Reply answer(Answering& a) const {
        return readZnode(a, path, AclEntry::kRead, [&](Reply& reply, std::string_view found, const Znode&) {
            a.tree.walk(found, [&](const std::string& below, const Znode&) { reply.number += below == found ? 0 : 1; });
        });
    }
};

/// Those of the session that asks. `path` is a plain prefix: /a takes in /ab.
struct GetEphemerals {
    OpCode op = OpCode::GetEphemerals;
    std::string path = {};
    bool operator==(const GetEphemerals&) const = default;

    static void fields(auto& r, auto& io) { io(orEmpty(r.path)); }
    Reply answer(Answering& a) const {
        a.decided(RuleId::ReadLocal, {a.applied.value});
        Reply reply;
        reply.children = a.tree.ephemeralsOf(a.session);
        std::erase_if(reply.children, [this](const std::string& owned) { return !owned.starts_with(path); });
        if (a.isStrict) putEphemeralsInHashOrder(reply.children, a.tree);
        return reply;
    }
};

}  // namespace zab::ops
