// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/simulated_user/gesture.h"

#include <QRegularExpression>

#include <cstdio>
#include <cstdlib>

namespace zab::tests {

std::optional<Gesture> Gesture::parse(const QString& line) {
    static const QRegularExpression form(R"(^([a-z-]+) ?(.*?)(?:, wait (\d+))?(?:, luck (\d+))?$)");
    const QRegularExpressionMatch match = form.match(line);
    if (!match.hasMatch()) return std::nullopt;
    return Gesture{match.captured(1), match.captured(2),
                   match.captured(3).isEmpty() ? kUntilRest : match.captured(3).toInt(),
                   match.captured(4).toULongLong()};
}

QString Gesture::text() const {
    QString line = target.isEmpty() ? verb : verb + ' ' + target;
    if (waitMs != kUntilRest) line += ", wait " + QString::number(waitMs);
    return luck == 0 ? line : line + ", luck " + QString::number(luck);
}

Aim Aim::parse(const QString& target) {
    static const QRegularExpression form(R"(^(.*?) (\d+),(\d+)(?: (\d+),(\d+))?$)");
    const QRegularExpressionMatch match = form.match(target);
    if (!match.hasMatch()) return {target};
    const auto point = [&](int first) {
        return QPoint(match.captured(first).toInt(), match.captured(first + 1).toInt());
    };
    return {match.captured(1), point(2), point(4)};
}

QString Aim::text() const {
    const auto words = [](QPoint point) { return QStringLiteral(" %1,%2").arg(point.x()).arg(point.y()); };
    if (!to.isNull()) return widget + words(at) + words(to);
    return at == Aim().at ? widget : widget + words(at);
}

void reportLine(const char* kind, const QString& text) {
    std::printf("%s: %s\n", kind, qUtf8Printable(QString(text).replace('\n', ' ')));
    std::fflush(stdout);
}

void reportFault(const QString& rule, const QString& details) {
    static QStringList broken;
    if (broken.contains(rule)) return;
    broken << rule;
    reportLine("fault", rule + " | " + details);
}

void giveUp(const QString& rule, const QString& details) {
    reportFault(rule, details);
    std::_Exit(1);
}

void expectEqual(const char* rule, const QString& found, const QString& expected) {
    if (found != expected) reportFault(rule, "found «" + found + "», expected «" + expected + "»");
}

}  // namespace zab::tests
