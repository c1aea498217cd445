// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/ops/child_order.h"

#include "engine/core/base/utf8.h"
#include "engine/zookeeper/tree/data_tree.h"

#include <algorithm>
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

}  // namespace

void putInHashOrder(std::vector<std::string>& names, const DataTree& tree, std::string_view parent) {
    std::size_t buckets = 8;  // DataNode.addChild
    while (names.size() > buckets / 4 * 3) buckets *= 2;
    const std::string prefix = parent == "/" ? std::string("/") : std::string(parent).append("/");
    std::vector<std::tuple<std::size_t, Zxid, std::string>> placed;  // within a bucket, the older one comes first
    placed.reserve(names.size());
    for (std::string& name : names) {
        const std::size_t bucket = javaHashOf(name) & (buckets - 1);
        const Znode* child = tree.find(prefix + name);
        placed.emplace_back(bucket, child ? child->czxid : Zxid(), std::move(name));
    }
    std::ranges::sort(placed);
    for (std::size_t i = 0; i < names.size(); ++i) names[i] = std::move(std::get<std::string>(placed[i]));
}

}  // namespace zab
