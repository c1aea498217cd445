// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/wire/client_protocol.h"

#include <algorithm>

namespace zab {
namespace {

const std::vector<AclEntry>& openEntries() {
    static const std::vector<AclEntry> open{{AclEntry::kAll, {"world", "anyone"}}};
    return open;
}

template <class Write>
void writeFrame(std::string& out, Write write) {
    const std::size_t at = out.size();
    out.append(sizeof(std::int32_t), '\0');
    JuteWriter body(out);
    write(body);
    juteOf(static_cast<std::int32_t>(body.size())).copy(&out[at], sizeof(std::int32_t));
}

void writeReplyBody(JuteWriter& out, OpCode op, const Reply& reply) {
    const unsigned holds = opInfo(op).reply;
    if (holds & OpInfo::kPath) out(nullable(reply.path, reply.isNull));
    if (holds & OpInfo::kData) out(nullable(reply.data, reply.isNull));
    if (holds & OpInfo::kAcl) out(reply.acl);
    if (holds & OpInfo::kNames) out(reply.children);
    if (holds & OpInfo::kNumber) out(reply.number);
    if (holds & OpInfo::kStat) out(reply.stat);
    if (holds & OpInfo::kIds) out(reply.ids);
    if (!(holds & OpInfo::kParts)) return;
    for (const Reply& part : reply.parts) {
        out(MultiHeader{part.op, false, static_cast<std::int32_t>(part.error)});
        if (part.op == OpCode::Error) out(part.error);
        else writeReplyBody(out, part.op, part);
    }
    out(MultiHeader());
}

}  // namespace

Acl::Acl(std::vector<AclEntry> entries) {
    if (entries != openEntries()) m_entries = std::make_shared<const std::vector<AclEntry>>(std::move(entries));
}

const std::vector<AclEntry>& Acl::entries() const { return m_entries ? *m_entries : openEntries(); }

void Acl::fields(const Acl& acl, JuteWriter& out) { out(acl.entries()); }

void Acl::fields(Acl& acl, JuteReader& in) {
    std::vector<AclEntry> entries;
    in(entries);
    acl = Acl(std::move(entries));
}

ErrorCode Reply::outcome(OpCode asked) const {
    const auto failed = std::ranges::find_if(parts, [](const Reply& part) { return part.error != ErrorCode::Ok; });
    return opInfo(asked).reply == OpInfo::kParts && failed != parts.end() ? failed->error : error;
}

std::optional<Handshake> readHandshake(std::string_view frame) {
    JuteReader in(frame);
    Handshake h;
    std::int32_t protocolVersion = 0;
    in(protocolVersion, h.lastZxidSeen, h.timeoutMs, h.session, orEmpty(h.password));
    if (!in.rest().empty()) in(h.readOnly.emplace());
    return in.isGood() ? std::optional(h) : std::nullopt;
}

void writeConnected(std::string& out, std::int32_t timeoutMs, SessionId session, std::optional<bool> readOnly) {
    writeFrame(out, [&](JuteWriter& body) {
        body(std::int32_t{0}, timeoutMs, session, session ? passwordOf(session) : std::string(16, '\0'));
        if (readOnly) body(*readOnly);
    });
}

// java.util.Random(session ^ superSecret).nextBytes
std::string passwordOf(SessionId session) {
    constexpr std::uint64_t kSecret = 0xB3415C00, kFactor = 0x5DEECE66D, kMask = (std::uint64_t{1} << 48) - 1;
    std::uint64_t seed = (static_cast<std::uint64_t>(session.value) ^ kSecret ^ kFactor) & kMask;
    std::string password;
    for (int word = 0; word < 4; ++word) {
        seed = (seed * kFactor + 0xB) & kMask;
        for (int shift = 16; shift < 48; shift += 8) password += static_cast<char>(seed >> shift);
    }
    return password;
}

void writeReply(std::string& out, std::int32_t xid, OpCode op, const Reply& reply) {
    writeFrame(out, [&](JuteWriter& body) {
        body(xid, reply.zxid, reply.error);
        if (reply.error == ErrorCode::Ok || op == OpCode::MultiRead)
            writeReplyBody(body, op, reply);  // that one is begun before it can fail
    });
}

void writeNotification(std::string& out, WatchEventType type, std::string_view path) {
    constexpr std::int32_t kSyncConnected = 3;
    writeFrame(out,
               [&](JuteWriter& body) { body(kNotificationXid, Zxid{-1}, ErrorCode::Ok, type, kSyncConnected, path); });
}

}  // namespace zab
