// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/storage/data_dir_writer.h"

#include "engine/core/base/split.h"
#include "engine/zookeeper/server/payloads.h"
#include "engine/zookeeper/storage/data_dir_error.h"
#include "engine/zookeeper/wire/checksums.h"
#include "engine/zookeeper/wire/file_records.h"

#include <algorithm>
#include <ranges>
#include <tuple>

namespace zab {
namespace {

constexpr std::size_t kLogPreallocation = std::size_t{1} << 20;
constexpr Zxid kAboveAllZxids{INT64_MAX};

void appendLogRecord(std::string& out, const Txn& txn) {
    std::string entry = logEntryOf(txn);
    const std::int64_t checksum = adler32Of(entry);
    JuteWriter writer(out);
    writer(LogRecord{checksum, std::move(entry)});
}

void removeChecked(const std::string& path) { checkFile(path, files::removeFile(path)); }

void forgetFile(FilesByZxid& unread, const std::string& name) {
    std::erase_if(unread, [&name](const auto& file) { return file.second == name; });
}

}  // namespace

DataDirWriter::DataDirWriter(const std::string& serverFolder, RecoveredFolder found, bool isCopy, Options options)
    : m_serverFolder(serverFolder), m_options(options), m_isCopy(isCopy) {
    const Durable& disk = found.disk;
    m_accepted = disk.acceptedEpoch;
    m_current = disk.currentEpoch;
    m_currentTmp = disk.currentEpochTmp;
    m_active = disk.activeList;
    m_next = disk.lastSeenList;
    m_unread = std::move(found.unread);
    m_emptyLogs = std::move(found.emptyLogs);
    if (!found.snapshotFile.empty())
        m_snapshots[disk.snapshots.back().name] = {found.snapshotFile, disk.snapshots.back().content};
    for (std::size_t i = 0; i < found.logFiles.size(); ++i) {
        const LogFile& file = disk.log.files()[i];
        m_logs[file.name()] = {found.logFiles[i], file.records.size(), file.records.back()};
    }
    // A killed process may have left records in the page cache only. From now on clients can see them.
    if (m_logs.empty()) return;
    const std::string lastLog = pathOf(found.logFiles.back());
    checkFile(lastLog, files::syncExisting(lastLog));
}

void DataDirWriter::prepare(const std::string& serverFolder) {
    const std::string data = serverFolder + "/version-2", marker = serverFolder + "/" + data_file::kCopyMarker;
    for (const std::string& folder : {serverFolder, data}) {
        checkFolder(folder, files::makeFolder(folder));
        checkFolder(folder, files::removeTemporaryFiles(folder));
    }
    checkFolder(data, files::syncExisting(data));
    if (!fileExists(marker)) return;
    const std::string place = data + "/";
    const FolderListing copied = DataDirReader::list(data);
    for (const auto& [zxid, name] : copied.logs) removeChecked(place + name);
    for (const auto& [zxid, name] : copied.snapshots) removeChecked(place + name);
    for (const char* name : {data_file::kCurrentEpochTmp, data_file::kCurrentEpoch, data_file::kAcceptedEpoch})
        removeChecked(place + name);
    removeChecked(marker);
}

bool DataDirWriter::hasNewPromise(const Durable& disk) const {
    return disk.acceptedEpoch != m_accepted || disk.currentEpoch != m_current || disk.activeList != m_active ||
           disk.lastSeenList != m_next;
}

bool DataDirWriter::writeLogOnly(const Durable& disk) {
    if (hasNewPromise(disk) || enteredEpoch(disk) != m_currentTmp || !continuesNewestSnapshot(disk)) return false;
    cutLogs(disk.log);
    appendLogs(disk.log, lastWithoutNewSnapshot(disk));
    const auto isOnDisk = [this](const SnapshotFile& snapshot) { return isStored(snapshot); };
    return m_snapshots.size() == disk.snapshots.size() && std::ranges::all_of(disk.snapshots, isOnDisk);
}

void DataDirWriter::write(const Durable& disk) {
    const std::string marker = m_serverFolder + "/" + data_file::kCopyMarker;
    if (m_isCopy) checkFile(marker, files::writeFile(marker, std::string_view()));
    if (!disk.currentEpoch) writeEpoch(data_file::kCurrentEpoch, m_current, std::nullopt);  // never above acceptedEpoch
    writeEpoch(data_file::kAcceptedEpoch, m_accepted, disk.acceptedEpoch);
    if (disk.lastSeenList) writeMembership(data_file::kNextList, m_next, disk.lastSeenList);
    if (enteredEpoch(disk)) writeEpoch(data_file::kCurrentEpochTmp, m_currentTmp, enteredEpoch(disk));

    bool hasNewSnapshot = false;
    for (const SnapshotFile& snapshot : disk.snapshots) {
        if (isStored(snapshot)) continue;
        if (continuesNewestSnapshot(disk)) {  // a snapshot that is ahead of its log would leave a gap in the log
            cutLogs(disk.log);
            appendLogs(disk.log, lastWithoutNewSnapshot(disk));
            checkLog(syncLog());
        }
        writeSnapshot(snapshot);
        hasNewSnapshot = true;
    }
    cutLogs(disk.log);
    removeSnapshots(disk);
    if (hasNewSnapshot) purgeUnread(disk);
    appendLogs(disk.log, kAboveAllZxids);

    if (m_isCopy || hasNewPromise(disk)) checkLog(syncLog());
    writeMembership(data_file::kActiveList, m_active, disk.activeList);
    writeMembership(data_file::kNextList, m_next, disk.lastSeenList);
    writeEpoch(data_file::kCurrentEpoch, m_current, disk.currentEpoch);
    writeEpoch(data_file::kCurrentEpochTmp, m_currentTmp, enteredEpoch(disk));
    if (std::exchange(m_isCopy, false)) removeChecked(marker);
}

void DataDirWriter::remove(const std::string& name) const { removeChecked(pathOf(name)); }

void DataDirWriter::remove(FilesByZxid& unread, Zxid first, Zxid end) const {
    for (auto at = unread.lower_bound(first); at != unread.end() && at->first < end; at = unread.erase(at))
        remove(at->second);
}

// --- Epochs and memberships ------------------------------------------------------------------------------------------

void DataDirWriter::writeEpoch(const char* name, std::optional<Epoch>& stored, std::optional<Epoch> epoch) const {
    if (stored == epoch) return;
    const std::string path = pathOf(name);
    checkFile(path, epoch ? files::writeFile(path, std::to_string(*epoch)) : files::removeFile(path));
    stored = epoch;
}

void DataDirWriter::writeMembership(const char* name, MembershipRef& stored, const MembershipRef& list) const {
    if (stored == list) return;
    const std::string path = m_serverFolder + "/" + name;
    checkFile(path, list ? files::writeFile(path, list->text()) : files::removeFile(path));
    stored = list;
}

/// What currentEpoch.tmp must hold. Without that file a server refuses to start from data newer than currentEpoch.
std::optional<Epoch> DataDirWriter::enteredEpoch(const Durable& disk) const {
    if (disk.currentEpoch != m_current) return disk.currentEpoch;
    const Epoch ofData = disk.last().epoch();
    if (!m_current || ofData <= *m_current) return std::nullopt;
    // A slow simulated disk has the data of an epoch before it has the epoch. Data that was found so stays refused.
    const bool isInSnapshot = !m_snapshots.empty() && m_snapshots.rbegin()->first.epoch() == ofData;
    const bool isInLog = !m_logs.empty() && m_logs.rbegin()->second.last->zxid.epoch() == ofData;
    return m_currentTmp == ofData || (!isInSnapshot && !isInLog) ? std::optional(ofData) : std::nullopt;
}

// --- Snapshots -------------------------------------------------------------------------------------------------------

bool DataDirWriter::isStored(const SnapshotFile& snapshot) const {
    const auto stored = m_snapshots.find(snapshot.name);
    return stored != m_snapshots.end() && stored->second.content == snapshot.content;
}

/// The simulated log goes with the snapshot that a start would read now. Not so after SNAP or a wipe.
bool DataDirWriter::continuesNewestSnapshot(const Durable& disk) const {
    if (m_snapshots.empty()) return false;
    const SnapshotRef& newest = m_snapshots.rbegin()->second.content;
    return std::ranges::count(disk.snapshots, newest, &SnapshotFile::content) > 0;
}

/// Records after a snapshot that the log does not reach, such as one from SNAP, must wait for that snapshot.
Zxid DataDirWriter::lastWithoutNewSnapshot(const Durable& disk) const {
    for (const SnapshotFile& snapshot : disk.snapshots) {
        if (isStored(snapshot)) continue;
        const Zxid content = snapshot.content->contentZxid;
        TxnLog::Reader reader(disk.log, content);
        while (!reader.atEnd() && reader.txn()->zxid < content) reader.next();
        if (reader.atEnd() || reader.txn()->zxid != content) return content;
    }
    return kAboveAllZxids;
}

void DataDirWriter::writeSnapshot(const SnapshotFile& snapshot) {
    const std::string name = "snapshot." + hexText(snapshot.name.value), path = pathOf(name);
    const auto produce = [&snapshot](const files::Sink& sink) {
        treeOf(*snapshot.content).writeSnapshot(snapshot.content->contentZxid, sink);
    };
    checkFile(path, files::writeFile(path, produce));
    forgetFile(m_unread.snapshots, name);
    StoredSnapshot& stored = m_snapshots[snapshot.name];
    if (!stored.file.empty() && stored.file != name) remove(stored.file);
    stored = {name, snapshot.content};
}

void DataDirWriter::removeSnapshots(const Durable& disk) {
    for (auto at = m_snapshots.begin(); at != m_snapshots.end();) {
        const Zxid name = at->first;
        if (std::ranges::count(disk.snapshots, name, &SnapshotFile::name) > 0) {
            ++at;
            continue;
        }
        // Unread files are older than the oldest snapshot. When that goes, a start must not fall back on them.
        const bool isOldest = at == m_snapshots.begin();
        if (isOldest && disk.log.empty()) remove(m_unread.logs, Zxid{}, kAboveAllZxids);
        remove(m_unread.snapshots, isOldest ? Zxid{} : name, disk.snapshots.empty() ? kAboveAllZxids : name.next());
        remove(at->second.file);
        at = m_snapshots.erase(at);
    }
}

// PurgeTxnLog: the newest snapshots stay, and the logs that the oldest of them needs.
void DataDirWriter::purgeUnread(const Durable& disk) {
    if (m_options.snapRetainCount <= 0) return;
    Zxid oldest = disk.snapshots.front().name;
    std::ptrdiff_t kept = std::ssize(disk.snapshots);
    for (auto at = m_unread.snapshots.rbegin(); at != m_unread.snapshots.rend(); ++at) {
        if (kept >= m_options.snapRetainCount || at->first >= oldest) continue;
        oldest = at->first;
        ++kept;
    }
    if (kept < m_options.snapRetainCount) return;
    remove(m_unread.snapshots, Zxid{}, oldest);
    Zxid firstNeeded;
    for (const auto& [name, file] : m_unread.logs) firstNeeded = name <= oldest ? name : firstNeeded;
    for (const auto& [name, log] : m_logs) firstNeeded = name <= oldest ? std::max(name, firstNeeded) : firstNeeded;
    remove(m_unread.logs, Zxid{}, firstNeeded);
}

// --- Logs ------------------------------------------------------------------------------------------------------------

// Takes away what TRUNC, SNAP or a purge has taken. The newest log comes first, so that no gap opens.
void DataDirWriter::cutLogs(const TxnLog& log) {
    for (auto at = m_logs.end(); at != m_logs.begin();) {
        const auto& [name, stored] = *--at;
        const auto file = std::ranges::find(log.files(), name, &LogFile::name);
        const std::size_t there = file == log.files().end() ? 0 : file->readable();
        if (there >= stored.records && file->records[stored.records - 1] == stored.last) continue;
        if (name == m_logName) closeLog();
        if (there > 0) {
            writeLog(*file, std::min(there, stored.records));
            continue;
        }
        remove(m_unread.logs, at == m_logs.begin() ? Zxid{} : name, name.next());
        remove(stored.file);
        at = m_logs.erase(at);
    }
}

// Writes the records up to `last` that the simulated disk has fsynced.
void DataDirWriter::appendLogs(const TxnLog& log, Zxid last) {
    last = std::min(last, log.lastSynced());
    for (const LogFile& file : log.files()) {
        const auto stored = m_logs.find(file.name());
        const std::size_t first = stored == m_logs.end() ? 0 : stored->second.records;
        std::size_t end = first;
        while (end < file.readable() && file.records[end]->zxid <= last) ++end;
        if (end == first) continue;
        if (m_log.isOpen() && m_logName == file.name()) {
            std::string bytes;
            for (std::size_t i = first; i < end; ++i) appendLogRecord(bytes, *file.records[i]);
            checkLog(m_log.append(bytes, kLogPreallocation));
            stored->second.records = end;
            stored->second.last = file.records[end - 1];
            continue;
        }
        closeLog();
        removeEmptyLogs();
        writeLog(file, end);
        m_logName = file.name();
        m_logPath = pathOf(m_logs[m_logName].file);
        checkLog(m_log.open(m_logPath));
        m_syncedSize = m_log.size();
    }
}

// A log appears with its header and its first records, or not at all.
void DataDirWriter::writeLog(const LogFile& file, std::size_t records) {
    StoredLog& stored = m_logs[file.name()];
    if (stored.file.empty()) stored.file = "log." + hexText(file.name().value);
    const auto produce = [&](const files::Sink& sink) {
        std::string bytes = juteOf(kLogHeader);
        for (std::size_t i = 0; i < records; ++i) {
            appendLogRecord(bytes, *file.records[i]);
            if (bytes.size() >= kLogPreallocation) sink(std::exchange(bytes, {}));
        }
        sink(bytes);
    };
    checkFile(pathOf(stored.file), files::writeFile(pathOf(stored.file), produce));
    forgetFile(m_unread.logs, stored.file);
    stored.records = records;
    stored.last = file.records[records - 1];
}

// Only the last log may lack its header, and the name of an empty log could hide the new log from a later start.
void DataDirWriter::removeEmptyLogs() {
    for (const std::string& name : m_emptyLogs) {
        remove(name);
        forgetFile(m_unread.logs, name);
    }
    m_emptyLogs.clear();
}

std::error_code DataDirWriter::syncLog() {
    if (!needsSync()) return {};
    const std::error_code error = m_log.sync();
    // After a failed fsync the page cache may keep records that will never reach the disk. No start should read them.
    if (error) std::ignore = m_log.truncate(m_syncedSize);
    else m_syncedSize = m_log.size();
    return error;
}

void DataDirWriter::checkLog(std::error_code error) const { checkFile(m_logPath, error); }

void DataDirWriter::closeLog() {
    checkLog(syncLog());
    checkLog(m_log.close(m_options.forceSync));
}

}  // namespace zab
