// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/live/word_reply.h"

#include <algorithm>

namespace zab::real::live {
namespace {

qsizetype lineWithKey(const QStringList& lines, const char* key) {
    const auto found =
        std::ranges::find_if(lines, [key](const QString& line) { return line.startsWith(QLatin1String(key)); });
    return found == lines.end() ? -1 : found - lines.begin();
}

}  // namespace

QString nameOf(FourLetterWord word) {
    return QLatin1String(word == FourLetterWord::Srvr ? "srvr" : word == FourLetterWord::Conf ? "conf" : "mntr");
}

WordReply WordReply::ofBytes(const QString& host, FourLetterWord word, const QByteArray& bytes) {
    constexpr qsizetype kLongestLine = 400;
    WordReply reply{host, word, Status::Answered};
    for (const QByteArray& raw : bytes.split('\n')) {
        QString line = QString::fromUtf8(raw.left(kLongestLine));
        for (QChar& c : line)
            if (c.category() == QChar::Other_Control) c = QLatin1Char(' ');
        reply.lines << line.trimmed();
    }
    const QString first = reply.lines.value(0);
    if (first.contains(QLatin1String("not in the whitelist"))) reply.outcome = Status::NotWhitelisted;
    if (first.contains(QLatin1String("not currently serving requests"))) reply.outcome = Status::NotServing;
    return reply;
}

QString WordReply::value(const char* key) const {
    const qsizetype at = lineWithKey(lines, key);
    return at < 0 ? QString() : lines[at].mid(QLatin1String(key).size()).trimmed();
}

std::vector<LineRef> WordReply::cite(std::initializer_list<const char*> keys) const {
    const std::string source = (host + ' ' + (request.isEmpty() ? nameOf(word) : request)).toStdString();
    std::vector<LineRef> cited;
    for (const char* key : keys)
        if (const qsizetype at = lineWithKey(lines, key); at >= 0)
            cited.push_back(std::make_shared<const SourceLine>(
                SourceLine{source, isFromServer() ? at + 1 : 0, lines[at].toStdString()}));
    return cited;
}

}  // namespace zab::real::live
