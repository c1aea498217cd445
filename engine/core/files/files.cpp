// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/files/files.h"

#include "engine/core/platform/browser.h"

#include <algorithm>
#include <atomic>
#include <tuple>

namespace zab::files {
namespace {

using Producer = std::function<void(const Sink&)>;
using platform::Kind;

constexpr std::string_view kTemporaryEnding = ".zab-tmp";

/// The name begins with a dot because ZooKeeper would read "log.1.anything" as a log.
std::string temporaryPathFor(const std::string& path) {
    constexpr std::size_t kMostKept = 100;  // of a name that may have the greatest allowed length
    static std::atomic<std::uint64_t> count = 0;
    auto [temporary, name] = platform::splitPath(path);
    const auto isUnusual = [](char c) { return static_cast<unsigned char>(c) > 127; };  // a cut would split it
    name.resize(std::min(name.size(), kMostKept));
    std::replace_if(name.begin(), name.end(), isUnusual, '_');
    temporary.append(".").append(name).append(".").append(std::to_string(platform::processId()));
    return temporary.append("-").append(std::to_string(++count)).append(kTemporaryEnding);
}

/// Removes the file unless it has been renamed, also when an exception passes.
struct TemporaryFile {
    std::string path;
    platform::Handle handle;

    ~TemporaryFile() {
        std::ignore = handle.close();
        if (!path.empty()) std::ignore = platform::remove(path);
    }
    std::error_code createBeside(const std::string& target, const platform::Status& model) {
        for (;;) {
            std::string name = temporaryPathFor(target);
            const std::error_code error = handle.createNew(name, model);
            if (!error) path = std::move(name);
            if (error != std::errc::file_exists) return error;
        }
    }
};

std::error_code writeAll(const platform::Handle& handle, const Producer& produce) {
    std::error_code error;
    produce([&](std::string_view piece) {
        if (!error) error = handle.write(piece);
    });
    return error;
}

/// A browser's files are in memory. Its page stores the journal, and hands a saved file to the user.
void tellPageOf([[maybe_unused]] const std::string& path) {
    if constexpr (platform::kIsBrowser) platform::page::call("fileChanged", {QString::fromStdString(path)});
}

std::error_code replaceAtomically(const std::string& path, const platform::Status& old, const Producer& produce,
                                  WriteOptions options) {
    TemporaryFile temporary;
    std::error_code error = temporary.createBeside(path, old);
    if (!error && options.isPrivate) temporary.handle.makePrivate();
    if (!error) error = writeAll(temporary.handle, produce);
    if (!error && options.syncs) error = temporary.handle.syncAll();
    if (!error) error = temporary.handle.close();
    if (!error) error = platform::rename(temporary.path, path);
    if (error) return error;
    temporary.path.clear();
    tellPageOf(path);
    return options.syncs ? platform::syncFolder(platform::splitPath(path).first) : std::error_code();
}

std::error_code writeInPlace(const std::string& path, const Producer& produce, bool syncs) {
    AppendFile file;
    std::error_code error = file.create(path);
    if (error) return error;
    produce([&](std::string_view piece) {
        if (!error) error = file.append(piece);
    });
    return error ? error : file.close(syncs);
}

bool forbidsReplacing(std::error_code error) {
    return error == std::errc::permission_denied || error == std::errc::operation_not_permitted ||
           error == std::errc::read_only_file_system || error == std::errc::device_or_resource_busy;
}

}  // namespace

std::error_code writeFile(const std::string& path, std::string_view bytes, WriteOptions options) {
    const Producer produce = [bytes](const Sink& sink) { sink(bytes); };
    return writeFile(path, produce, options);
}

std::error_code writeFile(const std::string& path, const Producer& produce, WriteOptions options) {
    platform::Status old;
    std::string target = path;
    bool isDescriptor = false;
    if (const std::error_code error = platform::status(path, old)) return error;
    if (old.kind == Kind::Folder) return std::make_error_code(std::errc::is_a_directory);
    if (const std::error_code error = platform::followLinks(target, isDescriptor)) return error;
    if (old.kind == Kind::Stream || isDescriptor) return writeInPlace(path, produce, options.syncs);
    // A rename would not ask whether the file is write-protected.
    if (const std::error_code error = old.kind == Kind::Regular ? platform::checkWritable(target) : std::error_code())
        return error;
    const std::error_code error = replaceAtomically(target, old, produce, options);
    const bool overwrites = options.mayOverwriteInPlace && old.kind == Kind::Regular && forbidsReplacing(error);
    return overwrites ? writeInPlace(path, produce, options.syncs) : error;
}

std::error_code removeTemporaryFiles(const std::string& folder, std::string_view prefix) {
    std::vector<std::string> names;
    if (const std::error_code error = platform::listFolder(folder, names)) return error;
    const std::string start = "." + std::string(prefix), place = folder + "/";
    for (const std::string& name : names) {
        if (!name.starts_with(start) || !name.ends_with(kTemporaryEnding)) continue;
        if (const std::error_code error = removeFile(place + name)) return error;
    }
    return {};
}

std::error_code removeFile(const std::string& path) {
    const std::error_code error = platform::remove(path);
    if (error == std::errc::no_such_file_or_directory) return {};
    if (!error) tellPageOf(path);
    return error ? error : platform::syncFolder(platform::splitPath(path).first);
}

std::error_code makeFolder(const std::string& path) {
    if (path.empty()) return std::make_error_code(std::errc::no_such_file_or_directory);
    platform::Status status;
    if (const std::error_code error = platform::status(path, status)) return error;
    const std::string parent = platform::splitPath(path).first;
    if (status.kind == Kind::Missing) {
        if (const std::error_code error = parent == path ? std::error_code() : makeFolder(parent)) return error;
        std::error_code error = platform::makeFolder(path);
        if (error == std::errc::file_exists) error = platform::status(path, status);  // another process was faster
        else status.kind = Kind::Folder;
        if (error) return error;
    }
    if (status.kind != Kind::Folder) return std::make_error_code(std::errc::not_a_directory);
    return platform::syncFolder(parent);  // also if it existed: its maker may have been killed before this step
}

std::error_code syncExisting(const std::string& path) {
    platform::Status status;
    if (const std::error_code error = platform::status(path, status)) return error;
    return status.kind == Kind::Folder ? platform::syncFolder(path) : platform::syncFile(path);
}

bool isSameFile(const std::string& a, const std::string& b) {
    platform::Status first, second;
    if (platform::status(a, first) || platform::status(b, second)) return false;
    const auto isStored = [](Kind kind) { return kind == Kind::Regular || kind == Kind::Folder; };
    return isStored(first.kind) && isStored(second.kind) && first.identity == second.identity;
}

std::error_code exists(const std::string& path, bool& isThere) {
    platform::Status status;
    const std::error_code error = platform::status(path, status);
    isThere = status.kind != Kind::Missing;
    return error;
}

std::error_code listFolder(const std::string& path, std::vector<std::string>& names) {
    const std::error_code error = platform::listFolder(path, names);
    std::sort(names.begin(), names.end());
    return error;
}

std::error_code InputFile::read(std::string& bytes, std::size_t count) {
    for (const std::size_t end = bytes.size() + count; bytes.size() < end;) {
        const std::size_t before = bytes.size();
        if (const std::error_code error = m_handle.read(bytes, end - before)) return error;
        if (bytes.size() == before) break;
    }
    return {};
}

std::error_code InputFile::skipToLast(std::size_t count) {
    platform::Status status;
    const std::error_code error = m_handle.status(status);
    return error ? error : m_handle.seek(std::max<std::int64_t>(0, status.size - static_cast<std::int64_t>(count)));
}

std::error_code AppendFile::open(const std::string& path) {
    platform::Status before, status;
    std::error_code error = platform::status(path, before);
    if (!error) error = m_handle.openForWriting(path);
    if (!error) error = m_handle.status(status);
    m_isRegular = status.kind == Kind::Regular;
    m_isDirty = false;
    m_size = m_allocated = m_isRegular ? status.size : 0;
    if (!error && m_size > 0) error = m_handle.seek(m_size);
    if (!error && before.kind == Kind::Missing) {
        std::string target = path;
        bool isDescriptor = false;
        error = platform::followLinks(target, isDescriptor);
        if (!error) error = platform::syncFolder(platform::splitPath(target).first);
    }
    if (error) std::ignore = m_handle.close();
    return error;
}

std::error_code AppendFile::create(const std::string& path) {
    const std::error_code error = open(path);
    return error ? error : truncate(0);
}

// Standard output shares its position with other writers, so it is treated as a pipe even where it is a file.
std::error_code AppendFile::openStandardOutput() {
    m_size = m_allocated = 0;
    m_isRegular = m_isDirty = false;
    return m_handle.openStandardOutput();
}

std::error_code AppendFile::lock() { return m_isRegular ? m_handle.lock() : std::error_code(); }

std::error_code AppendFile::append(std::string_view bytes, std::size_t preallocation) {
    const std::int64_t end = m_size + std::ssize(bytes);
    const bool grows = m_isRegular && preallocation > 0 && end > m_allocated;
    m_isDirty = true;
    std::error_code error = m_handle.write(bytes);
    if (!error && grows) error = m_handle.write(std::string(preallocation, '\0'));
    if (!error && grows) error = m_handle.seek(end);
    if (error) {
        m_allocated = std::max(m_allocated, end);
        std::ignore = truncate(m_size);  // the first error is the one to report
        return error;
    }
    m_size = end;
    m_allocated = std::max(m_allocated, grows ? end + static_cast<std::int64_t>(preallocation) : end);
    return {};
}

std::error_code AppendFile::truncate(std::int64_t size) {
    if (!m_isRegular || size == m_allocated) return {};
    m_isDirty = true;
    if (const std::error_code error = m_handle.truncate(size)) return error;
    m_size = m_allocated = size;
    return m_handle.seek(size);
}

std::error_code AppendFile::sync() {
    if (!m_isRegular || !m_isDirty) return {};
    const std::error_code error = m_handle.syncData();
    m_isDirty = static_cast<bool>(error);
    return error;
}

std::error_code AppendFile::close(bool syncs) {
    if (!isOpen()) return {};
    const std::error_code syncError = syncs ? sync() : std::error_code();
    const std::error_code closeError = m_handle.close();
    return syncError ? syncError : closeError;
}

FileLock::~FileLock() {
    if (!m_path.empty()) platform::removeAndClose(m_path, m_handle);  // a file that stays locks nothing
}

std::error_code FileLock::acquireFolder(const std::string& folder) {
    const std::error_code error = m_handle.openForReading(folder);
    return error ? error : m_handle.lock();
}

std::error_code FileLock::acquire(const std::string& path) {
    // The previous holder may remove the file between the open and the lock. That file's lock would exclude nobody.
    for (;;) {
        platform::Status locked, named;
        std::error_code error = m_handle.openForWriting(path);
        if (!error) error = m_handle.lock();
        if (!error) error = m_handle.status(locked);
        if (!error) error = platform::status(path, named);
        if (error) {
            std::ignore = m_handle.close();
            return error;
        }
        if (named.kind != Kind::Missing && named.identity == locked.identity) break;
    }
    m_path = path;
    return {};
}

}  // namespace zab::files
