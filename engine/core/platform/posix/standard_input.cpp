// SPDX-License-Identifier: GPL-3.0-or-later
// Standard input as bytes, on POSIX systems.
#include "engine/core/platform/standard_input.h"

#include <poll.h>
#include <unistd.h>
#include <cerrno>

namespace zab::platform {

std::error_code readStandardInput(std::string& bytes, std::size_t most) {
    const std::size_t before = bytes.size();
    bytes.resize(before + most);
    for (;;) {
        const ssize_t count = ::read(STDIN_FILENO, &bytes[before], most);
        int error = count < 0 ? errno : 0;
        if (error == EAGAIN) {  // an inherited pipe may be non-blocking
            pollfd input{STDIN_FILENO, POLLIN, 0};
            error = ::poll(&input, 1, -1) < 0 ? errno : EINTR;
        }
        if (error == EINTR) continue;
        bytes.resize(before + (count < 0 ? 0 : static_cast<std::size_t>(count)));
        return {error, std::generic_category()};
    }
}

bool isTerminal(std::FILE* stream) { return ::isatty(::fileno(stream)) != 0; }

}  // namespace zab::platform
