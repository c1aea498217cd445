// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/logs/archive_reader.h"

#include "engine/core/platform/browser.h"

#include <archive.h>
#include <archive_entry.h>
#include <zlib.h>

#include <QCoreApplication>

#include <algorithm>
#include <clocale>
#include <new>
#include <utility>
#include <vector>

namespace zab::real {

namespace {

constexpr std::size_t kTarMagicAt = 257;

bool isTarHeader(std::string_view head) {
    return head.size() > kTarMagicAt && head.substr(kTarMagicAt).starts_with("ustar") &&
           head.substr(0, kTarMagicAt).find('\0') != std::string_view::npos;
}

std::string unpackedHead(std::string_view gzip) {
    std::string head(2 * kTarMagicAt, '\0');
    z_stream stream = {};
    if (inflateInit2(&stream, 16 + MAX_WBITS) != Z_OK) return {};
    stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(gzip.data()));
    stream.avail_in = static_cast<uInt>(gzip.size());
    stream.next_out = reinterpret_cast<Bytef*>(head.data());
    stream.avail_out = static_cast<uInt>(head.size());
    inflate(&stream, Z_SYNC_FLUSH);
    inflateEnd(&stream);
    return head;
}

struct Compression {
    std::string_view magic;
    const char* (*library)();
    int (*enable)(archive*);
};

/// Lists the built-in formats other than gzip, because libarchive would start an external program for any other format.
/// The browser build has none.
std::vector<Compression> builtInCompressions() {
    std::vector<Compression> all;
    if constexpr (!platform::kIsBrowser) {
        all = {{"BZh", archive_bzlib_version, archive_read_support_filter_bzip2},
               {"\xfd\x37zXZ", archive_liblzma_version, archive_read_support_filter_xz},
               {"\x28\xb5\x2f\xfd", archive_libzstd_version, archive_read_support_filter_zstd}};
    }
    std::erase_if(all, [](const Compression& one) { return one.library() == nullptr; });
    return all;
}

la_ssize_t giveBytesToArchive(archive*, void* source, const void** bytes) {
    const std::string_view next = (*static_cast<ByteSource*>(source))();
    *bytes = next.data();
    return static_cast<la_ssize_t>(next.size());
}

/// libarchive drops a name that the locale cannot express, and without LANG the locale knows only ASCII.
void allowAnyArchivedName() {
    const std::string_view locale = std::setlocale(LC_CTYPE, nullptr);
    if (locale == "C" || locale == "POSIX") static_cast<void>(std::setlocale(LC_CTYPE, "C.UTF-8"));
}

}  // namespace

Q_COREAPP_STARTUP_FUNCTION(allowAnyArchivedName)

bool ArchiveReader::recognizes(std::string_view head) {
    if (head.starts_with("\x1f\x8b")) return isTarHeader(unpackedHead(head));
    return head.starts_with("PK\3\4") || isTarHeader(head) ||
           std::ranges::any_of(builtInCompressions(),
                               [head](const Compression& one) { return head.starts_with(one.magic); });
}

ArchiveReader::ArchiveReader(ByteSource source) : m_source(std::move(source)), m_archive(archive_read_new()) {
    if (m_archive == nullptr) throw std::bad_alloc();
    archive_read_support_filter_gzip(m_archive);
    for (const Compression& compression : builtInCompressions()) compression.enable(m_archive);
    archive_read_support_format_tar(m_archive);
    archive_read_support_format_zip_streamable(m_archive);
    archive_read_support_format_raw(m_archive);
    m_isOver = archive_read_open(m_archive, &m_source, nullptr, giveBytesToArchive, nullptr) != ARCHIVE_OK;
    if (m_isOver) noteDamage();
}

ArchiveReader::~ArchiveReader() { archive_read_free(m_archive); }

std::optional<std::string> ArchiveReader::nextFile() {
    while (!m_isOver) {
        archive_entry* entry = nullptr;
        const int result = archive_read_next_header(m_archive, &entry);
        if (result == ARCHIVE_RETRY) {  // a damaged tar header, after which intact files may follow
            noteDamage();
            continue;
        }
        m_isOver = result != ARCHIVE_OK && result != ARCHIVE_WARN;  // it warns of a name that it cannot convert
        if (m_isOver && result != ARCHIVE_EOF) noteDamage();
        if (m_isOver || archive_entry_filetype(entry) != AE_IFREG) continue;
        if (archive_format(m_archive) == ARCHIVE_FORMAT_RAW) return std::string();
        const char* name = archive_entry_pathname_utf8(entry);
        if (name == nullptr) name = archive_entry_pathname(entry);
        return name != nullptr ? name : "#" + std::to_string(archive_file_count(m_archive));
    }
    return std::nullopt;
}

std::string_view ArchiveReader::nextBytes() {
    m_chunk.resize(std::size_t{64} * 1024);
    const la_ssize_t size = m_isOver ? 0 : archive_read_data(m_archive, m_chunk.data(), m_chunk.size());
    if (size < 0) noteDamage();
    m_isOver = m_isOver || size == ARCHIVE_FATAL;
    return {m_chunk.data(), static_cast<std::size_t>(std::max<la_ssize_t>(size, 0))};
}

void ArchiveReader::noteDamage() {
    const char* reason = archive_error_string(m_archive);
    m_damage = reason != nullptr ? reason : "Damaged archive";
}

std::string ArchiveReader::takeDamage() { return std::exchange(m_damage, {}); }

}  // namespace zab::real
