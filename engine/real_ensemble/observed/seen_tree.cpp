// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/observed/seen_tree.h"

#include "engine/simulator/lab/contender_names.h"
#include "engine/zookeeper/client/recipes/recipe_context.h"

#include <map>

namespace zab::real {
namespace {

struct SeenEntry {
    const SeenZnode* znode = nullptr;
    std::vector<std::string_view> children = {};  ///< their paths
};
using SeenEntries = std::map<std::string_view, SeenEntry>;

SeenEntries entriesOf(const SeenTree& seen) {
    SeenEntries entries;
    seen.znodes.forEach([&entries](const PathKey& key, const SeenZnode& znode) { entries[key.path].znode = &znode; });
    for (const auto& [path, entry] : entries)
        if (const auto parent = entries.find(parentPath(path)); parent != entries.end())
            parent->second.children.push_back(path);
    return entries;
}

Znode znodeOfEntry(const SeenEntry& entry) {
    const Stat& stat = entry.znode->stat;
    Znode znode;
    znode.czxid = stat.czxid, znode.mzxid = stat.mzxid, znode.pzxid = stat.pzxid;
    znode.ctime = stat.ctime, znode.mtime = stat.mtime;
    znode.version = stat.version, znode.aversion = stat.aversion;
    znode.ephemeralOwner = stat.ephemeralOwner;
    znode.data = entry.znode->data;
    // The tree adds one for each child that is created.
    znode.numChildren = std::max(0, stat.numChildren - static_cast<std::int32_t>(entry.children.size()));
    return znode;
}

DataTree treeOfEntries(const SeenEntries& entries) {
    DataTree tree;
    TreeChanges ignored;
    ignored.areWanted = false;
    const SeenZnode& root = *entries.at("/").znode;
    tree.remove(root.stat.pzxid, "/zookeeper", ignored);  // there is none below a chroot
    tree.setData({root.stat.mzxid, {}, root.stat.mtime}, "/", root.data, false, root.stat.version, ignored);
    for (const auto& [path, entry] : entries)
        if (path != "/") tree.create(std::string(path), znodeOfEntry(entry), 0, ignored);
    return tree;
}

/// The first contender is assumed to hold the lock. Only the servers know which znodes the other contenders watch.
RecipeView lockOfEntry(std::string_view path, const SeenEntries& entries) {
    static constexpr ContenderName kOwnName{"", 1};
    constexpr std::size_t kMostData = 80;
    const SeenEntry& parent = entries.at(path);
    RecipeView lock;
    lock.path = path;
    lock.kind = isNamedLikeElection(path) ? RecipeKind::Election : RecipeKind::Lock;
    lock.exists = true;
    lock.childCount = parent.znode->stat.numChildren;
    std::vector<std::string_view> line = parent.children;
    std::erase_if(line, std::not_fn(isNamedLikeContender));
    std::ranges::stable_sort(line, {}, sequenceNumber);
    struct {
        bool anybody = false, writer = false;
    } ahead[std::size(kContenderNames)];
    for (const std::string_view child : line) {
        const SeenZnode& znode = *entries.at(child).znode;
        const ContenderName* known = contenderNameOf(child);
        const ContenderName& name = known ? *known : kOwnName;
        auto& before = ahead[name.line];
        const bool reads = name.role == RecipeRole::Read, isFirst = reads ? !before.writer : !before.anybody;
        before.anybody = true, before.writer = before.writer || !reads;
        lock.kind = std::max(lock.kind, name.kind);
        lock.znodes.push_back({std::string(child), sequenceNumber(child), znode.owner, bool(znode.owner),
                               znode.data.substr(0, kMostData)});
        if (!znode.owner) continue;
        RecipePartView& part = lock.parts.emplace_back();
        part.client = znode.owner, part.session = znode.stat.ephemeralOwner, part.token = znode.stat.czxid;
        part.znode = child, part.number = sequenceNumber(child);
        part.role = recipeRoleName(name.role);
        part.options.kind = name.kind, part.options.role = name.role, part.options.like = name.like;
        part.options.path = path;
        part.state = isFirst ? RecipeState::Holding : RecipeState::Waiting;
    }
    return lock;
}

}  // namespace

void SeenTree::set(const std::string& path, const std::optional<SeenZnode>& znode) {
    if (znode) znodes.insertOrAssign(PathKey(PathRef(path)), *znode);
    else znodes.erase(PathRef(path));
    changed.push_back(path);
}

bool isNamedLikeContender(std::string_view path) {
    if (contenderNameOf(path)) return true;
    if (sequenceNumber(path) < 0) return false;
    // ZooKeeper's WriteLock names its znodes "x-SESSION-NUMBER".
    const std::string_view name = baseName(path);
    const bool isOfWriteLock = name.starts_with("x-") && name.find_first_not_of("-0123456789", 1) == name.npos;
    return isOfWriteLock || isNamedLikeLock(parentPath(path));
}

void showTree(const SeenTree& seen, ClusterView& view) {
    view.unread.clear();
    view.cutData.clear();
    view.recipes.clear();
    const bool hasTree = seen.find("/") != nullptr;
    for (ServerView& server : view.servers) server.known.hasTree = hasTree;
    if (!hasTree) return;
    const SeenEntries entries = entriesOf(seen);
    const DataTree tree = treeOfEntries(entries);
    for (ServerView& server : view.servers) server.tree = tree;
    for (const auto& [path, entry] : entries) {
        const SeenZnode& znode = *entry.znode;
        if (znode.known != SeenZnode::Known::Read)
            view.unread.push_back({std::string(path), kZnodeNotRead, znode.known == SeenZnode::Known::Denied});
        else if (znode.stat.numChildren > std::ssize(entry.children))
            view.unread.push_back({std::string(path), znode.stat.numChildren, false});
        if (znode.stat.dataLength > std::ssize(znode.data)) view.cutData.emplace(path, znode.stat.dataLength);
        if (!znode.isLock) continue;
        RecipeView& lock = view.recipes.emplace_back(lockOfEntry(path, entries));
        lock.server = view.leader || view.servers.empty() ? view.leader : view.servers.front().id;
    }
}

const UnreadZnode* unreadAt(const ClusterView& view, std::string_view path) {
    const auto found = std::ranges::lower_bound(view.unread, path, std::less<>(), &UnreadZnode::path);
    return found != view.unread.end() && found->path == path ? &*found : nullptr;
}

}  // namespace zab::real
