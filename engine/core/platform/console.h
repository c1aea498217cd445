// SPDX-License-Identifier: GPL-3.0-or-later
// Standard input, output, and error. On every system they carry UTF-8, and lines end with a bare line feed.
#pragma once

#include <QIODevice>
#include <QTextStream>

#include <cstdio>
#include <functional>
#include <string_view>

namespace zab::platform {

/// Call it first in main(). On Windows, a program with a window borrows the console that started it.
void openConsole();
/// Call it before a window opens, so that closing the borrowed console does not close the window.
void leaveConsole();

/// Writes to stdout or stderr, and flushes it. Text for people goes through here, because a Windows console shows
/// Chinese correctly only if it gets UTF-16. A failure shows in ferror().
void print(std::FILE* stream, std::string_view bytes);

/// A QTextStream for print().
class ConsoleStream : public QTextStream {
public:
    explicit ConsoleStream(std::FILE* stream) : m_device(stream) { setDevice(&m_device); }
    ~ConsoleStream() override { setDevice(nullptr); }  // flushes while the device exists

private:
    struct Device : QIODevice {
        explicit Device(std::FILE* to) : stream(to) { open(WriteOnly | Unbuffered); }
        bool isSequential() const override { return true; }
        qint64 readData(char*, qint64) override { return -1; }
        qint64 writeData(const char* bytes, qint64 size) override {
            print(stream, {bytes, static_cast<std::size_t>(size)});
            return size;
        }
        std::FILE* stream;
    };
    Device m_device;
};

/// Prints "program: sentence" on standard error. On Windows, it shows a message box if there is no standard error.
void reportError(const char* program, const QString& sentence);

/// Replaces each word with * or ? by the files that it matches, if any. Only the shells of Windows leave this to us.
QStringList expandWildcards(const QStringList& words);

/// The words as one line for this system's shell, in quotes where they need them.
QString commandLine(const QStringList& words);

/// Calls `take` in the thread of `owner` with each piece of standard input, and at the end with an empty one.
/// Call it only once.
void watchStandardInput(QObject& owner, std::function<void(const QByteArray&)> take);

}  // namespace zab::platform
