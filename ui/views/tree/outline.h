// SPDX-License-Identifier: GPL-3.0-or-later
// Which znodes are drawn, in which order, and which are folded away.
#pragma once

#include "ui/views/tree/pending_writes.h"

namespace zab {

/// A znode, or the row that represents the hidden children of `path`.
struct OutlineItem {
    std::string path;
    const Znode* znode = nullptr;  ///< nullptr: the shown server does not have it
    bool isRest = false;
    int hidden = 0;  ///< children that are left out
    std::size_t parent = 0;
    int depth = 0;
    std::vector<std::size_t> children = {};
    std::string toggle = {};  ///< what a click adds to StageOptions::toggled or removes; empty: nothing to fold
    bool namesType = false;   ///< Beside a container or a TTL znode, the look of a card no longer tells its type.
    int rows = 1;             ///< The number of rows that this item and its visible descendants take.
};

struct Outline {
    std::vector<OutlineItem> items;  ///< the root first, and parents before their children
    int depth = 0;
    bool isIndented = false;  ///< See OutlineRoom.

    /// Returns the index of the znode at `path`, or else of its nearest ancestor.
    std::size_t nearest(std::string_view path) const;
};

struct OutlineRoom {
    int columns = 0, rows = 0;
    /// Below the root, children are indented under their parent, which takes a row of its own but no column.
    bool isIndented = false;
};

/// Opens the tree at the `active` paths and where the user has opened it, and elsewhere as far as it fits in `room`.
/// ZooKeeper's own /zookeeper is left out unless something happens there.
Outline outlineOf(const ClusterView& cluster, const DataTree& tree, const std::vector<std::string>& active,
                  const std::vector<PendingWrite>& writes, const std::set<std::string>& toggled, OutlineRoom room,
                  const std::set<std::string>& folded = {});

}  // namespace zab
