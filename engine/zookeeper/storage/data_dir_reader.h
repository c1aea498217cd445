// SPDX-License-Identifier: GPL-3.0-or-later
// Recovery: which files of a version-2 folder a server starts from (FileTxnSnapLog.restore, §3.10). Changes no file.
#pragma once

#include "engine/core/base/phrase.h"
#include "engine/zookeeper/storage/data_dir_formats.h"
#include "engine/zookeeper/zab/config.h"

namespace zab {

namespace data_file {
inline constexpr const char* kAcceptedEpoch = "acceptedEpoch";
inline constexpr const char* kCurrentEpoch = "currentEpoch";
inline constexpr const char* kCurrentEpochTmp = "currentEpoch.tmp";
// These are in the server's folder, above version-2, where a real server has its zoo.cfg.
inline constexpr const char* kActiveList = "zoo.cfg.dynamic";
inline constexpr const char* kNextList = "zoo.cfg.dynamic.next";
/// Exists while a real server's files are copied in, so that half a copy is never taken for all of it.
inline constexpr const char* kCopyMarker = "copy.unfinished";
}  // namespace data_file

/// File names by the zxid in them. Several may have one zxid, such as snapshot.5 and snapshot.5.gz.
using FilesByZxid = std::multimap<Zxid, std::string>;

struct FolderListing {
    FilesByZxid snapshots, logs;
};

struct RecoveredFolder {
    /// The newest valid snapshot, the logs that go with it, and the epochs.
    Durable disk;
    /// The file of that snapshot; empty if there is none, or if snapshot.trust.empty supplied it.
    std::string snapshotFile;
    std::vector<std::string> logFiles;  ///< one for each file of disk.log
    /// The files that are not in `disk`: obsolete ones and damaged snapshots.
    FolderListing unread;
    /// The logs at the end without a complete record.
    std::vector<std::string> emptyLogs;
    /// The zxids or the digests of the logs show that transactions are missing.
    bool lacksWrites = false;
};

/// All functions throw DataDirError.
class DataDirReader {
public:
    DataDirReader(EnsembleConfig config, bool trustsEmptySnapshot);

    /// O(the newest valid snapshot and the logs after it).
    RecoveredFolder recover(const std::string& folder);
    /// Reads the memberships that a reconfig has left in a server's folder, with the client ports of this start.
    void readMemberships(const std::string& serverFolder, Durable& disk) const;
    /// Damage that does not stop the start.
    const std::vector<Phrase>& warnings() const { return m_warnings; }

    static FolderListing list(const std::string& folder);

private:
    void readEpochs(const std::string& folder, Durable& disk) const;
    void readNewestSnapshot(const std::string& folder, RecoveredFolder& found);
    void readLogs(const std::string& folder, RecoveredFolder& found);
    static Phrase findMissingTxns(const std::string& folder, const Durable& disk);
    MembershipRef readMembership(const std::string& path) const;

    EnsembleConfig m_config;
    bool m_trustsEmptySnapshot;
    TxnCache m_txns;
    std::vector<Phrase> m_warnings;
};

}  // namespace zab
