// SPDX-License-Identifier: GPL-3.0-or-later
// Streams the files of a zip or tar archive, with libarchive. Nothing is written to disk.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

struct archive;

namespace zab::real {

/// Gives the next bytes, which stay valid until the next call. They are empty at the end, and after an error.
using ByteSource = std::function<std::string_view()>;

class ArchiveReader {
public:
    /// Recognizes an archive by its first bytes. A gzip file counts only if it holds a tar archive.
    static bool recognizes(std::string_view head);

    explicit ArchiveReader(ByteSource source);
    ArchiveReader(const ArchiveReader&) = delete;
    ArchiveReader& operator=(const ArchiveReader&) = delete;
    ~ArchiveReader();

    /// The path of the next regular file. It is empty for a compressed file that is no archive, such as a `.bz2`.
    std::optional<std::string> nextFile();
    /// Returns the next bytes of the current file, under the same rules as a ByteSource.
    std::string_view nextBytes();
    /// Returns and clears libarchive's message about why the archive or the current file ended early.
    std::string takeDamage();

private:
    void noteDamage();

    ByteSource m_source;
    archive* m_archive;
    std::string m_chunk, m_damage;
    bool m_isOver = false;
};

}  // namespace zab::real
