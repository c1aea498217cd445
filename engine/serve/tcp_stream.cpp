// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/serve/tcp_stream.h"

#include <QHostAddress>

#include <algorithm>
#include <utility>

#ifdef Q_OS_WIN
#include <winsock2.h>
#include <ws2tcpip.h>
#else
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#endif

namespace zab {
namespace {

constexpr int kReadChunk = 64 * 1024, kLargestSend = 1 << 30;

#ifdef MSG_NOSIGNAL
constexpr int kSendFlags = MSG_NOSIGNAL;
#else
constexpr int kSendFlags = 0;
#endif

#ifdef Q_OS_WIN
SOCKET nativeOf(qintptr descriptor) { return static_cast<SOCKET>(descriptor); }
bool wouldBlock() { return WSAGetLastError() == WSAEWOULDBLOCK; }
void closeNative(SOCKET socket) { closesocket(socket); }
void stopBlocking(SOCKET socket) {
    u_long on = 1;
    ioctlsocket(socket, FIONBIO, &on);
}
#else
int nativeOf(qintptr descriptor) { return static_cast<int>(descriptor); }
bool wouldBlock() { return errno == EAGAIN || errno == EINTR; }
void closeNative(int socket) { ::close(socket); }
void stopBlocking(int socket) { fcntl(socket, F_SETFL, fcntl(socket, F_GETFL) | O_NONBLOCK); }
#endif

void switchOn(qintptr descriptor, int level, int option) {
    const int on = 1;
    setsockopt(nativeOf(descriptor), level, option, reinterpret_cast<const char*>(&on), sizeof on);
}

/// Drops the first `done` bytes of a buffer, and gives a large one back when it is empty.
void dropFront(std::string& buffer, std::size_t& done) {
    buffer.erase(0, std::exchange(done, 0));
    if (buffer.empty() && buffer.capacity() > kReadChunk) buffer.shrink_to_fit();
}

}  // namespace

TcpStream::TcpStream(qintptr descriptor)
    : m_descriptor(descriptor), m_readable(descriptor, QSocketNotifier::Read), m_writable(QSocketNotifier::Write) {
    stopBlocking(nativeOf(descriptor));
    switchOn(descriptor, IPPROTO_TCP, TCP_NODELAY);
#ifdef SO_NOSIGPIPE
    switchOn(descriptor, SOL_SOCKET, SO_NOSIGPIPE);
#endif
    m_writable.setSocket(descriptor);
    QObject::connect(&m_readable, &QSocketNotifier::activated, &m_readable, [this] { receive(), changed(); });
    QObject::connect(&m_writable, &QSocketNotifier::activated, &m_writable, [this] { send(), changed(); });
}

TcpStream::~TcpStream() {
    if (m_discards && !m_hasInputEnded) receive();
    m_readable.setEnabled(false);
    m_writable.setEnabled(false);
    closeNative(nativeOf(m_descriptor));
}

std::string TcpStream::peerAddress() const {
    sockaddr_storage peer{};
    socklen_t size = sizeof peer;
    getpeername(nativeOf(m_descriptor), reinterpret_cast<sockaddr*>(&peer), &size);
    const int port = ntohs(reinterpret_cast<const sockaddr_in*>(&peer)->sin_port);
    const QHostAddress host(reinterpret_cast<const sockaddr*>(&peer));
    return host.toString().toStdString() + ":" + std::to_string(port);
}

bool TcpStream::has(std::size_t bytes) {
    if (input().size() >= bytes) return true;
    dropFront(m_in, m_taken);
    m_wanted = bytes;
    m_readable.setEnabled(!m_hasInputEnded);
    return false;
}

void TcpStream::discardInput() {
    m_discards = true;
    m_taken = m_in.size();
    has(1);
}

void TcpStream::receive() {
    char bytes[kReadChunk];
    const std::size_t enough = std::max<std::size_t>(m_wanted, kReadChunk);
    dropFront(m_in, m_taken);
    for (bool hasMore = true; hasMore && m_in.size() < enough;) {
        const auto count = ::recv(nativeOf(m_descriptor), bytes, kReadChunk, 0);
        m_hasInputEnded = count == 0 || (count < 0 && !wouldBlock());
        m_isReset = m_isReset || (count < 0 && m_hasInputEnded);
        if (count > 0 && !m_discards) m_in.append(bytes, static_cast<std::size_t>(count));
        hasMore = count == kReadChunk && !m_discards;
    }
    m_readable.setEnabled(!m_hasInputEnded && m_in.size() < enough);
}

void TcpStream::send() {
    if (unsentBytes() > 0 && !m_isReset) {
        const int size = static_cast<int>(std::min<std::size_t>(unsentBytes(), kLargestSend));
        const auto count = ::send(nativeOf(m_descriptor), m_out.data() + m_sent, size, kSendFlags);
        m_isReset = count < 0 && !wouldBlock();
        if (count > 0) m_sent += static_cast<std::size_t>(count), m_totalSent += count;
    }
    if (m_isReset) m_sent = m_out.size();
    if (m_sent >= unsentBytes()) dropFront(m_out, m_sent);  // not after every send, which would be quadratic
    m_writable.setEnabled(unsentBytes() > 0);
}

}  // namespace zab
