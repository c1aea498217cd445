// SPDX-License-Identifier: GPL-3.0-or-later
// Standard input as bytes, for input that need not be text, and whether a standard stream is a terminal.
#pragma once

#include <cstdio>
#include <string>
#include <system_error>

namespace zab::platform {

/// Waits for up to `most` bytes and appends them to `bytes`; none at the end of the input.
[[nodiscard]] std::error_code readStandardInput(std::string& bytes, std::size_t most);

bool isTerminal(std::FILE* stream);

}  // namespace zab::platform
