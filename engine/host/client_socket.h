// SPDX-License-Identifier: GPL-3.0-or-later
// One TCP connection of a real client: its bytes as frames, and what is owed to it.
#pragma once

#include "engine/host/four_letters.h"
#include "engine/zab/message.h"

#include <deque>
#include <optional>

class QTcpSocket;

namespace zab {

class ClientSocket {
public:
    /// Takes the socket over.
    ClientSocket(QTcpSocket& socket, ServerId server, std::int64_t nowMs);
    ~ClientSocket();
    ClientSocket(const ClientSocket&) = delete;
    ClientSocket& operator=(const ClientSocket&) = delete;

    /// Its first four bytes, while no frame has been taken; empty if they are not there yet.
    std::string_view head();
    /// The next whole frame, until the next call. A length below 0 or above `longest` breaks the connection.
    std::optional<std::string_view> peekFrame(std::int32_t longest);
    void dropFrame();
    /// Takes out the pings among the frames that wait, and answers them. O(bytes that wait), of which it reads a megabyte at most.
    void answerWaitingPings(PortFacts& port);
    /// The other side has closed, or it is broken; whole frames may still be there.
    bool hasEnded() const;
    void breakOff() { m_isBroken = true; }
    bool isBroken() const { return m_isBroken; }

    void noteRequest(std::int32_t xid, std::int64_t nowMs);
    /// Appends what the lab has sent it, and counts it for the port too.
    void answer(const Message& message, PortFacts& port, std::int64_t nowMs);
    void answerPing(PortFacts& port);
    void answerAndClose(const std::string& text) { m_out += text, m_closes = true; }
    bool closes() const { return m_closes; }
    /// Hands what was appended to the socket. False: that was the last, and it has left.
    bool flush();
    std::int64_t unsentBytes() const;
    std::int64_t heldBytes() const;  ///< in both directions

    const ServerId server;
    SocketFacts facts;
    ClientId client;  ///< none before its handshake
    ConnectionId connection = 0;
    std::optional<bool> saidReadOnly;
    int pingsAnswered = 0;  ///< by the gateway, and on their way through the lab all the same
    SimTime lastInLab;      ///< when the lab has heard of it last
    bool isReady = false, isDirty = false;

private:
    bool fill(std::size_t bytes);

    QTcpSocket& m_socket;
    std::string m_in, m_out;
    std::size_t m_taken = 0, m_frame = 0;
    std::deque<std::pair<std::int32_t, std::int64_t>> m_asked;  ///< xid, and when
    bool m_closes = false, m_isBroken = false;
};

}  // namespace zab
