// SPDX-License-Identifier: GPL-3.0-or-later
// A ZooKeeper client session that can only read. It has no function that takes an op code or bytes: all it ever sends
// is the handshake, ping, getData and getChildren2 without a watch, and closeSession. It never blocks.
#pragma once

#include "engine/real_ensemble/live/hosts.h"
#include "engine/real_ensemble/live/rate_limiter.h"
#include "engine/real_ensemble/live/znode_read.h"

#include <QTcpSocket>

#include <deque>
#include <functional>

namespace zab::real::live {

class ReadSession {
public:
    struct Listener {
        std::function<void(bool isNewSession)> connected;
        std::function<void(ZnodeReply)> replied;
        /// Reads that were in flight get no reply.
        std::function<void()> disconnected;
        std::function<void(SessionId)> expired;
    };

    ReadSession(Hosts hosts, Listener listener);
    /// Asks the server to close the session, and does not wait for its reply.
    ~ReadSession();

    bool isIdle() const { return m_state == State::Idle; }
    bool isConnected() const { return m_state == State::Connected; }
    /// Returns the index of the host of the current or most recent connection attempt.
    std::size_t host() const { return m_host; }
    /// Whether the server of its session has said that it is read-only.
    bool isReadOnly() const { return m_isReadOnly; }
    SessionId id() const { return m_session; }
    /// The newest transaction that its server had applied at its last reply.
    Zxid zxid() const { return m_zxid; }
    std::size_t openRequests() const { return m_open.size(); }
    /// Counts partial replies too, so that the caller can tell a slow server from a silent one.
    std::int64_t bytesReceived() const { return m_received; }
    /// Returns how long the session may stay idle before a ping is due.
    Millis pingInterval() const { return m_timeoutMs / 3; }

    /// `host` is an index into the given hosts. Resumes the session if there is one. A read-only server refuses the
    /// connection unless `acceptsReadOnly` is set.
    void connectTo(std::size_t host, bool acceptsReadOnly);
    void disconnect();
    void read(const ZnodeRead& read);
    void ping();

private:
    enum class State : std::uint8_t { Idle, Connecting, Connected };
    struct Open {
        std::int32_t xid = 0;
        ZnodeRead read = {};
    };

    void send(const std::string& record);
    void receive();
    void takeHandshake(std::string_view frame);
    void takeReply(std::string_view frame, std::int64_t size);

    Hosts m_hosts;
    Listener m_listener;
    State m_state = State::Idle;
    std::size_t m_host = 0;
    bool m_acceptsReadOnly = false, m_isReadOnly = false;
    SessionId m_session;
    std::string m_password;
    std::int32_t m_timeoutMs = 0, m_xid = 0;
    Zxid m_zxid;
    std::deque<Open> m_open;
    std::int64_t m_received = 0;
    std::int64_t m_frameSize = -1, m_frameLeft = 0;  ///< of the frame that is arriving; -1 between frames
    std::string m_frame;                             ///< Only the start of an oversized frame is kept.
    QTcpSocket m_socket;
};

}  // namespace zab::real::live
