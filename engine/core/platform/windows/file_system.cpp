// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/file_system.h"

#include "engine/core/platform/error_text.h"

#include <windows.h>

#include <algorithm>
#include <tuple>

namespace zab::platform {
namespace {

constexpr DWORD kShareAll = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;
constexpr std::size_t kMostAtOnce = std::size_t{1} << 24;  // network drives refuse very large transfers

/// The errors that have no counterpart in std::errc keep the sentence that Windows has for them.
class WindowsErrors : public std::error_category {
public:
    const char* name() const noexcept override { return "windows"; }
    std::string message(int code) const override {
        wchar_t text[512];
        const DWORD size = FormatMessageW(FORMAT_MESSAGE_FROM_SYSTEM | FORMAT_MESSAGE_IGNORE_INSERTS, nullptr,
                                          static_cast<DWORD>(code), 0, text, std::size(text), nullptr);
        if (size == 0) return "Windows error " + std::to_string(code);
        return asReason(QString::fromWCharArray(text, size)).toStdString();
    }
    std::error_condition default_error_condition(int code) const noexcept override {
        if (code == ERROR_SHARING_VIOLATION) return std::errc::device_or_resource_busy;
        if (code == ERROR_LOCK_VIOLATION) return std::errc::operation_would_block;
        return {code, *this};
    }
};

std::error_code errorOf(DWORD code) {
    static const WindowsErrors windowsErrors;
    switch (code) {
        case ERROR_FILE_NOT_FOUND:
        case ERROR_PATH_NOT_FOUND: return std::make_error_code(std::errc::no_such_file_or_directory);
        case ERROR_ACCESS_DENIED: return std::make_error_code(std::errc::permission_denied);
        case ERROR_FILE_EXISTS:
        case ERROR_ALREADY_EXISTS: return std::make_error_code(std::errc::file_exists);
        case ERROR_DIRECTORY: return std::make_error_code(std::errc::not_a_directory);
        case ERROR_DISK_FULL:
        case ERROR_HANDLE_DISK_FULL: return std::make_error_code(std::errc::no_space_on_device);
        case ERROR_WRITE_PROTECT: return std::make_error_code(std::errc::read_only_file_system);
        case ERROR_BROKEN_PIPE:
        case ERROR_NO_DATA: return std::make_error_code(std::errc::broken_pipe);
        default: return {static_cast<int>(code), windowsErrors};
    }
}

std::error_code errorIf(bool hasFailed) { return hasFailed ? errorOf(GetLastError()) : std::error_code(); }

/// A long path works only in full, and with the prefix that turns off the limit of 260 characters.
std::wstring nativePath(const std::string& path) {
    constexpr std::size_t kLongestPlain = MAX_PATH - 13;  // a folder needs room for a short file name
    std::wstring given = QString::fromStdString(path).toStdWString();
    std::wstring full(GetFullPathNameW(given.c_str(), 0, nullptr, nullptr), L'\0');
    full.resize(GetFullPathNameW(given.c_str(), static_cast<DWORD>(full.size()), full.data(), nullptr));
    if (full.size() <= kLongestPlain || full.starts_with(LR"(\\?\)")) return given;
    return full.starts_with(LR"(\\)") ? LR"(\\?\UNC)" + full.substr(1) : LR"(\\?\)" + full;
}

HANDLE nativeOf(std::intptr_t handle) { return reinterpret_cast<HANDLE>(handle); }

/// Virus scanners, the search indexer, and OneDrive hold a new file open for a moment. Windows then refuses to open it
/// with a sharing violation, and to replace it with `alsoTransient`. Gives up after four seconds.
bool patiently(const auto& call, DWORD alsoTransient = ERROR_SHARING_VIOLATION) {
    constexpr DWORD kLongestPauseMs = 2048;
    for (DWORD pauseMs = 1; !call(); pauseMs *= 2) {
        const DWORD code = GetLastError();
        if ((code != ERROR_SHARING_VIOLATION && code != alsoTransient) || pauseMs > kLongestPauseMs) return false;
        Sleep(pauseMs);
    }
    return true;
}

/// Also opens folders.
HANDLE openNative(const std::string& path, DWORD access, DWORD creation = OPEN_EXISTING, DWORD sharing = kShareAll) {
    const DWORD flags = creation == OPEN_EXISTING ? FILE_FLAG_BACKUP_SEMANTICS : FILE_ATTRIBUTE_NORMAL;
    const std::wstring name = nativePath(path);
    HANDLE file = INVALID_HANDLE_VALUE;
    patiently([&] {
        file = CreateFileW(name.c_str(), access, sharing, nullptr, creation, flags, nullptr);
        return file != INVALID_HANDLE_VALUE;
    });
    return file;
}

/// The name behind all links. Empty on the few drives that cannot tell.
std::wstring finalPathOf(HANDLE file) {
    std::wstring path(GetFinalPathNameByHandleW(file, nullptr, 0, 0), L'\0');
    path.resize(GetFinalPathNameByHandleW(file, path.data(), static_cast<DWORD>(path.size()), 0));
    return path;
}

/// Opens `path` for the time of one call.
std::error_code withOpen(const std::string& path, DWORD access, const auto& call) {
    const HANDLE file = openNative(path, access);
    if (file == INVALID_HANDLE_VALUE) return errorIf(true);
    const std::error_code error = call(file);
    CloseHandle(file);
    return error;
}

std::error_code statusOf(HANDLE file, Status& status) {
    status = {};
    status.kind = Kind::Stream;
    if (GetFileType(file) != FILE_TYPE_DISK) return {};
    BY_HANDLE_FILE_INFORMATION native{};
    if (!GetFileInformationByHandle(file, &native)) return errorIf(true);
    const auto joined = [](std::uint64_t high, std::uint64_t low) { return high << 32 | low; };
    status.kind = native.dwFileAttributes & FILE_ATTRIBUTE_DIRECTORY ? Kind::Folder : Kind::Regular;
    status.size = static_cast<std::int64_t>(joined(native.nFileSizeHigh, native.nFileSizeLow));
    // Network drives may number all files alike, or differently each time, so the name is the better identity.
    const std::wstring name = finalPathOf(file);
    status.identity = {native.dwVolumeSerialNumber, name.empty() ? joined(native.nFileIndexHigh, native.nFileIndexLow)
                                                                 : std::hash<std::wstring>()(name)};
    return {};
}

/// A new file inherits the permissions of its folder, which may be wider than those of the file that it replaces.
void copyPermissions(const std::wstring& from, const std::wstring& to) {
    DWORD size = 0;
    GetFileSecurityW(from.c_str(), DACL_SECURITY_INFORMATION, nullptr, 0, &size);
    std::vector<char> descriptor(size);
    if (size > 0 && GetFileSecurityW(from.c_str(), DACL_SECURITY_INFORMATION, descriptor.data(), size, &size))
        SetFileSecurityW(to.c_str(), DACL_SECURITY_INFORMATION, descriptor.data());  // FAT has none
}

}  // namespace

Handle::~Handle() { std::ignore = close(); }

std::error_code Handle::openForReading(const std::string& path) {
    if (const std::error_code error = close()) return error;
    m_native = reinterpret_cast<std::intptr_t>(openNative(path, GENERIC_READ));
    return errorIf(!isOpen());
}

// Nobody may delete the file while it is open. That protects a lock file, since Windows cannot lock its folder.
std::error_code Handle::openForWriting(const std::string& path) {
    if (const std::error_code error = close()) return error;
    const HANDLE file = openNative(path, GENERIC_WRITE, OPEN_ALWAYS, FILE_SHARE_READ | FILE_SHARE_WRITE);
    m_native = reinterpret_cast<std::intptr_t>(file);
    return errorIf(!isOpen());
}

std::error_code Handle::openStandardOutput() {
    if (const std::error_code error = close()) return error;
    const HANDLE self = GetCurrentProcess();
    HANDLE copy = nullptr;
    if (!DuplicateHandle(self, GetStdHandle(STD_OUTPUT_HANDLE), self, &copy, 0, FALSE, DUPLICATE_SAME_ACCESS))
        return errorIf(true);
    m_native = reinterpret_cast<std::intptr_t>(copy);
    return {};
}

// The permissions are carried over by rename().
std::error_code Handle::createNew(const std::string& path, const Status&) {
    if (const std::error_code error = close()) return error;
    m_native = reinterpret_cast<std::intptr_t>(openNative(path, GENERIC_WRITE, CREATE_NEW));
    return errorIf(!isOpen());
}

std::error_code Handle::status(Status& status) const { return statusOf(nativeOf(m_native), status); }

std::error_code Handle::read(std::string& bytes, std::size_t most) const {
    const std::size_t before = bytes.size();
    const auto size = static_cast<DWORD>(std::min(most, kMostAtOnce));
    bytes.resize(before + size);
    DWORD count = 0;
    const std::error_code error = errorIf(!ReadFile(nativeOf(m_native), &bytes[before], size, &count, nullptr));
    bytes.resize(before + count);
    return error == std::errc::broken_pipe ? std::error_code() : error;  // the end of a pipe
}

std::error_code Handle::write(std::string_view bytes) const {
    while (!bytes.empty()) {
        const auto size = static_cast<DWORD>(std::min(bytes.size(), kMostAtOnce));
        DWORD count = 0;
        if (!WriteFile(nativeOf(m_native), bytes.data(), size, &count, nullptr)) return errorIf(true);
        if (count == 0) return std::make_error_code(std::errc::no_space_on_device);
        bytes.remove_prefix(count);
    }
    return {};
}

std::error_code Handle::seek(std::int64_t position) const {
    LARGE_INTEGER place{};
    place.QuadPart = position;
    return errorIf(!SetFilePointerEx(nativeOf(m_native), place, nullptr, FILE_BEGIN));
}

std::error_code Handle::truncate(std::int64_t size) const {
    FILE_END_OF_FILE_INFO end{};
    end.EndOfFile.QuadPart = size;
    return errorIf(!SetFileInformationByHandle(nativeOf(m_native), FileEndOfFileInfo, &end, sizeof end));
}

std::error_code Handle::syncData() const { return syncAll(); }

// A file has the access list of its folder, and a user's own folders are private.
void Handle::makePrivate() const {}

std::error_code Handle::syncAll() const { return errorIf(!FlushFileBuffers(nativeOf(m_native))); }

// Others cannot read locked bytes, so the lock is on a byte that no file reaches.
std::error_code Handle::lock() const {
    Status file;
    if (const std::error_code error = status(file)) return error;
    if (file.kind != Kind::Regular) return std::make_error_code(std::errc::not_supported);
    OVERLAPPED place{};
    place.OffsetHigh = 0x4000'0000;
    return errorIf(
        !LockFileEx(nativeOf(m_native), LOCKFILE_EXCLUSIVE_LOCK | LOCKFILE_FAIL_IMMEDIATELY, 0, 1, 0, &place));
}

std::error_code Handle::close() { return errorIf(isOpen() && !CloseHandle(nativeOf(std::exchange(m_native, -1)))); }

std::error_code status(const std::string& path, Status& status) {
    status = {};
    if (path.starts_with(R"(\\.\)") || path.starts_with("//./")) {  // opening a named pipe would use it up
        status.kind = Kind::Stream;
        return {};
    }
    const std::error_code error = withOpen(path, 0, [&status](HANDLE file) { return statusOf(file, status); });
    return error == std::errc::no_such_file_or_directory ? std::error_code() : error;
}

std::error_code followLinks(std::string& path, bool& isDescriptor) {
    isDescriptor = false;
    const DWORD attributes = GetFileAttributesW(nativePath(path).c_str());
    if (attributes == INVALID_FILE_ATTRIBUTES || !(attributes & FILE_ATTRIBUTE_REPARSE_POINT)) return {};
    return withOpen(path, 0, [&path](HANDLE file) {
        if (const std::wstring target = finalPathOf(file); !target.empty())
            path = QString::fromStdWString(target).toStdString();
        return std::error_code();
    });
}

std::error_code checkWritable(const std::string& path) {
    return withOpen(path, GENERIC_WRITE, [](HANDLE) { return std::error_code(); });
}

std::error_code rename(const std::string& from, const std::string& to) {
    const std::wstring source = nativePath(from), target = nativePath(to);
    copyPermissions(target, source);
    const auto move = [&] {
        return MoveFileExW(source.c_str(), target.c_str(), MOVEFILE_REPLACE_EXISTING | MOVEFILE_WRITE_THROUGH);
    };
    return errorIf(!patiently(move, ERROR_ACCESS_DENIED));
}

std::error_code remove(const std::string& path) {
    const std::wstring name = nativePath(path);
    return errorIf(!patiently([&name] { return DeleteFileW(name.c_str()); }));
}

// The file cannot be deleted while it is open. If another process locks it in between, that one keeps it open.
void removeAndClose(const std::string& path, Handle& handle) {
    std::ignore = handle.close();
    DeleteFileW(nativePath(path).c_str());
}

std::error_code makeFolder(const std::string& path) {
    return errorIf(!CreateDirectoryW(nativePath(path).c_str(), nullptr));
}

// Only a writer may flush. A file that we may not write was not written by us.
std::error_code syncFile(const std::string& path) {
    const std::error_code error =
        withOpen(path, GENERIC_WRITE, [](HANDLE file) { return errorIf(!FlushFileBuffers(file)); });
    return error == std::errc::permission_denied ? std::error_code() : error;
}

// Only NTFS flushes folders, and only for those who may write them. rename() writes through on all file systems.
std::error_code syncFolder(const std::string& path) {
    const HANDLE folder = CreateFileW(nativePath(path).c_str(), GENERIC_WRITE, kShareAll, nullptr, OPEN_EXISTING,
                                      FILE_FLAG_BACKUP_SEMANTICS, nullptr);
    if (folder == INVALID_HANDLE_VALUE) return {};
    FlushFileBuffers(folder);
    CloseHandle(folder);
    return {};
}

std::error_code listFolder(const std::string& path, std::vector<std::string>& names) {
    names.clear();
    WIN32_FIND_DATAW entry{};
    const std::string pattern = path + (path.ends_with('\\') || path.ends_with(':') ? "*" : "\\*");
    const HANDLE search = FindFirstFileW(nativePath(pattern).c_str(), &entry);
    if (search == INVALID_HANDLE_VALUE) return errorIf(GetLastError() != ERROR_FILE_NOT_FOUND);  // an empty drive
    do {
        const std::string name = QString::fromWCharArray(entry.cFileName).toStdString();
        if (name != "." && name != "..") names.push_back(name);
    } while (FindNextFileW(search, &entry));
    const std::error_code error = errorIf(GetLastError() != ERROR_NO_MORE_FILES);
    FindClose(search);
    return error;
}

std::pair<std::string, std::string> splitPath(const std::string& path) {
    const std::size_t last = path.find_last_not_of("/\\");
    if (last == std::string::npos || path[last] == ':') return {path, {}};
    const std::size_t separator = path.find_last_of("/\\:", last);
    if (separator == std::string::npos) return {"./", path.substr(0, last + 1)};
    return {path.substr(0, separator + 1), path.substr(separator + 1, last - separator)};
}

std::int64_t processId() { return GetCurrentProcessId(); }

}  // namespace zab::platform
