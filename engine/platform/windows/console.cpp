// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/platform/console.h"

#include <QCoreApplication>
#include <QDir>
#include <QSemaphore>
#include <QStringEncoder>

#include <fcntl.h>
#include <io.h>
#include <windows.h>

#include <algorithm>
#include <memory>
#include <mutex>
#include <thread>
#include <tuple>
#include <utility>

namespace zab::platform {
namespace {

bool isConsoleBorrowed = false;

bool leadsSomewhere(DWORD stream) { return GetFileType(GetStdHandle(stream)) != FILE_TYPE_UNKNOWN; }

bool isConsole(HANDLE stream) {
    DWORD mode = 0;
    return GetConsoleMode(stream, &mode) != 0;
}

/// Needs no memory from the heap, so it can also report that there is none.
void printOnConsole(HANDLE console, std::string_view bytes) {
    constexpr std::size_t kMost = 4096;
    const auto continuesCharacter = [](char byte) { return (static_cast<unsigned char>(byte) & 0xc0) == 0x80; };
    while (!bytes.empty()) {
        std::size_t size = std::min(bytes.size(), kMost);
        for (int back = 0; back < 3 && size < bytes.size() && continuesCharacter(bytes[size]); ++back) --size;
        wchar_t text[kMost];
        const int length = MultiByteToWideChar(CP_UTF8, 0, bytes.data(), static_cast<int>(size), text, kMost);
        DWORD written = 0;
        WriteConsoleW(console, text, static_cast<DWORD>(length), &written, nullptr);
        bytes.remove_prefix(size);
    }
}

/// A stream that the caller has redirected stays where it is.
void borrowConsole() {
    const bool hasOutput = leadsSomewhere(STD_OUTPUT_HANDLE), hasError = leadsSomewhere(STD_ERROR_HANDLE);
    if ((hasOutput && hasError) || !AttachConsole(ATTACH_PARENT_PROCESS)) return;
    isConsoleBorrowed = true;
    if (!hasOutput) std::ignore = std::freopen("CONOUT$", "w+", stdout);
    if (!hasError) std::ignore = std::freopen("CONOUT$", "w+", stderr);
}

/// Blocks until there is input. Empty at the end. A console delivers Chinese only as UTF-16.
QByteArray readStandardInput(QStringEncoder& utf8) {
    constexpr DWORD kMost = 4096;
    constexpr wchar_t kCtrlZ = 0x1a;
    const HANDLE input = GetStdHandle(STD_INPUT_HANDLE);
    DWORD count = 0;
    if (!isConsole(input)) {
        char bytes[kMost];
        return ReadFile(input, bytes, kMost, &count, nullptr) ? QByteArray(bytes, count) : QByteArray();
    }
    wchar_t text[kMost];
    if (!ReadConsoleW(input, text, kMost, &count, nullptr) || count == 0 || text[0] == kCtrlZ) return {};
    return utf8(QStringView(text, count));
}

/// Shared with the reading thread, which cannot be stopped and so outlives the owner.
struct InputWatch {
    std::mutex mutex;
    QObject* owner = nullptr;
    std::function<void(const QByteArray&)> take;
    QSemaphore taken;
};

void passInputOn(const std::shared_ptr<InputWatch>& watch) {
    QStringEncoder utf8(QStringEncoder::Utf8);
    for (bool hasEnded = false; !hasEnded; watch->taken.acquire()) {  // one piece at a time, so memory stays bounded
        const QByteArray bytes = readStandardInput(utf8);
        hasEnded = bytes.isEmpty();
        const std::lock_guard lock(watch->mutex);
        if (!watch->owner) return;
        const auto deliver = [watch, bytes] {
            watch->take(bytes);
            watch->taken.release();
        };
        QMetaObject::invokeMethod(watch->owner, deliver, Qt::QueuedConnection);
    }
}

}  // namespace

void openConsole() {
    borrowConsole();
    for (std::FILE* stream : {stdin, stdout, stderr})
        if (_fileno(stream) >= 0) _setmode(_fileno(stream), _O_BINARY);
}

void leaveConsole() {
    if (std::exchange(isConsoleBorrowed, false)) FreeConsole();
}

void print(std::FILE* stream, std::string_view bytes) {
    if (_fileno(stream) < 0) return;
    const auto handle = reinterpret_cast<HANDLE>(_get_osfhandle(_fileno(stream)));
    if (isConsole(handle)) return printOnConsole(handle, bytes);
    std::fwrite(bytes.data(), 1, bytes.size(), stream);
    std::fflush(stream);
}

void reportError(const char* program, const QString& sentence) {
    if (isConsoleBorrowed || leadsSomewhere(STD_ERROR_HANDLE))
        return print(stderr, program + (": " + sentence.toStdString() + '\n'));
    MessageBoxW(nullptr, qUtf16Printable(sentence), qUtf16Printable(QCoreApplication::applicationName()),
                MB_OK | MB_ICONERROR);
}

QStringList expandWildcards(const QStringList& words) {
    QStringList expanded;
    for (const QString& word : words) {
        const QString pattern = QFileInfo(word).fileName(), folder = word.chopped(pattern.size());
        const bool isPattern = !word.startsWith(u'-') && (pattern.contains(u'*') || pattern.contains(u'?'));
        const QStringList names = isPattern ? QDir(folder).entryList({pattern}, QDir::Files) : QStringList();
        for (const QString& name : names) expanded << folder + name;
        if (names.isEmpty()) expanded << word;
    }
    return expanded;
}

void watchStandardInput(QObject& owner, std::function<void(const QByteArray&)> take) {
    const auto watch = std::make_shared<InputWatch>();
    watch->owner = &owner;
    watch->take = std::move(take);
    QObject::connect(&owner, &QObject::destroyed, [watch] {
        const std::lock_guard lock(watch->mutex);
        watch->owner = nullptr;
    });
    std::thread(passInputOn, watch).detach();
}

}  // namespace zab::platform
