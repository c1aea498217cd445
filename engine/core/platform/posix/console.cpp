// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/console.h"

#include <QRegularExpression>
#include <QSocketNotifier>

#include <unistd.h>

namespace zab::platform {

void openConsole() {}

void leaveConsole() {}

void print(std::FILE* stream, std::string_view bytes) {
    std::fwrite(bytes.data(), 1, bytes.size(), stream);
    std::fflush(stream);
}

void reportError(const char* program, const QString& sentence) {
    std::fprintf(stderr, "%s: %s\n", program, sentence.toUtf8().constData());
}

QStringList expandWildcards(const QStringList& words) { return words; }

QString commandLine(const QStringList& words) {
    static const QRegularExpression plain(QStringLiteral(R"(\A[\w@%+=:,./\x{100}-\x{10ffff}-]+\z)"));
    QStringList quoted;
    for (QString word : words)
        quoted << (plain.match(word).hasMatch() ? word : u'\'' + word.replace(u'\'', QLatin1String("'\\''")) + u'\'');
    return quoted.join(u' ');
}

void watchStandardInput(QObject& owner, std::function<void(const QByteArray&)> take) {
    auto* input = new QSocketNotifier(STDIN_FILENO, QSocketNotifier::Read, &owner);
    QObject::connect(input, &QSocketNotifier::activated, &owner, [input, take = std::move(take)] {
        char bytes[4096];
        const ssize_t count = ::read(STDIN_FILENO, bytes, sizeof bytes);
        if (count <= 0) input->setEnabled(false);
        take(count > 0 ? QByteArray(bytes, count) : QByteArray());
    });
}

}  // namespace zab::platform
