// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the files that users bring, for the window and the command line alike.
#pragma once

#include <QString>

#include <optional>
#include <string>

namespace zab {

/// Reads to the end, also from a pipe; "-" is standard input. Nothing, and one sentence in `problem`, if that fails or
/// there are more than Document::kMostBytes.
std::optional<std::string> readLabFile(const QString& name, QString& problem);
/// The same as UTF-8, with "\n" between its lines. It takes the Unicode forms that a .lab file may have, and also GBK
/// and Windows-1252. A .lab file is refused in those, because a wrong guess would change its run.
std::optional<std::string> readTextFile(const QString& name, QString& problem);

}  // namespace zab
