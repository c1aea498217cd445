// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses the snapshot to start from, and replays transactions on it from checkpoints.
#include "engine/real_ensemble/incident/stored_trees.h"

#include "engine/zookeeper/ops/stages.h"
#include "engine/zookeeper/server/payloads.h"

#include <QCoreApplication>

namespace zab::real::stored {
namespace {

/// The newest part of the history that has no gap.
struct Stretch {
    Zxid oldestStart;  ///< the oldest zxid whose snapshot connects to this part of the history
    Zxid wantedStart;  ///< the transactions before this one are too many to keep
};

Stretch newestStretch(const std::vector<Directory>& directories, const Verdicts& verdicts, std::int64_t most) {
    std::vector<std::pair<Zxid, Zxid>> ranges;
    for (const Directory& directory : directories) {
        for (const auto& [first, last] : directory.covered) {
            const Handover* handover = verdicts.droppedBy(last);
            if (!handover || first <= handover->end) ranges.emplace_back(first, handover ? handover->end : last);
        }
    }
    std::ranges::sort(ranges, std::greater(), &std::pair<Zxid, Zxid>::second);
    Stretch stretch;
    if (ranges.empty()) {
        stretch.wantedStart = Zxid{INT64_MAX};
        return stretch;
    }
    stretch.oldestStart = stretch.wantedStart = ranges.front().second;
    for (const auto& [first, last] : ranges) {
        if (last < stretch.oldestStart) break;
        if (first > stretch.oldestStart) continue;
        const std::int64_t taken = std::min(most, stretch.oldestStart.value - first.value + 1);
        if (taken > 0) stretch.wantedStart = Zxid{stretch.oldestStart.value - taken};
        most -= taken;
        const auto handover = verdicts.handovers.find(first.epoch());
        const bool isHandedOver = first.counter() == 1 && handover != verdicts.handovers.end();
        stretch.oldestStart = isHandedOver ? handover->second.end : first.previous();
    }
    if (stretch.oldestStart == Zxid::make(1, 0)) stretch.oldestStart = {};
    return stretch;
}

/// Ranks the snapshots: the newest before the wanted start comes first, then older ones, then later ones.
std::vector<File> startingPoints(const std::vector<Directory>& directories, const Verdicts& verdicts,
                                 const Stretch& stretch) {
    std::vector<File> files;
    for (const Directory& directory : directories)
        for (const File& file : directory.snapshots)
            if (file.name >= stretch.oldestStart && (file.name.counter() == 0 || !verdicts.droppedBy(file.name)))
                files.push_back(file);
    std::ranges::stable_sort(files, {}, [&](const File& file) {
        const bool isLate = file.name > stretch.wantedStart;
        return std::pair(isLate, isLate ? file.name.value : -file.name.value);
    });
    return files;
}

void replayOn(DataTree& tree, const Txn& txn) {
    TreeChanges changes;
    changes.areWanted = false;
    applyTo(tree, {txn.zxid, txn.session, txn.timeMs}, bodyOf(txn), changes);
}

}  // namespace

Slices<> Trees::load(const std::vector<Directory>& directories, const Verdicts& verdicts, StoredLimits limits,
                     Reading& reading) {
    constexpr std::int64_t kUsualCompression = 8;
    m_mostBytes = limits.treeBytes;
    const Stretch stretch = newestStretch(directories, verdicts, limits.transactions);
    for (const File& file : startingPoints(directories, verdicts, stretch)) {
        if (file.bytes * (file.path.ends_with(".gz") ? kUsualCompression : 1) > limits.treeBytes) {
            reading.warn(file.path,
                         QCoreApplication::translate(
                             "DataDirectories", "the snapshot exceeds the limit of %1 MB, so its tree is not shown")
                             .arg(limits.treeBytes >> 20)
                             .toStdString());
            m_limit = {TreeLimit::Kind::SnapshotBytes, limits.treeBytes};
            co_return;
        }
        m_base = co_await reading.snapshot(file);
        if (!m_base) continue;
        m_baseZxid = m_exactFrom = file.name;
        m_endsWithSnapshot = true;
        m_base->walk("/", [this](const std::string&, const Znode& node) {
            m_exactFrom = std::max({m_exactFrom, node.mzxid, node.pzxid});
        });
        co_return;
    }
    const auto hasLog = [](const Directory& directory) { return !directory.runs.empty(); };
    if (stretch.oldestStart == Zxid{} && std::ranges::any_of(directories, hasLog)) m_base.emplace();
}

void Trees::append(const TxnRef& txn) {
    if (txn->zxid >= m_baseZxid) m_endsWithSnapshot = false;
    if (m_base && txn->zxid > m_baseZxid) m_later.push_back(txn);
}

void Trees::forgetBefore(Zxid zxid) {
    for (; m_base && !m_later.empty() && m_later.front()->zxid <= zxid; m_later.pop_front()) {
        replayOn(*m_base, *m_later.front());
        m_baseZxid = m_later.front()->zxid;
    }
    if (!m_base || m_base->approximateBytes() <= 2 * m_mostBytes) return;
    m_base.reset();  // the tree has outgrown the limit since its snapshot
    m_later.clear();
    m_limit = {TreeLimit::Kind::TreeBytes, 2 * m_mostBytes};
}

std::optional<LastSnapshot> Trees::lastSnapshot() const {
    if (!m_base || !m_endsWithSnapshot) return std::nullopt;
    return LastSnapshot{m_baseZxid, m_exactFrom, *m_base};
}

std::optional<DataTree> Trees::at(Zxid zxid) {
    constexpr std::size_t kMostCheckpoints = 32, kLeastBetweenCheckpoints = 128;
    const bool isEmptyStart = m_baseZxid == Zxid::make(1, 0) && zxid == Zxid{};
    if (!m_base || (zxid < std::max(m_baseZxid, m_exactFrom) && !isEmptyStart)) return std::nullopt;
    const auto end = std::ranges::upper_bound(m_later, zxid, {}, [](const TxnRef& txn) { return txn->zxid; });
    const auto wanted = static_cast<std::size_t>(end - m_later.begin());
    // The tree is unknown for a zxid that is newer than every transaction in the files.
    const Zxid reached = wanted == 0 ? m_baseZxid : m_later[wanted - 1]->zxid;
    if (end == m_later.end() && zxid > reached && zxid.counter() > 0) return std::nullopt;

    const std::size_t stride = std::max(kLeastBetweenCheckpoints, m_later.size() / kMostCheckpoints);
    const std::scoped_lock lock(m_mutex);
    m_checkpoints.try_emplace(0, *m_base);
    std::pair<std::size_t, DataTree> state = *std::prev(m_checkpoints.upper_bound(wanted));
    if (m_lastAsked && m_lastAsked->first <= wanted && m_lastAsked->first > state.first) state = *m_lastAsked;
    while (state.first < wanted) {
        replayOn(state.second, *m_later[state.first]);
        if (++state.first % stride == 0) m_checkpoints.insert(state);
    }
    m_lastAsked = state;
    return std::move(state.second);
}

}  // namespace zab::real::stored
