// SPDX-License-Identifier: GPL-3.0-or-later
// The system calls for TCP. None of them blocks.
#pragma once

#include <cstdint>
#include <optional>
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

struct ListeningSocket {
    Socket socket = 0;
    std::uint16_t port = 0;
};

/// Listens on an IPv4 address, given in host byte order. Port 0 picks a free port. Child processes do not inherit it.
/// libmicrohttpd gets its socket from here: if its own bind fails, release 1.0 closes the descriptor twice, which can
/// close another thread's file.
std::optional<ListeningSocket> listenOn(std::uint32_t address, std::uint16_t port);
/// Turns off blocking, Nagle's algorithm, and SIGPIPE.
void prepareSocket(Socket socket);
Transfer receiveFrom(Socket socket, std::span<char> buffer);
Transfer sendTo(Socket socket, std::string_view bytes);
/// "127.0.0.1:5000"
std::string peerAddressOf(Socket socket);
void closeSocket(Socket socket);

}  // namespace zab::platform
