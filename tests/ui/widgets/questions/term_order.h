// SPDX-License-Identifier: GPL-3.0-or-later
// Judges a series of screens as a newcomer would: no term may appear before the caption that introduces it.
#pragma once

#include "ui/words/glossary/glossary.h"

#include <QFile>
#include <QMap>
#include <QRegularExpression>
#include <QStringList>

namespace zab::tests {

struct Screen {
    QString where;
    QString caption;
    QStringList options;
    QStringList picture;
    QStringList motion;  ///< What the pictures said on the way here.
    QStringList controls;
};

struct Introduction {
    QString stop, term, phrase;
};

inline QList<Introduction> introductions() {
    QFile file(QStringLiteral(ZAB_SOURCE_DIR "/tests/ui/widgets/questions/introductions.tsv"));
    if (!file.open(QIODevice::ReadOnly | QIODevice::Text)) qFatal("%s is missing", qPrintable(file.fileName()));
    QList<Introduction> all;
    for (const QString& line : QString::fromUtf8(file.readAll()).split('\n'))
        if (const QStringList fields = line.split('\t'); fields.size() == 3)
            all.push_back({fields[0], fields[1], fields[2]});
    return all;
}

/// The glossary's terms in the text, and the names from the protocol that it does not have, such as LOOKING or
/// NodeDeleted. A number such as 1.2 is a zxid.
inline QSet<QString> termsOf(QString text) {
    static const QRegularExpression everydayWords(QStringLiteral(R"(ZooKeeper( \d\.\d)?|HBase|\b(OK|HOLDS|LEADS)\b)"));
    static const QRegularExpression zxid(QStringLiteral(R"((?<![\d.])\d\.\d+(?!\d| ?(m?s\b|秒|毫秒)))"));
    static const QRegularExpression name(QStringLiteral(R"(\b([A-Z_]{3,}|[A-Za-z][a-z]+[A-Z]\w+|fsync\w*)\b)"));
    text.remove(everydayWords);
    text.replace(QLatin1String("COM "), QLatin1String("COMMIT "));  // A crowded queue shortens it.
    QSet<QString> found;
    for (const TermUse& use : termsIn(text)) found << use.term->id;
    if (text.contains(zxid)) found << QStringLiteral("zxid");
    for (const QRegularExpressionMatch& match : name.globalMatch(text))
        if (termsIn(match.captured()).empty()) found << match.captured();
    return found;
}

/// For each term that is introduced, the index of its screen, or -1 if an earlier stop has introduced it.
using Introduced = QMap<QString, qsizetype>;

inline Introduced introducedOn(const QList<Screen>& screens, const QStringList& earlierStops = {}) {
    Introduced places;
    for (const Introduction& one : introductions()) {
        const auto first =
            std::ranges::find_if(screens, [&](const Screen& s) { return s.caption.contains(one.phrase); });
        if (earlierStops.contains(one.stop)) places[one.term] = -1;
        else if (first != screens.end()) places[one.term] = first - screens.begin();
    }
    return places;
}

/// Returns one sentence for each term that comes too early, and for each screen that introduces more than two.
inline QStringList faultsOfOrder(const QList<Screen>& screens, const Introduced& introduced) {
    QStringList faults;
    QSet<QString> reported;
    for (qsizetype i = 0; i < screens.size(); ++i) {
        const Screen& screen = screens[i];
        const auto check = [&](const QStringList& texts, const char* part) {
            for (const QString& text : texts) {
                for (const QString& term : termsOf(text)) {
                    if (introduced.value(term, screens.size()) <= i || reported.contains(term)) continue;
                    reported << term;
                    faults << QStringLiteral("%1: the %2 has '%3' before its introduction, in \"%4\"")
                                  .arg(screen.where, part, term, text);
                }
            }
        };
        check(screen.motion, "motion");
        check({screen.caption}, "caption");
        check(screen.options, "option");
        check(screen.picture, "picture");
        if (introduced.keys(i).size() > 2) faults << screen.where + " introduces " + introduced.keys(i).join(", ");
    }
    return faults;
}

}  // namespace zab::tests
