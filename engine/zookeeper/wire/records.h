// SPDX-License-Identifier: GPL-3.0-or-later
// The values that requests and replies are made of (§5.1, §5.6, §8.3).
#pragma once

#include "engine/zookeeper/wire/codes.h"
#include "engine/zookeeper/wire/jute.h"

#include <memory>

namespace zab {

/// Who somebody is: "digest" and "bob:fyVm…", "ip" and "10.0.0.1".
struct AuthId {
    std::string scheme, id;
    bool operator==(const AuthId&) const = default;
    static void fields(auto& r, auto& io) { io(orEmpty(r.scheme), orEmpty(r.id)); }
};
using AuthIds = std::vector<AuthId>;

struct AclEntry {
    enum Permission : std::int32_t { kRead = 1, kWrite = 2, kCreate = 4, kDelete = 8, kAdmin = 16, kAll = 31 };
    std::int32_t permissions = kAll;
    AuthId who;
    bool operator==(const AclEntry&) const = default;
    static void fields(auto& r, auto& io) { io(r.permissions, r.who); }
};

/// A list that its copies share. By default everybody may do everything (OPEN_ACL_UNSAFE), which takes no memory.
class Acl {
public:
    Acl() = default;
    explicit Acl(std::vector<AclEntry> entries);
    const std::vector<AclEntry>& entries() const;
    bool isOpen() const { return !m_entries; }
    bool operator==(const Acl& other) const { return m_entries == other.m_entries || entries() == other.entries(); }
    static void fields(const Acl& acl, JuteWriter& out);
    static void fields(Acl& acl, JuteReader& in);

private:
    std::shared_ptr<const std::vector<AclEntry>> m_entries;
};

/// What a client sees of a znode (§5.1): client cversion and ephemeralOwner, not the persisted ones.
struct Stat {
    Zxid czxid, mzxid, pzxid;
    std::int64_t ctime = 0, mtime = 0;  ///< ms
    std::int32_t version = 0, cversion = 0, aversion = 0;
    SessionId ephemeralOwner;
    std::int32_t dataLength = 0, numChildren = 0;
    bool operator==(const Stat&) const = default;
    static void fields(auto& r, auto& io) {
        io(r.czxid, r.mzxid, r.ctime, r.mtime, r.version, r.cversion, r.aversion, r.ephemeralOwner, r.dataLength,
           r.numChildren, r.pzxid);
    }
};

/// What SetWatches carries: the client's watches by kind, and the last zxid that it has seen (§7.3).
struct WatchLists {
    Zxid relative;
    std::vector<std::string> data, exist, child, persistent, recursive;
    bool operator==(const WatchLists&) const = default;
};

/// The answer to any request. OpInfo::reply says which members count.
struct Reply {
    Reply() = default;
    Reply(ErrorCode e) : error(e) {}  // so that a check can return its error
    ErrorCode error = ErrorCode::Ok;
    OpCode op = OpCode::None;  ///< of a part of a multi: as what it is answered
    Zxid zxid;                 ///< last applied zxid of the answering server
    std::string path;          ///< create: the name that was made; sync: the path
    std::string data;
    bool isNull = false;                ///< the data; of a sync the path
    std::int32_t number = 0;            ///< getAllChildrenNumber
    std::vector<std::string> children;  ///< names or paths, sorted
    Stat stat;
    Acl acl;
    AuthIds ids;               ///< whoAmI: schemes and users
    std::vector<Reply> parts;  ///< multi, multiRead
    bool operator==(const Reply&) const = default;
    /// What the application is told: a multi that has failed says so only in its parts.
    ErrorCode outcome(OpCode asked) const;
};

}  // namespace zab
