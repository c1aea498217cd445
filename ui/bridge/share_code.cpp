// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bridge/share_code.h"

#include "engine/core/base/phrases.h"

#include <QDir>
#include <QRegularExpression>

namespace zab {
namespace {

constexpr QByteArray::Base64Options kMomentAlphabet = QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals;
constexpr char kPlainMoment = 0, kZippedMoment = 1;

QRegularExpressionMatch momentIn(const QString& text) {
    static const QRegularExpression moment(QStringLiteral("zab1[:\uff1a]([-\\w\\s>]*)"),
                                           QRegularExpression::CaseInsensitiveOption);
    return moment.match(text);
}

/// The last byte says how the others are packed. It is small, so the text never ends in a sign that a chat takes for
/// punctuation.
QByteArray sealed(const QByteArray& bytes, char packing) {
    const quint16 sum = qChecksum(bytes + packing);
    return bytes + static_cast<char>(sum >> 8U) + static_cast<char>(sum) + packing;
}

}  // namespace

std::span<const ShippedScript> shippedScripts() {
    static const std::vector<ShippedScript> all = [] {
        std::vector<ShippedScript> found;
        for (const char* folder : {"lessons", "questions", "scenarios", "exhibits", "challenges", "claims"}) {
            for (const QFileInfo& info : QDir(QStringLiteral(":/") + QLatin1String(folder))
                                             .entryInfoList({QStringLiteral("*.lab")}, QDir::Files, QDir::Name)) {
                QFile file(info.filePath());
                std::string text = file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
                auto script =
                    std::make_shared<const Script>(std::get<Script>(parseScript(text, info.fileName().toStdString())));
                found.push_back({std::string(folder).append("/").append(info.completeBaseName().toStdString()),
                                 std::move(text), std::move(script)});
            }
        }
        return found;
    }();
    return all;
}

QString momentText(const SharedMoment& moment) {
    const QByteArray plain = QByteArray::fromStdString(packed(moment)), zipped = qCompress(plain, 9);
    const QByteArray bytes = zipped.size() < plain.size() ? sealed(zipped, kZippedMoment) : sealed(plain, kPlainMoment);
    QString text = QStringLiteral("zab1:") + QString::fromLatin1(bytes.toBase64(kMomentAlphabet));
    return text.size() <= kLongestMoment ? text : QString();
}

bool hasMoment(const QString& text) { return momentIn(text).hasMatch(); }

std::variant<SharedMoment, Phrase> readMoment(const QString& text) {
    static const QRegularExpression gap(QStringLiteral("[\\s>]+"));
    QByteArray letters;
    for (const QString& piece :
         momentIn(text).captured(1).left(2 * kLongestMoment).split(gap, Qt::SkipEmptyParts).mid(0, 2000)) {
        letters += piece.toLatin1();
        const QByteArray bytes = QByteArray::fromBase64(letters, kMomentAlphabet);
        if (bytes.size() <= 3 || sealed(bytes.chopped(3), bytes.back()) != bytes) continue;
        const bool isZipped = bytes.back() == kZippedMoment && bytes.front() == 0;  // by its own word less than 16 MB
        return unpacked((isZipped ? qUncompress(bytes.chopped(3)) : bytes.chopped(3)).toStdString(), shippedScripts());
    }
    return letters.size() > kLongestMoment ? say::momentIsTooLong(kLongestMoment) : Phrase(say::momentIsDamaged);
}

}  // namespace zab
