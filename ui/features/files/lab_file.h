// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the files that users bring, for the window and the command line alike.
#pragma once

#include <QString>

#include <optional>
#include <string>

namespace zab {

/// Reads a whole file or pipe, where "-" is standard input. If that fails or the input exceeds Document::kMostBytes,
/// returns nothing and puts the reason in `problem`.
std::optional<std::string> readLabFile(const QString& name, QString& problem);
/// Reads a text file and converts it to UTF-8 with "\n" line ends. It accepts the Unicode encodings of a .lab file, and
/// also GBK and Windows-1252. A .lab file may not use those two, because a wrong guess would change its run.
std::optional<std::string> readTextFile(const QString& name, QString& problem);

}  // namespace zab
