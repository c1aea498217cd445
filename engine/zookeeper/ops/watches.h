// SPDX-License-Identifier: GPL-3.0-or-later
// What a connection does with its watches, beside the flag of a read (§7.1, §7.3).
#pragma once

#include "engine/zookeeper/ops/stages.h"

namespace zab::ops {

/// The znode need not be there, and no ACL is asked.
struct AddWatch {
    OpCode op = OpCode::AddWatch;
    std::string path = {};
    WatchMode mode = WatchMode::Persistent;
    bool operator==(const AddWatch&) const = default;

    static void fields(auto& r, auto& io) { io(r.path, r.mode); }
    Reply answer(Answering& a) const {
        if (mode != WatchMode::Persistent && mode != WatchMode::PersistentRecursive) return ErrorCode::MarshallingError;
        a.watches.addPersistent(path, a.session, mode, a.watchModes());
        a.decided(mode == WatchMode::PersistentRecursive ? RuleId::WatchAddedRecursive : RuleId::WatchAddedPersistent,
                  {a.session.value});
        a.noteWatch(path, op);
        return {};
    }
};

/// checkWatches as well: one of the client's watchers goes, and others may be left there, so the server keeps its
/// watch.
struct RemoveWatches {
    OpCode op = OpCode::RemoveWatches;
    std::string path = {};
    WatcherType type = WatcherType::Any;
    bool operator==(const RemoveWatches&) const = default;

    static void fields(auto& r, auto& io) { io(r.path, r.type); }
    /// None for the three types that 3.8 has.
    std::optional<WatchMode> persistentMode() const {
        if (type == WatcherType::Persistent) return WatchMode::Persistent;
        if (type == WatcherType::PersistentRecursive) return WatchMode::PersistentRecursive;
        return std::nullopt;
    }
    bool check(const Answering& a) const {
        const std::optional<WatchMode> mode = persistentMode();
        return mode ? a.watches.hasPersistent(path, a.session, *mode) : a.watches.contains(path, type);
    }
    bool remove(Answering& a) const {
        const std::optional<WatchMode> mode = persistentMode();
        return mode ? a.watches.removePersistent(path, a.session, *mode)
                    : a.watches.remove(path, a.session, type, a.watchModes());
    }
    Reply answer(Answering& a) const {
        const bool isOf38 = type == WatcherType::Children || type == WatcherType::Data || type == WatcherType::Any;
        const Variants& variants = a.config.variants;
        const bool runs39 = !variants.answersAsIn && variants.release >= Release{3, 9, 0};
        const bool isOf39 = persistentMode() && (!a.release() || runs39);
        if (!isOf38 && !isOf39) return ErrorCode::MarshallingError;
        const bool removes = op == OpCode::RemoveWatches;
        if (!(removes ? remove(a) : check(a))) {
            a.decided(RuleId::NoWatchToRemove, {a.session.value});
            return ErrorCode::NoWatcher;
        }
        a.decided(removes ? RuleId::WatchesRemoved : RuleId::WatchChecked, {a.session.value});
        return {};
    }
};

/// And setWatches2. What the client missed while it was away it is told at once; for the rest the new connection waits.
struct SetWatches {
    OpCode op = OpCode::SetWatches;
    WatchLists lists = {};
    int firstNull = -1;  ///< the place of the first list that is null instead of empty; -1: none is
    bool operator==(const SetWatches&) const = default;

    static auto inOrder(auto& l) { return std::array{&l.data, &l.exist, &l.child, &l.persistent, &l.recursive}; }
    static void fields(auto& r, auto& io) {
        io(r.lists.relative);
        for (int i = 0; i < (r.op == OpCode::SetWatches2 ? 5 : 3); ++i) {
            auto& list = *inOrder(r.lists)[static_cast<std::size_t>(i)];
            if constexpr (std::remove_reference_t<decltype(io)>::kReads) {
                if (r.firstNull < 0 && io.rest().starts_with(juteOf(-1))) r.firstNull = i;
                io(list);
            } else {
                i == r.firstNull ? io(-1) : io(list);
            }
        }
    }
    /// Each with the kind of its list, and the call that has left it.
    void forEachOneShot(const auto& visit) const {
        for (const std::string& path : lists.data) visit(path, WatchKind::Data, OpCode::GetData);
        for (const std::string& path : lists.exist) visit(path, WatchKind::Exist, OpCode::Exists);
        for (const std::string& path : lists.child) visit(path, WatchKind::Child, OpCode::GetChildren);
    }
    void forEachPersistent(const auto& visit) const {
        for (const std::string& path : lists.persistent) visit(path, WatchMode::Persistent);
        for (const std::string& path : lists.recursive) visit(path, WatchMode::PersistentRecursive);
    }
    /// ZooKeeper fails at a list that is null, and keeps the watches of those before it.
    Reply answer(Answering& a) const {
        if (firstNull < 0 || !a.release()) return setAgain(a);
        SetWatches before = *this;
        for (auto i = static_cast<std::size_t>(firstNull); i < 5; ++i) inOrder(before.lists)[i]->clear();
        before.setAgain(a);
        return ErrorCode::MarshallingError;
    }
    Reply setAgain(Answering& a) const {
        std::int64_t fired = 0,
                     set = std::ssize(lists.persistent) + std::ssize(lists.recursive);  // these never fire here
        forEachOneShot([&](const std::string& path, WatchKind kind, OpCode) {
            ++(missedEvent(a.tree, kind, path, lists.relative) ? fired : set);
        });
        a.decided(RuleId::WatchesSetAgain, {lists.relative.value, fired, set});
        forEachOneShot([&](const std::string& path, WatchKind kind, OpCode call) {
            if (const auto missed = missedEvent(a.tree, kind, path, lists.relative)) a.notify(*missed, path);
            else a.leaveWatch(kind, path, call);
        });
        forEachPersistent([&](const std::string& path, WatchMode mode) {
            a.watches.addPersistent(path, a.session, mode, a.watchModes());
            a.noteWatch(path, OpCode::AddWatch);
        });
        return {};
    }
};

}  // namespace zab::ops
