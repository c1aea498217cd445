// SPDX-License-Identifier: GPL-3.0-or-later
// Quotas (§5.7): two znodes below /zookeeper/quota say what a subtree may hold and what it holds. Each server counts
// for itself.
#include "engine/core/base/split.h"
#include "engine/zookeeper/tree/data_tree.h"

namespace zab {
namespace {

constexpr std::string_view kQuotaRoot = "/zookeeper/quota";

/// Reads one figure from "count=2,bytes=4=;byteHardLimit=10" (StatsTrack). Returns -1 if the key is missing.
std::int64_t quotaFigure(std::string_view text, std::string_view key) {
    for (const std::string_view group : splitAt(';', text))
        for (const std::string_view pair : splitAt(',', group))
            if (const auto parts = splitAt('=', pair); parts.size() > 1 && parts[0] == key)
                return wholeNumber(parts[1]).value_or(-1);
    return -1;
}

/// A client may have written any number there: it wraps, as Java's does.
std::int64_t quotaSum(std::int64_t a, std::int64_t b) {
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) + static_cast<std::uint64_t>(b));
}

std::string quotaStats(std::int64_t znodes, std::int64_t bytes) {
    return "count=" + std::to_string(znodes) + ",bytes=" + std::to_string(bytes);
}

}  // namespace

bool DataTree::isQuotaNode(std::string_view path, std::string_view name) {
    return path.ends_with(name) && baseName(path) == name && path.starts_with(kQuotaRoot) &&
           path[kQuotaRoot.size()] == '/';
}

std::string DataTree::nearestQuota(std::string_view path) const {
    for (; m_quotas > 0 && path.size() > 1; path = parentPath(path))
        if (std::string folder = std::string(kQuotaRoot).append(path); find(joinPath(folder, kLimits))) return folder;
    return {};
}

void DataTree::countInQuota(std::string_view path, std::int64_t znodes, std::int64_t bytes) {
    const std::string folder = nearestQuota(path);
    if (folder.empty()) return;
    const std::string statsPath = joinPath(folder, kStats);
    if (Entry* stats = m_nodes.edit(PathRef(statsPath)))
        setContent(*stats, statsPath,
                   quotaStats(quotaSum(quotaFigure(stats->data, "count"), znodes),
                              quotaSum(quotaFigure(stats->data, "bytes"), bytes)));
}

void DataTree::recountQuota(std::string_view statsPath) {
    std::int64_t znodes = 0, bytes = 0;
    walk(parentPath(statsPath).substr(kQuotaRoot.size()),
         [&](const std::string&, const Znode& node) { ++znodes, bytes += node.dataLength; });
    setContent(*m_nodes.edit(PathRef(statsPath)), statsPath, quotaStats(znodes, bytes));
}

bool DataTree::exceedsQuota(std::string_view path, std::int64_t znodes, std::int64_t bytes) const {
    const std::string folder = nearestQuota(path);
    const Znode* stats = folder.empty() ? nullptr : find(joinPath(folder, kStats));
    if (!stats) return false;
    const std::string& limits = find(joinPath(folder, kLimits))->data;
    const auto passes = [&](std::int64_t more, std::string_view held, std::string_view limit) {
        const std::int64_t most = quotaFigure(limits, limit);
        return more != 0 && most > -1 && quotaSum(quotaFigure(stats->data, held), more) > most;
    };
    return passes(znodes, "count", "countHardLimit") || passes(bytes, "bytes", "byteHardLimit");
}

}  // namespace zab
