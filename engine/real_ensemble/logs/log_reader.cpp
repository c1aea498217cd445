// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the logs among files and folders, and streams them into the collector.
#include "engine/real_ensemble/logs/log_reader.h"

#include "engine/core/files/files.h"
#include "engine/core/platform/standard_input.h"
#include "engine/real_ensemble/logs/archive_reader.h"
#include "engine/real_ensemble/logs/line_joiner.h"
#include "engine/real_ensemble/logs/log_collector.h"
#include "engine/real_ensemble/logs/text/line_stream.h"
#include "engine/real_ensemble/logs/text/text_scan.h"
#include "engine/zookeeper/storage/data_file_name.h"

#include <QCoreApplication>
#include <algorithm>
#include <chrono>
#include <set>

namespace zab::real {

namespace {

/// A larger chunk would waste time: a pipe delivers no more at once, and each read clears the whole chunk.
constexpr std::size_t kLogChunk = std::size_t{64} * 1024;
constexpr int kDeepestFolder = 32, kDeepestArchive = 3, kMostArchivedFiles = 100'000;

struct LogFile {
    std::string path;
    std::int64_t size = 0;
    bool isNamed = false;  ///< the user named the file, instead of a folder that contains it
};

/// "log.1" may as well be a rotated text file.
bool isDataFile(const std::string& path) {
    const std::optional<DataFileName> name = parseDataFileName(platform::splitPath(path).second);
    if (!name) return false;
    files::InputFile file;
    std::string magic;
    if (file.open(path) || file.read(magic, 4) || magic.empty()) return !name->hasOddEnding;
    return name->isLog ? magic == "ZKLG" : magic == "ZKSN" || !name->hasOddEnding;
}

bool isNamedLikeLog(const std::string& path) {
    const std::string name = platform::splitPath(path).second;
    if (scan::begins(name, "gc") || scan::contains(name, "gc.log") || scan::contains(name, "audit")) return false;
    return scan::contains(name, ".log") || scan::contains(name, ".out");
}

/// A report quotes log lines, which must not be read again when it is saved beside the logs.
bool isHiddenOrReport(std::string_view path) {
    const std::string_view name = path.substr(path.rfind('/') + 1);
    return name.starts_with('.') || name.ends_with(".html") || name.ends_with(".md") || name.ends_with(".lab");
}

std::string withoutLastSeparator(std::string path) {
    while (path.size() > 1 && (path.back() == '/' || platform::splitPath(path).second.empty())) path.pop_back();
    return path;
}

class LogSearch {
public:
    LogSearch(LogReading& reading, const ReadProgress& progress) : m_reading(reading), m_progress(progress) {}

    void addPath(const std::string& path) {
        if (path == "-") return addFile({path, -1, true}, {});
        platform::Status status;
        if (const std::error_code error = platform::status(path, status)) {
            m_reading.problem = {ReadProblem::Kind::Unreadable, path, error.message()};
        } else if (status.kind == platform::Kind::Missing) {
            const std::string reason = std::make_error_code(std::errc::no_such_file_or_directory).message();
            m_reading.problem = {ReadProblem::Kind::Missing, path, reason};
        } else if (status.kind == platform::Kind::Folder) {
            addFolder(withoutLastSeparator(path), status, 0);
        } else if (status.kind == platform::Kind::Regular && isDataFile(path)) {
            addDataFolder(withoutLastSeparator(platform::splitPath(path).first));
        } else {
            addFile({path, status.kind == platform::Kind::Regular ? status.size : -1, true}, status);
        }
    }

    std::vector<LogFile> logs;
    std::vector<std::string> dataDirectories;

private:
    void addFile(LogFile file, const platform::Status& status) {
        const bool isStream = file.size < 0 && file.path != "-";
        if (isStream || m_seen.insert(status.identity).second) logs.push_back(std::move(file));
    }

    /// A version-2 folder is reported as the folder around it, which has the myid file.
    void addDataFolder(const std::string& folder) {
        const auto [parent, name] = platform::splitPath(folder);
        const std::string path = name == "version-2" ? withoutLastSeparator(parent) : folder;
        if (std::ranges::find(dataDirectories, path) == dataDirectories.end()) dataDirectories.push_back(path);
    }

    void addFolder(const std::string& folder, const platform::Status& folderStatus, int depth) {
        if (depth > kDeepestFolder || !m_seen.insert(folderStatus.identity).second) return;
        if (m_progress && m_seen.size() % 256 == 0 && !m_progress(0, 0))
            m_reading.problem = {ReadProblem::Kind::Canceled, folder, {}};
        if (platform::splitPath(folder).second == "version-2") addDataFolder(folder);
        std::vector<std::string> names;
        if (const std::error_code error = files::listFolder(folder, names)) {
            const ReadProblem problem{ReadProblem::Kind::Unreadable, folder, error.message()};
            if (depth > 0) return m_reading.warnings.push_back(problem);
            m_reading.problem = problem;
        }
        for (const std::string& name : names) {
            if (m_reading.problem) return;
            const std::string path = (folder == "/" ? "" : folder) + "/" + name;
            platform::Status status;
            if (name.starts_with('.') || platform::status(path, status)) continue;
            if (status.kind == platform::Kind::Folder) addFolder(path, status, depth + 1);
            if (status.kind != platform::Kind::Regular) continue;  // opening a pipe would wait for its writer
            if (isDataFile(path)) addDataFolder(folder);
            else if (status.size > 0 && !isHiddenOrReport(name)) addFile({path, status.size, false}, status);
        }
    }

    LogReading& m_reading;
    const ReadProgress& m_progress;
    std::set<std::pair<std::uint64_t, std::uint64_t>> m_seen;
};

class LogFileReader {
public:
    LogFileReader(LogReading& reading, const ReadProgress& progress, std::int64_t total, QString encoding)
        : m_reading(reading), m_progress(progress), m_total(total), m_encoding(std::move(encoding)) {}

    Slices<> read(const LogFile& file) {
        const std::int64_t before = m_done;
        const bool isStandardInput = file.path == "-";
        platform::Handle handle;
        std::error_code error = isStandardInput ? std::error_code() : handle.openForReading(file.path);
        const ByteSource source = [&]() -> std::string_view {
            m_chunk.clear();
            if (!error)
                error =
                    isStandardInput ? platform::readStandardInput(m_chunk, kLogChunk) : handle.read(m_chunk, kLogChunk);
            m_done += std::ssize(m_chunk);
            return m_chunk;
        };
        m_archivedFiles = 0;
        const std::string name = isStandardInput ? "stdin" : file.path;
        if (!error) co_await readContent(name, file.isNamed, source, 0);
        m_done = std::max(m_done, before + file.size);
        if (!error || m_reading.problem) co_return;
        const ReadProblem problem{ReadProblem::Kind::Unreadable, file.path, error.message()};
        if (file.isNamed) m_reading.problem = problem;
        else m_reading.warnings.push_back(problem);
    }

    LogCollector collector;

private:
    /// `depth` is the number of archives that enclose the content.
    Slices<> readContent(const std::string& path, bool isNamed, const ByteSource& source, int depth) {
        constexpr std::size_t kTellingBytes = 4096;  // a pipe may give fewer at a time
        std::string head;
        for (std::string_view next; head.size() < kTellingBytes && !(next = source()).empty();) head.append(next);
        bool isHeadGiven = false;
        const ByteSource whole = [&] { return std::exchange(isHeadGiven, true) ? source() : std::string_view(head); };
        if (depth > 0 && (head.starts_with("ZKLG") || head.starts_with("ZKSN"))) {
            if (!std::exchange(m_toldOfData, true))
                warn(path,
                     QT_TRANSLATE_NOOP("Logs", "Data directories are not read from archives, so unpack it first"));
        } else if (!ArchiveReader::recognizes(head)) {
            co_await readLines(path, isNamed || isNamedLikeLog(path), whole);
        } else if (depth == kDeepestArchive) {
            warn(path, QT_TRANSLATE_NOOP("Logs", "Archives are read only three levels deep, so unpack it first"));
        } else if (isNamed || !path.ends_with(".jar")) {
            co_await readArchive(path, isNamed, whole, depth);
        }
    }

    Slices<> readArchive(const std::string& path, bool isNamed, const ByteSource& source, int depth) {
        ArchiveReader archive(source);
        const ByteSource content = [&archive] { return archive.nextBytes(); };
        const auto warnOfDamage = [&](const std::string& place) {
            if (std::string damage = archive.takeDamage(); !damage.empty())
                m_reading.warnings.push_back({ReadProblem::Kind::Unreadable, place, std::move(damage)});
        };
        while (const std::optional<std::string> name = archive.nextFile()) {
            if (++m_archivedFiles > kMostArchivedFiles) {
                warn(path, QT_TRANSLATE_NOOP("Logs", "Only the first 100,000 files of an archive are read"));
                co_return;
            }
            const std::string inner = name->empty() ? path : path + '/' + name->substr(name->starts_with("./") ? 2 : 0);
            if (name->empty() || !isHiddenOrReport(*name))
                co_await readContent(inner, isNamed && name->empty(), content, depth + 1);
            if (m_reading.problem) co_return;
            warnOfDamage(inner);
            co_yield {};
        }
        warnOfDamage(path);
    }

    /// A file that `matters` is named in the summary even if it is no log.
    Slices<> readLines(const std::string& path, bool matters, const ByteSource& source) {
        collector.beginFile(path, matters);
        LineJoiner joiner(collector);
        LineStream stream([&](std::string_view line) { joiner.addLine(line, stream.isLineClean()); }, m_encoding);
        while (stream.damage().empty() && (matters || !collector.looksBinary())) {
            if (!goesOn()) {
                m_reading.problem = {ReadProblem::Kind::Canceled, path, {}};
                co_return;
            }
            const std::string_view bytes = source();
            if (bytes.empty()) break;
            stream.feed(bytes);
            co_yield {};
        }
        stream.finish();
        joiner.finish();
        const bool isBinary = collector.looksBinary();
        const bool counts = collector.endFile(stream.bytes(), matters && !isBinary);
        if (const std::int64_t line = stream.firstUndecodedLine(); counts && line > 0)
            m_reading.warnings.push_back({ReadProblem::Kind::Undecoded, path, std::to_string(line)});
        if (!stream.damage().empty())
            m_reading.warnings.push_back({ReadProblem::Kind::DamagedGzip, path, stream.damage()});
        else if (isBinary && matters) warn(path, QT_TRANSLATE_NOOP("Logs", "It is not text, gzip, zip or tar"));
    }

    void warn(const std::string& path, const char* reason) {
        m_reading.warnings.push_back(
            {ReadProblem::Kind::Unreadable, path, QCoreApplication::translate("Logs", reason).toStdString()});
    }

    bool goesOn() {
        const auto now = std::chrono::steady_clock::now();
        if (!m_progress || now < m_nextReport) return true;
        m_nextReport = now + std::chrono::milliseconds(100);
        return m_progress(m_done, m_total == 0 ? 0 : std::max(m_total, m_done));
    }

    LogReading& m_reading;
    const ReadProgress& m_progress;
    std::int64_t m_total, m_done = 0;
    QString m_encoding;
    std::chrono::steady_clock::time_point m_nextReport;
    std::string m_chunk;
    int m_archivedFiles = 0;
    bool m_toldOfData = false;
};

}  // namespace

Slices<LogReading> readLogsInSlices(const std::vector<std::string>& paths, const ReadProgress& progress,
                                    QString encoding) {
    LogReading reading;
    LogSearch search(reading, progress);
    for (const std::string& path : paths)
        if (!reading.problem) search.addPath(path);
    std::int64_t total = 0;
    for (const LogFile& file : search.logs) total += file.size;
    if (std::ranges::any_of(search.logs, [](const LogFile& file) { return file.size < 0; })) total = 0;
    LogFileReader reader(reading, progress, total, std::move(encoding));
    for (const LogFile& file : search.logs)
        if (!reading.problem) co_await reader.read(file);
    if (reading.problem) co_return reading;
    reading.facts = reader.collector.finish();
    reading.facts.dataDirectories = std::move(search.dataDirectories);
    co_return reading;
}

LogReading readLogs(const std::vector<std::string>& paths, const ReadProgress& progress) {
    return finishSlices(readLogsInSlices(paths, progress));
}

Slices<LogFacts> readLogTextInSlices(std::string_view text, const std::string& name) {
    LogCollector collector;
    collector.beginFile(name);
    LineJoiner joiner(collector);
    LineStream stream([&](std::string_view line) { joiner.addLine(line, stream.isLineClean()); });
    for (std::size_t at = 0; at < text.size(); at += kLogChunk) {
        stream.feed(text.substr(at, kLogChunk));
        co_yield {};
    }
    stream.finish();
    joiner.finish();
    collector.endFile(stream.bytes(), true);
    co_return collector.finish();
}

LogFacts readLogText(std::string_view text, const std::string& name) {
    return finishSlices(readLogTextInSlices(text, name));
}

}  // namespace zab::real
