// SPDX-License-Identifier: GPL-3.0-or-later
// Which files the data directories have, whose they are, and which zxids each log holds.
#pragma once

#include "engine/real_ensemble/incident/incident.h"
#include "engine/real_ensemble/logs/log_reader.h"
#include "engine/zookeeper/zab/txn.h"

#include <set>

namespace zab::real::stored {

/// Transactions with consecutive zxids in one file.
struct Run {
    Zxid first, last;
    WallTime earliest = 0, latest = 0;  ///< on the leader's clock
    LineRef file;
    bool endsInDamage = false;
};

struct File {
    Zxid name;
    std::string path;
    std::int64_t bytes = 0;
};

/// One server's dataDir and dataLogDir together.
struct Directory {
    MyId server = kNoServer;
    Evidence identity;
    std::vector<std::string> folders;
    std::vector<File> logs, snapshots;  ///< by name
    Epoch currentEpoch = 0;
    std::vector<Run> runs;         ///< in the order of the files
    std::map<Zxid, Zxid> covered;  ///< the runs, joined: first to last

    [[nodiscard]] bool holds(Zxid zxid) const;
};

struct Members {
    std::set<MyId> voters, observers;
    /// Takes the `server.N=` lines of a zoo.cfg or of /zookeeper/config.
    void read(const std::string& text);
};

/// Reads files, reports progress and collects the warnings. Throws Canceled.
class Reading {
public:
    struct Canceled {};
    Reading(const ReadProgress& progress, std::vector<ReadProblem>& warnings)
        : m_progress(progress), m_warnings(warnings) {}

    void expect(std::int64_t bytes) { m_total += bytes; }
    void advance(std::int64_t bytes);
    /// Only the first warning about a file is kept.
    void warn(const std::string& path, const std::string& reason);
    /// False if the file is damaged or unreadable. What precedes the damage is visited.
    Slices<bool> visitLog(std::string path, std::function<bool(const TxnRef&)> visit);
    /// Warns and returns std::nullopt if the snapshot is damaged or unreadable.
    Slices<std::optional<DataTree>> snapshot(File file);

private:
    const ReadProgress& m_progress;
    std::vector<ReadProblem>& m_warnings;
    std::set<std::string> m_warned;
    std::int64_t m_done = 0, m_total = 0, m_reported = -1;
};

LineRef citeFile(const std::string& path, const std::string& text = {});

/// Lists the files. `members` gets what a zoo.cfg beside them says.
std::vector<Directory> findDirectories(const std::vector<std::string>& folders, const Incident& incident,
                                       Members& members, Reading& reading);
/// Fills in the runs, and leaves out a directory from before a wipe, whose zxids mean other transactions.
Slices<> scanLogs(std::vector<Directory>& directories, Reading& reading);
/// Visits each zxid that any log holds once, in order.
Slices<> visitMerged(const std::vector<Directory>& directories, Reading& reading,
                     std::function<void(const TxnRef&, const LineRef& file)> visit);

}  // namespace zab::real::stored
