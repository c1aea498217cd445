// SPDX-License-Identifier: GPL-3.0-or-later
// How the tree's transactions and contents travel through zab as opaque values, and how a transaction stands in a log file.
#pragma once

#include "engine/zookeeper/ops/request.h"
#include "engine/zookeeper/tree/data_tree.h"
#include "engine/zookeeper/zab/txn.h"

namespace zab {

class TreePayload final : public Payload {
public:
    /// `treeDigest`: of the tree behind it (§9.3). O(bytes).
    explicit TreePayload(TxnBody b, std::optional<std::uint64_t> treeDigest = {});
    std::uint64_t digest() const override { return m_digest; }
    std::int32_t sizeBytes() const override { return m_bytes; }
    MembershipRef membership() const override;
    const TxnBody body;
    const std::optional<std::uint64_t> treeDigest;

private:
    std::uint64_t m_digest = 0;
    std::int32_t m_bytes = 0;
};

/// Shares structure with the tree that it was taken from.
class TreeContent final : public Content {
public:
    explicit TreeContent(DataTree t) : tree(std::move(t)) {}
    std::int64_t sizeBytes() const override { return tree.approximateBytes(); }
    void addTo(StateDigest& d) const override { d.add(tree); }
    const DataTree tree;
};

// Of what a server has made.
inline const TxnBody& bodyOf(const Txn& txn) { return static_cast<const TreePayload&>(*txn.payload).body; }
inline const DataTree& treeOf(const Snapshot& snapshot) { return static_cast<const TreeContent&>(*snapshot.content).tree; }

TxnRef makeTxn(const Stamp& stamp, std::int32_t xid, TxnBody body, std::optional<std::uint64_t> treeDigest = {});
/// With what it fires; the reply has no zxid.
Reply applyTo(DataTree& tree, const Stamp& stamp, const TxnBody& body, TreeChanges& changes);

/// Header, body and digest (§9.1).
std::string logEntryOf(const Txn& txn);
/// nullptr where the bytes are none.
TxnRef txnOfLogEntry(std::string_view entry);

}  // namespace zab
