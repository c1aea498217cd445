// SPDX-License-Identifier: GPL-3.0-or-later
// Decides which znode of a live ensemble to read next, and keeps a bounded part of the tree. It does no I/O.
//
// It reads what the user looks at, keeps lock chains fresh, and scouts the top of the tree for locks. It sets no
// watches, which would cost the servers memory and which no rate limit could hold back.
#pragma once

#include "engine/real_ensemble/live/rate_limiter.h"
#include "engine/real_ensemble/live/znode_read.h"
#include "engine/real_ensemble/observed/seen_tree.h"

#include <map>
#include <set>

namespace zab::real::live {

class TreeWalk {
public:
    /// How many znodes are kept in all: while scouting, with those that may lead to locks, and at most.
    static constexpr std::size_t kMostScouted = 1000, kMostNearLocks = 3000, kMostZnodes = 5000;
    /// How many children of one znode are kept: while scouting, and at most.
    static constexpr std::size_t kSampledChildren = 32, kMostChildren = 256;
    /// A server sends all child names in one reply, so lists are limited: one limit for scouting, and an absolute one.
    static constexpr std::int32_t kLongestScoutedList = 1000, kLongestList = 50'000;
    static constexpr std::size_t kMostData = 1024, kMostWanted = 8;

    /// Something that the user should be told.
    struct Obstacle {
        enum class Kind : std::uint8_t { Denied, TooManyChildren, NoRoot, Failed };
        Kind kind = Kind::Denied;
        std::string path;
        std::int64_t number = 0;  ///< the number of children, or the error code
    };

    TreeWalk();

    /// The user has selected or opened this znode. The last kMostWanted ones are listed and kept fresh.
    void want(const std::string& path);
    /// Nothing is read twice while `zxid`, the server's newest, stays the same. O(znodes).
    std::optional<ZnodeRead> next(Millis now, Zxid zxid);
    void take(const ZnodeReply& reply, Millis now);
    /// The connection has ended, so the open reads have to be asked again.
    void forgetOpenReads();
    /// The next replies may come from another history, in which the same zxid means another tree.
    void forgetZxids();

    bool hasChanged() const { return !m_changed.empty(); }
    /// Whether a lock's queue has been listed, but the owners of some of its znodes are still unread.
    bool awaitsOwners() const;
    std::shared_ptr<const SeenTree> takeTree();
    std::vector<Obstacle> takeObstacles() { return std::exchange(m_obstacles, {}); }
    bool hasObstacleAt(const std::string& path) const;
    std::size_t size() const { return m_nodes.size(); }

private:
    /// The lanes take turns, so that none starves another.
    enum Lane : std::uint8_t { kWanted, kLocks, kScouting, kRefresh, kLanes };
    struct Node {
        SeenZnode seen;
        int depth = 0;
        bool isOpen = false;  ///< a read is in flight
        bool isWanted = false, isChildOfWanted = false;
        bool isPromising = false;  ///< its name, or an ancestor's, sounds like a lock
        bool isContender = false;  ///< the znode is named like a lock contender, and not known to be persistent
        bool hasObstacle = false;  ///< an obstacle at this znode has been reported to the user
        std::optional<Millis> readAt;
        std::optional<Zxid> readZxid, listedPzxid;
        Millis listsFrom = 0;
    };
    struct PendingRequest {
        Lane lane = kRefresh;
        ZnodeRead::What what = ZnodeRead::What::Data;
        std::int64_t rank = 0;  ///< the lowest in a lane goes first
    };

    std::optional<PendingRequest> pendingRequestOf(const Node& node, Millis now, Zxid zxid) const;
    static bool isNear(const Node& node) { return node.isChildOfWanted || node.isPromising || node.depth <= 1; }
    static bool isListable(const Node& node);
    void takeData(const std::string& path, Node& node, const Reply& reply);
    void takeChildren(const std::string& path, Node& node, const Reply& reply);
    void takeError(const std::string& path, Node& node, ErrorCode error);
    void admit(const std::string& parentPath, const Node& parent, std::vector<std::string> paths, std::size_t kept);
    void makeRoom();
    void markLock(std::string_view path);
    void report(Node& node, Obstacle obstacle);
    void update(const std::string& path, Node& node, const SeenZnode& seen);
    void removeBelow(const std::string& path);
    std::vector<std::string> childrenOf(const std::string& path) const;
    ClientId ownerOf(SessionId session);

    std::map<std::string, Node, std::less<>> m_nodes;
    std::vector<std::string> m_wanted;  ///< the oldest first
    std::set<std::string> m_changed;
    std::map<SessionId, ClientId> m_owners;
    std::int32_t m_ownerCount = 0;
    std::int64_t m_nearCount = 0;
    std::size_t m_lane = 0;
    std::vector<Obstacle> m_obstacles;
    SeenTree m_tree;
};

}  // namespace zab::real::live
