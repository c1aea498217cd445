// SPDX-License-Identifier: GPL-3.0-or-later
// The lines that the window and the exports show below the picture of a lesson that is typed.
#pragma once

#include "engine/script/zkcli/typing.h"

#include <QCoreApplication>
#include <QList>

namespace zab {

struct TerminalText {
    Q_DECLARE_TR_FUNCTIONS(Terminal)
};

struct TerminalLine {
    /// A Named line is one that the caption speaks of.
    enum class Kind : std::uint8_t { Command, Result, Named, Error, Note };
    QString text;
    Kind kind = Kind::Result;
    bool operator==(const TerminalLine&) const = default;
};

/// Returns a prompt such as "C1>".
QString promptOf(ClientId client);
/// `caption` may name a field of a Stat, a WatchedEvent, or the thread that prints that.
QList<TerminalLine> terminalLines(const zkcli::Transcript& transcript, const QString& caption);
/// Returns the index of the line to begin with, so that `rows` lines include the last Named one.
qsizetype firstShownLine(const QList<TerminalLine>& lines, qsizetype rows);
/// Returns a sentence with the command that the line probably means, or an empty text.
QString zkCliAdviceOn(const QString& line);

}  // namespace zab
