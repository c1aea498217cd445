// SPDX-License-Identifier: GPL-3.0-or-later
// Every file that ZabLab writes goes through this header. Each system call is checked, and a failure comes back as
// the system's error. Nothing is buffered, so no flush can be forgotten. Paths are UTF-8.
#pragma once

#include "engine/core/platform/file_system.h"

#include <functional>

namespace zab::files {

struct WriteOptions {
    /// False: the file survives the end of the process, but perhaps not a power loss.
    bool syncs = true;
    /// Overwrite a file that can be written but not replaced: its folder is read-only, or it is a mount point.
    bool mayOverwriteInPlace = false;
    /// Only the owner may read the new file.
    bool isPrivate = false;
};

/// Takes the content of a file piece by piece.
using Sink = std::function<void(std::string_view)>;

/// Replaces a file atomically and durably: writes a temporary file, fsyncs, closes and renames it, and fsyncs the
/// folder. After an error or a crash the file has its old content or all of the new one. Symbolic links and
/// permissions stay. A pipe, a device or a name such as /dev/stdout is written to directly.
[[nodiscard]] std::error_code writeFile(const std::string& path, std::string_view bytes, WriteOptions options = {});
/// The same for content that is too large to hold. `produce` may be called more than once.
[[nodiscard]] std::error_code writeFile(const std::string& path, const std::function<void(const Sink&)>& produce,
                                        WriteOptions options = {});
/// Removes what a killed writeFile() has left of the files in `folder` whose names begin with `prefix`.
[[nodiscard]] std::error_code removeTemporaryFiles(const std::string& folder, std::string_view prefix = {});

/// Removes a file, if it exists, and fsyncs its folder.
[[nodiscard]] std::error_code removeFile(const std::string& path);
/// Creates a folder with its missing parents, and makes their names durable.
[[nodiscard]] std::error_code makeFolder(const std::string& path);
/// Makes a file or a folder durable that another process may have written without an fsync.
[[nodiscard]] std::error_code syncExisting(const std::string& path);

/// A missing file is no error.
[[nodiscard]] std::error_code exists(const std::string& path, bool& isThere);
/// Whether both names lead to one existing file or folder.
bool isSameFile(const std::string& a, const std::string& b);
/// The names in a folder, sorted.
[[nodiscard]] std::error_code listFolder(const std::string& path, std::vector<std::string>& names);

/// A file that is read from start to end. A read error never looks like the end.
class InputFile {
public:
    [[nodiscard]] std::error_code open(const std::string& path) { return m_handle.openForReading(path); }
    /// Appends the next `count` bytes to `bytes`; fewer only at the end of the file.
    [[nodiscard]] std::error_code read(std::string& bytes, std::size_t count);
    /// Continues with the last `count` bytes, or with all if the file is shorter.
    [[nodiscard]] std::error_code skipToLast(std::size_t count);

private:
    platform::Handle m_handle;
};

/// A file that only grows: a transaction log, a record, a trace. It may be a pipe or a device.
class AppendFile {
public:
    /// Continues a file after its last byte, or creates it.
    [[nodiscard]] std::error_code open(const std::string& path);
    /// Begins an empty file, in place of an existing one.
    [[nodiscard]] std::error_code create(const std::string& path);
    [[nodiscard]] std::error_code openStandardOutput();
    bool isOpen() const { return m_handle.isOpen(); }
    /// The bytes appended so far, with those that open() found.
    std::int64_t size() const { return m_size; }

    void makePrivate() const { m_handle.makePrivate(); }
    /// Locks a regular file until it is closed. See isLockTaken().
    [[nodiscard]] std::error_code lock();
    /// A failed append is cut off again, as far as the system allows. With `preallocation` the file grows by that
    /// many zeros at a time, so that most fsyncs have no new size to write.
    [[nodiscard]] std::error_code append(std::string_view bytes, std::size_t preallocation = 0);
    [[nodiscard]] std::error_code truncate(std::int64_t size);
    /// Returns when all appended bytes are on disk.
    [[nodiscard]] std::error_code sync();
    /// Does nothing if the file is not open.
    [[nodiscard]] std::error_code close(bool syncs = true);

private:
    platform::Handle m_handle;
    std::int64_t m_size = 0, m_allocated = 0;
    bool m_isRegular = false, m_isDirty = false;
};

/// An operating system lock. It ends with its process however that ends, so it is never stale.
class FileLock {
public:
    FileLock() = default;
    FileLock(const FileLock&) = delete;
    FileLock& operator=(const FileLock&) = delete;
    /// Removes the lock file.
    ~FileLock();

    /// Creates the lock file if it is missing; its content means nothing. Does not wait: see isLockTaken().
    [[nodiscard]] std::error_code acquire(const std::string& path);
    /// Locks a folder itself, which nobody can mistake for a stale file. Windows and some network file systems cannot.
    [[nodiscard]] std::error_code acquireFolder(const std::string& folder);

private:
    platform::Handle m_handle;
    std::string m_path;  ///< empty while the lock is not held
};

/// The error says that somebody else holds the lock.
inline bool isLockTaken(std::error_code error) { return error == std::errc::operation_would_block; }

}  // namespace zab::files
