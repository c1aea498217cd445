// SPDX-License-Identifier: GPL-3.0-or-later
// The servers' files on a real disk, in ZooKeeper's own formats (chapter 9): DIR/S1/version-2, DIR/S2/version-2 ...
#pragma once

#include "engine/base/phrase.h"
#include "engine/zab/txn_log.h"

#include <QLockFile>
#include <QThreadPool>

#include <map>
#include <memory>
#include <variant>

namespace zab {

class World;

/// It mirrors what the servers of a world have fsynced. Whoever tells a client of a write only behind keep() loses none when the process is killed.
class DataDir {
public:
    /// `forceSync` false: written, but never fsynced.
    DataDir(const QString& path, bool forceSync);
    ~DataDir();

    /// Makes the folders, and reads what they hold. A server without files begins with those of DIR/version-2 or DIR, a real server's, which are never
    /// changed. Empty, or why not: a folder is for the voters that it was made for, since quorums of others need not have its writes. O(bytes).
    Phrase open(const EnsembleConfig& config, std::map<int, std::shared_ptr<const Durable>>& files);
    /// What open() has found wrong, and ZooKeeper would start with all the same.
    const std::vector<Phrase>& warnings() const { return m_warnings; }
    /// An epoch or a list of one server has to be on disk before what others do upon it: keep() is due at once. O(servers).
    bool hasNewPromise(const World& world) const;
    /// Writes what is new, with one fsync for each log, side by side. Empty, or why not. O(what is new).
    Phrase keep(const World& world);

private:
    class Folder;
    void holdToVoters(const EnsembleConfig& config) const;

    QString m_path;
    bool m_forceSync;
    QLockFile m_lock;
    std::vector<std::unique_ptr<Folder>> m_folders;
    std::vector<Phrase> m_warnings;
    QThreadPool m_syncers;
};

/// A folder version-2 as a server finds it; a torn end of a log is left out. Else why it cannot be read.
std::variant<Durable, Phrase> readServerFiles(const QString& folder);

}  // namespace zab
