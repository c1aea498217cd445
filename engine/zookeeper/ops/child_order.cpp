// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/ops/child_order.h"

#include "engine/core/base/utf8.h"
#include "engine/zookeeper/tree/data_tree.h"

#include <algorithm>
#include <bit>
#include <tuple>

namespace zab {
namespace {

/// String.hashCode, spread as by HashMap. A valid path has no character outside the basic plane.
std::uint32_t javaHashOf(std::string_view name) {
    std::uint32_t hash = 0;
    while (!name.empty()) {
        const std::size_t bytes = std::max<std::size_t>(utf8Length(name), 1);
        hash = hash * 31 + utf8Character(name, bytes);
        name.remove_prefix(bytes);
    }
    return hash ^ hash >> 16;
}

/// Within a bucket, the older znode comes first. `prefix` makes a path of a name.
void sortByBucket(std::vector<std::string>& names, std::size_t buckets, const DataTree& tree,
                  const std::string& prefix) {
    std::vector<std::tuple<std::size_t, Zxid, std::size_t>> places;
    std::vector<int> sizes(buckets);
    places.reserve(names.size());
    for (const std::string& name : names) {
        places.emplace_back(javaHashOf(name) & (buckets - 1), Zxid(), places.size());
        ++sizes[std::get<0>(places.back())];
    }
    for (auto& [bucket, created, index] : places)
        if (const Znode* znode = sizes[bucket] > 1 ? tree.find(prefix + names[index]) : nullptr) created = znode->czxid;
    std::ranges::sort(places);
    std::vector<std::string> sorted;
    sorted.reserve(names.size());
    for (const auto& [bucket, created, index] : places) sorted.push_back(std::move(names[index]));
    names = std::move(sorted);
}

}  // namespace

void putInHashOrder(std::vector<std::string>& names, const DataTree& tree, std::string_view parent) {
    std::size_t buckets = 8;  // DataNode.addChild
    while (names.size() > buckets / 4 * 3) buckets *= 2;
    sortByBucket(names, buckets, tree, parent == "/" ? std::string("/") : std::string(parent).append("/"));
}

// DataTree.getEphemerals clones the set, and the clone has just enough buckets.
void putEphemeralsInHashOrder(std::vector<std::string>& paths, const DataTree& tree) {
    sortByBucket(paths, std::bit_ceil(paths.size() * 4 / 3 + 1), tree, {});
}

}  // namespace zab
