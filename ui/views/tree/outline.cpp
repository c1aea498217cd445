// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/tree/outline.h"

#include "engine/real_ensemble/observed/seen_tree.h"
#include "ui/views/tree/tree_facts.h"

#include <map>

namespace zab {
namespace {

/// The tree keeps children in the order of their hashes. Of more than this many, the view sorts and lists a sample.
constexpr std::size_t kMostListedChildren = 256;
constexpr std::string_view kSystemZnode = "/zookeeper";

bool isBelowZnode(std::string_view path, std::string_view ancestor) {
    return path.size() > ancestor.size() && path.starts_with(ancestor) &&
           (ancestor.size() == 1 || path[ancestor.size()] == '/');
}

/// Sequential znodes come last, in the order in which a lock serves them.
void sortSiblings(std::vector<std::string>& paths) {
    std::vector<std::pair<std::int64_t, std::string>> keyed;
    keyed.reserve(paths.size());
    for (std::string& path : paths) {
        const std::int64_t number = sequenceOf(baseName(path)).value_or(-1);
        keyed.emplace_back(number, std::move(path));
    }
    std::ranges::sort(keyed);
    paths.clear();
    for (auto& [number, path] : keyed)
        if (paths.empty() || paths.back() != path) paths.push_back(std::move(path));
}

class OutlineBuilder {
public:
    OutlineBuilder(const ClusterView& cluster, const DataTree& tree, const std::vector<std::string>& active,
                   const std::vector<PendingWrite>& writes, const std::set<std::string>& toggled, OutlineRoom room,
                   const std::set<std::string>& folded)
        : m_cluster(cluster),
          m_tree(tree),
          m_active(active),
          m_writes(writes),
          m_toggled(toggled),
          m_folded(folded),
          m_columns(room.columns),
          m_freeRows(room.rows - 1) {
        m_outline.isIndented = room.isIndented;
    }

    Outline build() {
        m_outline.items.push_back({"/", m_tree.find("/")});
        reserveRows();
        for (std::size_t i = 0; i < m_outline.items.size(); ++i)
            if (!m_outline.items[i].isRest) expand(i);
        countRows();
        nameTypes();
        return std::move(m_outline);
    }

private:
    /// The children of `parent` that lead to an active path.
    std::vector<std::string> activeChildren(const std::string& parent) const {
        std::vector<std::string> children;
        for (const std::string& path : m_active)
            if (isBelowZnode(path, parent)) children.push_back(path.substr(0, path.find('/', parent.size() + 1)));
        return children;
    }

    /// Whether the first child is in the item's own row.
    bool sharesRow(int depth) const { return depth == 0 || !m_outline.isIndented; }

    /// The znodes that come earlier must not use up the rows that the children of an active one need.
    void reserveRows() {
        constexpr int kMostChildren = 4;
        for (const std::string& active : m_active)
            for (std::string_view path = active; path.size() > 1; path = parentPath(path)) {
                const Znode* znode = m_tree.find(path);
                if (!znode || znode->numChildren == 0 || (path == active && m_folded.contains(active))) continue;
                const int rows = std::min(znode->numChildren, kMostChildren) - (sharesRow(1) ? 1 : 0);
                if (m_reserved.try_emplace(path, rows).second) m_freeRows -= rows;
            }
        for (const std::string& active : m_active) {
            const auto parent = m_reserved.find(parentPath(active));
            if (parent != m_reserved.end() && !m_tree.find(active)) ++parent->second, --m_freeRows;
        }
    }

    /// Sets the item's toggle, too.
    bool opens(OutlineItem& item, bool isWanted) const {
        if (item.depth == 0) return true;
        const std::string open = "tree open " + item.path, fold = "tree fold " + item.path;
        const bool isOpen = m_toggled.contains(open) || (isWanted && !m_toggled.contains(fold));
        item.toggle = m_toggled.contains(open) || (!isOpen && !m_toggled.contains(fold)) ? open : fold;
        return isOpen;
    }

    /// Without /zookeeper, which a live tree below a chroot does not have.
    int childCount(const OutlineItem& item) const {
        const UnreadZnode* unread = real::unreadAt(m_cluster, item.path);
        const int all = unread ? static_cast<int>(unread->children) : item.znode ? item.znode->numChildren : 0;
        return all - (item.depth == 0 && m_tree.find(kSystemZnode) ? 1 : 0);
    }

    void expand(std::size_t index) {
        OutlineItem& item = m_outline.items[index];
        const std::string path = item.path, all = "tree all " + path;
        const int count = childCount(item);
        if (const auto reserved = m_reserved.find(path); reserved != m_reserved.end()) m_freeRows += reserved->second;
        std::vector<std::string> shown = activeChildren(path);
        if (count <= 0 && shown.empty()) return;
        const int rows = count - (sharesRow(item.depth) ? 1 : 0);
        const bool fits = (m_outline.isIndented || item.depth < m_columns) && std::min(rows, 3) <= m_freeRows;
        const bool isUnlisted = real::unreadAt(m_cluster, path) && m_tree.childPaths(path, 1).empty();
        if (!opens(item, (fits && !isUnlisted && !m_folded.contains(path)) || !shown.empty())) {
            item.hidden = count;
            return;
        }
        std::vector<std::string> listed = m_tree.childPaths(path, kMostListedChildren);
        std::erase(listed, kSystemZnode);
        sortSiblings(listed);
        // A sequential create names only the beginning of its znode, which is not a missing znode. It has a row
        // only while that create is pending.
        std::erase_if(shown, [&](const std::string& child) {
            if (std::ranges::count(m_writes, child, &PendingWrite::path) > 0) return false;
            return !m_tree.find(child) && std::ranges::any_of(listed, [&child](const std::string& sibling) {
                return sibling.size() == child.size() + 10 && sibling.starts_with(child) && sequenceOf(sibling);
            });
        });
        const bool isLong = rows > m_freeRows && count > 3, showsAll = m_toggled.contains(all);
        sortSiblings(shown);
        // The first children of a lock are the front of its line, but those of the root are only early in the alphabet.
        const int active = static_cast<int>(shown.size()), least = item.depth == 0 ? std::max(0, 2 - active) : 2;
        const int others = std::max(least, std::min(m_freeRows / 2, m_freeRows - active));
        if (isLong && !showsAll) listed.resize(std::min<std::size_t>(listed.size(), others));
        std::ranges::move(listed, std::back_inserter(shown));
        sortSiblings(shown);
        int hidden = count;
        for (std::string& child : shown) {
            const Znode* znode = m_tree.find(child);
            hidden -= znode && child != kSystemZnode ? 1 : 0;
            addChild(index, {std::move(child), znode});
        }
        if (hidden > 0 || (isLong && showsAll))
            addChild(index, {.path = path, .isRest = true, .hidden = hidden, .toggle = all});
    }

    void addChild(std::size_t parent, OutlineItem child) {
        OutlineItem& above = m_outline.items[parent];
        m_freeRows -= above.children.empty() && sharesRow(above.depth) ? 0 : 1;
        child.parent = parent;
        child.depth = above.depth + 1;
        m_outline.depth = std::max(m_outline.depth, child.depth);
        above.children.push_back(m_outline.items.size());
        m_outline.items.push_back(std::move(child));
    }

    void nameTypes() {
        // The parent of a lock is a container too, but there its children matter more.
        const auto isOfRareType = [this](const OutlineItem& item) {
            return item.znode && (item.znode->isContainer() || item.znode->ttlMs() > 0) &&
                   !recipeIn(m_cluster, item.path);
        };
        if (std::ranges::none_of(m_outline.items, isOfRareType)) return;
        for (OutlineItem& item : m_outline.items) item.namesType = item.depth > 0;
    }

    void countRows() {
        std::vector<OutlineItem>& items = m_outline.items;
        for (auto item = items.rbegin(); item != items.rend(); ++item) {
            item->rows = item->children.empty() || !sharesRow(item->depth) ? 1 : 0;
            for (const std::size_t child : item->children) item->rows += items[child].rows;
        }
    }

    const ClusterView& m_cluster;
    const DataTree& m_tree;
    const std::vector<std::string>& m_active;
    const std::vector<PendingWrite>& m_writes;
    const std::set<std::string>& m_toggled;
    const std::set<std::string>& m_folded;  ///< These znodes are closed until the user opens them.
    int m_columns, m_freeRows;
    std::map<std::string_view, int> m_reserved;  ///< The rows that wait for the children of a znode.
    Outline m_outline;
};

}  // namespace

std::size_t Outline::nearest(std::string_view path) const {
    std::size_t found = 0;
    for (std::size_t i = 1; i < items.size(); ++i)
        if (!items[i].isRest && (items[i].path == path || isBelowZnode(path, items[i].path))) found = i;
    return found;
}

Outline outlineOf(const ClusterView& cluster, const DataTree& tree, const std::vector<std::string>& active,
                  const std::vector<PendingWrite>& writes, const std::set<std::string>& toggled, OutlineRoom room,
                  const std::set<std::string>& folded) {
    return OutlineBuilder(cluster, tree, active, writes, toggled, room, folded).build();
}

}  // namespace zab
