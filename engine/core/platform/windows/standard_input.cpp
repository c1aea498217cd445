// SPDX-License-Identifier: GPL-3.0-or-later
// Standard input as bytes, on Windows. The C library's text mode would damage gzip.
#include "engine/core/platform/standard_input.h"

#include <windows.h>

#include <io.h>

namespace zab::platform {

std::error_code readStandardInput(std::string& bytes, std::size_t most) {
    const std::size_t before = bytes.size();
    const DWORD size = most < MAXDWORD ? static_cast<DWORD>(most) : MAXDWORD;
    bytes.resize(before + size);
    DWORD count = 0;
    const bool isRead = ReadFile(GetStdHandle(STD_INPUT_HANDLE), &bytes[before], size, &count, nullptr) != 0;
    const DWORD error = isRead ? 0 : GetLastError();
    bytes.resize(before + count);
    if (isRead || error == ERROR_BROKEN_PIPE) return {};  // the end of a pipe
    return {static_cast<int>(error), std::system_category()};
}

bool isTerminal(std::FILE* stream) { return _isatty(_fileno(stream)) != 0; }

}  // namespace zab::platform
