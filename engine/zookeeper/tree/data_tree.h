// SPDX-License-Identifier: GPL-3.0-or-later
// The znode tree: a regular value with cheap copies. The transactions of engine/zookeeper/ops change it (§5).
#pragma once

#include "engine/core/base/persistent_map.h"
#include "engine/core/base/slices.h"
#include "engine/core/base/state_digest.h"
#include "engine/zookeeper/tree/paths.h"
#include "engine/zookeeper/tree/znode.h"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zab {

class JuteStream;

constexpr std::string_view kConfigPath = "/zookeeper/config";

/// What the watch table has to be told about an applied transaction (§7.1).
struct TreeChange {
    std::string path;
    WatchEventType type;
    Acl acl = {};   ///< only who may read is told
};
/// In firing order.
struct TreeChanges : std::vector<TreeChange> {
    bool areWanted = true;   ///< false where nobody watches: then none is made
    void add(std::string_view path, WatchEventType type, const Acl& acl) {
        if (areWanted) push_back({std::string(path), type, acl});
    }
};

/// Copying is O(1): copies share structure. All operations O(log n) in the number of znodes unless said otherwise.
class DataTree {
public:
    DataTree();  ///< holds /, /zookeeper, /zookeeper/quota, /zookeeper/config

    // Changes are idempotent over a fuzzy snapshot (§3.10): a create of an existing znode, a delete of a missing one change only what may move up.
    /// `parentCVersion`: the parent's afterwards; -1, as in old logs: one more.
    ErrorCode create(const std::string& path, Znode node, std::int32_t parentCVersion, TreeChanges& changes);
    ErrorCode remove(Zxid zxid, std::string_view path, TreeChanges& changes);
    /// What every server computes alike from the path and the data of a write. O(data).
    struct Hashes {
        std::uint64_t rank = 0;
        std::uint32_t contentCrc = 0;
        static Hashes of(const PathRef& ref, std::string_view data) { return {ref.rank, contentCrcOf(ref.path, data)}; }
    };
    /// The znode afterwards; nullptr if it is missing.
    const Znode* setData(const Stamp& stamp, std::string_view path, std::string_view data, bool isNull, std::int32_t version, TreeChanges& changes,
                         std::optional<Hashes> known = {});
    ErrorCode setAcl(std::string_view path, const Acl& acl, std::int32_t version);
    void openSession(SessionId session, std::int32_t timeoutMs);
    void forgetSession(SessionId session);   ///< its ephemerals stay

    const Znode* find(std::string_view path) const;                            ///< nullptr if missing
    const Znode* find(const PathRef& ref) const { return m_nodes.find(ref); }  ///< saves computing the rank again
    Stat stat(const Znode& node) const;                                        ///< as a client sees it
    std::vector<std::string> children(std::string_view path) const;            ///< sorted names; O(c log c)
    /// At most `most` children, in the order of their hashes. O(most).
    std::vector<std::string> childPaths(std::string_view path, std::size_t most = SIZE_MAX) const;
    /// The znode and all below it, each before its children. O(their number).
    void walk(std::string_view path, const std::function<void(const std::string& path, const Znode&)>& visit) const;
    std::vector<std::string> ephemeralsOf(SessionId session) const;            ///< sorted paths; O(znodes of the session)
    std::size_t ephemeralCount() const { return m_ephemerals.size(); }
    std::vector<std::string> containers() const;                               ///< and znodes with a time to live; sorted paths; O(c log c)
    bool hasContainers() const { return !m_containers.empty(); }               ///< O(1)
    std::size_t size() const { return m_nodes.size(); }                        ///< the four system ones included
    std::int64_t contentBytes() const { return m_contentBytes; }               ///< of all paths and data
    /// That of ZooKeeper 3.8 (§9.3): equal trees, equal value. O(1).
    std::uint64_t digest() const { return m_digest; }
    std::uint32_t shareOf(const PathRef& ref) const;                           ///< one znode's part of it; 0 if that is missing
    std::uint64_t sessionsDigest() const { return m_sessionsDigest; }          ///< the lab's own of the sessions, with their timeouts

    /// Would so many more znodes and bytes at `path` pass a hard limit of the nearest quota (§5.7)? O(depth log n), without quotas O(1).
    bool exceedsQuota(std::string_view path, std::int64_t znodes, std::int64_t bytes) const;

    void addTo(StateDigest& d) const;   ///< all that can matter (state_digest.cpp; without times; O(n))

    // Sessions that exist by transactions (createSession, closeSession), with their timeouts in ms.
    std::optional<std::int32_t> sessionTimeout(SessionId session) const;
    std::vector<std::pair<SessionId, std::int32_t>> sessions() const;  ///< sorted by id

    // As a snapshot file (§9.2; snapshot_file.cpp).
    /// `last`: the newest transaction in it. O(n).
    std::string toSnapshot(Zxid last) const;
    /// Piece by piece, so that the file is never in memory as a whole.
    void writeSnapshot(Zxid last, const std::function<void(std::string_view)>& sink) const;
    /// Nothing where the bytes are no whole snapshot. O(n log n).
    static Slices<std::optional<DataTree>> readSnapshot(JuteStream& in);
    std::int64_t approximateBytes() const;  ///< of that file, if no ACL but that of /zookeeper/config stands in it. O(1)

private:
    struct Entry : Znode {
        std::uint32_t share = 0;  ///< of digest()
    };
    struct EphemeralKey {
        SessionId session;
        std::string path;
        std::uint64_t orderRank() const { return OrderRank<std::int64_t>::of(session.value); }
        bool operator==(const EphemeralKey&) const = default;
        auto operator<=>(const EphemeralKey&) const = default;
    };
    struct Nothing {};

    /// Its parent is not told of either.
    void addNode(const PathRef& ref, Znode node);
    void removeNode(const PathRef& ref);
    void setContent(Entry& node, std::string_view path, std::string_view data, std::optional<std::uint32_t> crc = {});
    void rehash(Entry& node, std::string_view path);
    // quota.cpp
    std::string nearestQuota(std::string_view path) const;   ///< the folder of its limits; empty: there is none
    void countInQuota(std::string_view path, std::int64_t znodes, std::int64_t bytes);
    void recountQuota(std::string_view statsPath);
    static bool isQuotaNode(std::string_view path, std::string_view name);
    static constexpr std::string_view kLimits = "zookeeper_limits", kStats = "zookeeper_stats";

    PersistentMap<PathKey, Entry, PathOrder> m_nodes;
    PersistentMap<EphemeralKey, Nothing> m_ephemerals;
    PersistentMap<PathKey, Nothing, PathOrder> m_containers;
    PersistentMap<std::int64_t, std::int32_t> m_sessions;  ///< id -> timeout
    std::uint64_t m_digest = 0;
    std::uint64_t m_sessionsDigest = 0;
    std::int64_t m_contentBytes = 0;
    std::int64_t m_quotas = 0;
};

}  // namespace zab
