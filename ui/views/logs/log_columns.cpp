// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/logs/log_columns.h"
#include "ui/views/kit/room.h"

#include <map>
#include <set>

namespace zab {
namespace {

constexpr double kWidestLogColumn = 13, kFoldedLogColumn = 3.2;

enum class ColumnRank : std::uint8_t { Ordinary, LastCommitted, EndOfLog, Removed, Newest, Subject, Selected };

/// The most important first.
std::vector<Zxid> rankedZxidsOf(const ViewInput& in, const std::vector<LogRow>& rows) {
    std::map<Zxid, ColumnRank> ranks;
    const auto add = [&ranks](Zxid zxid, ColumnRank rank) {
        if (zxid.value > 0 && zxid.counter() > 0) ranks[zxid] = std::max(ranks[zxid], rank);
    };
    for (const LogRow& row : rows) {
        Zxid lastCommitted;
        for (const LogCell& entry : row.server->log) {
            add(entry.zxid, entry.doomed ? ColumnRank::Removed : ColumnRank::Ordinary);
            if (entry.committed) lastCommitted = entry.zxid;
        }
        for (const LogCell& entry : row.server->received) add(entry.zxid, ColumnRank::Ordinary);
        for (const PacketView* packet : row.incoming) add(packet->zxid, ColumnRank::Ordinary);
        for (const Zxid zxid : row.recovery.removed) add(zxid, ColumnRank::Removed);
        add(lastCommitted, ColumnRank::LastCommitted);
        add(row.end(), ColumnRank::EndOfLog);
    }
    if (ranks.empty()) return {};
    ranks.rbegin()->second = ColumnRank::Newest;
    for (auto& [zxid, rank] : ranks)
        if (needOf(in, zxid) == Need::Subject || zxid == focusedEntryOf(in)) rank = ColumnRank::Subject;
    if (in.options.selected.kind == HitKind::LogCell && ranks.contains(in.options.selected.zxid))
        add(in.options.selected.zxid, ColumnRank::Selected);
    if (ranks.contains(in.cluster.committed)) add(in.cluster.committed, ColumnRank::EndOfLog);
    std::vector<Zxid> zxids;
    zxids.reserve(ranks.size());
    for (const auto& [zxid, rank] : ranks) zxids.push_back(zxid);
    std::ranges::sort(zxids, std::greater(), [&ranks](Zxid zxid) { return std::pair(ranks.at(zxid), zxid); });
    return zxids;
}

/// `ends` has the ends of logs that a fold is to name. A fold stops with the epoch of such an end, so that each row
/// also says how far it has that epoch.
std::vector<LogColumn> columnsForZxids(const std::set<Zxid>& zxids, const std::vector<LogRow>& rows,
                                       const std::set<Zxid>& ends, Epoch leading) {
    std::vector<LogColumn> columns;
    Zxid next{1};
    const auto hidesEndUpTo = [&](Zxid last) {
        return ends.lower_bound(next) != ends.upper_bound(last) && next <= last;
    };
    const auto foldUpTo = [&](Zxid last) {
        const bool isInsideEpoch = !columns.empty() && next <= last && next.epoch() == last.epoch();
        const auto hasSome = [&](const LogRow& row) { return row.countOf(next, last) != 0; };
        if (isInsideEpoch || std::ranges::any_of(rows, hasSome))
            columns.push_back({LogColumn::Kind::Folded, next, last, hidesEndUpTo(last)});
        next = last.next();
    };
    for (const Zxid zxid : zxids) {
        if (hidesEndUpTo(zxid.previous()) && ends.lower_bound(next)->epoch() < zxid.epoch())
            foldUpTo(Zxid::make(ends.lower_bound(next)->epoch() + 1, 0).previous());
        foldUpTo(zxid.previous());
        columns.push_back({LogColumn::Kind::Entry, zxid, zxid});
        next = zxid.next();
    }
    if (!zxids.empty() && leading > zxids.rbegin()->epoch())
        columns.push_back({LogColumn::Kind::EmptyEpoch, Zxid::make(leading, 0), Zxid::make(leading, 0)});
    return columns;
}

double entryWidthFor(const std::vector<LogColumn>& columns, double room) {
    const auto all = static_cast<double>(columns.size());
    const auto folded = static_cast<double>(std::ranges::count(columns, LogColumn::Kind::Folded, &LogColumn::kind));
    return (room - folded * kFoldedLogColumn - (all - 1) * kLogColumnGap) / (all - folded);
}

}  // namespace

std::vector<LogColumn> logColumnsOf(const ViewInput& in, const std::vector<LogRow>& rows, double left, double right,
                                    double leastWidth) {
    std::vector<Zxid> zxids = rankedZxidsOf(in, rows);
    if (zxids.empty()) return {};
    const auto most = static_cast<std::size_t>(std::max(1.0, (right - left) / leastWidth));
    zxids.resize(std::min(zxids.size(), most));
    // On a phone, an epoch without writes would push out the entries that a lesson speaks of.
    constexpr std::size_t kFewColumns = 5;
    const bool hasEmptyEpoch = in.shows(Detail::Epochs) && (!in.isPlain() || most >= kFewColumns);
    std::vector<LogColumn> columns;
    std::set<Zxid> ends;
    for (const LogRow& row : rows)
        if (in.isPlain() && in.shows(Detail::Zxids) && !row.server->log.empty())
            ends.insert(row.server->log.back().zxid);
    for (; !zxids.empty(); zxids.pop_back()) {
        const std::set<Zxid> shown(zxids.begin(), zxids.end());
        columns = columnsForZxids(shown, rows, ends, hasEmptyEpoch ? in.cluster.epoch : 0);
        if (ends.contains(zxids.back()) && entryWidthFor(columns, right - left) < leastWidth)
            columns = columnsForZxids(shown, rows, ends, 0);
        if (entryWidthFor(columns, right - left) >= leastWidth) break;
    }
    const double width = std::min(std::max(kWidestLogColumn, leastWidth), entryWidthFor(columns, right - left));
    for (LogColumn& column : columns) {
        column.left = left;
        column.right = left + (column.kind == LogColumn::Kind::Folded ? kFoldedLogColumn : width);
        left = column.right + kLogColumnGap;
    }
    return columns;
}

}  // namespace zab
