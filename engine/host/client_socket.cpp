// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/host/client_socket.h"

#include "engine/server/protocol.h"

#include <QHostAddress>
#include <QTcpSocket>

#include <algorithm>

#ifdef Q_OS_LINUX
#include <sys/socket.h>
#endif

namespace zab {
namespace {

constexpr std::size_t kLengthBytes = sizeof(std::int32_t), kSocketChunk = std::size_t{64} * 1024;

/// How many bytes the kernel has taken. Qt's way, through a buffer, a notifier and a signal, is for the rest.
qint64 sendAtOnce([[maybe_unused]] const QTcpSocket& socket, [[maybe_unused]] std::string_view bytes) {
#ifdef Q_OS_LINUX
    if (socket.bytesToWrite() == 0) return std::max<qint64>(0, ::send(static_cast<int>(socket.socketDescriptor()), bytes.data(), bytes.size(), MSG_NOSIGNAL));
#endif
    return 0;
}

}  // namespace

ClientSocket::ClientSocket(QTcpSocket& socket, ServerId at, std::int64_t nowMs) : server(at), m_socket(socket) {
    socket.setSocketOption(QAbstractSocket::LowDelayOption, 1);
    socket.setReadBufferSize(kSocketChunk);  // what is not taken stays with the kernel, and so with the client
    facts.address = QStringLiteral("%1:%2").arg(socket.peerAddress().toString()).arg(socket.peerPort()).toStdString();
    facts.establishedMs = nowMs;
}

ClientSocket::~ClientSocket() {
    m_socket.disconnect();
    m_socket.abort();
    m_socket.deleteLater();
}

bool ClientSocket::fill(std::size_t bytes) {
    if (m_in.size() - m_taken >= bytes) return true;
    m_in.erase(0, std::exchange(m_taken, 0));
    if (m_in.empty() && m_in.capacity() > kSocketChunk) m_in.shrink_to_fit();
    const std::size_t had = m_in.size();
    const qint64 more = m_socket.isOpen() ? m_socket.bytesAvailable() : 0;
    m_in.resize(had + static_cast<std::size_t>(more));
    if (more > 0) m_socket.read(&m_in[had], more);
    return m_in.size() >= bytes;
}

std::string_view ClientSocket::head() { return fill(kLengthBytes) ? std::string_view(m_in).substr(m_taken, kLengthBytes) : std::string_view(); }

std::optional<std::string_view> ClientSocket::peekFrame(std::int32_t longest) {
    if (m_isBroken || m_closes || !fill(kLengthBytes)) return std::nullopt;
    std::int32_t length = 0;
    JuteReader in(head());
    in(length);
    m_isBroken = length < 0 || length > longest;
    m_frame = kLengthBytes + static_cast<std::size_t>(length);
    if (m_isBroken || !fill(m_frame)) return std::nullopt;
    return std::string_view(m_in).substr(m_taken + kLengthBytes, m_frame - kLengthBytes);
}

void ClientSocket::dropFrame() { m_taken += m_frame, ++facts.traffic.received; }

void ClientSocket::answerWaitingPings(PortFacts& port) {
    static const std::string ping = juteOf(juteOf(kPingXid, OpCode::Ping));
    fill(16 * kSocketChunk);
    for (std::size_t at = m_taken; at + ping.size() <= m_in.size();) {
        if (m_in.compare(at, ping.size(), ping) == 0) {
            m_in.erase(at, ping.size());
            answerPing(port);
            continue;
        }
        std::int32_t length = 0;
        JuteReader in(std::string_view(m_in).substr(at));
        in(length);
        if (length < 0) return;
        at += kLengthBytes + static_cast<std::size_t>(length);
    }
}

bool ClientSocket::hasEnded() const { return m_isBroken || m_socket.state() != QAbstractSocket::ConnectedState; }

void ClientSocket::noteRequest(std::int32_t xid, std::int64_t nowMs) {
    m_asked.emplace_back(xid, nowMs);
    ++facts.queued;
}

void ClientSocket::answerPing(PortFacts& port) {
    Reply pong;
    pong.zxid = std::max(facts.lastZxid, Zxid());
    writeReply(m_out, kPingXid, OpCode::Ping, pong);
    facts.lastOp = OpCode::Ping;
    ++facts.traffic.sent, ++port.traffic.sent;
}

void ClientSocket::answer(const Message& message, PortFacts& port, std::int64_t nowMs) {
    const auto* packet = std::get_if<ClientPacket>(&message);
    m_closes = m_closes || !packet;
    if (m_closes) return;
    if (packet->type == MessageType::ClientPing) {
        if (pingsAnswered > 0) --pingsAnswered;
        else --facts.queued, answerPing(port);
        return;
    }
    ++facts.traffic.sent, ++port.traffic.sent;
    if (packet->type == MessageType::ClientWatchEvent) {
        const auto& event = static_cast<const WatcherEventBody&>(*packet->body);
        return writeNotification(m_out, event.type, event.path);
    }
    facts.repliedMs = nowMs;
    if (packet->type == MessageType::ClientConnected) {
        const auto& connected = static_cast<const ConnectResponse&>(*packet->body);
        facts.session = connected.session, facts.timeoutMs = connected.timeoutMs, facts.lastOp = OpCode::CreateSession;
        return writeConnected(m_out, connected.timeoutMs, connected.session, saidReadOnly ? std::optional(connected.readOnly) : std::nullopt);
    }
    const auto& body = static_cast<const ClientReplyBody&>(*packet->body);
    writeReply(m_out, body.xid, body.op, body.reply);
    facts.lastOp = body.op;
    if (body.xid >= 0) facts.lastXid = body.xid;
    if (body.reply.zxid.value > 0) facts.lastZxid = body.reply.zxid;
    const auto asked = std::ranges::find_if(m_asked, [&body](const auto& one) { return one.first == body.xid; });
    if (asked == m_asked.end()) return;
    for (Traffic* traffic : {&facts.traffic, &port.traffic}) traffic->addLatency(nowMs - asked->second);
    m_asked.erase(asked);
    --facts.queued;
}

bool ClientSocket::flush() {
    if (const qint64 sent = m_out.empty() || hasEnded() ? std::ssize(m_out) : sendAtOnce(m_socket, m_out); sent < std::ssize(m_out)) {
        m_socket.write(m_out.data() + sent, std::ssize(m_out) - sent);
        m_socket.flush();
    }
    m_out.clear();
    if (m_out.capacity() > kSocketChunk) m_out.shrink_to_fit();
    return !m_closes || (!hasEnded() && m_socket.bytesToWrite() > 0);
}

std::int64_t ClientSocket::unsentBytes() const { return std::ssize(m_out) + m_socket.bytesToWrite(); }

std::int64_t ClientSocket::heldBytes() const { return unsentBytes() + std::ssize(m_in); }

}  // namespace zab
