// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/tree/data_tree.h"

#include "engine/zookeeper/wire/checksums.h"

#include <algorithm>

namespace zab {

namespace {

/// Versions are Java ints: they wrap.
std::int32_t wrap(std::uint32_t v) { return static_cast<std::int32_t>(v); }

std::uint64_t asBits(std::int64_t v) { return static_cast<std::uint64_t>(v); }

std::uint64_t sessionHash(SessionId session, std::int32_t timeoutMs) { return mixHash(mixHash(0x73657373696f6eU, asBits(session.value)), asBits(timeoutMs)); }

}  // namespace

std::uint32_t contentCrcOf(std::string_view path, std::string_view data) { return crc32Of(data, crc32Of(path == "/" ? std::string_view() : path)); }

void ZnodeHead::noteContent(std::uint32_t crc, std::size_t length) {
    contentCrc = crc;
    dataLength = static_cast<std::int32_t>(length);
}

std::uint32_t ZnodeHead::digest(std::string_view path) const {
    if (path.starts_with("/zookeeper/")) return 0;
    char bytes[60], *at = bytes;
    const auto put = [&at](auto number) {
        storeBigEndian(at, number);
        at += sizeof number;
    };
    put(czxid.value), put(mzxid.value), put(pzxid.value), put(ctime), put(mtime);
    put(version), put(cversion), put(aversion), put(ephemeralOwner.value);
    return crc32Of({bytes, sizeof bytes}, contentCrc);
}

ZnodeHead newZnode(const Stamp& stamp, SessionId owner, Acl acl) {
    ZnodeHead node;
    node.czxid = node.mzxid = node.pzxid = stamp.zxid;
    node.ctime = node.mtime = stamp.timeMs;
    node.ephemeralOwner = owner;
    node.acl = std::move(acl);
    return node;
}

DataTree::DataTree() {
    for (const std::string_view path : {"/", "/zookeeper", "/zookeeper/quota"}) addNode(PathRef(path), {});
    static const Acl readOnly({{AclEntry::kRead, {"world", "anyone"}}});
    Znode config;
    config.acl = readOnly;
    config.aversion = -1;
    addNode(PathRef(kConfigPath), std::move(config));
    m_nodes.edit(PathRef("/"))->numChildren = 1;
    m_nodes.edit(PathRef("/zookeeper"))->numChildren = 2;
}

void DataTree::rehash(Entry& node, std::string_view path) {
    m_digest -= node.share;
    node.share = node.digest(path);
    m_digest += node.share;
}

void DataTree::setContent(Entry& node, std::string_view path, std::string_view data, std::optional<std::uint32_t> crc) {
    m_contentBytes += std::ssize(data) - std::ssize(node.data);
    node.data = data;
    node.noteContent(crc ? *crc : contentCrcOf(path, data), data.size());
    rehash(node, path);
}

void DataTree::addNode(const PathRef& ref, Znode node) {
    if (node.isEphemeral()) m_ephemerals.tryEmplace(EphemeralKey{node.ephemeralOwner, std::string(ref.path)});
    else if (node.ephemeralOwner) m_containers.tryEmplace(ref);
    m_quotas += isQuotaNode(ref.path, kLimits);
    m_contentBytes += std::ssize(ref.path) + std::ssize(node.data);
    node.noteContent(ref.path, node.data);
    Entry& entry = *m_nodes.tryEmplace(ref).first;
    static_cast<Znode&>(entry) = std::move(node);
    rehash(entry, ref.path);
}

void DataTree::removeNode(const PathRef& ref) {
    const Entry* node = m_nodes.find(ref);
    m_digest -= node->share;
    m_quotas -= isQuotaNode(ref.path, kLimits);
    m_contentBytes -= std::ssize(ref.path) + node->dataLength;
    if (node->isEphemeral()) m_ephemerals.erase(EphemeralKey{node->ephemeralOwner, std::string(ref.path)});
    else if (node->ephemeralOwner) m_containers.erase(ref);
    m_nodes.erase(ref);
}

ErrorCode DataTree::create(const std::string& path, Znode node, std::int32_t parentCVersion, TreeChanges& changes) {
    const PathRef parentRef(parentPath(path)), ref(path);
    Entry* parent = m_nodes.edit(parentRef);
    if (!parent) return ErrorCode::NoNode;
    if (parentCVersion == -1) parentCVersion = nextVersion(parent->cversion);
    // Also when the znode is there already: a fuzzy snapshot may hold the child of a later life beside an older parent.
    if (parentCVersion > parent->cversion) {
        parent->cversion = parentCVersion;
        parent->pzxid = node.czxid;
        rehash(*parent, parentRef.path);
    }
    if (m_nodes.contains(ref)) return ErrorCode::NodeExists;
    ++parent->numChildren;
    changes.add(path, WatchEventType::NodeCreated, node.acl);
    changes.add(parentRef.path, WatchEventType::NodeChildrenChanged, parent->acl);
    const auto bytes = std::ssize(node.data);
    addNode(ref, std::move(node));
    if (isQuotaNode(path, kStats)) recountQuota(path);
    countInQuota(path, 1, bytes);
    return ErrorCode::Ok;
}

const Znode* DataTree::setData(const Stamp& stamp, std::string_view path, std::string_view data, bool isNull, std::int32_t version, TreeChanges& changes,
                               std::optional<Hashes> known) {
    const Hashes hashes = known ? *known : Hashes::of(PathRef(path), data);
    Entry* node = m_nodes.edit(PathRef(path, hashes.rank));
    if (!node) return nullptr;
    const std::int64_t grown = std::ssize(data) - node->dataLength;
    node->mtime = stamp.timeMs;
    node->mzxid = stamp.zxid;
    node->version = version;
    node->isNull = isNull;
    setContent(*node, path, data, hashes.contentCrc);
    changes.add(path, WatchEventType::NodeDataChanged, node->acl);
    countInQuota(path, 0, grown);
    return node;
}

ErrorCode DataTree::setAcl(std::string_view path, const Acl& acl, std::int32_t version) {
    Entry* node = m_nodes.edit(PathRef(path));
    if (!node) return ErrorCode::NoNode;
    node->acl = acl;
    node->aversion = version;
    rehash(*node, path);
    return ErrorCode::Ok;
}

ErrorCode DataTree::remove(Zxid zxid, std::string_view path, TreeChanges& changes) {
    const PathRef parentRef(parentPath(path));
    Entry* parent = m_nodes.edit(parentRef);
    if (!parent) return ErrorCode::NoNode;
    // The child may be missing from a fuzzy snapshot already; its parent still has to learn of the deletion.
    if (zxid > parent->pzxid) {
        parent->pzxid = zxid;
        rehash(*parent, parentRef.path);
    }
    const PathRef ref(path);
    const Entry* node = m_nodes.find(ref);
    if (!node) return ErrorCode::NoNode;
    --parent->numChildren;
    changes.add(path, WatchEventType::NodeDeleted, node->acl);
    changes.add(parentRef.path, WatchEventType::NodeChildrenChanged, parent->acl);
    const auto forget = [this](const PathRef& gone) {
        const std::int64_t bytes = m_nodes.find(gone)->dataLength;
        removeNode(gone);
        countInQuota(gone.path, -1, -bytes);
    };
    if (node->numChildren > 0) {   // only over a fuzzy snapshot: they are children of a later life, and their creation is still to be replayed
        std::vector<std::string> below;
        walk(path, [&below](const std::string& one, const Znode&) { below.push_back(one); });
        for (; below.size() > 1; below.pop_back()) forget(PathRef(below.back()));
    }
    forget(ref);
    return ErrorCode::Ok;
}

void DataTree::openSession(SessionId session, std::int32_t timeoutMs) {
    forgetSession(session);
    m_sessions.insertOrAssign(session.value, timeoutMs);
    m_sessionsDigest += sessionHash(session, timeoutMs);
}

void DataTree::forgetSession(SessionId session) {
    const std::int32_t* timeout = m_sessions.find(session.value);
    if (!timeout) return;
    m_sessionsDigest -= sessionHash(session, *timeout);
    m_sessions.erase(session.value);
}

const Znode* DataTree::find(std::string_view path) const { return find(PathRef(path)); }

std::uint32_t DataTree::shareOf(const PathRef& ref) const {
    const Entry* node = m_nodes.find(ref);
    return node ? node->share : 0;
}

Stat DataTree::stat(const Znode& n) const {
    Stat s;
    s.czxid = n.czxid;
    s.mzxid = n.mzxid;
    s.pzxid = n.pzxid;
    s.ctime = n.ctime;
    s.mtime = n.mtime;
    s.version = n.version;
    s.cversion = wrap(2 * static_cast<std::uint32_t>(n.cversion) - static_cast<std::uint32_t>(n.numChildren));
    s.aversion = n.aversion;
    if (n.isEphemeral()) s.ephemeralOwner = n.ephemeralOwner;   // that of a container is hidden (DataNode.copyStat)
    s.dataLength = static_cast<std::int32_t>(n.data.size());
    s.numChildren = n.numChildren;
    return s;
}

std::vector<std::string> DataTree::childPaths(std::string_view path, std::size_t most) const {
    std::vector<std::string> out;
    const std::uint64_t first = firstChildRank(path);
    m_nodes.forEachFrom(PathRef({}, first), [&](const PathKey& key, const Entry&) {
        if (key.rank >> 32 != first >> 32 || out.size() == most) return false;
        if (parentPath(key.path) == path && key.path.size() > 1) out.push_back(key.path);  // two parents may share 32 bits
        return true;
    });
    return out;
}

std::vector<std::string> DataTree::children(std::string_view path) const {
    const Znode* node = find(path);
    if (!node || node->numChildren == 0) return {};
    std::vector<std::string> names = childPaths(path);
    for (std::string& n : names) n.erase(0, n.rfind('/') + 1);
    std::sort(names.begin(), names.end());
    return names;
}

void DataTree::walk(std::string_view path, const std::function<void(const std::string&, const Znode&)>& visit) const {
    for (std::vector<std::string> open{std::string(path)}; !open.empty();) {
        const std::string at = std::move(open.back());
        open.pop_back();
        const Znode* node = find(at);
        if (!node) continue;
        visit(at, *node);
        if (node->numChildren > 0) std::ranges::move(childPaths(at), std::back_inserter(open));
    }
}

std::vector<std::string> DataTree::ephemeralsOf(SessionId session) const {
    std::vector<std::string> paths;
    m_ephemerals.forEachFrom(EphemeralKey{session, {}}, [&](const EphemeralKey& key, const Nothing&) {
        if (key.session != session) return false;
        paths.push_back(key.path);
        return true;
    });
    return paths;
}

std::vector<std::string> DataTree::containers() const {
    std::vector<std::string> paths;
    m_containers.forEach([&](const PathKey& key, const Nothing&) { paths.push_back(key.path); });
    std::sort(paths.begin(), paths.end());
    return paths;
}

std::optional<std::int32_t> DataTree::sessionTimeout(SessionId session) const {
    const std::int32_t* timeout = m_sessions.find(session.value);
    return timeout ? std::optional<std::int32_t>(*timeout) : std::nullopt;
}

std::vector<std::pair<SessionId, std::int32_t>> DataTree::sessions() const {
    std::vector<std::pair<SessionId, std::int32_t>> all;
    all.reserve(m_sessions.size());
    m_sessions.forEach([&](std::int64_t id, std::int32_t timeout) { all.emplace_back(SessionId{id}, timeout); });
    return all;
}

}  // namespace zab
