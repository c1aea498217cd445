// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/serve/client_socket.h"

#include "engine/zookeeper/server/protocol.h"

#include <algorithm>

namespace zab {
namespace {

constexpr std::size_t kLengthBytes = sizeof(std::int32_t), kMostSearchedForPings = std::size_t{1} << 20;

std::int32_t lengthAt(std::string_view bytes) {
    std::int32_t length = 0;
    JuteReader in(bytes);
    in(length);
    return length;
}

}  // namespace

ClientSocket::ClientSocket(qintptr descriptor, ServerId at, std::int64_t nowMs) : server(at), stream(descriptor) {
    facts.address = stream.peerAddress();
    facts.establishedMs = facts.usedMs = nowMs;
}

std::optional<std::string_view> ClientSocket::peekFrame(std::int32_t longest) {
    if (m_closes || !stream.has(kLengthBytes)) return std::nullopt;
    const std::int32_t length = lengthAt(stream.input());
    if (length < 0 || length > longest) close();
    m_frame = kLengthBytes + static_cast<std::size_t>(length);
    if (m_closes || !stream.has(m_frame)) return std::nullopt;
    return stream.input().substr(kLengthBytes, m_frame - kLengthBytes);
}

void ClientSocket::dropFrame() {
    if (!m_closes) stream.consume(m_frame);
    ++facts.traffic.received;
}

void ClientSocket::answerWaitingPings(PortFacts& port, std::int64_t nowMs) {
    static const std::string ping = juteOf(juteOf(kPingXid, OpCode::Ping));
    stream.has(kMostSearchedForPings);
    const std::string_view input = stream.input();
    std::string otherFrames;
    std::size_t afterLastPing = 0;
    for (std::size_t at = 0; at + ping.size() <= input.size();) {
        if (input.substr(at).starts_with(ping)) {
            otherFrames += input.substr(afterLastPing, at - afterLastPing);
            afterLastPing = at + ping.size();
            answerPing(port, nowMs);
        }
        const std::int32_t length = lengthAt(input.substr(at));
        if (length < 0) break;
        at += kLengthBytes + static_cast<std::size_t>(length);
    }
    stream.replaceFront(afterLastPing, otherFrames);
}

void ClientSocket::noteHandshake(const std::optional<bool>& readOnly, bool isNewSession, std::int64_t nowMs) {
    m_saidReadOnly = readOnly;
    m_isNewSession = isNewSession;
    m_awaitsGreeting = true;
    facts.isRead = false;
    facts.usedMs = nowMs;
}

void ClientSocket::noteRequest(std::int32_t xid, std::int64_t nowMs) {
    m_asked.emplace_back(xid, facts.usedMs = nowMs);
    ++facts.queued;
}

void ClientSocket::noteReply(OpCode op, std::int64_t askedMs, PortFacts& port, std::int64_t nowMs) {
    facts.lastOp = op;
    facts.repliedMs = nowMs;
    for (PortTraffic* traffic : {&facts.traffic, &port.stats.traffic}) traffic->addLatency(nowMs - askedMs);
}

void ClientSocket::answerPing(PortFacts& port, std::int64_t nowMs) {
    Reply pong;
    pong.zxid = m_toldZxid;
    writeReply(stream.output(), kPingXid, OpCode::Ping, pong);
    port.stats.responses.add(static_cast<std::int64_t>(juteSize(kPingXid, pong.zxid, pong.error)));
    noteReply(OpCode::Ping, facts.usedMs = nowMs, port, nowMs);
    ++facts.traffic.sent, ++port.stats.traffic.sent;
}

void ClientSocket::answer(const Message& message, PortFacts& port, Zxid applied, std::int64_t nowMs) {
    const auto* packet = std::get_if<ClientPacket>(&message);
    if (!packet || m_closes) return close();
    if (packet->type == MessageType::ClientPing) {
        facts.lastZxid = applied;
        if (pingsAnswered > 0) --pingsAnswered;
        else --facts.queued, answerPing(port, nowMs);
        return;
    }
    ++facts.traffic.sent, ++port.stats.traffic.sent;
    m_awaitsGreeting = false;
    if (packet->type == MessageType::ClientConnected) {
        const auto& connected = static_cast<const ConnectResponse&>(*packet->body);
        facts.session = connected.session, facts.timeoutMs = connected.timeoutMs, facts.isRead = true;
        if (m_isNewSession) facts.lastZxid = applied, noteReply(OpCode::CreateSession, facts.usedMs, port, nowMs);
        const auto readOnly = m_saidReadOnly ? std::optional(connected.readOnly) : std::nullopt;
        writeConnected(stream.output(), connected.timeoutMs, connected.session, readOnly);
    } else {
        const std::size_t before = stream.output().size();
        const bool isEvent = packet->type == MessageType::ClientWatchEvent;
        const auto* event = isEvent ? static_cast<const WatcherEventBody*>(packet->body.get()) : nullptr;
        if (event) writeNotification(stream.output(), event->type, event->path);
        else answerRequest(*packet, port, nowMs);
        port.stats.responses.add(static_cast<std::int64_t>(stream.output().size() - before - kLengthBytes));
    }
    facts.usedMs = nowMs;
}

void ClientSocket::answerRequest(const ClientPacket& packet, PortFacts& port, std::int64_t nowMs) {
    const auto& body = static_cast<const ClientReplyBody&>(*packet.body);
    writeReply(stream.output(), body.xid, body.op, body.reply);
    m_toldZxid = std::max(m_toldZxid, body.reply.zxid);
    const auto asked = std::ranges::find_if(m_asked, [&body](const auto& one) { return one.first == body.xid; });
    if (asked == m_asked.end()) return;
    if (body.reply.zxid.value > 0) {  // Only replies with a zxid pass FinalRequestProcessor, which keeps the counts.
        noteReply(body.op, asked->second, port, nowMs);
        facts.lastZxid = body.reply.zxid;
        if (body.xid >= 0) facts.lastXid = body.xid;
    }
    m_asked.erase(asked);
    --facts.queued;
}

void ClientSocket::close(std::string_view last) {
    stream.output().append(last);
    stream.discardInput();
    m_closes = true;
    facts.isRead = false;
}

bool ClientSocket::flush() {
    stream.send();
    const bool awaitsReply = !stream.isReset() && (m_awaitsGreeting || facts.queued > 0);
    if (stream.hasInputEnded() && !isReady && !awaitsReply) close();
    return !m_closes || stream.unsentBytes() > 0;
}

std::int64_t ClientSocket::stalledMs(std::int64_t nowMs) {
    if (!isEnding()) return 0;
    // Try to send anyway: the kernel signals only when much of its buffer is free, which is rare with a slow reader.
    if (stream.unsentBytes() > 0) stream.send(), stream.changed();
    if (std::exchange(m_progressBytes, stream.totalSent()) != stream.totalSent()) m_progressMs = nowMs;
    return nowMs - m_progressMs;
}

}  // namespace zab
