// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/serve/tcp_stream.h"

#include "engine/core/platform/sockets.h"

#include <algorithm>
#include <utility>

namespace zab {
namespace {

constexpr std::size_t kReadChunk = std::size_t{64} * 1024;

/// Drops the first `done` bytes of a buffer, and frees a large buffer's memory once it is empty.
void dropFront(std::string& buffer, std::size_t& done) {
    buffer.erase(0, std::exchange(done, 0));
    if (buffer.empty() && buffer.capacity() > kReadChunk) buffer.shrink_to_fit();
}

}  // namespace

TcpStream::TcpStream(qintptr descriptor)
    : m_descriptor(descriptor), m_readable(descriptor, QSocketNotifier::Read), m_writable(QSocketNotifier::Write) {
    platform::prepareSocket(descriptor);
    m_writable.setSocket(descriptor);
    QObject::connect(&m_readable, &QSocketNotifier::activated, &m_readable, [this] { receive(), changed(); });
    QObject::connect(&m_writable, &QSocketNotifier::activated, &m_writable, [this] { send(), changed(); });
}

TcpStream::~TcpStream() {
    if (m_discards && !m_hasInputEnded) receive();
    m_readable.setEnabled(false);
    m_writable.setEnabled(false);
    platform::closeSocket(m_descriptor);
}

std::string TcpStream::peerAddress() const { return platform::peerAddressOf(m_descriptor); }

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
        const platform::Transfer got = platform::receiveFrom(m_descriptor, bytes);
        m_hasInputEnded = got.state != platform::Transfer::State::Open;
        m_isReset = m_isReset || got.state == platform::Transfer::State::Reset;
        if (!m_discards) m_in.append(bytes, got.bytes);
        hasMore = got.mayHaveMore && !(m_discards && got.bytes == kReadChunk);  // a flood must not hold up the others
    }
    m_readable.setEnabled(!m_hasInputEnded && m_in.size() < enough);
}

void TcpStream::send() {
    if (unsentBytes() > 0 && !m_isReset) {
        const platform::Transfer sent = platform::sendTo(m_descriptor, std::string_view(m_out).substr(m_sent));
        m_isReset = sent.state == platform::Transfer::State::Reset;
        m_sent += sent.bytes;
        m_totalSent += static_cast<std::int64_t>(sent.bytes);
    }
    if (m_isReset) m_sent = m_out.size();
    if (m_sent >= unsentBytes()) dropFront(m_out, m_sent);  // Erasing after every send would be quadratic.
    m_writable.setEnabled(unsentBytes() > 0);
}

}  // namespace zab
