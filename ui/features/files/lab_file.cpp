// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/files/lab_file.h"

#include "engine/core/base/spelling.h"
#include "engine/core/files/text_encoding.h"
#include "engine/core/platform/error_text.h"
#include "engine/runs/document/document.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace zab {

std::optional<std::string> readLabFile(const QString& name, const QString& encoding, QString& problem) {
    const auto fail = [&](const QString& why) {
        problem = QCoreApplication::translate("zab", "Cannot read the file '%1': %2.")
                      .arg(QDir::toNativeSeparators(name), why);
        return std::nullopt;
    };
    const bool isInput = name == QLatin1String("-");
    if (!isInput && QFileInfo(name).isDir()) return fail(QCoreApplication::translate("zab", "it is a folder"));
    QFile file(name);
    // By its descriptor, because Qt makes a FILE* nonblocking and then takes an empty pipe for the end.
    constexpr QIODevice::OpenMode kMode = QIODevice::ReadOnly | QIODevice::Unbuffered;
    if (!(isInput ? file.open(0, kMode) : file.open(kMode))) return fail(platform::asReason(file.errorString()));

    std::string bytes, block(std::size_t{1} << 16, '\0');
    if (file.size() <= Document::kMostBytes) bytes.reserve(static_cast<std::size_t>(file.size()));
    for (bool fits = file.size() <= Document::kMostBytes; fits;) {
        const qint64 count = file.read(block.data(), std::ssize(block));
        if (count < 0) return fail(platform::asReason(file.errorString()));
        if (count == 0) return files::decodedText(std::move(bytes), encoding);
        fits = std::ssize(bytes) + count <= Document::kMostBytes;
        if (fits) bytes.append(block, 0, static_cast<std::size_t>(count));
    }
    problem = QCoreApplication::translate("zab", "The file '%1' exceeds ZabLab's 1 GB limit.")
                  .arg(QDir::toNativeSeparators(name));
    return std::nullopt;
}

std::optional<std::string> readTextFile(const QString& name, const std::optional<QString>& encoding, QString& problem) {
    const std::optional<std::string> bytes = readLabFile(name, encoding.value_or(QString()), problem);
    if (!bytes) return std::nullopt;
    QByteArray text = QByteArray::fromStdString(std::string(script::withoutPadding(*bytes)));
    text.replace("\r\n", "\n").replace('\r', '\n');
    for (int number = 1; const QByteArray& line : text.split('\n')) {
        if (!line.isValidUtf8() || line.contains('\0')) {
            problem = undecodedSentence(QDir::toNativeSeparators(name) + u':' + QString::number(number), encoding);
            return std::nullopt;
        }
        ++number;
    }
    return text.toStdString();
}

QString undecodedSentence(const QString& place, const std::optional<QString>& encoding) {
    if (!encoding)
        return QCoreApplication::translate("zab", "%1: this is not UTF-8 text, so save the file as UTF-8.").arg(place);
    if (!encoding->isEmpty())
        return QCoreApplication::translate(
                   "zab", "%1: this is not %2 text, so save the file as UTF-8, or name another --encoding.")
            .arg(place, *encoding);
    return QCoreApplication::translate("zab",
                                       "%1: this is not UTF-8 text, so save the file as UTF-8, or name its encoding, "
                                       "as in --encoding %2.")
        .arg(place, files::offeredEncodings().first());
}

}  // namespace zab
