// SPDX-License-Identifier: GPL-3.0-or-later
// A library for LD_PRELOAD that lists a process's system calls on the files of one folder, and makes one of them fail.
// tst_data_dir_faults.py loads it into the `zab` processes that it starts, and sets:
//   FAILING_DISK_FOLDER  the folder, without symbolic links; calls on other files are left alone
//   FAILING_DISK_LIST    gets a line "number, call, path, detail" for each finished call and each write to a socket
//   FAILING_DISK_CALL    the number of the call that fails, from 1
//   FAILING_DISK_FAULT   ENOSPC, EIO, kill, short (a write takes half its bytes), short+ENOSPC (the next one fails)
#include <dirent.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <climits>
#include <csignal>
#include <cstdarg>
#include <cstdlib>
#include <string>
#include <string_view>

namespace {

std::atomic<long> callCount = 0;
std::atomic<int> fullDescriptor = -1;

std::string_view setting(const char* name) {
    const char* value = std::getenv(name);
    return value ? value : "";
}

std::string pathOf(int descriptor) {
    char target[PATH_MAX];
    const std::string link = "/proc/self/fd/" + std::to_string(descriptor);
    const long size = syscall(SYS_readlinkat, AT_FDCWD, link.c_str(), target, sizeof target);
    return {target, size > 0 ? static_cast<std::size_t>(size) : 0};
}

bool isWatched(std::string_view path) {
    const std::string_view folder = setting("FAILING_DISK_FOLDER");
    return !folder.empty() && path.starts_with(folder);
}

void list(long number, const char* call, const std::string& path, const std::string& detail) {
    const int before = errno;
    static const long file = syscall(SYS_openat, AT_FDCWD, setting("FAILING_DISK_LIST").data(),
                                     O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    const std::string line = std::to_string(number) + "\t" + call + "\t" + path + "\t" + detail + "\n";
    syscall(SYS_write, file, line.data(), line.size());
    errno = before;
}

/// The test's znodes that these bytes name, such as "/paid-07 /paid-08 ".
std::string znodesIn(const void* bytes, std::size_t size) {
    constexpr std::string_view kPrefix = "/paid-";
    const std::string_view text(static_cast<const char*>(bytes), size);
    std::string found;
    for (std::size_t at = text.find(kPrefix); at != std::string_view::npos; at = text.find(kPrefix, at + 1))
        found.append(text.substr(at, kPrefix.size() + 2)).append(" ");
    return found;
}

/// `real(isShort)` makes the call. It returns a negative number for a failure.
long intercept(const char* call, const std::string& path, const std::string& detail, const auto& real) {
    if (!isWatched(path)) return real(false);
    const long number = ++callCount;
    const bool isChosen = setting("FAILING_DISK_CALL") == std::to_string(number);
    const std::string_view fault = isChosen ? setting("FAILING_DISK_FAULT") : "";
    if (isChosen) list(number, "fault", path, call);
    if (fault == "kill") std::raise(SIGKILL);
    if (fault == "ENOSPC" || fault == "EIO") {
        errno = fault == "EIO" ? EIO : ENOSPC;
        return -1;
    }
    const long result = real(fault.starts_with("short"));
    list(number, call, path, result < 0 ? "failed" : detail);
    return result;
}

template <class Result, class... Arguments>
Result callNext(const char* name, Arguments... arguments) {
    return reinterpret_cast<Result (*)(Arguments...)>(dlsym(RTLD_NEXT, name))(arguments...);
}

template <class... Arguments>
int forward(const char* call, const std::string& path, Arguments... arguments) {
    return static_cast<int>(intercept(call, path, "", [&](bool) { return callNext<int>(call, arguments...); }));
}

int openFile(const char* path, int flags, va_list rest) {
    const bool creates = (flags & O_CREAT) != 0 || (flags & O_TMPFILE) == O_TMPFILE;
    const unsigned mode = creates ? va_arg(rest, unsigned) : 0;
    const bool isNew = (flags & O_CREAT) != 0 && syscall(SYS_faccessat, AT_FDCWD, path, F_OK) != 0;
    const auto real = [&](bool) { return syscall(SYS_openat, AT_FDCWD, path, flags, mode); };
    return static_cast<int>(intercept("open", path, isNew ? "new" : "", real));
}

}  // namespace

// The C library's names are given as assembler labels, because its headers declare them in many variants.
#define REPLACES(result, name, parameters)           \
    result failing_##name parameters __asm__(#name); \
    result failing_##name parameters

REPLACES(int, open, (const char* path, int flags, ...)) {
    va_list rest;
    va_start(rest, flags);
    const int result = openFile(path, flags, rest);
    va_end(rest);
    return result;
}
int failingOpen64(const char* path, int flags, ...) __asm__("open64") __attribute__((alias("open")));

REPLACES(ssize_t, write, (int file, const void* bytes, std::size_t size)) {
    const std::string path = pathOf(file);
    if (path.starts_with("socket:")) list(0, "send", path, znodesIn(bytes, size));
    return intercept("write", path, znodesIn(bytes, size), [&](bool isShort) -> long {
        if (fullDescriptor == file) {
            fullDescriptor = -1;
            errno = ENOSPC;
            return -1;
        }
        if (isShort && size > 1 && setting("FAILING_DISK_FAULT") == "short+ENOSPC") fullDescriptor = file;
        return syscall(SYS_write, file, bytes, isShort ? (size + 1) / 2 : size);
    });
}

REPLACES(ssize_t, send, (int socket, const void* bytes, std::size_t size, int flags)) {
    list(0, "send", pathOf(socket), znodesIn(bytes, size));
    return callNext<ssize_t>("send", socket, bytes, size, flags);
}

REPLACES(ssize_t, read, (int file, void* bytes, std::size_t size)) {
    const auto real = [&](bool isShort) { return syscall(SYS_read, file, bytes, isShort ? 1 : size); };
    return intercept("read", pathOf(file), "", real);
}

// Linux releases the descriptor also when close fails. Only a file that was open for writing can lose anything.
REPLACES(int, close, (int file)) {
    const bool isWritten = (syscall(SYS_fcntl, file, F_GETFL) & O_ACCMODE) != O_RDONLY;
    const std::string path = isWritten ? pathOf(file) : std::string();
    const long result = syscall(SYS_close, file);
    return static_cast<int>(intercept("close", path, "", [result](bool) { return result; }));
}

REPLACES(int, rename, (const char* from, const char* to)) {
    return static_cast<int>(intercept("rename", from, to, [&](bool) { return callNext<int>("rename", from, to); }));
}

REPLACES(DIR*, opendir, (const char* path)) {
    DIR* folder = nullptr;
    intercept("opendir", path, "", [&](bool) { return (folder = callNext<DIR*>("opendir", path)) ? 0 : -1; });
    return folder;
}

REPLACES(dirent*, readdir, (DIR * folder)) {
    dirent* entry = nullptr;
    intercept("readdir", pathOf(dirfd(folder)), "", [&](bool) {
        errno = 0;
        entry = callNext<dirent*>("readdir", folder);
        return 0;
    });
    return entry;
}

REPLACES(off_t, lseek, (int file, off_t offset, int from)) {
    return intercept("lseek", pathOf(file), "", [&](bool) { return callNext<off_t>("lseek", file, offset, from); });
}

REPLACES(int, fsync, (int file)) { return forward("fsync", pathOf(file), file); }
REPLACES(int, fdatasync, (int file)) { return forward("fdatasync", pathOf(file), file); }
REPLACES(int, ftruncate, (int file, off_t size)) { return forward("ftruncate", pathOf(file), file, size); }
REPLACES(int, flock, (int file, int how)) { return forward("flock", pathOf(file), file, how); }
REPLACES(int, fstat, (int file, struct stat* status)) { return forward("fstat", pathOf(file), file, status); }
REPLACES(int, stat, (const char* path, struct stat* status)) { return forward("stat", path, path, status); }
REPLACES(int, access, (const char* path, int mode)) { return forward("access", path, path, mode); }
REPLACES(int, unlink, (const char* path)) { return forward("unlink", path, path); }
REPLACES(int, mkdir, (const char* path, mode_t mode)) { return forward("mkdir", path, path, mode); }
