// SPDX-License-Identifier: GPL-3.0-or-later
// The servers' files on a real disk, in ZooKeeper's own formats (chapter 9): DIR/S1/version-2, DIR/S2/version-2 ...
#pragma once

#include "engine/core/base/phrase.h"
#include "engine/core/files/files.h"
#include "engine/zookeeper/zab/config.h"
#include "engine/zookeeper/zab/quorum.h"
#include "engine/zookeeper/zab/txn_log.h"

#include <map>
#include <memory>

namespace zab {

class DataDirWriter;
class World;

/// Mirrors what the servers of a world have fsynced. A write that is acknowledged only after keep() survives a kill and
/// a power loss. Each function that returns a Phrase returns an empty one, or the reason why the run must end.
class DataDir {
public:
    struct Options {
        bool forceSync = true;             ///< false: appends to a log are not fsynced
        bool trustsEmptySnapshot = false;  ///< snapshot.trust.empty: logs without a snapshot are the whole history
    };
    using ServerFiles = std::map<int, std::shared_ptr<const Durable>>;

    DataDir(std::string path, Options options);
    ~DataDir();

    /// How many voters the directory was created for; 0 if it is new or cannot be read.
    static int storedVoterCount(const std::string& path);

    /// Creates and locks the folders, and reads each server's files. A server without data starts from a real server's
    /// files in DIR/version-2 or DIR, which are never changed. Refuses other voters than those of the first start,
    /// because their quorums need not have the folder's writes. Also refuses the data of different ensembles.
    Phrase open(const EnsembleConfig& config, ServerFiles& files);
    /// Lists the damage that open() found but ZooKeeper would tolerate, and data that was copied in too late.
    const std::vector<Phrase>& warnings() const { return m_warnings; }
    /// The servers whose logs lack transactions. The last zxid hides that, so such a server could win an election.
    ServerSet serversLackingWrites() const { return m_lackingWrites; }
    /// The folder that open() has read for this server.
    const std::string& sourceOf(ServerId server) const { return m_sources[static_cast<std::size_t>(server.value - 1)]; }

    /// A server has a new epoch or membership. Others will act on it, so keep() is due at once. O(servers).
    bool hasNewPromise(const World& world) const;
    /// Writes what is new. The logs are fsynced in parallel. O(what is new).
    Phrase keep(const World& world);
    Phrase close();

private:
    const std::string& nameOf(ServerId s) const { return m_serverNames[static_cast<std::size_t>(s.value - 1)]; }
    void lockFolder();
    void checkVoters(const EnsembleConfig& config) const;
    void recoverServers(const EnsembleConfig& config, ServerFiles& files);
    void checkOrigins(const std::string& realFolder, const ServerFiles& files);
    void syncLogs();

    std::string m_path;
    Options m_options;
    std::vector<std::string> m_serverNames, m_sources;
    files::FileLock m_folderLock, m_lock;
    std::vector<std::unique_ptr<DataDirWriter>> m_writers;
    std::vector<Phrase> m_warnings;
    ServerSet m_lackingWrites;
};

}  // namespace zab
