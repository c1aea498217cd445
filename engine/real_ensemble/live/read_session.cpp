// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/live/read_session.h"

#include <QNetworkProxy>

namespace zab::real::live {
namespace {

constexpr std::int32_t kWantedTimeoutMs = 10'000;
constexpr std::int64_t kLargestFrame = 8 << 20, kReplyHeaderSize = 16, kSocketBuffer = 1 << 18;

}  // namespace

ReadSession::ReadSession(Hosts hosts, Listener listener) : m_hosts(std::move(hosts)), m_listener(std::move(listener)) {
    m_socket.setProxy(QNetworkProxy::NoProxy);  // a proxy is not one of the given hosts
    m_socket.setReadBufferSize(kSocketBuffer);
    QObject::connect(&m_socket, &QTcpSocket::connected, &m_socket, [this] {
        m_socket.setSocketOption(QAbstractSocket::LowDelayOption, 1);
        // The handshake sends zxid 0, or an ensemble restored from a backup would refuse the client forever.
        send(juteOf(std::int32_t{0}, Zxid(), kWantedTimeoutMs, m_session,
                    m_session ? m_password : std::string(16, '\0'), m_acceptsReadOnly));
    });
    QObject::connect(&m_socket, &QTcpSocket::readyRead, &m_socket, [this] { receive(); });
    QObject::connect(&m_socket, &QTcpSocket::errorOccurred, &m_socket, [this] { disconnect(); });
}

ReadSession::~ReadSession() {
    m_socket.disconnect();
    if (!isConnected()) return;
    send(juteOf(xidAfter(m_xid), OpCode::CloseSession));
    m_socket.flush();
}

void ReadSession::connectTo(std::size_t host, bool acceptsReadOnly) {
    // A read-only server refuses the ensemble's sessions, and the ensemble does not know a read-only server's.
    if (acceptsReadOnly || m_isReadOnly) m_session = {};
    m_state = State::Connecting, m_host = host, m_acceptsReadOnly = acceptsReadOnly;
    m_socket.connectToHost(m_hosts.addresses.at(host).name, m_hosts.addresses.at(host).port);
}

void ReadSession::disconnect() {
    if (std::exchange(m_state, State::Idle) == State::Idle) return;
    m_socket.abort();
    m_open.clear();
    m_frame = std::string(), m_frameSize = -1;
    m_listener.disconnected();
}

void ReadSession::read(const ZnodeRead& read) {
    constexpr bool kWatches = false;
    m_xid = xidAfter(m_xid);
    m_open.push_back({m_xid, read});
    const std::string chroot = read.ignoresChroot ? std::string() : m_hosts.chroot;
    const std::string path = read.path == "/" && !chroot.empty() ? chroot : chroot + read.path;
    send(juteOf(m_xid, read.what == ZnodeRead::What::Data ? OpCode::GetData : OpCode::GetChildren2, path, kWatches));
}

void ReadSession::ping() {
    m_open.push_back({kPingXid});
    send(juteOf(kPingXid, OpCode::Ping));
}

void ReadSession::send(const std::string& record) { m_socket.write(QByteArray::fromStdString(juteOf(record))); }

void ReadSession::receive() {
    while (!isIdle()) {
        if (m_frameSize < 0) {
            std::int32_t size = 0;
            if (m_socket.bytesAvailable() < qint64{sizeof size}) return;
            JuteReader(m_socket.read(sizeof size).toStdString())(size);
            if (size < 0) return disconnect();
            m_frameSize = m_frameLeft = size;
        }
        const QByteArray piece = m_socket.read(std::min(m_frameLeft, kSocketBuffer));
        m_received += piece.size(), m_frameLeft -= piece.size();
        if (m_frameSize <= kLargestFrame || std::ssize(m_frame) < kReplyHeaderSize) m_frame += piece.toStdString();
        if (m_frameLeft > 0 && piece.isEmpty()) return;
        if (m_frameLeft > 0) continue;
        const std::string frame = std::exchange(m_frame, {});
        const std::int64_t size = std::exchange(m_frameSize, -1);
        isConnected() ? takeReply(frame, size) : takeHandshake(frame);
    }
}

void ReadSession::takeHandshake(std::string_view frame) {
    JuteReader in(frame);
    std::int32_t protocolVersion = 0;
    SessionId session;
    std::string password;
    in(protocolVersion, m_timeoutMs, session, orEmpty(password));
    if (!in.isGood()) return disconnect();
    if (m_timeoutMs <= 0 || !session) {
        if (m_session) m_listener.expired(std::exchange(m_session, {}));
        return disconnect();
    }
    in(m_isReadOnly);  // false if the server does not send it
    m_state = State::Connected, m_password = std::move(password);
    m_listener.connected(std::exchange(m_session, session) != session);
}

void ReadSession::takeReply(std::string_view frame, std::int64_t size) {
    JuteReader in(frame);
    std::int32_t xid = 0;
    Reply reply;
    in(xid, reply.zxid, reply.error);
    if (!in.isGood() || m_open.empty() || m_open.front().xid != xid) return disconnect();
    ZnodeRead read = std::move(m_open.front().read);
    m_open.pop_front();
    if (reply.error == ErrorCode::SessionExpired || reply.error == ErrorCode::SessionMoved) return disconnect();
    m_zxid = reply.zxid;
    if (xid == kPingXid) return;
    if (size > kLargestFrame) reply.error = ErrorCode::MarshallingError;
    if (reply.error == ErrorCode::Ok && read.what == ZnodeRead::What::Data) in(orEmpty(reply.data), reply.stat);
    if (reply.error == ErrorCode::Ok && read.what == ZnodeRead::What::Children) in(reply.children, reply.stat);
    if (!in.isGood() || reply.stat.numChildren < 0) return disconnect();
    m_listener.replied({std::move(read), std::move(reply), size});
}

}  // namespace zab::real::live
