// SPDX-License-Identifier: GPL-3.0-or-later
// The part of a live ensemble's tree that a client session has read so far.
#pragma once

#include "engine/simulator/lab/cluster_view.h"

namespace zab::real {

struct SeenZnode {
    enum class Known : std::uint8_t {
        Name,    ///< its parent has listed it, and nothing more is known
        Read,    ///< `stat` and `data` are known
        Denied,  ///< its ACL forbids reading it
    };
    Known known = Known::Name;
    Stat stat = {};
    std::string data = {};  ///< the first bytes of the znode's data
    ClientId owner = {};    ///< a short name for stat.ephemeralOwner, which stays the same from tree to tree
    bool isLock = false;    ///< lock contenders have been seen among the znode's children
    bool operator==(const SeenZnode&) const = default;
};

/// Copies share what has not changed.
struct SeenTree {
    PersistentMap<PathKey, SeenZnode, PathOrder> znodes;
    std::vector<std::string> changed;  ///< the paths that were set or removed since the tree before this one

    const SeenZnode* find(std::string_view path) const { return znodes.find(PathRef(path)); }
    /// Passing std::nullopt removes the znode.
    void set(const std::string& path, const std::optional<SeenZnode>& znode);
};

/// Whether a znode is named like a lock contender of kazoo, Curator, or ZooKeeper's own recipes.
bool isNamedLikeContender(std::string_view path);

/// Puts the tree, and the lock chains in it, into a view whose servers are filled in. A znode's numChildren counts
/// the children that were not read, too; only the root's does not. O(znodes log znodes).
void showTree(const SeenTree& seen, ClusterView& view);

/// The UnreadZnode::children of a znode that was not read itself. Its data and its stat in the tree mean nothing.
constexpr std::int64_t kZnodeNotRead = -1;
/// nullptr if the znode and the names of all its children are in the tree.
const UnreadZnode* unreadAt(const ClusterView& view, std::string_view path);

}  // namespace zab::real
