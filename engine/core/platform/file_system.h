// SPDX-License-Identifier: GPL-3.0-or-later
// The system calls behind engine/core/files/files.h. Paths are UTF-8.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace zab::platform {

enum class Kind { Missing, Regular, Folder, Stream };  ///< Stream: a pipe, a socket or a device

struct Status {
    Kind kind = Kind::Missing;
    std::int64_t size = 0;
    std::pair<std::uint64_t, std::uint64_t> identity;  ///< equal for two names of one file
    std::uint32_t permissions = 0, owner = 0, group = 0;
};

/// An open file. The destructor closes it unchecked, so a writer calls close().
class Handle {
public:
    Handle() = default;
    Handle(const Handle&) = delete;
    Handle& operator=(const Handle&) = delete;
    ~Handle();

    bool isOpen() const { return m_native >= 0; }
    [[nodiscard]] std::error_code openForReading(const std::string& path);
    /// Creates a missing file, and keeps the content of an existing one.
    [[nodiscard]] std::error_code openForWriting(const std::string& path);
    [[nodiscard]] std::error_code openStandardOutput();
    /// Fails with file_exists if the name is taken. The file gets the permissions and, if allowed, the owner of `model`
    /// unless that is missing.
    [[nodiscard]] std::error_code createNew(const std::string& path, const Status& model);

    [[nodiscard]] std::error_code status(Status& status) const;
    /// Leaves a regular file readable only by its owner, where the file system has such permissions.
    void makePrivate() const;
    /// Appends up to `most` bytes to `bytes`; none at the end of the file.
    [[nodiscard]] std::error_code read(std::string& bytes, std::size_t most) const;
    /// Writes all bytes, continuing after short writes.
    [[nodiscard]] std::error_code write(std::string_view bytes) const;
    [[nodiscard]] std::error_code seek(std::int64_t position) const;
    [[nodiscard]] std::error_code truncate(std::int64_t size) const;
    /// Returns when the content and the size are on disk.
    [[nodiscard]] std::error_code syncData() const;
    /// The same, with permissions and owner.
    [[nodiscard]] std::error_code syncAll() const;
    /// Exclusive until the handle is closed or the process exits. Fails with operation_would_block if it is taken.
    [[nodiscard]] std::error_code lock() const;
    [[nodiscard]] std::error_code close();

private:
    std::intptr_t m_native = -1;
};

/// Follows symbolic links. A missing file is no error.
[[nodiscard]] std::error_code status(const std::string& path, Status& status);
/// Replaces `path` by the name at the end of its symbolic links, which need not exist. `isDescriptor`: a link such as
/// /dev/stdout, which names an open file rather than a place in a folder.
[[nodiscard]] std::error_code followLinks(std::string& path, bool& isDescriptor);
[[nodiscard]] std::error_code checkWritable(const std::string& path);
/// Atomically replaces an existing file.
[[nodiscard]] std::error_code rename(const std::string& from, const std::string& to);
[[nodiscard]] std::error_code remove(const std::string& path);
/// Removes a lock file, if it can, and releases it. It never removes a file that another process has locked.
void removeAndClose(const std::string& path, Handle& handle);
[[nodiscard]] std::error_code makeFolder(const std::string& path);
/// Returns when the file's content is on disk, whoever wrote it.
[[nodiscard]] std::error_code syncFile(const std::string& path);
/// Returns when the folder's names are on disk.
[[nodiscard]] std::error_code syncFolder(const std::string& path);
[[nodiscard]] std::error_code listFolder(const std::string& path, std::vector<std::string>& names);
/// The folder with its closing separator ("./" for a bare name), and the name in it.
std::pair<std::string, std::string> splitPath(const std::string& path);
std::int64_t processId();

}  // namespace zab::platform
