// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the bytes of a .lab file or a zoo.cfg, for the window and the command line alike.
#pragma once

#include <QString>

#include <optional>
#include <string>

namespace zab {

/// Reads to the end, also from a pipe; "-" is standard input. Nothing, and one sentence in `problem`, if that fails or
/// there are more than Document::kMostBytes.
std::optional<std::string> readLabFile(const QString& name, QString& problem);

}  // namespace zab
