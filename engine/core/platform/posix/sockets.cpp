// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/sockets.h"

#include <QHostAddress>

#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

namespace zab::platform {
namespace {

void switchOn(Socket socket, int level, int option) {
    const int on = 1;
    setsockopt(static_cast<int>(socket), level, option, &on, sizeof on);
}

Transfer failedTransfer() {
    return {.state = errno == EAGAIN || errno == EINTR ? Transfer::State::Open : Transfer::State::Reset};
}

}  // namespace

std::optional<ListeningSocket> listenOn(std::uint32_t address, std::uint16_t port) {
    const int descriptor = ::socket(AF_INET, SOCK_STREAM, 0);
    if (descriptor < 0) return std::nullopt;
    fcntl(descriptor, F_SETFD, FD_CLOEXEC);
    switchOn(descriptor, SOL_SOCKET, SO_REUSEADDR);  // Otherwise, closed connections block the port for a minute.
    sockaddr_in place{};
    place.sin_family = AF_INET;
    place.sin_port = htons(port);
    place.sin_addr.s_addr = htonl(address);
    auto* const name = reinterpret_cast<sockaddr*>(&place);
    socklen_t size = sizeof place;
    if (::bind(descriptor, name, size) != 0 || ::listen(descriptor, SOMAXCONN) != 0 ||
        getsockname(descriptor, name, &size) != 0) {
        ::close(descriptor);
        return std::nullopt;
    }
    return ListeningSocket{descriptor, ntohs(place.sin_port)};
}

void prepareSocket(Socket socket) {
    const int descriptor = static_cast<int>(socket);
    fcntl(descriptor, F_SETFL, fcntl(descriptor, F_GETFL) | O_NONBLOCK);
    switchOn(socket, IPPROTO_TCP, TCP_NODELAY);
#ifdef SO_NOSIGPIPE
    switchOn(socket, SOL_SOCKET, SO_NOSIGPIPE);
#endif
}

Transfer receiveFrom(Socket socket, std::span<char> buffer) {
    const ssize_t count = ::recv(static_cast<int>(socket), buffer.data(), buffer.size(), 0);
    if (count < 0) return failedTransfer();
    const auto bytes = static_cast<std::size_t>(count);
    return {bytes, bytes == 0 ? Transfer::State::Ended : Transfer::State::Open, bytes == buffer.size()};
}

Transfer sendTo(Socket socket, std::string_view bytes) {
#ifdef MSG_NOSIGNAL
    constexpr int kFlags = MSG_NOSIGNAL;
#else
    constexpr int kFlags = 0;
#endif
    const std::size_t size = std::min(bytes.size(), std::size_t{1} << 30);  // macOS refuses 2 GB
    const ssize_t count = ::send(static_cast<int>(socket), bytes.data(), size, kFlags);
    return count < 0 ? failedTransfer() : Transfer{.bytes = static_cast<std::size_t>(count)};
}

std::string peerAddressOf(Socket socket) {
    sockaddr_storage peer{};
    socklen_t size = sizeof peer;
    getpeername(static_cast<int>(socket), reinterpret_cast<sockaddr*>(&peer), &size);
    const int port = ntohs(reinterpret_cast<const sockaddr_in*>(&peer)->sin_port);
    const QHostAddress host(reinterpret_cast<const sockaddr*>(&peer));
    return host.toString().toStdString() + ":" + std::to_string(port);
}

void closeSocket(Socket socket) { ::close(static_cast<int>(socket)); }

}  // namespace zab::platform
