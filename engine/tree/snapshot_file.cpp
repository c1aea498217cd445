// SPDX-License-Identifier: GPL-3.0-or-later
// A tree as ZooKeeper writes it into a snapshot file (§9.2).
#include "engine/tree/data_tree.h"
#include "engine/wire/checksums.h"
#include "engine/wire/file_records.h"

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

}  // namespace

std::string DataTree::toSnapshot(Zxid last) const {
    std::vector<StoredAcl> acls;
    std::map<std::string, std::int64_t> keys;
    std::string znodes;
    JuteWriter out(znodes);
    walk("/", [&](const std::string& path, const Znode& node) {
        std::int64_t key = kOpenAclKey;
        if (!node.acl.isOpen()) key = keys.try_emplace(juteOf(node.acl), std::ssize(keys) + 1).first->second;
        if (key > std::ssize(acls)) acls.push_back({key, node.acl});
        out(path == "/" ? std::string_view() : path);
        storedZnode(out, node, key);
    });
    std::vector<StoredSession> stored;
    for (const auto& [id, timeoutMs] : sessions()) stored.push_back({id, timeoutMs});
    std::string file = juteOf(kSnapshotHeader, stored, acls) + znodes + juteOf(kEndOfZnodes);
    file += juteOf(SnapshotSeal{adler32Of(file)}, last, TxnDigest{.tree = m_digest});
    return file += juteOf(SnapshotSeal{adler32Of(file)});
}

std::optional<DataTree> DataTree::fromSnapshot(std::string_view bytes) {
    JuteReader in(bytes);
    FileHeader header;
    std::vector<StoredSession> stored;
    std::vector<StoredAcl> list;
    in(header, stored, list);
    std::map<std::int64_t, Acl> acls;
    for (const StoredAcl& one : list) acls[one.key] = one.acl;
    DataTree tree;
    for (const StoredSession& session : stored) tree.openSession(session.id, session.timeoutMs);
    std::string path;
    for (in(path); in.isGood() && path != kEndOfZnodes; in(path)) {
        Znode node;
        std::int64_t key = kOpenAclKey;
        storedZnode(in, node, key);
        node.acl = acls[key];  // a fuzzy one may name a list that it lacks; the log brings the znode again
        const PathRef ref(path.empty() ? std::string_view("/") : path);
        if (const Znode* own = tree.find(ref)) {
            node.numChildren = own->numChildren;
            tree.removeNode(ref);
        } else if (Entry* parent = tree.m_nodes.edit(PathRef(parentPath(path)))) {
            ++parent->numChildren;
        } else {
            return std::nullopt;
        }
        tree.addNode(ref, std::move(node));
    }
    const std::int64_t checksum = adler32Of(bytes.substr(0, bytes.size() - in.rest().size()));
    SnapshotSeal seal;
    in(seal);
    if (!in.isGood() || header.magic != kSnapshotHeader.magic || seal.checksum != checksum) return std::nullopt;
    return tree;
}

std::int64_t DataTree::approximateBytes() const {
    static const auto ofZnode = static_cast<std::int64_t>(juteSize(std::string(), std::string(), kOpenAclKey, ZnodeHead()));
    static const auto ofSession = static_cast<std::int64_t>(juteSize(StoredSession()));
    const auto growing = [](const DataTree& t) { return ofZnode * static_cast<std::int64_t>(t.size()) + t.m_contentBytes + ofSession * static_cast<std::int64_t>(t.m_sessions.size()); };
    static const std::int64_t frame = std::ssize(DataTree().toSnapshot({})) - growing(DataTree());
    return frame + growing(*this);
}

}  // namespace zab
