// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/console.h"

#include <QCoreApplication>
#include <QDir>
#include <QRegularExpression>
#include <QWinEventNotifier>

#include <fcntl.h>
#include <io.h>
#include <windows.h>

#include <algorithm>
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

/// The event loop cannot wait for standard input, so a thread reads it, one piece at a time. Nothing can stop that
/// thread, and the end of the process kills it wherever it is. It therefore uses only the kernel, and holds no lock
/// of Qt or of the C library, which the main thread would wait for forever.
struct InputPiece {
    static constexpr DWORD kMost = 4096;
    bool isFromConsole = false;  ///< a console delivers Chinese only as UTF-16
    HANDLE isRead = nullptr, isTaken = nullptr;
    char bytes[kMost] = {};
    wchar_t text[kMost] = {};
    DWORD count = 0;  ///< 0 at the end
} inputPiece;

DWORD WINAPI readStandardInput(void*) {
    constexpr wchar_t kCtrlZ = 0x1a;
    InputPiece& piece = inputPiece;
    HANDLE input = GetStdHandle(STD_INPUT_HANDLE);
    do {
        const BOOL isRead = piece.isFromConsole
                                ? ReadConsoleW(input, piece.text, InputPiece::kMost, &piece.count, nullptr)
                                : ReadFile(input, piece.bytes, InputPiece::kMost, &piece.count, nullptr);
        if (!isRead || piece.text[0] == kCtrlZ) piece.count = 0;
        SetEvent(piece.isRead);
        WaitForSingleObject(piece.isTaken, INFINITE);
    } while (piece.count > 0);
    return 0;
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

QString commandLine(const QStringList& words) {
    static const QRegularExpression plain(QStringLiteral(R"(\A[\w+=:./\\\x{100}-\x{10ffff}-]+\z)"));
    QStringList quoted;
    for (QString word : words)
        quoted << (plain.match(word).hasMatch() ? word : u'"' + word.replace(u'"', QLatin1String("\\\"")) + u'"');
    return quoted.join(u' ');
}

void watchStandardInput(QObject& owner, std::function<void(const QByteArray&)> take) {
    InputPiece& piece = inputPiece;
    piece.isFromConsole = isConsole(GetStdHandle(STD_INPUT_HANDLE));
    piece.isRead = CreateEventW(nullptr, FALSE, FALSE, nullptr);
    piece.isTaken = CreateEventW(nullptr, FALSE, FALSE, nullptr);
    const auto* notifier = new QWinEventNotifier(piece.isRead, &owner);
    QObject::connect(notifier, &QWinEventNotifier::activated, &owner, [&piece, take = std::move(take)] {
        take(piece.isFromConsole ? QStringView(piece.text, piece.count).toUtf8()
                                 : QByteArray(piece.bytes, piece.count));
        SetEvent(piece.isTaken);
    });
    CloseHandle(CreateThread(nullptr, 0, readStandardInput, nullptr, 0, nullptr));
}

}  // namespace zab::platform
