// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/server/payloads.h"

#include "engine/zookeeper/ops/stages.h"
#include "engine/zookeeper/wire/file_records.h"

namespace zab {

TreePayload::TreePayload(TxnBody b, std::optional<std::uint64_t> ofTree) : body(std::move(b)), treeDigest(ofTree) {
    std::string bytes;
    bytes.reserve(juteSize(body));
    JuteWriter out(bytes);
    out(body);
    m_digest = mixHash(hashBytes(bytes), static_cast<std::uint64_t>(body.op()));
    m_bytes = static_cast<std::int32_t>(juteSize(LogRecord(), TxnHeader()) + bytes.size() +
                                        (treeDigest ? juteSize(TxnDigest()) : 0));
}

MembershipRef TreePayload::membership() const {
    std::optional<Membership> list = body.op() == OpCode::Reconfig ? Membership::fromText(body.data()) : std::nullopt;
    return list ? std::make_shared<const Membership>(std::move(*list)) : nullptr;
}

TxnRef makeTxn(const Stamp& stamp, std::int32_t xid, TxnBody body, std::optional<std::uint64_t> treeDigest) {
    auto payload = std::make_shared<const TreePayload>(std::move(body), treeDigest);
    const std::uint64_t digest = payload->digest();
    return std::make_shared<const Txn>(Txn{stamp.zxid, stamp.session, xid, stamp.timeMs, std::move(payload), digest});
}

Reply applyTo(DataTree& tree, const Stamp& stamp, const TxnBody& body, TreeChanges& changes) {
    Applying applying{tree, stamp, changes};
    return body.apply(applying);
}

std::string logEntryOf(const Txn& txn) {
    const auto& payload = static_cast<const TreePayload&>(*txn.payload);
    std::string entry;
    entry.reserve(static_cast<std::size_t>(payload.sizeBytes()));
    JuteWriter out(entry);
    out(TxnHeader{txn.session, txn.xid, txn.zxid, txn.timeMs, payload.body.op()}, payload.body);
    if (payload.treeDigest) out(TxnDigest{.tree = *payload.treeDigest});
    return entry;
}

TxnRef txnOfLogEntry(std::string_view entry) {
    JuteReader in(entry);
    TxnHeader header;
    in(header);
    TxnBody body = TxnBody::read(header.type, in);
    if (!in.isGood()) return nullptr;
    TxnDigest digest;
    in(digest);
    const bool hasDigest = in.isGood() && digest.version == TxnDigest().version;
    return makeTxn({header.zxid, header.session, header.timeMs}, header.xid, std::move(body),
                   hasDigest ? std::optional(digest.tree) : std::nullopt);
}

}  // namespace zab
