// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/host/data_dir.h"

#include "engine/base/phrases.h"
#include "engine/base/split.h"
#include "engine/wire/checksums.h"
#include "engine/wire/file_records.h"
#include "engine/world/world.h"
#include "engine/zab/membership.h"

#include <QDir>
#include <QSaveFile>
#include <QSemaphore>

#include <algorithm>

#ifdef Q_OS_WIN
#include <io.h>
#else
#include <fcntl.h>
#include <unistd.h>
#endif

namespace zab {
namespace {

/// Ends what is being read or written; caught at the door of this file.
struct FileTrouble {
    Phrase why;
};

[[noreturn]] void failAt(const QFileDevice& file) {
    const bool qtKnowsWhy = file.error() != QFileDevice::NoError;  // not of a write that has ended halfway, as on a full disk
    throw FileTrouble{say::cannotUseFile(file.fileName().toStdString(), (qtKnowsWhy ? file.errorString() : qt_error_string()).toStdString())};
}

bool syncFile(int handle) {
#if defined(Q_OS_WIN)
    return _commit(handle) == 0;
#elif defined(Q_OS_LINUX)
    return fdatasync(handle) == 0;
#else
    return fsync(handle) == 0;
#endif
}

/// The names in it are on disk.
void syncFolder([[maybe_unused]] const QString& path) {
#ifndef Q_OS_WIN
    if (const int handle = ::open(QFile::encodeName(path).constData(), O_RDONLY); handle >= 0) fsync(handle), ::close(handle);
#endif
}

std::string contentOfFile(const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) failAt(file);
    return file.readAll().toStdString();
}

void appendLogRecord(std::string& out, const Txn& txn) {
    std::string entry = logEntryOf(txn);
    const std::int64_t checksum = adler32Of(entry);
    JuteWriter writer(out);
    writer(LogRecord{checksum, std::move(entry)});
}

LogFile readLogFile(const QString& path) {
    const std::string bytes = contentOfFile(path);
    JuteReader in(bytes);
    FileHeader header;
    in(header);
    LogFile file;
    if (header.magic != kLogHeader.magic && header.magic != 0) throw FileTrouble{say::logIsDamaged(path.toStdString(), 0)};
    for (;;) {
        const std::size_t at = bytes.size() - in.rest().size();
        LogRecord record;
        in(record);
        const bool isLast = in.rest().find_first_not_of('\0') == std::string_view::npos;  // padding, or nothing
        if (!in.isGood() || (isLast && (record.entry.empty() || record.end != LogRecord::kEnd))) return file;
        TxnRef txn = record.checksum == adler32Of(record.entry) ? txnOfLogEntry(record.entry) : nullptr;
        if (!txn) throw FileTrouble{say::logIsDamaged(path.toStdString(), at)};
        file.bytes += txn->payload->sizeBytes();
        file.records.push_back(std::move(txn));
    }
}

std::optional<Epoch> readEpochFile(const QString& path) {
    if (!QFile::exists(path)) return std::nullopt;
    const std::optional<Epoch> epoch = wholeNumber(QString::fromStdString(contentOfFile(path)).trimmed().toStdString());
    if (!path.endsWith(QLatin1String(".tmp")) && (!epoch || *epoch < 0 || *epoch >= INT32_MAX)) throw FileTrouble{say::holdsNoEpoch(path.toStdString())};
    return epoch;
}

/// The lists of a reconfig stand above version-2, where a real server has its zoo.cfg.
constexpr QLatin1String kActiveList("../zoo.cfg.dynamic"), kNextList("../zoo.cfg.dynamic.next");

/// With the client ports of this start.
MembershipRef readListFile(const QString& path, const EnsembleConfig& config) {
    if (!QFile::exists(path)) return nullptr;
    std::optional<Membership> list = Membership::fromText(contentOfFile(path));
    if (!list || list->in(config).voterCount() == 0 || list->in(config).voterCount() != std::ranges::count_if(list->members, [](const auto& m) { return !m.second.observer; }))
        throw FileTrouble{say::holdsNoList(QDir::cleanPath(path).toStdString())};
    for (const MemberConfig& m : config.members)
        if (const auto line = list->members.find(m.id.value); line != list->members.end()) line->second.forClients = Membership::usualLine(config, m.id, false).forClients;
    return std::make_shared<const Membership>(std::move(*list));
}

void replaceFile(const QString& path, const std::string& bytes) {
    QSaveFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(bytes.data(), std::ssize(bytes)) != std::ssize(bytes) || !file.commit()) failAt(file);
}

std::map<Zxid, QString> filesNamed(const QDir& folder, const QString& kind) {
    std::map<Zxid, QString> found;
    for (const QString& name : folder.entryList({kind + QLatin1String(".*")}, QDir::Files)) {
        if (name.endsWith(QLatin1String(".gz")) || name.endsWith(QLatin1String(".snappy"))) throw FileTrouble{say::snapshotIsCompressed(folder.filePath(name).toStdString())};
        if (const auto zxid = wholeNumber(name.mid(kind.size() + 1).toStdString(), 16)) found[{*zxid}] = folder.filePath(name);
    }
    return found;
}

Durable durableIn(const QDir& folder) {
    Durable disk;
    disk.acceptedEpoch = readEpochFile(folder.filePath(QStringLiteral("acceptedEpoch")));
    disk.currentEpoch = readEpochFile(folder.filePath(QStringLiteral("currentEpoch")));
    disk.currentEpochTmp = readEpochFile(folder.filePath(QStringLiteral("currentEpoch.tmp")));
    for (const auto& [name, path] : filesNamed(folder, QStringLiteral("snapshot"))) {
        std::optional<DataTree> tree = DataTree::fromSnapshot(contentOfFile(path));
        const bool isBroken = !tree;
        disk.addSnapshot({name, std::make_shared<Snapshot>(Snapshot{name, 0, std::make_shared<TreeContent>(std::move(tree).value_or(DataTree()))}), isBroken});
    }
    for (const auto& [name, path] : filesNamed(folder, QStringLiteral("log")))
        if (LogFile file = readLogFile(path); !file.records.empty()) disk.log.addFile(std::move(file));
    if (!disk.newestValidSnapshot() && (!disk.log.empty() || disk.snapshots.size() > 1)) throw FileTrouble{say::noWholeSnapshot(folder.path().toStdString())};
    return disk;
}

/// The last transaction that carries a digest, if the tree behind it has another (ZKDatabase's "digest mismatch"). O(log since the snapshot).
std::optional<Zxid> digestMismatchIn(const Durable& disk) {
    const SnapshotFile* snapshot = disk.newestValidSnapshot();
    if (!snapshot) return std::nullopt;
    DataTree tree = treeOf(*snapshot->content);
    std::optional<Zxid> mismatch;
    for (const LogFile& file : disk.log.files())
        for (std::size_t i = 0; i < file.records.size(); ++i) {
            const TxnRef& txn = file.records[i];
            if (txn->zxid <= snapshot->name) continue;
            TreeChanges nobodyWatches;
            applyTo(tree, {txn->zxid, txn->session, txn->timeMs}, bodyOf(*txn), nobodyWatches);
            if (const auto& digest = static_cast<const TreePayload&>(*txn->payload).treeDigest) mismatch = *digest == tree.digest() ? std::nullopt : std::optional(txn->zxid);
        }
    return mismatch;
}

/// A real server's data that stand one folder too deep, where nothing else is to start from. Empty: none.
QString misplacedCopyIn(const QDir& top) {
    if (top.exists(QStringLiteral("voters")) || top.exists(QStringLiteral("version-2")) || top.exists(QStringLiteral("S1"))) return {};
    for (const QString& name : top.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
        if (QString copy = top.filePath(name + QLatin1String("/version-2")); !(name.startsWith(QLatin1Char('S')) && name.mid(1).toInt() > 0) && QFile::exists(copy)) return copy;
    return {};
}

}  // namespace

/// One server's, and what it is known to hold.
class DataDir::Folder {
public:
    Folder(const QString& path, const Durable& there, bool forceSync) : m_folder(path), m_forceSync(forceSync), m_accepted(there.acceptedEpoch), m_current(there.currentEpoch), m_active(there.activeList), m_next(there.lastSeenList) {
        for (const SnapshotFile& file : there.snapshots) m_snapshots[file.name] = file.content;
        for (const LogFile& file : there.log.files()) m_logs[file.name()] = {file.records.size(), file.records.back()};
    }

    bool hasNewPromise(const Durable& disk) const { return disk.acceptedEpoch != m_accepted || disk.currentEpoch != m_current || disk.activeList != m_active || disk.lastSeenList != m_next; }

    /// In an order in which each moment is one that the server can start from. What is appended is not fsynced yet, unless an epoch follows it.
    void write(const Durable& disk) {
        if (disk.acceptedEpoch != m_accepted) writeEpoch(QStringLiteral("acceptedEpoch"), m_accepted = disk.acceptedEpoch);
        if (disk.lastSeenList && disk.lastSeenList != m_next) writeList(kNextList, m_next = disk.lastSeenList);
        const bool entersEpoch = disk.currentEpoch != m_current;
        if (entersEpoch) writeEpoch(QStringLiteral("currentEpoch.tmp"), disk.currentEpoch);
        for (const SnapshotFile& file : disk.snapshots)
            if (SnapshotRef& known = m_snapshots[file.name]; std::exchange(known, file.content) != file.content) replace(nameOf("snapshot", file.name), treeOf(*file.content).toSnapshot(file.content->contentZxid));
        cutLogs(disk.log);
        for (auto at = m_snapshots.begin(); at != m_snapshots.end();) {
            if (std::ranges::count(disk.snapshots, at->first, &SnapshotFile::name) > 0) ++at;
            else remove(nameOf("snapshot", at->first)), at = m_snapshots.erase(at);
        }
        const Zxid synced = disk.log.lastSynced();
        for (const LogFile& file : disk.log.files()) append(file, synced);
        if (!hasNewPromise(disk)) return;
        if (!sync()) failToSync();
        if (disk.activeList != m_active) writeList(kActiveList, m_active = disk.activeList);
        if (disk.lastSeenList != m_next) writeList(kNextList, m_next = disk.lastSeenList);
        if (!entersEpoch) return;
        writeEpoch(QStringLiteral("currentEpoch"), m_current = disk.currentEpoch);
        remove(QStringLiteral("currentEpoch.tmp"));
    }
    bool isUnsynced() const { return m_isUnsynced; }
    /// From any thread, while nothing else is called.
    bool sync() { return !std::exchange(m_isUnsynced, false) || syncFile(m_open.handle()); }
    [[noreturn]] void failToSync() const { throw FileTrouble{say::cannotUseFile(m_open.fileName().toStdString(), "fsync")}; }

private:
    struct Written {
        std::size_t records = 0;
        TxnRef last;
    };
    static QString nameOf(const char* kind, Zxid zxid) { return QString::fromStdString(std::string(kind) + "." + hexText(zxid.value)); }

    void replace(const QString& name, const std::string& bytes) {
        replaceFile(m_folder.filePath(name), bytes);
        if (m_forceSync) syncFolder(QFileInfo(m_folder.filePath(name)).path());
    }
    void remove(const QString& name) {
        if (QFile file(m_folder.filePath(name)); file.exists() && !file.remove()) failAt(file);
        if (m_forceSync) syncFolder(QFileInfo(m_folder.filePath(name)).path());
    }
    void writeEpoch(const QString& name, std::optional<Epoch> epoch) { epoch ? replace(name, std::to_string(*epoch)) : remove(name); }
    void writeList(const QString& name, const MembershipRef& list) { list ? replace(name, list->text()) : remove(name); }
    void close() {
        if (!sync()) failToSync();
        m_open.close();
    }
    /// What TRUNC, SNAP or a purge has taken; the newest first, so that no hole opens.
    void cutLogs(const TxnLog& log) {
        std::vector<Zxid> gone;
        for (auto at = m_logs.rbegin(); at != m_logs.rend(); ++at) {
            auto& [name, written] = *at;
            const auto file = std::ranges::find(log.files(), name, &LogFile::name);
            const std::size_t there = file == log.files().end() ? 0 : file->readable();
            if (there >= written.records && file->records[written.records - 1] == written.last) continue;
            if (name == m_openName) close();
            std::string bytes = juteOf(kLogHeader);
            written.records = std::min(there, written.records);
            for (std::size_t i = 0; i < written.records; ++i) appendLogRecord(bytes, *(written.last = file->records[i]));
            if (written.records > 0) replace(nameOf("log", name), bytes);
            else remove(nameOf("log", name)), gone.push_back(name);
        }
        for (const Zxid name : gone) m_logs.erase(name);
    }
    void append(const LogFile& file, Zxid synced) {
        const auto known = m_logs.find(file.name());
        const std::size_t from = known == m_logs.end() ? 0 : known->second.records;
        std::size_t end = from;
        while (end < file.readable() && file.records[end]->zxid <= synced) ++end;
        if (end == from) return;
        const bool isOpen = m_open.isOpen() && m_openName == file.name();
        std::string bytes = isOpen ? std::string() : juteOf(kLogHeader);
        for (std::size_t i = isOpen ? from : 0; i < end; ++i) appendLogRecord(bytes, *file.records[i]);
        if (isOpen) writeOn(bytes);
        else begin(file.name(), bytes);
        m_logs[file.name()] = {end, file.records[end - 1]};
    }
    void begin(Zxid name, const std::string& bytes) {
        close();
        replace(nameOf("log", name), bytes);
        m_open.setFileName(m_folder.filePath(nameOf("log", m_openName = name)));
        m_padded = std::ssize(bytes);
        if (!m_open.open(QIODevice::ReadWrite | QIODevice::Unbuffered) || !m_open.seek(m_padded)) failAt(m_open);
    }
    /// Into zeros that are there already: then an fsync has only the data to write.
    void writeOn(std::string& bytes) {
        constexpr std::size_t kPadding = std::size_t{1} << 20;
        const qint64 end = m_open.pos() + std::ssize(bytes);
        if (end > m_padded) bytes.append(kPadding, '\0'), m_padded = end + static_cast<qint64>(kPadding);
        if (m_open.write(bytes.data(), std::ssize(bytes)) != std::ssize(bytes) || (m_open.pos() != end && !m_open.seek(end))) failAt(m_open);
        m_isUnsynced = m_forceSync;
    }

    QDir m_folder;
    bool m_forceSync, m_isUnsynced = false;
    std::optional<Epoch> m_accepted, m_current;
    MembershipRef m_active, m_next;
    std::map<Zxid, SnapshotRef> m_snapshots;
    std::map<Zxid, Written> m_logs;
    QFile m_open;
    Zxid m_openName;
    qint64 m_padded = 0;
};

std::variant<Durable, Phrase> readServerFiles(const QString& folder) {
    try {
        return durableIn(QDir(folder));
    } catch (const FileTrouble& trouble) {
        return trouble.why;
    }
}

DataDir::DataDir(const QString& path, bool forceSync) : m_path(path), m_forceSync(forceSync), m_lock(path + QLatin1String("/zab.lock")) {
    m_lock.setStaleLockTime(0);
    m_syncers.setMaxThreadCount(kMaxServers);
}

DataDir::~DataDir() = default;

void DataDir::holdToVoters(const EnsembleConfig& config) const {
    std::string voters;
    for (const MemberConfig& m : config.members)
        if (m.votes()) voters.append(voters.empty() ? "" : " ").append(toString(m.id));
    const QString path = m_path + QLatin1String("/voters");
    if (!QFile::exists(path)) return replaceFile(path, voters + "\n");
    if (const std::string first = QString::fromStdString(contentOfFile(path)).simplified().left(80).toStdString(); first != voters) throw FileTrouble{say::folderHasOtherVoters(m_path.toStdString(), first, voters)};
}

Phrase DataDir::open(const EnsembleConfig& config, std::map<int, std::shared_ptr<const Durable>>& files) {
    const auto folderOf = [this](int server) { return QStringLiteral("%1/S%2/version-2").arg(m_path).arg(server); };
    if (!QDir().mkpath(m_path)) return say::cannotMakeFolder(m_path.toStdString());
    if (const QString copy = misplacedCopyIn(QDir(m_path)); !copy.isEmpty()) return say::copyIsMisplaced(copy.toStdString(), m_path.toStdString() + "/version-2");
    if (!m_lock.tryLock()) return m_lock.error() == QLockFile::LockFailedError ? say::folderIsInUse(m_path.toStdString()) : say::cannotMakeFolder(folderOf(1).toStdString());
    try {
        std::optional<Durable> ofRealServer;
        const auto read = [this](const QDir& folder) {
            Durable disk = durableIn(folder);
            if (const std::optional<Zxid> at = digestMismatchIn(disk)) m_warnings.push_back(say::digestDiffers(folder.path().toStdString(), "0x" + hexText(at->value)));
            return disk;
        };
        holdToVoters(config);
        for (int server = 1; server <= config.serverCount(); ++server) {
            if (!QDir().mkpath(folderOf(server))) return say::cannotMakeFolder(folderOf(server).toStdString());
            Durable disk = read(QDir(folderOf(server)));
            disk.activeList = readListFile(QDir(folderOf(server)).filePath(kActiveList), config);
            disk.lastSeenList = readListFile(QDir(folderOf(server)).filePath(kNextList), config);
            if (disk.activeList && disk.lastSeenList && disk.lastSeenList->version <= disk.activeList->version) disk.lastSeenList = nullptr;  // it was about to be deleted
            m_folders.push_back(std::make_unique<Folder>(folderOf(server), disk, m_forceSync));
            if (disk.snapshots.empty() && !ofRealServer) ofRealServer = read(QDir(m_path).exists(QStringLiteral("version-2")) ? QDir(m_path + QLatin1String("/version-2")) : QDir(m_path));
            if (disk.snapshots.empty() && ofRealServer) disk = *ofRealServer;
            if (!disk.snapshots.empty()) files[server] = std::make_shared<const Durable>(std::move(disk));
        }
    } catch (const FileTrouble& trouble) {
        return trouble.why;
    }
    return {};
}

bool DataDir::hasNewPromise(const World& world) const {
    for (std::size_t i = 0; i < m_folders.size(); ++i)
        if (m_folders[i]->hasNewPromise(world.host({static_cast<int>(i) + 1}).server.replica().disk())) return true;
    return false;
}

Phrase DataDir::keep(const World& world) {
    try {
        std::vector<Folder*> unsynced;
        for (const bool withEpoch : {false, true})  // what led to a promise comes before it
            for (std::size_t i = 0; i < m_folders.size(); ++i)
                if (const Durable& disk = world.host({static_cast<int>(i) + 1}).server.replica().disk(); m_folders[i]->hasNewPromise(disk) == withEpoch) m_folders[i]->write(disk);
        for (const auto& folder : m_folders)
            if (folder->isUnsynced()) unsynced.push_back(folder.get());
        std::atomic<Folder*> failed = nullptr;
        QSemaphore done;
        const auto sync = [&](Folder* folder) {
            if (!folder->sync()) failed = folder;
            done.release();
        };
        for (std::size_t i = 1; i < unsynced.size(); ++i) m_syncers.start([&sync, folder = unsynced[i]] { sync(folder); });
        if (!unsynced.empty()) sync(unsynced.front());
        done.acquire(static_cast<int>(unsynced.size()));
        if (failed) failed.load()->failToSync();
    } catch (const FileTrouble& trouble) {
        return trouble.why;
    }
    return {};
}

}  // namespace zab
