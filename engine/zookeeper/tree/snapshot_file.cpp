// SPDX-License-Identifier: GPL-3.0-or-later
// A tree as ZooKeeper writes it into a snapshot file (§9.2).
#include "engine/zookeeper/tree/data_tree.h"
#include "engine/zookeeper/wire/checksums.h"
#include "engine/zookeeper/wire/file_records.h"
#include "engine/zookeeper/wire/jute_stream.h"

#include <map>

namespace zab {
namespace {

constexpr std::int64_t kOpenAclKey = -1;
constexpr std::string_view kEndOfZnodes = "/";  // so the root is written as ""

struct StoredSession {
    SessionId id;
    std::int32_t timeoutMs = 0;
    static void fields(auto& r, auto& io) { io(r.id, r.timeoutMs); }
};

struct StoredAcl {
    std::int64_t key = 0;
    Acl acl;
    static void fields(auto& r, auto& io) { io(r.key, r.acl); }
};

/// What follows the path of a znode.
void storedZnode(auto& io, auto& node, auto& aclKey) {
    io(nullable(node.data, node.isNull), aclKey);
    ZnodeHead::fields(node, io);
}

bool readSeal(JuteStream& in) {
    const std::int64_t checksum = in.checksum();
    SnapshotSeal seal;
    return in.read([&](JuteReader& reader) { reader(seal); }) && seal.checksum == checksum;
}

/// DataTree.ZxidDigest. Snapshots before ZooKeeper 3.6 end without it.
bool skipZxidDigest(JuteStream& in) {
    return in.read([](JuteReader& reader) {
        Zxid last;
        TxnDigest digest;
        std::string inHex;
        reader(last, digest.version);
        digest.version < TxnDigest().version ? reader(orEmpty(inHex)) : reader(digest.tree);
    });
}

}  // namespace

void DataTree::writeSnapshot(Zxid last, const std::function<void(std::string_view)>& sink) const {
    constexpr std::size_t kPiece = std::size_t{1} << 20;
    std::vector<StoredAcl> acls;
    std::map<std::string, std::int64_t> keys;
    const auto keyOf = [&](const Acl& acl) {
        if (acl.isOpen()) return kOpenAclKey;
        const auto [known, isNew] = keys.try_emplace(juteOf(acl), std::ssize(keys) + 1);
        if (isNew) acls.push_back({known->second, acl});
        return known->second;
    };
    m_nodes.forEach([&](const PathKey&, const Entry& node) { keyOf(node.acl); });
    std::vector<StoredSession> stored;
    for (const auto& [id, timeoutMs] : sessions()) stored.push_back({id, timeoutMs});

    std::string piece;
    JuteWriter out(piece);
    std::uint32_t checksum = adler32Of({});
    const auto pass = [&] {
        checksum = adler32Of(piece, checksum);
        sink(piece);
        piece.clear();
    };
    out(kSnapshotHeader, stored, acls);
    walk("/", [&](const std::string& path, const Znode& node) {
        const std::int64_t key = keyOf(node.acl);
        out(path == "/" ? std::string_view() : path);
        storedZnode(out, node, key);
        if (piece.size() >= kPiece) pass();
    });
    out(kEndOfZnodes);
    out(SnapshotSeal{adler32Of(piece, checksum)}, last, TxnDigest{.tree = m_digest});
    out(SnapshotSeal{adler32Of(piece, checksum)});
    pass();
}

Slices<std::optional<DataTree>> DataTree::readSnapshot(JuteStream& in) {
    constexpr int kZnodesInSlice = 64;
    FileHeader header;
    std::vector<StoredSession> stored;
    std::vector<StoredAcl> list;
    if (!in.read([&](JuteReader& reader) { reader(header, stored, list); })) co_return std::nullopt;
    if (header.magic != kSnapshotHeader.magic) co_return std::nullopt;
    std::map<std::int64_t, Acl> acls;
    for (const StoredAcl& one : list) acls[one.key] = one.acl;
    DataTree tree;
    for (const StoredSession& session : stored) tree.openSession(session.id, session.timeoutMs);
    std::string path;
    for (std::int64_t count = 1;; ++count) {
        if (count % kZnodesInSlice == 0) co_yield {};
        Znode node;
        std::int64_t key = kOpenAclKey;
        const auto parseZnode = [&](JuteReader& reader) {
            reader(path);
            if (path != kEndOfZnodes) storedZnode(reader, node, key);
        };
        if (!in.read(parseZnode)) co_return std::nullopt;
        if (path == kEndOfZnodes) break;
        node.acl = acls[key];  // a fuzzy one may name a list that it lacks; the log brings the znode again
        const PathRef ref(path.empty() ? std::string_view("/") : path);
        if (const Znode* own = tree.find(ref)) {
            node.numChildren = own->numChildren;
            tree.removeNode(ref);
        } else if (Entry* parent = tree.m_nodes.edit(PathRef(parentPath(path)))) {
            ++parent->numChildren;
        } else {
            co_return std::nullopt;
        }
        tree.addNode(ref, std::move(node));
    }
    if (!readSeal(in) || (skipZxidDigest(in) && !readSeal(in))) co_return std::nullopt;
    co_return tree;
}

std::string DataTree::toSnapshot(Zxid last) const {
    std::string file;
    writeSnapshot(last, [&file](std::string_view piece) { file.append(piece); });
    return file;
}

std::int64_t DataTree::approximateBytes() const {
    static const auto ofZnode =
        static_cast<std::int64_t>(juteSize(std::string(), std::string(), kOpenAclKey, ZnodeHead()));
    static const auto ofSession = static_cast<std::int64_t>(juteSize(StoredSession()));
    const auto growing = [](const DataTree& t) {
        return ofZnode * static_cast<std::int64_t>(t.size()) + t.m_contentBytes +
               ofSession * static_cast<std::int64_t>(t.m_sessions.size());
    };
    static const std::int64_t frame = std::ssize(DataTree().toSnapshot({})) - growing(DataTree());
    return frame + growing(*this);
}

}  // namespace zab
