// SPDX-License-Identifier: GPL-3.0-or-later
// What a client asks, as the words of a line: both ways.
#pragma once

#include "engine/script/language/line_reader.h"

namespace zab::script {

/// Behind "C1"; throws ParseFailure.
Request parseRequest(LineReader& line);
/// What parseRequest reads as the same, for whatever the words can say; else its op code and bytes.
std::string requestText(const Request& request);

/// "opens", "sends" or "hangs up" behind "C201"; nothing if it is another line.
std::optional<Command> parseRealClient(LineReader& line, ClientId client);
std::string realClientText(const RealOpen& open);
std::string realClientText(const RealSend& send);

/// Without quotes where the lexer would read it as one word.
std::string pathText(const std::string& path);

/// "0x1f"
std::int64_t takeHex(LineReader& line);

}  // namespace zab::script
