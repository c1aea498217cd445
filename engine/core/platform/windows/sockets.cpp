// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/sockets.h"

#include <QHostAddress>

#include <winsock2.h>
#include <ws2tcpip.h>

#include <algorithm>

namespace zab::platform {
namespace {

int sizeForWinsock(std::size_t size) { return static_cast<int>(std::min(size, std::size_t{1} << 30)); }

Transfer failedTransfer() {
    return {.state = WSAGetLastError() == WSAEWOULDBLOCK ? Transfer::State::Open : Transfer::State::Reset};
}

}  // namespace

std::optional<ListeningSocket> listenOn(std::uint32_t address, std::uint16_t port) {
    static const bool isStarted = [] {
        WSADATA details;
        return WSAStartup(MAKEWORD(2, 2), &details) == 0;
    }();
    if (!isStarted) return std::nullopt;
    const SOCKET descriptor =
        WSASocketW(AF_INET, SOCK_STREAM, IPPROTO_TCP, nullptr, 0, WSA_FLAG_OVERLAPPED | WSA_FLAG_NO_HANDLE_INHERIT);
    if (descriptor == INVALID_SOCKET) return std::nullopt;
    sockaddr_in place{};
    place.sin_family = AF_INET;
    place.sin_port = htons(port);
    place.sin_addr.s_addr = htonl(address);
    auto* const name = reinterpret_cast<sockaddr*>(&place);
    int size = sizeof place;
    if (::bind(descriptor, name, size) != 0 || ::listen(descriptor, SOMAXCONN) != 0 ||
        getsockname(descriptor, name, &size) != 0) {
        ::closesocket(descriptor);
        return std::nullopt;
    }
    return ListeningSocket{static_cast<Socket>(descriptor), ntohs(place.sin_port)};
}

void prepareSocket(Socket socket) {
    u_long doesNotBlock = 1;
    ioctlsocket(static_cast<SOCKET>(socket), FIONBIO, &doesNotBlock);
    const BOOL on = TRUE;
    setsockopt(static_cast<SOCKET>(socket), IPPROTO_TCP, TCP_NODELAY, reinterpret_cast<const char*>(&on), sizeof on);
}

// Windows reports the end of the input only once, perhaps together with the last bytes. So we read until it is empty.
Transfer receiveFrom(Socket socket, std::span<char> buffer) {
    const int count = ::recv(static_cast<SOCKET>(socket), buffer.data(), sizeForWinsock(buffer.size()), 0);
    if (count < 0) return failedTransfer();
    return {static_cast<std::size_t>(count), count == 0 ? Transfer::State::Ended : Transfer::State::Open, count > 0};
}

Transfer sendTo(Socket socket, std::string_view bytes) {
    const int count = ::send(static_cast<SOCKET>(socket), bytes.data(), sizeForWinsock(bytes.size()), 0);
    return count < 0 ? failedTransfer() : Transfer{.bytes = static_cast<std::size_t>(count)};
}

std::string peerAddressOf(Socket socket) {
    sockaddr_storage peer{};
    int size = sizeof peer;
    getpeername(static_cast<SOCKET>(socket), reinterpret_cast<sockaddr*>(&peer), &size);
    const int port = ntohs(reinterpret_cast<const sockaddr_in*>(&peer)->sin_port);
    const QHostAddress host(reinterpret_cast<const sockaddr*>(&peer));
    return host.toString().toStdString() + ":" + std::to_string(port);
}

void closeSocket(Socket socket) { ::closesocket(static_cast<SOCKET>(socket)); }

}  // namespace zab::platform
