// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/incidents/summary_words.h"

#include "ui/words/text/markup.h"
#include "ui/words/text/real_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace zab::real {
namespace {

bool isHanAt(const QString& text, qsizetype place) {
    return place >= 0 && place < text.size() && text[place].script() == QChar::Script_Han;
}

QString filledPhrase(const QString& pattern, const QStringList& values) {
    QString filled;
    for (qsizetype i = 0; i < pattern.size(); ++i) {
        const bool isPlace = pattern[i] == '%' && i + 1 < pattern.size() && pattern[i + 1].isDigit();
        if (!isPlace) {
            filled += pattern[i];
            continue;
        }
        const QString value = values.value(pattern[++i].digitValue() - 1);
        // A Chinese pattern sets a name or a number off with spaces, which a Chinese value must not get.
        if (filled.endsWith(u' ') && isHanAt(filled, filled.size() - 2) && isHanAt(value, 0)) filled.chop(1);
        filled += value;
        if (isHanAt(value, value.size() - 1) && isHanAt(pattern, i + 2) && pattern[i + 1] == u' ') ++i;
    }
    return filled;
}

}  // namespace

QString spanText(std::int64_t ms) {
    if (ms < 1000) return QCoreApplication::translate("Incident", "%1 ms").arg(std::max<std::int64_t>(ms, 0));
    if (ms < 119'950) return QCoreApplication::translate("Incident", "%1 s").arg(double(ms) / 1000, 0, 'f', 1);
    const std::int64_t seconds = ms / 1000 + (ms % 1000 >= 500 ? 1 : 0), minutes = seconds / 60;
    if (minutes < 120) return QCoreApplication::translate("Incident", "%1 min %2 s").arg(minutes).arg(seconds % 60);
    return QCoreApplication::translate("Incident", "%1 h %2 min").arg(minutes / 60).arg(minutes % 60);
}

QString roughSpanText(std::int64_t ms, bool isLowerBound) {
    return (isLowerBound ? QCoreApplication::translate("Incident", "at least %1")
                         : QCoreApplication::translate("Incident", "about %1"))
        .arg(spanText(ms));
}

QString moreCasesText(std::int64_t count) {
    return QCoreApplication::translate("Incident", "There are %n more cases like this.", nullptr, pluralCount(count));
}

QString momentText(const Incident& incident, WallTime at) {
    return dateText(incident.begin) == dateText(incident.end) ? clockText(at) : dateText(at) + ' ' + clockText(at);
}

bool isNameless(const ServerHistory& server) {
    return server.hasLog && server.identity.certainty == Certainty::Unknown && !server.name.empty();
}

QString serversText(const Incident& incident, const std::vector<MyId>& servers) {
    constexpr qsizetype kMostNamed = 9;
    const QString unknown = QCoreApplication::translate("Incident", "an unknown server");
    QStringList names;
    for (const MyId id : servers) {
        const auto server = std::ranges::find(incident.servers, id, &ServerHistory::id);
        const bool hasNoId = server != incident.servers.end() && isNameless(*server);
        // With the log of one server, the name of a file or a pipe says less than this.
        if (hasNoId && std::ranges::count(incident.servers, true, &ServerHistory::hasLog) == 1)
            names << QCoreApplication::translate("Incident", "the server");
        else if (hasNoId)
            names << '\'' + inputText(server->name.substr(server->name.find_last_of("/\\") + 1), 60) + '\'';
        else names << (id == kNoServer ? unknown : serverText(id));
    }
    if (names.size() < 2) return names.value(0, unknown);
    const QString comma = QCoreApplication::translate("Incident", ", ");
    if (names.size() > kMostNamed) return names.first(kMostNamed).join(comma) + QChar(0x2026);
    const QString last = names.takeLast();
    const QString pattern = names.size() == 1 ? QCoreApplication::translate("Incident", "%1 and %2")
                                              : QCoreApplication::translate("Incident", "%1, and %2");
    return filledPhrase(pattern, {names.join(comma), last});
}

QString inputText(const std::string& text, qsizetype most) {
    const QString whole = cutShort(QString::fromStdString(text), most + 1);
    QString shown;
    for (const QChar c : whole) {
        const int code = c.unicode();
        const bool reordersText = (code >= 0x2028 && code <= 0x202e) || (code >= 0x2066 && code <= 0x2069);
        if (c == '\t') shown += ' ';
        else if (c.category() == QChar::Other_Control) shown += QString::asprintf("\\x%02x", code);
        else if (reordersText) shown += QString::asprintf("\\u%04x", code);
        else shown += c;
    }
    return shown;
}

QString filledText(const char* text, const QStringList& values, int count) {
    const QString pattern = QCoreApplication::translate("Incident", text, nullptr, count);
    QString filled = filledPhrase(pattern, values);
    if (pattern.startsWith(u'%') && filled.startsWith(u"the ")) filled[0] = u'T';
    return filled;
}

}  // namespace zab::real
