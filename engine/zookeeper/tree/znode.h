// SPDX-License-Identifier: GPL-3.0-or-later
// One entry of the tree, and its share of the tree's digest (§5.1, §9.3).
#pragma once

#include "engine/zookeeper/wire/records.h"

namespace zab {

/// The checksum with which a znode's digest begins. O(data).
std::uint32_t contentCrcOf(std::string_view path, std::string_view data);

/// A znode but for its data: all that the leader's checks ask of it. The stat is the persisted one, whose cversion
/// counts creates only.
struct ZnodeHead {
    Zxid czxid, mzxid, pzxid;
    std::int64_t ctime = 0, mtime = 0;
    std::int32_t version = 0, cversion = 0, aversion = 0;
    std::int32_t numChildren = 0, dataLength = 0;
    std::uint32_t contentCrc = 0;  ///< of path and data, with which its digest begins
    SessionId ephemeralOwner;      ///< a session, kContainerOwner, a ttlOwner, or none
    Acl acl;

    bool isContainer() const { return ephemeralOwner == kContainerOwner; }
    bool isEphemeral() const { return isSession(ephemeralOwner); }
    std::int64_t ttlMs() const { return ttlOf(ephemeralOwner); }  ///< 0: it has none
    /// O(data).
    void noteContent(std::string_view path, std::string_view data) {
        noteContent(contentCrcOf(path, data), data.size());
    }
    void noteContent(std::uint32_t crc, std::size_t length);
    /// DigestCalculator's digest, which is 0 for znodes below /zookeeper. O(1).
    std::uint32_t digest(std::string_view path) const;
    /// StatPersisted
    static void fields(auto& r, auto& io) {
        io(r.czxid, r.mzxid, r.ctime, r.mtime, r.version, r.cversion, r.aversion, r.ephemeralOwner, r.pzxid);
    }
};

struct Znode : ZnodeHead {
    std::string data;
    bool isNull = false;  ///< it was written with null, and a client gets that back
};

/// What every transaction says of itself.
struct Stamp {
    Zxid zxid;
    SessionId session = {};
    std::int64_t timeMs = 0;  ///< the leader's clock
};

/// A znode as it is at its creation, without content.
ZnodeHead newZnode(const Stamp& stamp, SessionId owner, Acl acl);

/// Versions are Java ints: the one after the greatest is the least.
constexpr std::int32_t nextVersion(std::int32_t v) {
    return static_cast<std::int32_t>(static_cast<std::uint32_t>(v) + 1U);
}

}  // namespace zab
