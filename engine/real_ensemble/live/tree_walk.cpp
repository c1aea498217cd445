// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/live/tree_walk.h"

#include "engine/simulator/lab/contender_names.h"
#include "engine/zookeeper/client/recipes/recipe_context.h"

#include <array>

namespace zab::real::live {
namespace {

using Knowledge = SeenZnode::Known;

constexpr Millis kFreshMs = 500;
constexpr std::size_t kLongestPath = 1024;

/// The paths below a znode sort between "PATH/" and "PATH0".
auto rangeBelow(auto& nodes, const std::string& path) {
    const std::string stem = path == "/" ? std::string() : path;
    return std::pair(nodes.upper_bound(stem + '/'), nodes.lower_bound(stem + '0'));
}

bool soundsLikeLock(std::string_view path) { return isNamedLikeLock(path) || hasWordInName(path, "latch"); }

}  // namespace

TreeWalk::TreeWalk() { m_nodes.try_emplace("/"); }

void TreeWalk::want(const std::string& path) {
    const auto found = m_nodes.find(path);
    if (found == m_nodes.end()) return;
    if (std::erase(m_wanted, path) == 0) found->second.listedPzxid.reset(), found->second.listsFrom = 0;
    m_wanted.push_back(path);
    if (m_wanted.size() > kMostWanted) m_wanted.erase(m_wanted.begin());
    for (auto& [other, node] : m_nodes) {
        node.isWanted = std::ranges::count(m_wanted, other) > 0;
        node.isChildOfWanted = std::ranges::count(m_wanted, parentPath(other)) > 0;
    }
}

// --- what to read ----------------------------------------------------------------------------------------------------

bool TreeWalk::isListable(const Node& node) {
    const bool matters = node.isWanted || node.isPromising || node.seen.isLock || node.depth == 0;
    return node.seen.stat.numChildren <= (matters ? kLongestList : kLongestScoutedList);
}

std::optional<TreeWalk::PendingRequest> TreeWalk::pendingRequestOf(const Node& node, Millis now, Zxid zxid) const {
    if (node.isOpen) return std::nullopt;
    const bool isLookedAt = node.isWanted || node.depth == 0;
    const Lane lane = isLookedAt ? kWanted : node.seen.isLock || node.isContender ? kLocks : kScouting;
    const std::int64_t distance = node.isPromising ? -1 : node.depth;
    if (!node.readAt) {
        if (node.isContender) return PendingRequest{kLocks, ZnodeRead::What::Data, INT64_MIN};
        return PendingRequest{node.isChildOfWanted ? kWanted : lane, ZnodeRead::What::Data, distance};
    }
    const Stat& stat = node.seen.stat;
    if (stat.numChildren > 0 && node.listedPzxid != stat.pzxid && now >= node.listsFrom && isListable(node))
        return PendingRequest{lane, ZnodeRead::What::Children, lane == kScouting ? distance : INT64_MIN + 1};
    if (node.readZxid == zxid || (node.isContender && !node.isWanted)) return std::nullopt;
    // On a busy ensemble, about 10 near and 5 other znodes are read again each second.
    const Millis interval = lane != kScouting ? kFreshMs
                            : isNear(node)    ? std::max<Millis>(1000, m_nearCount * 100)
                                              : std::max<Millis>(2000, std::ssize(m_nodes) * 200);
    if (now < *node.readAt + interval) return std::nullopt;
    return PendingRequest{lane == kScouting ? kRefresh : lane, ZnodeRead::What::Data, *node.readAt + interval};
}

std::optional<ZnodeRead> TreeWalk::next(Millis now, Zxid zxid) {
    struct Choice {
        PendingRequest pendingRequest;
        const std::string* path = nullptr;
        Node* node = nullptr;
    };
    std::array<Choice, kLanes> best;
    std::int64_t nearCount = 0;
    for (auto& [path, node] : m_nodes) {
        nearCount += isNear(node) && !node.isContender ? 1 : 0;
        std::optional<PendingRequest> pendingRequest = pendingRequestOf(node, now, zxid);
        if (!pendingRequest) continue;
        // The front of a lock's queue is read first.
        if (!node.readAt && node.isContender) pendingRequest->rank += 2 + sequenceNumber(path) - INT32_MIN;
        Choice& choice = best.at(pendingRequest->lane);
        if (!choice.node || pendingRequest->rank < choice.pendingRequest.rank) choice = {*pendingRequest, &path, &node};
    }
    m_nearCount = nearCount;
    for (std::size_t tried = 0; tried < kLanes; ++tried) {
        m_lane = (m_lane + 1) % kLanes;
        const Choice& choice = best.at(m_lane);
        if (!choice.node) continue;
        choice.node->isOpen = true;
        return ZnodeRead{choice.pendingRequest.what, *choice.path};
    }
    return std::nullopt;
}

void TreeWalk::forgetOpenReads() {
    for (auto& [path, node] : m_nodes) node.isOpen = false;
}

void TreeWalk::forgetZxids() {
    for (auto& [path, node] : m_nodes) node.readZxid.reset();
}

bool TreeWalk::hasObstacleAt(const std::string& path) const {
    const auto found = m_nodes.find(path);
    return found != m_nodes.end() && found->second.hasObstacle;
}

bool TreeWalk::awaitsOwners() const {
    return std::ranges::any_of(m_nodes,
                               [](const auto& item) { return item.second.isContender && !item.second.readAt; });
}

// --- what was read ---------------------------------------------------------------------------------------------------

void TreeWalk::take(const ZnodeReply& reply, Millis now) {
    const std::string& path = reply.read.path;
    const auto found = m_nodes.find(path);
    if (found == m_nodes.end()) return;
    Node& node = found->second;
    node.isOpen = false;
    if (reply.read.what == ZnodeRead::What::Data) {
        node.readAt = now, node.readZxid = reply.reply.zxid;
    } else {
        node.listedPzxid = node.seen.stat.pzxid;
        node.listsFrom = now + node.seen.stat.numChildren;  // a long list is asked for less often
    }
    if (reply.reply.error != ErrorCode::Ok) takeError(path, node, reply.reply.error);
    else if (reply.read.what == ZnodeRead::What::Data) takeData(path, node, reply.reply);
    else if (node.seen.known == Knowledge::Read) takeChildren(path, node, reply.reply);
}

void TreeWalk::takeData(const std::string& path, Node& node, const Reply& reply) {
    const Stat& stat = reply.stat;
    const bool isEphemeral = isSession(stat.ephemeralOwner);
    const bool hasShrunk = node.seen.stat.numChildren > kLongestList && stat.numChildren <= kLongestList;
    if (node.seen.known != Knowledge::Read || hasShrunk) node.hasObstacle = false;
    update(path, node,
           {Knowledge::Read, stat, reply.data.substr(0, kMostData),
            isEphemeral ? ownerOf(stat.ephemeralOwner) : ClientId(), node.seen.isLock});
    node.isContender = node.isContender && isEphemeral;
    if (node.isContender) markLock(parentPath(path));
    // Children that cannot be listed again may be gone.
    if (stat.numChildren == 0 || (!isListable(node) && node.listedPzxid != stat.pzxid)) removeBelow(path);
    if (stat.numChildren > kLongestList) report(node, {Obstacle::Kind::TooManyChildren, path, stat.numChildren});
}

void TreeWalk::takeError(const std::string& path, Node& node, ErrorCode error) {
    if (error == ErrorCode::NoAuth) {
        update(path, node, {Knowledge::Denied});
        removeBelow(path);
        node.listedPzxid.reset();
        if (node.isContender && contenderNameOf(path)) markLock(parentPath(path));  // its name tells its place
        return report(node, {Obstacle::Kind::Denied, path});
    }
    if (error != ErrorCode::NoNode) return report(node, {Obstacle::Kind::Failed, path, static_cast<int>(error)});
    // A deleted contender stays until the next listing, so that the lock's queue is shown as of one point in time.
    if (node.isContender) return contenderNameOf(path) ? markLock(parentPath(path)) : void();
    removeBelow(path);
    if (path == "/") {
        update(path, node, {});
        return report(node, {Obstacle::Kind::NoRoot, path});
    }
    m_changed.insert(path);
    m_nodes.erase(path);
    m_nodes.find(parentPath(path))->second.listedPzxid.reset();
}

void TreeWalk::takeChildren(const std::string& path, Node& node, const Reply& reply) {
    SeenZnode seen = node.seen;
    seen.stat.numChildren = reply.stat.numChildren, seen.stat.cversion = reply.stat.cversion;
    node.listedPzxid = seen.stat.pzxid = reply.stat.pzxid;
    update(path, node, seen);
    if (path == "/zookeeper/quota") return;  // a DataTree would count the quotas again, from the part that it has
    if (node.isWanted) makeRoom();
    const std::vector<std::string> before = childrenOf(path);
    std::set<std::string> gone(before.begin(), before.end());
    std::vector<std::string> fresh;
    for (const std::string& name : reply.children) {
        std::string child = joinPath(path, name);
        if (gone.erase(child) == 0 && child.size() <= kLongestPath && !name.empty() && baseName(child) == name)
            fresh.push_back(std::move(child));
    }
    for (const std::string& child : gone) {
        removeBelow(child);
        m_nodes.erase(child);
        m_changed.insert(child);
    }
    admit(path, node, std::move(fresh), before.size() - gone.size());
}

/// The front of a lock's queue is kept first, then znodes whose names suggest locks, then the rest.
void TreeWalk::admit(const std::string& parentPath, const Node& parent, std::vector<std::string> paths,
                     std::size_t kept) {
    enum Sort : std::uint8_t { kContender, kPromising, kOther };
    std::vector<std::tuple<Sort, std::int64_t, std::string>> sorted;
    sorted.reserve(paths.size());
    for (std::string& path : paths) {
        const Sort sort = isNamedLikeContender(path)                   ? kContender
                          : parent.isPromising || soundsLikeLock(path) ? kPromising
                                                                       : kOther;
        const std::int64_t number = sequenceNumber(path);
        sorted.emplace_back(sort, number, std::move(path));
    }
    const auto end = sorted.begin() + static_cast<std::ptrdiff_t>(std::min(sorted.size(), kMostChildren));
    std::partial_sort(sorted.begin(), end, sorted.end());
    sorted.erase(end, sorted.end());
    for (const auto& [sort, number, path] : sorted) {
        const bool isLookedAt = parent.isWanted || parentPath == "/";
        const std::size_t room = isLookedAt || parent.seen.isLock ? kMostZnodes
                                 : sort == kOther                 ? kMostScouted
                                                                  : kMostNearLocks;
        if (m_nodes.size() >= room || kept >= (isLookedAt || sort != kOther ? kMostChildren : kSampledChildren)) break;
        if (!isValidPath(path) || m_nodes.contains(path)) continue;
        Node& node = m_nodes[path];
        node.depth = parent.depth + 1, node.isChildOfWanted = parent.isWanted;
        node.isWanted = std::ranges::count(m_wanted, path) > 0;
        node.isContender = sort == kContender, node.isPromising = sort != kOther;
        m_changed.insert(path);
        ++kept;
    }
}

/// Forgets the children of znodes that the user no longer looks at, until another listing fits.
void TreeWalk::makeRoom() {
    const auto leadsToWanted = [this](const std::string& path) {
        return std::ranges::any_of(m_wanted,
                                   [&path](const std::string& w) { return (w + '/').starts_with(path + '/'); });
    };
    for (const bool sparesLocks : {true, false})
        for (auto item = std::next(m_nodes.begin()); item != m_nodes.end(); ++item) {
            if (m_nodes.size() + kMostChildren <= kMostZnodes) return;
            const Node& node = item->second;
            if (!(sparesLocks && (node.isPromising || node.seen.isLock)) && !leadsToWanted(item->first))
                removeBelow(item->first);
        }
}

void TreeWalk::markLock(std::string_view path) {
    const auto lock = m_nodes.find(path);
    if (!std::exchange(lock->second.seen.isLock, true)) m_changed.insert(lock->first);
}

void TreeWalk::report(Node& node, Obstacle obstacle) {
    if (!std::exchange(node.hasObstacle, true)) m_obstacles.push_back(std::move(obstacle));
}

void TreeWalk::update(const std::string& path, Node& node, const SeenZnode& seen) {
    if (std::exchange(node.seen, seen) != seen) m_changed.insert(path);
}

void TreeWalk::removeBelow(const std::string& path) {
    for (auto [item, end] = rangeBelow(m_nodes, path); item != end; item = m_nodes.erase(item))
        m_changed.insert(item->first);
}

std::vector<std::string> TreeWalk::childrenOf(const std::string& path) const {
    std::vector<std::string> children;
    for (auto [item, end] = rangeBelow(m_nodes, path); item != end; ++item)
        if (parentPath(item->first) == path) children.push_back(item->first);
    return children;
}

ClientId TreeWalk::ownerOf(SessionId session) {
    if (const auto found = m_owners.find(session); found != m_owners.end()) return found->second;
    if (m_owners.size() >= 2 * kMostZnodes) {
        m_owners.clear();
        for (const auto& [path, node] : m_nodes)
            if (node.seen.owner) m_owners[node.seen.stat.ephemeralOwner] = node.seen.owner;
    }
    return m_owners[session] = ClientId{kMostOwnClients + ++m_ownerCount};
}

std::shared_ptr<const SeenTree> TreeWalk::takeTree() {
    m_tree.changed.clear();
    for (const std::string& path : std::exchange(m_changed, {})) {
        const auto found = m_nodes.find(path);
        const bool exists = found != m_nodes.end() && (path != "/" || found->second.seen.known != Knowledge::Name);
        if (exists) m_tree.set(path, found->second.seen);
        else if (m_tree.find(path)) m_tree.set(path, std::nullopt);
    }
    return std::make_shared<const SeenTree>(m_tree);
}

}  // namespace zab::real::live
