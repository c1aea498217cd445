// SPDX-License-Identifier: GPL-3.0-or-later
// ZooKeeper lists children in the order of a Java HashSet. A client that relies on sorted names fails there.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace zab {

class DataTree;

/// Reorders the children of `parent`. The order is exact unless the znode once had so many more children that
/// ZooKeeper's table is larger: it never shrinks. O(n log n).
void putInHashOrder(std::vector<std::string>& names, const DataTree& tree, std::string_view parent);
/// Reorders the paths of a session's ephemeral znodes, which ZooKeeper also keeps in a HashSet.
void putEphemeralsInHashOrder(std::vector<std::string>& paths, const DataTree& tree);

}  // namespace zab
