// SPDX-License-Identifier: GPL-3.0-or-later
// The system calls for an accepted TCP connection. None of them blocks.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace zab::platform {

using Socket = std::intptr_t;

struct Transfer {
    enum class State { Open, Ended, Reset };
    std::size_t bytes = 0;
    State state = State::Open;
    bool mayHaveMore = false;  ///< the event loop might not report what is left, so receive again
};

/// Turns off blocking, Nagle's algorithm, and SIGPIPE.
void prepareSocket(Socket socket);
Transfer receiveFrom(Socket socket, std::span<char> buffer);
Transfer sendTo(Socket socket, std::string_view bytes);
/// "127.0.0.1:5000"
std::string peerAddressOf(Socket socket);
void closeSocket(Socket socket);

}  // namespace zab::platform
