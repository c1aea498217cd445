// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the files that users bring, for the window and the command line alike.
#pragma once

#include <QString>

#include <optional>
#include <string>

namespace zab {

/// Reads a whole file or pipe, where "-" is standard input, through a files::TextDecoder. If that fails or the input
/// exceeds Document::kMostBytes, returns nothing and puts the reason in `problem`.
std::optional<std::string> readLabFile(const QString& name, const QString& encoding, QString& problem);
/// Reads a file all of whose text matters, and gives it "\n" line ends. It fails at a line that is no text. Without an
/// `encoding`, the user has no option to name one.
std::optional<std::string> readTextFile(const QString& name, const std::optional<QString>& encoding, QString& problem);
/// Says that the bytes at `place` are no text in the encoding, and what to do. `encoding` is as for readTextFile().
QString undecodedSentence(const QString& place, const std::optional<QString>& encoding);

}  // namespace zab
