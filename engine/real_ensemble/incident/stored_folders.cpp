// SPDX-License-Identifier: GPL-3.0-or-later
// Lists the data directories, and works out which server each belongs to.
#include "engine/core/files/files.h"
#include "engine/real_ensemble/incident/stored_files.h"
#include "engine/zookeeper/storage/data_dir_error.h"
#include "engine/zookeeper/storage/data_dir_formats.h"
#include "engine/zookeeper/storage/data_file_name.h"

#include <QDir>
#include <QRegularExpression>

namespace zab::real::stored {
namespace {

/// A version-2 folder. A server has two if its dataLogDir differs from its dataDir.
struct Folder {
    Directory content;
    std::optional<MyId> numberInName;
};

platform::Status statusOf(const std::string& path) {
    platform::Status status;
    return platform::status(path, status) ? platform::Status() : status;
}

/// Returns an empty string for a missing or unreadable file, because these files only add detail.
std::string textOf(const std::string& path) {
    try {
        return statusOf(path).kind == platform::Kind::Regular ? readSmallFile(path).value_or("") : "";
    } catch (const DataDirError&) {
        return {};
    }
}

std::optional<std::int64_t> numberIn(const std::string& path) {
    bool isNumber = false;
    const std::int64_t number = QByteArray::fromStdString(textOf(path)).trimmed().toLongLong(&isNumber);
    return isNumber && number >= 0 ? std::optional(number) : std::nullopt;
}

/// "zk2", "zookeeper-2" or "zk2.example.com", in the folder's name or in one of the four above it.
std::optional<MyId> numberInName(const QString& base) {
    static const QRegularExpression kNumbered(QStringLiteral(R"(^[A-Za-z_.-]*(\d{1,3})(?:[._-]\D*)?$)"));
    const QStringList names = base.split(u'/');
    for (qsizetype i = names.size() - 1; i >= std::max<qsizetype>(0, names.size() - 5); --i)
        if (const auto match = kNumbered.match(names[i]); match.hasMatch()) return match.captured(1).toLongLong();
    return std::nullopt;
}

/// Of several logs with one zxid, such as log.5 and log.5.fixed, only the first counts, as in a recovery.
void listFiles(const std::string& folder, Directory& directory, Reading& reading) {
    std::vector<std::string> names;
    if (const std::error_code error = files::listFolder(folder, names)) reading.warn(folder, error.message());
    for (const std::string& name : names) {
        const std::optional<DataFileName> parsed = parseDataFileName(name);
        if (!parsed) continue;
        if (parsed->isLog && !directory.logs.empty() && directory.logs.back().name == parsed->zxid) continue;
        File file{parsed->zxid, folder};
        file.path.append("/").append(name);
        const platform::Status status = statusOf(file.path);
        file.bytes = status.size;
        if (status.kind == platform::Kind::Regular)
            (parsed->isLog ? directory.logs : directory.snapshots).push_back(std::move(file));
    }
}

Folder readFolder(const std::string& path, Members& members, Reading& reading) {
    Folder folder;
    Directory& content = folder.content;
    content.folders = {path};
    listFiles(path, content, reading);
    content.currentEpoch = std::min<Epoch>(numberIn(path + "/currentEpoch").value_or(0), INT32_MAX);
    const QString above = QDir::cleanPath(QString::fromStdString(path + "/.."));
    folder.numberInName = numberInName(QDir::cleanPath(QDir(above).absolutePath()));
    const std::string base = above.toStdString();
    if (const auto id = numberIn(base + "/myid")) {
        content.server = *id;
        content.identity = {Certainty::Logged, {citeFile(base + "/myid", std::to_string(*id))}};
    }
    if (members.voters.empty()) members.read(textOf(base + "/zoo.cfg"));
    return folder;
}

/// Infers the server of a folder without a myid file. A number in a name need not be the id: pod "zk-0" has id 1.
MyId ownerOf(const Folder& folder, const std::vector<Folder>& all, const std::set<MyId>& known) {
    std::vector<MyId> partners;
    bool namesAreIds = true, isTaken = false;
    for (const Folder& other : all) {
        if (other.content.identity.certainty != Certainty::Logged) continue;
        const bool overlaps = !other.content.logs.empty() && !folder.content.logs.empty();
        if (other.numberInName == folder.numberInName && !overlaps) partners.push_back(other.content.server);
        namesAreIds = namesAreIds && other.numberInName == other.content.server;
        isTaken = isTaken || other.content.server == folder.numberInName;
    }
    if (partners.size() == 1) return partners.front();
    if (!folder.numberInName || !namesAreIds || isTaken) return kNoServer;
    return known.empty() || known.contains(*folder.numberInName) ? *folder.numberInName : kNoServer;
}

/// Two folders that both have logs are two copies, even if they name one server.
void addFolder(std::vector<Directory>& directories, Directory added) {
    const auto same = std::ranges::find_if(directories, [&](const Directory& other) {
        return other.server == added.server && (other.logs.empty() || added.logs.empty());
    });
    if (same == directories.end()) {
        directories.push_back(std::move(added));
        return;
    }
    same->folders.push_back(added.folders.front());
    same->logs.insert(same->logs.end(), added.logs.begin(), added.logs.end());
    same->snapshots.insert(same->snapshots.end(), added.snapshots.begin(), added.snapshots.end());
    same->currentEpoch = std::max(same->currentEpoch, added.currentEpoch);
    if (added.identity.certainty == Certainty::Logged) same->identity = added.identity;
}

}  // namespace

void Members::read(const std::string& text) {
    static const QRegularExpression kServer(QStringLiteral(R"(^[ \t]*server\.(\d{1,18})[ \t]*=(.*)$)"),
                                            QRegularExpression::MultilineOption);
    for (auto lines = kServer.globalMatch(QString::fromStdString(text)); lines.hasNext();) {
        const QRegularExpressionMatch line = lines.next();
        (line.captured(2).contains(u":observer") ? observers : voters).insert(line.captured(1).toLongLong());
    }
}

std::vector<Directory> findDirectories(const std::vector<std::string>& folders, const Incident& incident,
                                       Members& members, Reading& reading) {
    std::vector<Folder> found;
    std::set<std::pair<std::uint64_t, std::uint64_t>> seen;
    for (std::string path : folders) {
        while (path.size() > 1 && path.ends_with('/')) path.pop_back();
        if (statusOf(path + "/version-2").kind == platform::Kind::Folder) path += "/version-2";
        const platform::Status status = statusOf(path);
        if (status.kind == platform::Kind::Folder && !seen.insert(status.identity).second) continue;
        found.push_back(readFolder(path, members, reading));
    }
    std::set<MyId> known = members.voters;
    known.insert(members.observers.begin(), members.observers.end());
    for (const ServerHistory& server : incident.servers) known.insert(server.id);
    std::vector<Directory> directories;
    for (const Folder& folder : found) {
        Directory content = folder.content;
        if (content.logs.empty() && content.snapshots.empty()) continue;
        if (content.server == kNoServer) {
            content.server = ownerOf(folder, found, known);
            content.identity = {Certainty::Inferred, {citeFile(content.folders.front())}};
        }
        addFolder(directories, std::move(content));
    }
    for (Directory& directory : directories) {
        std::ranges::sort(directory.logs, {}, &File::name);
        std::ranges::sort(directory.snapshots, {}, &File::name);
    }
    std::ranges::stable_sort(directories, {}, &Directory::server);
    return directories;
}

}  // namespace zab::real::stored
