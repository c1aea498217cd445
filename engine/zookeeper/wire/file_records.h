// SPDX-License-Identifier: GPL-3.0-or-later
// The records that frame the transactions in a log file, and the tree in a snapshot file (§9.1, §9.2).
#pragma once

#include "engine/zookeeper/wire/codes.h"
#include "engine/zookeeper/wire/jute.h"

namespace zab {

struct FileHeader {
    std::int32_t magic = 0, version = 2;
    std::int64_t database = 0;
    static void fields(auto& r, auto& io) { io(r.magic, r.version, r.database); }
};
constexpr FileHeader kLogHeader{0x5A4B4C47, 2, 0}, kSnapshotHeader{0x5A4B534E, 2, -1};

struct TxnHeader {
    SessionId session;
    std::int32_t xid = 0;
    Zxid zxid;
    std::int64_t timeMs = 0;
    OpCode type = OpCode::Error;
    static void fields(auto& r, auto& io) { io(r.session, r.xid, r.zxid, r.timeMs, r.type); }
};

/// Of the tree behind a transaction (§9.3).
struct TxnDigest {
    std::int32_t version = 2;
    std::uint64_t tree = 0;
    static void fields(auto& r, auto& io) { io(r.version, r.tree); }
};

/// An entry is header, body and, as a rule, digest.
struct LogRecord {
    static constexpr char kEnd = 'B';
    std::int64_t checksum = 0;  ///< Adler-32 of the entry
    std::string entry;
    char end = kEnd;
    static void fields(auto& r, auto& io) { io(r.checksum, r.entry, r.end); }
};

/// Behind the tree, and once more behind its digest.
struct SnapshotSeal {
    std::int64_t checksum = 0;  ///< Adler-32 of all bytes before it
    std::string end = "/";
    static void fields(auto& r, auto& io) { io(r.checksum, r.end); }
};

}  // namespace zab
