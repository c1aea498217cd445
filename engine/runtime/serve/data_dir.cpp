// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/serve/data_dir.h"

#include "engine/core/base/phrases.h"
#include "engine/runtime/serve/data_dir_origin.h"
#include "engine/simulator/world/world.h"
#include "engine/zookeeper/storage/data_dir_error.h"
#include "engine/zookeeper/storage/data_dir_writer.h"

#include <QString>

#include <QStringList>
#include <algorithm>
#include <future>

namespace zab {
namespace {

Phrase reasonIfFails(const auto& work) {
    try {
        work();
    } catch (const DataDirError& error) {
        return error.why;
    }
    return {};
}

const Durable& simulatedDisk(const World& world, std::size_t index) {
    return world.host({static_cast<int>(index) + 1}).server.replica().disk();
}

/// Refuses a real server's data that is one folder too deep, if there is nothing else to start from.
void checkForMisplacedCopy(const std::string& top) {
    std::vector<std::string> names;
    checkFolder(top, files::listFolder(top, names));
    const auto isServer = [](const std::string& name) { return MyIds::idIn(name).has_value(); };
    const auto isData = [](const std::string& name) { return name == "voters" || name == "version-2" || name == "S1"; };
    if (std::ranges::any_of(names, isData)) return;
    for (const std::string& name : names) {
        const std::string copy = std::string(top).append("/").append(name).append("/version-2");
        bool isThere = false;
        if (isServer(name) || name.starts_with('.') || files::exists(copy, isThere) || !isThere) continue;
        throw DataDirError{say::copyIsMisplaced(copy, top + "/version-2")};
    }
}

QString wordsInFile(const std::string& path) {
    return QString::fromStdString(readSmallFile(path).value_or("")).simplified();
}

}  // namespace

DataDir::DataDir(std::string path, Options options) : m_path(std::move(path)), m_options(options) {}

DataDir::~DataDir() = default;

int DataDir::storedVoterCount(const std::string& path) {
    try {
        return static_cast<int>(wordsInFile(path + "/voters").split(u' ', Qt::SkipEmptyParts).size());
    } catch (const DataDirError&) {
        return 0;  // open() reports it
    }
}

Phrase DataDir::open(const EnsembleConfig& config, ServerFiles& files) {
    for (int i = 1; i <= config.serverCount(); ++i) m_serverNames.push_back(config.myIds.name(ServerId{i}));
    return reasonIfFails([&] {
        lockFolder();
        checkVoters(config);
        recoverServers(config, files);
    });
}

void DataDir::lockFolder() {
    checkFolder(m_path, files::makeFolder(m_path));
    checkForMisplacedCopy(m_path);
    // The folder's own lock holds if somebody deletes zab.lock. The file's lock works on every file system.
    if (files::isLockTaken(m_folderLock.acquireFolder(m_path))) throw DataDirError{say::folderIsInUse(m_path)};
    const std::error_code error = m_lock.acquire(m_path + "/zab.lock");
    if (files::isLockTaken(error)) throw DataDirError{say::folderIsInUse(m_path)};
    checkFolder(m_path, error);
    for (const char* name : {"voters", "copy.checksum"}) checkFolder(m_path, files::removeTemporaryFiles(m_path, name));
}

void DataDir::checkVoters(const EnsembleConfig& config) const {
    std::string voters;
    for (const MemberConfig& m : config.members)
        if (m.votes()) voters.append(voters.empty() ? "" : " ").append(nameOf(m.id));
    const std::string path = m_path + "/voters";
    const QString first = wordsInFile(path);
    if (first.isEmpty()) return checkFile(path, files::writeFile(path, voters + "\n"));
    if (first.toStdString() != voters)
        throw DataDirError{say::folderHasOtherVoters(m_path, first.left(80).toStdString(), voters)};
}

void DataDir::recoverServers(const EnsembleConfig& config, ServerFiles& files) {
    DataDirReader reader(config, m_options.trustsEmptySnapshot);
    const DataDirWriter::Options writing{m_options.forceSync, config.snapRetainCount};
    const std::string realFolder = fileExists(m_path + "/version-2") ? m_path + "/version-2" : m_path;
    std::optional<Durable> real;
    for (int server = 1; server <= config.serverCount(); ++server) {
        const std::string folder = m_path + "/" + nameOf({server});
        DataDirWriter::prepare(folder);
        RecoveredFolder found = reader.recover(folder + "/version-2");
        reader.readMemberships(folder, found.disk);
        if (found.lacksWrites) m_lackingWrites.add({server});
        Durable disk = found.disk;
        bool isCopy = false;
        if (disk.snapshots.empty()) {
            if (!real) real = reader.recover(realFolder).disk;
            isCopy = !real->snapshots.empty();
            if (isCopy) disk = *real;
            disk.activeList = disk.lastSeenList = nullptr;  // a server whose data was moved away is a new one
        }
        const bool hasFiles = !disk.snapshots.empty() || disk.acceptedEpoch > 0;
        if (hasFiles) files[server] = std::make_shared<const Durable>(std::move(disk));
        m_sources.push_back(isCopy ? realFolder : folder + "/version-2");
        m_writers.push_back(std::make_unique<DataDirWriter>(folder, std::move(found), isCopy, writing));
    }
    m_warnings = reader.warnings();
    checkOrigins(realFolder, files);
}

void DataDir::checkOrigins(const std::string& realFolder, const ServerFiles& files) {
    // The copy that all servers have started from may stay in the directory. Its checksum tells it from a later one.
    const std::string copy = fingerprintOfData(realFolder), path = m_path + "/copy.checksum";
    const auto startsFromCopy = std::ranges::count(m_sources, realFolder);
    if (startsFromCopy == std::ssize(m_sources)) return checkFile(path, files::writeFile(path, copy + "\n"));
    std::vector<FolderData> folders;
    for (const auto& [server, disk] : files)
        if (!disk->snapshots.empty()) folders.push_back({sourceOf({server}), disk});
    if (!copy.empty() && !folders.empty() && startsFromCopy == 0 && wordsInFile(path).toStdString() != copy)
        m_warnings.push_back(say::copyIsIgnored(realFolder));
    if (Phrase warning = checkCommonOrigin(std::move(folders)); !warning.empty())
        m_warnings.push_back(std::move(warning));
}

bool DataDir::hasNewPromise(const World& world) const {
    for (std::size_t i = 0; i < m_writers.size(); ++i)
        if (m_writers[i]->hasNewPromise(simulatedDisk(world, i))) return true;
    return false;
}

// One server's snapshot, epoch, or membership depends on what the others have logged, so all logs are written first.
Phrase DataDir::keep(const World& world) {
    return reasonIfFails([&] {
        std::vector<std::size_t> unfinished;
        for (std::size_t i = 0; i < m_writers.size(); ++i)
            if (!m_writers[i]->writeLogOnly(simulatedDisk(world, i))) unfinished.push_back(i);
        syncLogs();
        for (const bool withPromise : {false, true}) {
            for (const std::size_t i : unfinished) {
                const Durable& disk = simulatedDisk(world, i);
                if (m_writers[i]->hasNewPromise(disk) == withPromise) m_writers[i]->write(disk);
            }
            syncLogs();
        }
    });
}

void DataDir::syncLogs() {
    std::vector<DataDirWriter*> unsynced;
    for (const auto& writer : m_writers)
        if (writer->needsSync()) unsynced.push_back(writer.get());
    // The first fsync runs in this thread, and so does each one for which no thread can be started.
    std::vector<std::future<std::error_code>> results;
    results.reserve(unsynced.size());
    for (DataDirWriter* writer : unsynced) {
        const auto policy = results.empty() ? std::launch::deferred : std::launch::async | std::launch::deferred;
        results.push_back(std::async(policy, &DataDirWriter::syncLog, writer));
    }
    for (std::size_t i = 0; i < unsynced.size(); ++i) unsynced[i]->checkLog(results[i].get());
}

Phrase DataDir::close() {
    return reasonIfFails([this] {
        for (const auto& writer : m_writers) writer->closeLog();
    });
}

}  // namespace zab
