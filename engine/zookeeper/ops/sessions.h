// SPDX-License-Identifier: GPL-3.0-or-later
// The beginning and the end of a session, and what changes nothing: ping and sync (§3.9, §6).
#pragma once

#include "engine/zookeeper/ops/stages.h"

namespace zab::ops {

struct CreateSessionTxn {
    OpCode op = OpCode::CreateSession;
    std::int32_t timeoutMs = 0;
    bool operator==(const CreateSessionTxn&) const = default;

    static void fields(auto& r, auto& io) { io(r.timeoutMs); }
    Reply apply(Applying& a) const {
        a.tree.openSession(a.stamp.session, timeoutMs);
        return {};
    }
};

/// A server makes it of a client's first frame.
struct CreateSession {
    OpCode op = OpCode::CreateSession;
    std::int32_t timeoutMs = 0;
    bool operator==(const CreateSession&) const = default;

    static void fields(auto& r, auto& io) { io(r.timeoutMs); }
    TxnBody prepare(Preparing& p) const {
        p.prep.markSession(p.stamp.session, p.stamp.zxid, false);
        return CreateSessionTxn{op, timeoutMs};
    }
};

struct CloseSessionTxn {
    OpCode op = OpCode::CloseSession;
    std::vector<std::string> paths = {};  ///< the ephemerals that go with it
    bool operator==(const CloseSessionTxn&) const = default;

    static void fields(const CloseSessionTxn& r, JuteWriter& out) { out(r.paths); }
    static void fields(CloseSessionTxn& r, JuteReader& in) {
        if (!in.rest().empty()) in(r.paths);  // before 3.6 it had no body
    }
    /// The listed paths first, whoever owns them by now: over a fuzzy snapshot they may belong to a later life, whose
    /// creation is still to be replayed. Then what the list does not name.
    Reply apply(Applying& a) const {
        for (const std::string& path : paths) a.tree.remove(a.stamp.zxid, path, a.changes);
        for (const std::string& path : a.tree.ephemeralsOf(a.stamp.session))
            a.tree.remove(a.stamp.zxid, path, a.changes);
        a.tree.forgetSession(a.stamp.session);
        return {};
    }
};

struct CloseSession {
    OpCode op = OpCode::CloseSession;
    bool operator==(const CloseSession&) const = default;

    static void fields(auto&, auto&) {}
    TxnBody prepare(Preparing& p) const {
        const std::set<std::string> paths = p.prep.ephemeralsOf(p.tree, p.stamp.session);
        for (const std::string& path : paths) {
            // As in ZooKeeper the parent's shadow keeps its number of children here: until this transaction is applied,
            // a delete of the parent is refused with NOTEMPTY.
            const PathRef parentRef(parentPath(path));
            Prep::Future parent = p.futureOf(parentRef);
            if (parent) parent->pzxid = p.stamp.zxid;
            p.change(parentRef, std::move(parent));
            p.change(PathRef(path), std::nullopt);
        }
        p.prep.markSession(p.stamp.session, p.stamp.zxid, true);
        return CloseSessionTxn{op, {paths.begin(), paths.end()}};
    }
};

struct Ping {
    OpCode op = OpCode::Ping;
    bool operator==(const Ping&) const = default;

    static void fields(auto&, auto&) {}
    static Reply answer(Answering&) { return {}; }
};

/// Its path comes back, whatever it is.
struct Sync {
    OpCode op = OpCode::Sync;
    std::string path = {};
    bool isNull = false;
    bool operator==(const Sync&) const = default;

    static void fields(auto& r, auto& io) { io(nullable(r.path, r.isNull)); }
    Reply answer(Answering&) const {
        Reply reply;
        reply.path = path;
        reply.isNull = isNull;
        return reply;
    }
};

}  // namespace zab::ops
