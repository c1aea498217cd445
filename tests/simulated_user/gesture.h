// SPDX-License-Identifier: GPL-3.0-or-later
// One thing that a person does, as a line of text, and the lines in which the simulated user reports.
#pragma once

#include <QPoint>
#include <QString>

#include <cstdint>
#include <optional>

namespace zab::tests {

/// "key PgDown, wait 1500, luck 7". README.md lists the verbs.
struct Gesture {
    static constexpr int kUntilRest = -1;

    QString verb, target = {};
    int waitMs = kUntilRest;
    /// It decides when the engine and the jobs answer, and which frames are painted. With 0, they answer at once.
    std::uint64_t luck = 0;

    static std::optional<Gesture> parse(const QString& line);
    QString text() const;
    int countOfPresses() const { return verb == "double-click" ? 2 : 1; }
};

/// The target of a gesture with the pointer: "run.next 500,500", or "StageView 10,20 30,40" for a drag. A point is in
/// thousandths of the widget's size.
struct Aim {
    QString widget;
    QPoint at{500, 500}, to{};

    static Aim parse(const QString& target);
    QString text() const;
};

void reportLine(const char* kind, const QString& text);
/// Reports the first breach of each rule. The user goes on, so that a frequent fault does not hide a rare one.
void reportFault(const QString& rule, const QString& details = {});
[[noreturn]] void giveUp(const QString& rule, const QString& details = {});
void expectEqual(const char* rule, const QString& found, const QString& expected);

}  // namespace zab::tests
