// SPDX-License-Identifier: GPL-3.0-or-later
// The lines that test a client program: expire, disconnect, refuse, accept, delay, on, claims, and yields.
#pragma once

#include "engine/script/language/line_reader.h"

namespace zab::script {

/// Nothing if the line is another one.
std::optional<Command> parseFaultLine(LineReader& line);
/// Behind "C201": "claims /lock" or "yields /lock".
std::optional<Command> parseClaim(LineReader& line, ClientId client);

/// "lose reply"; without the error of "fail with".
std::string_view faultWords(FaultKind kind);
/// "on create /jobs/a- nth 2 lose reply"
std::string faultText(const RequestFault& fault);

}  // namespace zab::script
