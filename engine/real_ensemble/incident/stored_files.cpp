// SPDX-License-Identifier: GPL-3.0-or-later
// Streams the transaction logs: first to learn which zxids each holds, then in the order of the zxids.
#include "engine/real_ensemble/incident/stored_files.h"

#include "engine/zookeeper/server/payloads.h"
#include "engine/zookeeper/storage/data_dir_error.h"
#include "engine/zookeeper/storage/data_dir_formats.h"

#include <QCoreApplication>

namespace zab::real::stored {
namespace {

/// Zxids jump only with a new epoch or after a SNAP, so ZooKeeper did not write a file with more runs than this.
constexpr std::size_t kMostRunsInFile = 10'000;

Slices<> scanLog(const File& log, std::vector<Run>& runs, Reading& reading) {
    const LineRef file = citeFile(log.path);
    const std::size_t before = runs.size();
    std::int64_t bytes = 0;
    bool isPlausible = true;
    const bool isWhole = co_await reading.visitLog(log.path, [&](const TxnRef& txn) {
        constexpr WallTime kYear10000 = 253'402'300'800'000;
        isPlausible = txn->zxid.value > 0 && txn->zxid.epoch() < INT32_MAX && txn->timeMs >= 0 &&
                      txn->timeMs < kYear10000 && runs.size() - before < kMostRunsInFile;
        if (!isPlausible) return false;
        bytes += txn->payload->sizeBytes();
        if (runs.size() == before || runs.back().last.next() != txn->zxid)
            runs.push_back({txn->zxid, txn->zxid, txn->timeMs, txn->timeMs, file});
        Run& run = runs.back();
        run.last = txn->zxid;
        run.earliest = std::min(run.earliest, txn->timeMs);
        run.latest = std::max(run.latest, txn->timeMs);
        return true;
    });
    if (!isPlausible)
        reading.warn(log.path, QCoreApplication::translate("DataDirectories",
                                                           "it has an impossible zxid or time, so the rest is ignored")
                                   .toStdString());
    if (!(isWhole && isPlausible) && runs.size() > before) runs.back().endsInDamage = true;
    reading.advance(std::max<std::int64_t>(0, log.bytes - bytes));
}

void joinRuns(Directory& directory) {
    std::vector<Run> runs = directory.runs;
    std::ranges::sort(runs, {}, &Run::first);
    for (const Run& run : runs) {
        Zxid* last = directory.covered.empty() ? nullptr : &directory.covered.rbegin()->second;
        if (last && run.first <= last->next()) *last = std::max(*last, run.last);
        else directory.covered[run.first] = run.last;
    }
}

/// A transaction has the same time in every log, so runs that overlap in zxids but not in time are different histories.
bool contradict(const Directory& a, const Directory& b) {
    for (const Run& x : a.runs)
        for (const Run& y : b.runs)
            if (x.first <= y.last && y.first <= x.last && (x.latest < y.earliest || y.latest < x.earliest)) return true;
    return false;
}

WallTime newestTime(const Directory& directory) { return directory.runs.empty() ? 0 : directory.runs.back().latest; }

/// The stretches of files that together hold each zxid once.
std::vector<Run> piecesOf(const std::vector<Directory>& directories) {
    std::vector<Run> runs, pieces;
    for (const Directory& directory : directories)
        runs.insert(runs.end(), directory.runs.begin(), directory.runs.end());
    std::ranges::stable_sort(
        runs, [](const Run& a, const Run& b) { return std::tie(a.first, b.last) < std::tie(b.first, a.last); });
    for (std::size_t i = 0; i < runs.size();) {
        const Zxid from = pieces.empty() ? runs[i].first : std::max(runs[i].first, pieces.back().last.next());
        Run best = runs[i];
        for (; i < runs.size() && runs[i].first <= from; ++i)
            if (runs[i].last > best.last) best = runs[i];
        if (best.last < from) continue;
        best.first = from;
        if (!pieces.empty() && pieces.back().file == best.file) pieces.back().last = best.last;
        else pieces.push_back(best);
    }
    return pieces;
}

}  // namespace

LineRef citeFile(const std::string& path, const std::string& text) {
    return std::make_shared<const SourceLine>(SourceLine{path, 0, text});
}

bool Directory::holds(Zxid zxid) const {
    const auto after = covered.upper_bound(zxid);
    return after != covered.begin() && zxid <= std::prev(after)->second;
}

void Reading::advance(std::int64_t bytes) {
    constexpr std::int64_t kBetweenReports = std::int64_t{4} << 20;
    m_done += bytes;
    if (!m_progress || (m_reported >= 0 && m_done - m_reported < kBetweenReports)) return;
    m_reported = m_done;
    if (!m_progress(std::min(m_done, m_total), m_total)) throw Canceled();
}

void Reading::warn(const std::string& path, const std::string& reason) {
    if (m_warned.insert(path).second) m_warnings.push_back({ReadProblem::Kind::Unreadable, path, reason});
}

Slices<bool> Reading::visitLog(std::string path, std::function<bool(const TxnRef&)> visit) {
    constexpr std::int32_t kMaxBuffer = 0xfffff;  // the default; a longer record is read if its checksum holds
    try {
        if (isEmptyFile(path)) co_return true;
        const auto tornAt = co_await visitLogFile(path, kMaxBuffer, [&](const TxnRef& txn) {
            advance(txn->payload->sizeBytes());
            return visit(txn);
        });
        if (tornAt)
            warn(path, QCoreApplication::translate("DataDirectories",
                                                   "the record at byte %1 is incomplete, so the rest is ignored")
                           .arg(*tornAt)
                           .toStdString());
        co_return !tornAt;
    } catch (const DataDirError& error) {
        warn(path, english(error.why));
        co_return false;
    }
}

Slices<std::optional<DataTree>> Reading::snapshot(File file) {
    try {
        SnapshotRef read;
        if (looksLikeSnapshot(file.path)) read = co_await readSnapshotFile(file.path, file.name);
        if (read) co_return treeOf(*read);
        warn(file.path,
             QCoreApplication::translate("DataDirectories", "the snapshot is incomplete or damaged").toStdString());
    } catch (const DataDirError& error) {
        warn(file.path, english(error.why));
    }
    co_return std::nullopt;
}

Slices<> scanLogs(std::vector<Directory>& directories, Reading& reading) {
    std::int64_t largest = 0;
    for (const Directory& directory : directories) {
        std::int64_t bytes = 0;
        for (const File& log : directory.logs) bytes += log.bytes;
        reading.expect(bytes);
        largest = std::max(largest, bytes);
    }
    reading.expect(largest);  // for visitMerged()
    for (Directory& directory : directories) {
        for (const File& log : directory.logs) co_await scanLog(log, directory.runs, reading);
        joinRuns(directory);
    }
    std::vector<Directory> kept;
    for (const Directory& directory : directories) {
        const bool isOutdated = std::ranges::any_of(directories, [&](const Directory& other) {
            return newestTime(other) > newestTime(directory) && contradict(directory, other);
        });
        if (!isOutdated) kept.push_back(directory);
        else
            reading.warn(
                directory.folders.front(),
                QCoreApplication::translate(
                    "DataDirectories",
                    "a newer data directory has other transactions with the same zxids, so this one is ignored")
                    .toStdString());
    }
    directories = std::move(kept);
}

Slices<> visitMerged(const std::vector<Directory>& directories, Reading& reading,
                     std::function<void(const TxnRef&, const LineRef& file)> visit) {
    Zxid done;
    for (const Run& piece : piecesOf(directories)) {
        co_await reading.visitLog(piece.file->file, [&](const TxnRef& txn) {
            if (txn->zxid <= done || txn->zxid < piece.first || txn->zxid > piece.last) return true;
            done = txn->zxid;
            visit(txn, piece.file);
            return done < piece.last;
        });
    }
}

}  // namespace zab::real::stored
