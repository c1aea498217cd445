// SPDX-License-Identifier: GPL-3.0-or-later
// The encodings in which Chinese and Western Windows save plain text.
#pragma once

#include <QString>

#include <cstdint>
#include <string_view>

namespace zab::platform {

enum class CodePage : std::uint8_t { Gbk, Windows1252 };

/// A browser reads both as Latin-1.
QString decodeCodePage(CodePage page, std::string_view bytes);

}  // namespace zab::platform
