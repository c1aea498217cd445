// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/file_system.h"

#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <climits>
#include <cstdlib>
#include <memory>
#include <tuple>

namespace zab::platform {
namespace {

constexpr std::uint32_t kUsualPermissions = 0666;  // before the umask

std::error_code lastError() { return {errno, std::generic_category()}; }

std::error_code errorIf(bool hasFailed) { return hasFailed ? lastError() : std::error_code(); }

/// Repeats a call that a signal has interrupted.
auto uninterrupted(const auto& call) {
    auto result = call();
    while (result < 0 && errno == EINTR) result = call();
    return result;
}

std::error_code openInto(std::intptr_t& native, const std::string& path, int flags, std::uint32_t permissions) {
    native = uninterrupted([&] { return ::open(path.c_str(), flags | O_CLOEXEC | O_NOCTTY, permissions); });
    return errorIf(native < 0);
}

Status statusOf(const struct stat& native) {
    Kind kind = Kind::Stream;
    if (S_ISREG(native.st_mode)) kind = Kind::Regular;
    if (S_ISDIR(native.st_mode)) kind = Kind::Folder;
    return {kind, native.st_size, {native.st_dev, native.st_ino}, native.st_mode & 0777U, native.st_uid, native.st_gid};
}

bool holdsDescriptors(const std::string& folder) {
    char real[PATH_MAX];
    if (!::realpath(folder.c_str(), real)) return false;
    const std::string_view name = real;
    return name == "/dev/fd" || (name.starts_with("/proc/") && name.ends_with("/fd"));
}

}  // namespace

Handle::~Handle() { std::ignore = close(); }

std::error_code Handle::openForReading(const std::string& path) {
    const std::error_code error = close();
    return error ? error : openInto(m_native, path, O_RDONLY, 0);
}

std::error_code Handle::openForWriting(const std::string& path) {
    const std::error_code error = close();
    return error ? error : openInto(m_native, path, O_WRONLY | O_CREAT, kUsualPermissions);
}

std::error_code Handle::openStandardOutput() {
    if (const std::error_code error = close()) return error;
    m_native = ::fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
    return errorIf(!isOpen());
}

std::error_code Handle::createNew(const std::string& path, const Status& model) {
    const bool hasModel = model.kind != Kind::Missing;
    const std::uint32_t permissions = hasModel ? model.permissions : kUsualPermissions;
    if (const std::error_code error = close()) return error;
    if (const std::error_code error = openInto(m_native, path, O_WRONLY | O_CREAT | O_EXCL, permissions)) return error;
    if (!hasModel) return {};
    // Only root may give a file away, and some file systems have neither owners nor permissions. The file is then
    // no more open than its model, because the umask only takes permissions away.
    const int file = static_cast<int>(m_native);
    if (::fchown(file, model.owner, model.group) != 0) std::ignore = ::fchown(file, ::geteuid(), model.group);
    std::ignore = ::fchmod(file, permissions);
    return {};
}

std::error_code Handle::status(Status& status) const {
    struct stat native = {};
    if (::fstat(static_cast<int>(m_native), &native) != 0) return lastError();
    status = statusOf(native);
    return {};
}

std::error_code Handle::read(std::string& bytes, std::size_t most) const {
    const std::size_t before = bytes.size();
    bytes.resize(before + most);
    const ssize_t count = uninterrupted([&] { return ::read(static_cast<int>(m_native), &bytes[before], most); });
    const std::error_code error = errorIf(count < 0);
    bytes.resize(before + static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
    return error;
}

std::error_code Handle::write(std::string_view bytes) const {
    constexpr std::size_t kMostAtOnce = std::size_t{1} << 30;  // macOS refuses 2 GB
    const int file = static_cast<int>(m_native);
    while (!bytes.empty()) {
        const std::size_t size = std::min(bytes.size(), kMostAtOnce);
        const ssize_t count = uninterrupted([&] { return ::write(file, bytes.data(), size); });
        if (count > 0) {
            bytes.remove_prefix(static_cast<std::size_t>(count));
        } else if (count == 0) {
            return std::make_error_code(std::errc::no_space_on_device);
        } else if (errno == EAGAIN) {  // an inherited pipe may be non-blocking
            pollfd room{file, POLLOUT, 0};
            if (uninterrupted([&] { return ::poll(&room, 1, -1); }) < 0) return lastError();
        } else {
            return lastError();
        }
    }
    return {};
}

std::error_code Handle::seek(std::int64_t position) const {
    return errorIf(::lseek(static_cast<int>(m_native), position, SEEK_SET) < 0);
}

std::error_code Handle::truncate(std::int64_t size) const {
    return errorIf(uninterrupted([&] { return ::ftruncate(static_cast<int>(m_native), size); }) != 0);
}

std::error_code Handle::syncData() const {
#ifdef __linux__
    return errorIf(uninterrupted([&] { return ::fdatasync(static_cast<int>(m_native)); }) != 0);
#else
    return syncAll();
#endif
}

void Handle::makePrivate() const {
    if (Status now; !status(now) && now.kind == Kind::Regular)
        std::ignore = ::fchmod(static_cast<int>(m_native), now.permissions & S_IRWXU);
}

std::error_code Handle::syncAll() const {
#ifdef F_FULLFSYNC  // on macOS, fsync stops at the drive's cache
    if (::fcntl(static_cast<int>(m_native), F_FULLFSYNC) == 0) return {};
    if (errno != ENOTSUP && errno != EINVAL && errno != ENOTTY) return lastError();
#endif
    return errorIf(uninterrupted([&] { return ::fsync(static_cast<int>(m_native)); }) != 0);
}

std::error_code Handle::lock() const {
    return errorIf(uninterrupted([&] { return ::flock(static_cast<int>(m_native), LOCK_EX | LOCK_NB); }) != 0);
}

// An interrupted close has released the descriptor and must not be repeated.
std::error_code Handle::close() {
    return errorIf(isOpen() && ::close(static_cast<int>(std::exchange(m_native, -1))) != 0 && errno != EINTR);
}

std::error_code status(const std::string& path, Status& status) {
    struct stat native = {};
    status = {};
    if (::stat(path.c_str(), &native) != 0) return errorIf(errno != ENOENT);
    status = statusOf(native);
    return {};
}

std::error_code followLinks(std::string& path, bool& isDescriptor) {
    constexpr int kMostLinks = 40;
    for (int links = 0; links < kMostLinks; ++links) {
        const std::string folder = splitPath(path).first;
        isDescriptor = holdsDescriptors(folder);
        if (isDescriptor) return {};
        char target[PATH_MAX];
        const ssize_t size = ::readlink(path.c_str(), target, sizeof target);
        if (size <= 0) return errorIf(size < 0 && errno != EINVAL && errno != ENOENT);
        path = target[0] == '/' ? std::string() : folder;
        path.append(target, static_cast<std::size_t>(size));
    }
    return std::make_error_code(std::errc::too_many_symbolic_link_levels);
}

std::error_code checkWritable(const std::string& path) { return errorIf(::access(path.c_str(), W_OK) != 0); }

std::error_code rename(const std::string& from, const std::string& to) {
    return errorIf(::rename(from.c_str(), to.c_str()) != 0);
}

std::error_code remove(const std::string& path) { return errorIf(::unlink(path.c_str()) != 0); }

void removeAndClose(const std::string& path, Handle& handle) {
    ::unlink(path.c_str());
    std::ignore = handle.close();
}

std::error_code makeFolder(const std::string& path) { return errorIf(::mkdir(path.c_str(), 0777) != 0); }

std::error_code syncFile(const std::string& path) {
    Handle file;
    const std::error_code error = file.openForReading(path);
    return error ? error : file.syncData();
}

std::error_code syncFolder(const std::string& path) {
    Handle folder;
    std::error_code error = folder.openForReading(path);
    if (!error) error = folder.syncAll();
    // A folder that may be written but not listed cannot be synced, and some file systems sync no folders.
    const bool isImpossible = error == std::errc::permission_denied || error == std::errc::invalid_argument ||
                              error == std::errc::not_supported;
    return isImpossible ? std::error_code() : error;
}

std::error_code listFolder(const std::string& path, std::vector<std::string>& names) {
    names.clear();
    const std::unique_ptr<DIR, int (*)(DIR*)> folder(::opendir(path.c_str()), ::closedir);
    if (!folder) return lastError();
    for (;;) {
        errno = 0;
        const dirent* entry = ::readdir(folder.get());
        if (!entry) return errorIf(errno != 0);
        if (const std::string_view name = entry->d_name; name != "." && name != "..") names.emplace_back(name);
    }
}

std::pair<std::string, std::string> splitPath(const std::string& path) {
    const std::size_t last = path.find_last_not_of('/');
    if (last == std::string::npos) return {path, {}};
    const std::size_t slash = path.rfind('/', last);
    if (slash == std::string::npos) return {"./", path.substr(0, last + 1)};
    return {path.substr(0, slash + 1), path.substr(slash + 1, last - slash)};
}

std::int64_t processId() { return ::getpid(); }

}  // namespace zab::platform
