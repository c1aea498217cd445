// SPDX-License-Identifier: GPL-3.0-or-later
// One TCP connection of a real client: its bytes as frames, and what is owed to it.
#pragma once

#include "engine/runtime/serve/port_facts.h"
#include "engine/runtime/serve/tcp_stream.h"
#include "engine/zookeeper/zab/message.h"

#include <deque>
#include <optional>

namespace zab {

class ClientSocket {
public:
    /// Takes the descriptor over.
    ClientSocket(qintptr descriptor, ServerId server, std::int64_t nowMs);

    /// The next whole frame, until the next call. A length below 0 or above `longest` closes the connection.
    std::optional<std::string_view> peekFrame(std::int32_t longest);
    void dropFrame();
    /// Takes out the pings among the frames that wait, and answers them. O(bytes that wait), of which it reads a
    /// megabyte at most.
    void answerWaitingPings(PortFacts& port, std::int64_t nowMs);

    void noteHandshake(const std::optional<bool>& readOnly, bool isNewSession, std::int64_t nowMs);
    bool awaitsGreeting() const { return m_awaitsGreeting; }
    void noteRequest(std::int32_t xid, std::int64_t nowMs);
    /// Appends what the lab has sent it, and counts it for the port too. `applied`: the server's newest zxid.
    void answer(const Message& message, PortFacts& port, Zxid applied, std::int64_t nowMs);
    void answerPing(PortFacts& port, std::int64_t nowMs);

    /// Takes no more requests and replies, and goes when `last` and all before it has been sent.
    void close(std::string_view last = {});
    bool closes() const { return m_closes; }
    /// It closes, or the client sends no more. In that case it stays until all requests have their replies.
    bool isEnding() const { return m_closes || stream.hasInputEnded(); }
    /// Sends what was appended. False: that was the last, and it has left.
    bool flush();
    /// How long it has been ending without the client taking a byte. To be called regularly.
    std::int64_t stalledMs(std::int64_t nowMs);
    std::int64_t unsentBytes() const { return static_cast<std::int64_t>(stream.unsentBytes()); }
    std::int64_t heldBytes() const { return unsentBytes() + std::ssize(stream.input()); }

    const ServerId server;
    TcpStream stream;
    SocketFacts facts;
    ClientId client;  ///< none before its handshake
    ConnectionId connection = 0;
    int pingsAnswered = 0;  ///< by the gateway, and on their way through the lab all the same
    SimTime lastInLab;      ///< when the lab has heard of it last
    bool isReady = false, isDirty = false;

private:
    void answerRequest(const ClientPacket& packet, PortFacts& port, std::int64_t nowMs);
    void noteReply(OpCode op, std::int64_t askedMs, PortFacts& port, std::int64_t nowMs);

    std::size_t m_frame = 0;
    std::deque<std::pair<std::int32_t, std::int64_t>> m_asked;  ///< xid, and when
    std::optional<bool> m_saidReadOnly;
    Zxid m_toldZxid;  ///< the newest in a reply to a request
    std::int64_t m_progressMs = 0, m_progressBytes = -1;
    bool m_awaitsGreeting = false, m_isNewSession = false, m_closes = false;
};

}  // namespace zab
