// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps one server's real folder equal to its simulated disk. The order of the writes lets the server start from the
// folder after any one of them.
#pragma once

#include "engine/core/files/files.h"
#include "engine/zookeeper/storage/data_dir_reader.h"

namespace zab {

/// All functions but syncLog() throw DataDirError.
class DataDirWriter {
public:
    struct Options {
        bool forceSync = true;    ///< false: appends to a log are not fsynced
        int snapRetainCount = 0;  ///< 0: nothing is purged
    };

    /// `found` is what `serverFolder`/version-2 holds. `isCopy`: the first write() brings a real server's files.
    DataDirWriter(const std::string& serverFolder, RecoveredFolder found, bool isCopy, Options options);

    /// Creates the folder, and removes what a killed process has left half done.
    static void prepare(const std::string& serverFolder);

    /// An epoch or a membership has changed.
    bool hasNewPromise(const Durable& disk) const;
    /// Appends the records that depend on no other file. True if that was all, so that write() is not needed.
    bool writeLogOnly(const Durable& disk);
    /// Writes all that is new. The last records may still need syncLog().
    void write(const Durable& disk);

    bool needsSync() const { return m_options.forceSync && m_log.isOpen() && m_log.size() > m_syncedSize; }
    /// May run in another thread while nothing else is called. Pass the result to checkLog().
    [[nodiscard]] std::error_code syncLog();
    void checkLog(std::error_code error) const;
    void closeLog();

private:
    struct StoredSnapshot {
        std::string file;
        SnapshotRef content;
    };
    struct StoredLog {
        std::string file;
        std::size_t records = 0;
        TxnRef last;
    };

    std::string pathOf(const std::string& name) const { return m_serverFolder + "/version-2/" + name; }
    void remove(const std::string& name) const;
    /// Removes and forgets the files with a zxid from `first` up to, but not including, `end`.
    void remove(FilesByZxid& unread, Zxid first, Zxid end) const;
    void writeEpoch(const char* name, std::optional<Epoch>& stored, std::optional<Epoch> epoch) const;
    void writeMembership(const char* name, MembershipRef& stored, const MembershipRef& list) const;
    std::optional<Epoch> enteredEpoch(const Durable& disk) const;

    bool isStored(const SnapshotFile& snapshot) const;
    bool continuesNewestSnapshot(const Durable& disk) const;
    Zxid lastWithoutNewSnapshot(const Durable& disk) const;
    void writeSnapshot(const SnapshotFile& snapshot);
    void removeSnapshots(const Durable& disk);
    void purgeUnread(const Durable& disk);

    void cutLogs(const TxnLog& log);
    void appendLogs(const TxnLog& log, Zxid last);
    void writeLog(const LogFile& file, std::size_t records);
    void removeEmptyLogs();

    std::string m_serverFolder;
    Options m_options;
    bool m_isCopy;
    std::optional<Epoch> m_accepted, m_current, m_currentTmp;
    MembershipRef m_active, m_next;
    std::map<Zxid, StoredSnapshot> m_snapshots;
    std::map<Zxid, StoredLog> m_logs;
    FolderListing m_unread;  ///< the simulated disk lacks these files, so it cannot purge them
    std::vector<std::string> m_emptyLogs;
    files::AppendFile m_log;
    Zxid m_logName;
    std::string m_logPath;
    std::int64_t m_syncedSize = 0;
};

}  // namespace zab
