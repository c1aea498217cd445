// SPDX-License-Identifier: GPL-3.0-or-later
// Splits the bytes of a real client's TCP connection into frames, and tracks the replies that are still due.
#pragma once

#include "engine/runtime/serve/port_facts.h"
#include "engine/runtime/serve/tcp_stream.h"
#include "engine/zookeeper/zab/message.h"

#include <deque>
#include <optional>

namespace zab {

class ClientSocket {
public:
    /// Takes ownership of the descriptor.
    ClientSocket(qintptr descriptor, ServerId server, std::int64_t nowMs);

    /// Returns the next complete frame, which is valid until the next call. A length below 0 or above `longest` closes
    /// the connection.
    std::optional<std::string_view> peekFrame(std::int32_t longest);
    void dropFrame();
    /// Removes the pings from the waiting frames and replies to them. It reads ahead by about a megabyte.
    void answerWaitingPings(PortFacts& port, std::int64_t nowMs);

    void noteHandshake(const std::optional<bool>& readOnly, bool isNewSession, std::int64_t nowMs);
    bool awaitsGreeting() const { return m_awaitsGreeting; }
    void noteRequest(std::int32_t xid, std::int64_t nowMs);
    /// Appends the simulator's message to the output, and counts it for `port`. `applied` is the server's newest zxid.
    void answer(const Message& message, PortFacts& port, Zxid applied, std::int64_t nowMs);
    void answerPing(PortFacts& port, std::int64_t nowMs);

    /// Accepts no more requests or replies. The connection closes once the pending output and `last` have been sent.
    void close(std::string_view last = {});
    bool closes() const { return m_closes; }
    /// Returns whether either side is closing. After a client's half-close, the socket stays open for the replies.
    bool isEnding() const { return m_closes || stream.hasInputEnded(); }
    /// Sends the pending output. Returns false once the socket is closing and has nothing left to send.
    bool flush();
    /// Returns how long the client of an ending connection has read nothing. Call this regularly.
    std::int64_t stalledMs(std::int64_t nowMs);
    std::int64_t unsentBytes() const { return static_cast<std::int64_t>(stream.unsentBytes()); }
    std::int64_t heldBytes() const { return unsentBytes() + std::ssize(stream.input()); }

    const ServerId server;
    TcpStream stream;
    SocketFacts facts;
    ClientId client;  ///< The id is unset until the handshake.
    ConnectionId connection = 0;
    int pingsAnswered = 0;  ///< The gateway has replied to these pings, which are still in flight in the simulator.
    SimTime lastInLab;      ///< The simulator last heard from this client at this time.
    bool isReady = false, isDirty = false;

private:
    void answerRequest(const ClientPacket& packet, PortFacts& port, std::int64_t nowMs);
    void noteReply(OpCode op, std::int64_t askedMs, PortFacts& port, std::int64_t nowMs);

    std::size_t m_frame = 0;
    std::deque<std::pair<std::int32_t, std::int64_t>> m_asked;  ///< Each open request has its xid and arrival time.
    std::optional<bool> m_saidReadOnly;
    Zxid m_toldZxid;  ///< This is the newest zxid that the reply to a request has carried.
    std::int64_t m_progressMs = 0, m_progressBytes = -1;
    bool m_awaitsGreeting = false, m_isNewSession = false, m_closes = false;
};

}  // namespace zab
