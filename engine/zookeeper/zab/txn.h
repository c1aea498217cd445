// SPDX-License-Identifier: GPL-3.0-or-later
// A transaction as ZAB sees it: a header and an opaque payload (architecture: zab knows nothing of znodes).
#pragma once

#include "engine/core/base/state_digest.h"
#include "engine/core/base/types.h"
#include "engine/zookeeper/zab/membership.h"

#include <memory>

namespace zab {

/// What a transaction carries; made and understood by the tree alone.
class Payload {
public:
    virtual ~Payload() = default;
    virtual std::uint64_t digest() const = 0;      ///< same content, same value
    virtual std::int32_t sizeBytes() const = 0;    ///< on disk and on the wire
    virtual MembershipRef membership() const { return nullptr; }   ///< of a reconfig: the one thing in a transaction that zab looks at
};

struct Txn {
    Zxid zxid;
    SessionId session;
    std::int32_t xid = 0;       ///< the client's number of the request (cxid)
    std::int64_t timeMs = 0;    ///< the leader's clock
    std::shared_ptr<const Payload> payload;
    std::uint64_t digest = 0;   ///< of the payload
    void addTo(StateDigest& d) const { d.add(zxid, session, xid, digest); }   ///< without the time
};
using TxnRef = std::shared_ptr<const Txn>;

/// All that transactions have made; made and understood by the server alone.
class Content {
public:
    virtual ~Content() = default;
    virtual std::int64_t sizeBytes() const = 0;    ///< as a file (§9.2)
    virtual void addTo(StateDigest& d) const = 0;
};

/// The server's content at one moment (§3.10). The replica makes it, and the server fills it in before that step ends (output::Picture).
struct Snapshot {
    Zxid contentZxid;                              ///< last transaction that is in it (fuzzy: newer than the file name)
    std::uint64_t history = 0;                     ///< rolling hash of all transactions in it
    std::shared_ptr<const Content> content = {};
    std::int64_t sizeBytes() const { return content ? content->sizeBytes() : 0; }
    void addTo(StateDigest& d) const {
        d.add(contentZxid, history);
        if (content) d.add(*content);
    }
};
using SnapshotRef = std::shared_ptr<const Snapshot>;

}  // namespace zab
