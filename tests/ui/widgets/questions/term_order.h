// SPDX-License-Identifier: GPL-3.0-or-later
// Judges a series of screens as a newcomer would: no term may appear before the caption that introduces it.
#pragma once

#include "ui/words/glossary/glossary.h"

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

/// The words with which a caption says what a term means. A mere use of the term is no introduction.
inline const QMap<QString, QString>& introductions() {
    static const QMap<QString, QString> phrases = {
        {"client", "The programs are its clients"},
        {"znode", "Such a named value is a znode"},
        {"watch", "That request is a watch"},
        {"session", "That keeps its session open"},
        {"ephemeral", "ephemeral: the znode lasts only as long as"},
        {"ensemble", "several servers, an ensemble"},
        {"leader", "the leader, puts all changes in order"},
        {"follower", "The others are followers"},
        {"quorum", "That many is a quorum"},
        {"election", "for a new one: an election"},
        {"log", "its log, a file on its disk"},
        {"proposal", "That message is a PROPOSAL"},
        {"ack", "an ACK, an acknowledgment"},
        {"commit", "commits: the write is final"},
        {"fifo", "FIFO: first in, first out"},
        {"tree", "its tree: the znodes that clients read"},
        {"vote", "They vote for a new one"},
        {"myid", "id (the number in its name)"},
        {"zxid", "That number is its zxid"},
        {"epoch", "the epoch, which numbers the leader's term"},
        {"stale", "stale: out of date"},
        {"sync", "can send a sync first. It goes to the leader and back"},
        {"lock", "A lock lets clients take turns"},
        {"sequential", "sequential: ZooKeeper adds a rising number"},
        {"herd", "Waking them all would be the herd effect"},
    };
    return phrases;
}

/// The glossary's terms in the text, and the names from the protocol that it does not have, such as LOOKING or
/// NodeDeleted. A number such as 1.2 is a zxid.
inline QSet<QString> termsOf(QString text) {
    static const QRegularExpression everydayWords(QStringLiteral(R"(ZooKeeper( \d\.\d)?|HBase|\b(OK|HOLDS|LEADS)\b)"));
    static const QRegularExpression zxid(QStringLiteral(R"((?<![\d.])\d\.\d+(?!\d| ?(m?s\b|秒|毫秒)))"));
    static const QRegularExpression name(QStringLiteral(R"(\b([A-Z_]{3,}|[A-Za-z][a-z]+[A-Z]\w+|fsync\w*|pings?)\b)"));
    text.remove(everydayWords);
    QSet<QString> found;
    for (const TermUse& use : termsIn(text)) found << use.term->id;
    if (text.contains(zxid)) found << QStringLiteral("zxid");
    for (const QRegularExpressionMatch& match : name.globalMatch(text))
        if (termsIn(match.captured()).empty()) found << match.captured();
    return found;
}

/// For each term that is introduced, the index of its screen.
using Introduced = QMap<QString, qsizetype>;

inline Introduced introducedOn(const QList<Screen>& screens) {
    Introduced places;
    for (qsizetype i = screens.size() - 1; i >= 0; --i)
        for (const auto& [term, phrase] : introductions().asKeyValueRange())
            if (screens[i].caption.contains(phrase)) places[term] = i;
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
