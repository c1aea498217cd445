// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/scene/quantities.h"

#include <QRegularExpression>
#include <QTextBoundaryFinder>

namespace zab {
namespace {

/// Returns the positions before the characters of units that must not begin a line, in order.
QList<qsizetype> placesWithinQuantities(const QString& text) {
    static const QRegularExpression quantity(QStringLiteral(
        R"((?<=\d) ?(?:(?:[mµu]?s|min|h|[kKMG]i?B|(?:millisecond|second|minute|hour|byte|tick)s?)(?![A-Za-z])|)"
        R"(([毫微]?秒钟?|分钟|小时|字节)))"));
    QList<qsizetype> places;
    for (const QRegularExpressionMatch& match : quantity.globalMatch(text)) {
        const qsizetype unit = match.capturedStart() + (text[match.capturedStart()] == u' ' ? 1 : 0);
        // A Chinese unit can break before each of its characters.
        for (qsizetype i = 0; i < match.capturedLength(1); ++i) places << unit + i;
        if (match.capturedLength(1) == 0 && unit > match.capturedStart()) places << unit;
    }
    return places;
}

}  // namespace

QString withUnbrokenQuantities(QString text) {
    constexpr QChar kNoBreak(0x2060);
    QList<qsizetype> places = placesWithinQuantities(text);
    while (!places.isEmpty()) {
        const qsizetype place = places.takeLast();
        if (text[place - 1] == u' ') text[place - 1] = QChar::Nbsp;
        else text.insert(place, kNoBreak);
    }
    // The font would draw the x between two digits as a multiplication sign.
    return text.replace(QLatin1String("0x"), QStringLiteral("0\u200cx"));
}

QList<qsizetype> lineBreaksIn(const QString& text) {
    const QList<qsizetype> unbroken = placesWithinQuantities(text);
    QList<qsizetype> breaks;
    QTextBoundaryFinder finder(QTextBoundaryFinder::Line, text);
    for (qsizetype end = finder.toNextBoundary(); end > 0; end = finder.toNextBoundary())
        if (!unbroken.contains(end)) breaks << end;
    return breaks;
}

}  // namespace zab
