// SPDX-License-Identifier: GPL-3.0-or-later
// What a record finds at each stage of its way: at the leader's checks, in the tree, and at the connection that has
// asked.
#pragma once

#include "engine/zookeeper/ops/request.h"
#include "engine/zookeeper/tree/access.h"
#include "engine/zookeeper/tree/prep.h"
#include "engine/zookeeper/tree/watches.h"
#include "engine/zookeeper/zab/config.h"
#include "engine/zookeeper/zab/effects.h"

namespace zab {

class Replica;

/// PrepRequestProcessor.
struct Preparing {
    const EnsembleConfig& config;
    const DataTree& tree;
    Prep& prep;
    Stamp stamp;         ///< that the transaction will carry
    const AuthIds& ids;  ///< of whoever asks
    Effects& out;
    const Replica* leader = nullptr;  ///< for a reconfig
    bool isStrict = false;            ///< See Variants::repliesAsIn().

    bool isExpired() const { return prep.isExpired(tree, stamp.session); }
    Prep::Future futureOf(const PathRef& ref) const { return prep.futureOf(tree, ref); }
    void change(const PathRef& ref, Prep::Future future) { prep.change(tree, ref, stamp.zxid, std::move(future)); }
    bool may(const ZnodeHead& node, std::int32_t permissions) const { return allows(node.acl, permissions, ids); }
    /// By what the leader has applied, not by the shadows.
    bool exceedsQuota(std::string_view path, std::int64_t znodes, std::int64_t bytes) const {
        return config.enforceQuota && tree.exceedsQuota(path, znodes, bytes);
    }
};

/// DataTree.processTxn.
struct Applying {
    DataTree& tree;
    Stamp stamp;
    TreeChanges& changes;

    /// The error, or else the stat that the znode has now.
    Reply withStat(ErrorCode error, std::string_view path) const {
        return error == ErrorCode::Ok ? withStat(tree.find(path)) : Reply(error);
    }
    /// nullptr: the znode is missing.
    Reply withStat(const Znode* node) const {
        Reply reply(node ? ErrorCode::Ok : ErrorCode::NoNode);
        if (node) reply.stat = tree.stat(*node);
        return reply;
    }
};

/// FinalRequestProcessor, for one connection.
class Answering {
public:
    Answering(const EnsembleConfig& config, const DataTree& tree, WatchTable& watches, SessionId session, Zxid applied,
              bool isStrict = false)
        : config(config), tree(tree), watches(watches), session(session), applied(applied), isStrict(isStrict) {}
    virtual ~Answering() = default;

    virtual const AuthIds& ids() const = 0;
    virtual void addId(AuthId id) = 0;  ///< until the connection ends; twice is once
    virtual void notify(WatchEventType type, const std::string& path) = 0;  ///< of what it has missed
    virtual void noteWatch(const std::string& path, OpCode op) = 0;         ///< for the trace, as the next one
    virtual void decided(RuleId rule, std::array<std::int64_t, 6> operands, std::string text = {}) = 0;

    std::optional<Release> release() const { return config.variants.repliesAsIn(isStrict); }
    /// Every release of 3.8 has that defect, so a strict request meets it unless the run names its own release.
    WatchModes watchModes() const {
        const bool replaces = config.variants.has(Defect::Zk4466) || (isStrict && !config.variants.release);
        return replaces ? WatchModes::NewestOnly : WatchModes::Together;
    }
    /// The connection is the watcher (§7.1).
    void leaveWatch(WatchKind kind, const std::string& path, OpCode op) {
        if (watches.add(kind, path, session, watchModes())) decided(RuleId::WatchDowngraded, {session.value});
        noteWatch(path, op);
    }

    const EnsembleConfig& config;
    const DataTree& tree;
    WatchTable& watches;
    const SessionId session;
    const Zxid applied;   ///< the server's newest
    const bool isStrict;  ///< See Variants::repliesAsIn().
};

namespace ops {

/// The rough look that comes before the parent is asked for: it can be cut into parent and name.
inline bool canBeCut(std::string_view path) {
    return path.find('/') != std::string::npos && path.find('\0') == std::string::npos;
}
/// The parent as ZooKeeper cuts it off: to it the root is the parent of itself.
inline std::string_view cutParent(std::string_view path) {
    return path.rfind('/') == 0 ? std::string_view("/") : parentPath(path);
}
inline bool isVersion(std::int32_t expected, std::int32_t present) { return expected == -1 || expected == present; }

}  // namespace ops
}  // namespace zab
