// SPDX-License-Identifier: GPL-3.0-or-later
// An accepted TCP connection whose two directions end separately. QTcpSocket cannot do that: when the peer
// half-closes, it closes the socket and drops what it has not sent yet.
#pragma once

#include <QSocketNotifier>

#include <functional>
#include <string>
#include <string_view>

namespace zab {

/// Never blocks. Input is read by the event loop only, so a view of it stays valid until the caller returns there.
class TcpStream {
public:
    /// Takes ownership of the descriptor.
    explicit TcpStream(qintptr descriptor);
    ~TcpStream();
    TcpStream(const TcpStream&) = delete;
    TcpStream& operator=(const TcpStream&) = delete;

    /// Called when input has arrived or ended, or when waiting output has left. It must not destroy the stream.
    std::function<void()> changed;

    std::string peerAddress() const;  ///< "127.0.0.1:5000"

    std::string_view input() const { return std::string_view(m_in).substr(m_taken); }
    /// Returns whether input() has at least `bytes` bytes. If not, the stream reads ahead that far, and leaves the rest
    /// with the kernel and the peer.
    bool has(std::size_t bytes);
    void consume(std::size_t bytes) { m_taken += bytes; }
    void replaceFront(std::size_t bytes, std::string_view replacement) { m_in.replace(m_taken, bytes, replacement); }
    /// Discards all input from now on. Closing a socket with unread input would reset it, and the peer would lose the
    /// end of the output.
    void discardInput();
    bool hasInputEnded() const { return m_hasInputEnded; }

    std::string& output() { return m_out; }  ///< append to it, and call send()
    void send();
    std::size_t unsentBytes() const { return m_out.size() - m_sent; }
    std::int64_t totalSent() const { return m_totalSent; }
    /// The peer takes no more output: it has closed both directions.
    bool isReset() const { return m_isReset; }

private:
    void receive();

    const qintptr m_descriptor;
    QSocketNotifier m_readable, m_writable;
    std::string m_in, m_out;
    std::size_t m_taken = 0, m_wanted = 0, m_sent = 0;
    std::int64_t m_totalSent = 0;
    bool m_hasInputEnded = false, m_isReset = false, m_discards = false;
};

}  // namespace zab
