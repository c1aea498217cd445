// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/verdicts/tracked_items.h"

#include "engine/simulator/check/service_observer.h"

#include <algorithm>
#include <functional>

namespace zab {
namespace {

/// These bound the work for each action.
constexpr std::size_t kMostItems = 32, kMostInLine = 16;

ClientId clientWith(SessionId session, const Reach& reach) {
    for (const auto& host : reach.world.clients())
        if (host->client.lastSession() == session) return host->client.id();
    return {};
}

/// What a client believes counts only while the leader still has its znode.
std::map<ClientId, ItemState::Holder> holdersOfLock(const std::string& path, const DataTree& tree, const Reach& reach) {
    std::map<ClientId, ItemState::Holder> holders;
    for (const auto& host : reach.world.clients()) {
        const RecipePart* part = host->client.recipes().find(path);
        if (!part || !tree.find(part->znode)) continue;
        const bool hasNotLeft = part->state != RecipeState::Done && part->acquired;
        if (part->state == RecipeState::Holding || hasNotLeft)
            holders[host->client.id()] = {host->client.lastSession(), host->client.connection()};
        if (holders.size() == kMostInLine) break;
    }
    return holders;
}

std::map<ClientId, std::string> awaitedAt(const std::string& path, const Reach& reach) {
    std::map<ClientId, std::string> awaited;
    for (const auto& host : reach.world.clients()) {
        const RecipePart* part = host->client.recipes().find(path);
        if (part && part->state == RecipeState::Waiting && host->client.isAlive())
            awaited[host->client.id()] = part->watches;
        if (awaited.size() == kMostInLine) break;
    }
    return awaited;
}

}  // namespace

bool hasWatch(const Client& client, const std::string& path, bool isOfChildren) {
    const ClientWatches& watches = client.watches();
    if (!client.isAlive()) return false;
    return isOfChildren ? watches.child().contains(path)
                        : watches.data().contains(path) || watches.exist().contains(path);
}

bool isWatchDue(const Client& client, const std::string& path, bool isOfChildren, const DataTree& tree) {
    if (!hasWatch(client, path, isOfChildren)) return false;
    const Znode* znode = tree.find(path);
    if (!isOfChildren && client.watches().exist().contains(path)) return znode != nullptr;
    return !znode || (isOfChildren ? znode->pzxid : znode->mzxid) > client.lastZxid();
}

ItemState stateOfItem(const TrackedItem& item, const Reach& reach) {
    const ServerId leader = reach.workingLeader;
    const DataTree* tree = leader ? &reach.server(leader).tree() : nullptr;
    ItemState now{.owner = item.client, .epoch = leader ? reach.leading(leader)->epoch : 0};
    if (leader) now.seenAt = reach.replica(leader).lastProcessed();
    switch (item.kind) {
        case TrackedItem::Kind::Znode:
            if (const Znode* znode = tree ? tree->find(item.path) : nullptr) {
                now.exists = true;
                now.version = znode->mzxid;
                if (znode->isEphemeral()) now.owner = clientWith(znode->ephemeralOwner, reach);
            }
            break;
        case TrackedItem::Kind::Session: now.exists = tree && tree->sessionTimeout(item.session); break;
        case TrackedItem::Kind::DataWatch: now.exists = hasWatch(reach.client(item.client), item.path, false); break;
        case TrackedItem::Kind::ChildWatch: now.exists = hasWatch(reach.client(item.client), item.path, true); break;
        case TrackedItem::Kind::Recipe:
            if (const RecipePart* part = reach.client(item.client).recipes().find(item.path)) {
                now.isWaiting = part->state == RecipeState::Waiting;
                now.exists = now.isWaiting || part->state == RecipeState::Holding;
                now.number = part->number;
            }
            break;
        case TrackedItem::Kind::Lock:
            if (tree) now.holders = holdersOfLock(item.path, *tree, reach);
            now.exists = !now.holders.empty();
            if (now.exists) now.owner = now.holders.begin()->first;
            if (now.exists) now.inLine = tree->find(item.path)->numChildren;
            if (const Znode* line = tree ? tree->find(item.path) : nullptr) now.version = line->pzxid;
            now.awaited = awaitedAt(item.path, reach);
            break;
    }
    if (now.owner) {
        now.session = item.session ? item.session : reach.client(now.owner).lastSession();
        now.connection = reach.client(now.owner).connection();
    }
    return now;
}

// A session that its client has left will end whatever comes next, so its end is not the next fault's result.
void Baseline::takeOtherSessions(const Reach& reach) {
    const auto isLeft = [&reach](const Entry& one) {
        return one.item.kind == TrackedItem::Kind::Session && one.item != sessionItemOf(reach.client(one.item.client));
    };
    std::erase_if(m_others, std::not_fn(isLeft));
    std::ranges::copy_if(m_entries, std::back_inserter(m_others), isLeft);
    std::erase_if(m_entries, isLeft);
    for (const auto& host : reach.world.clients()) {
        if (m_others.size() >= kMostInLine) break;
        const TrackedItem item = sessionItemOf(host->client);
        if (host->client.isReal() || reach.world.traffic().has(item.client)) continue;
        if (reach.leadersTree().sessionTimeout(item.session) && std::ranges::count(m_entries, item, &Entry::item) == 0)
            m_others.push_back({item, {}});
    }
    for (Entry& other : m_others) other = {other.item, stateOfItem(other.item, reach), !isLeft(other)};
    std::erase_if(m_others, [](const Entry& other) { return !other.before.exists; });
}

void Baseline::take(const Reach& reach) {
    ZAB_CHECK(reach.workingLeader);
    takeOtherSessions(reach);
    for (Entry& entry : m_entries) {
        entry = {entry.item, stateOfItem(entry.item, reach), true};
        for (const auto& holder : entry.before.holders) entry.steadyHolders.insert(holder.first);
    }
    m_lateCallback.reset();
    m_targets.clear();
    m_time = reach.world.now();
    m_leader = reach.workingLeader;
    m_epoch = reach.leading(m_leader)->epoch;
    m_inService = reach.inService();
    m_hasLostCommit = false;
}

void Baseline::touch(const TrackedItem& item, const Reach& reach, bool isChanged) {
    if (reach.workingLeader) std::erase_if(m_others, [&item](const Entry& other) { return other.item == item; });
    const auto known = std::ranges::find(m_entries, item, &Entry::item);
    if (known != m_entries.end()) {
        std::rotate(m_entries.begin(), known, known + 1);
        if (!isChanged || !reach.workingLeader) return;
        Entry& entry = m_entries.front();
        entry = {.item = item, .before = stateOfItem(item, reach), .steadyHolders = entry.steadyHolders};
        std::erase_if(entry.steadyHolders, [&entry](ClientId one) { return !entry.before.holders.contains(one); });
    } else if (reach.workingLeader) {
        m_entries.insert(m_entries.begin(), {item, stateOfItem(item, reach)});
        if (m_entries.size() > kMostItems) m_entries.pop_back();
    }
}

// A registration fires once. A later notification about the same znode is for another watch, such as a persistent one.
void Baseline::noteFiredWatch(const TrackedItem& watch, const Clause& notified) {
    const auto known = std::ranges::find(m_entries, watch, &Entry::item);
    if (known != m_entries.end() && !known->notified) known->notified = notified;
}

void Baseline::noteLateCallback(ClientId client, SessionId session, const Clause& waited, EventId queued) {
    m_lateCallback = {waited, Verdict::Topic::Znode, TrackedItem{TrackedItem::Kind::DataWatch, client, {}, session},
                      queued};
}

std::vector<std::string> Baseline::locks() const {
    std::vector<std::string> paths;
    for (const Entry& entry : m_entries)
        if (entry.item.kind == TrackedItem::Kind::Lock) paths.push_back(entry.item.path);
    return paths;
}

std::vector<std::pair<ClientId, std::string>> Baseline::ties(const Reach& reach) const {
    std::vector<std::pair<ClientId, std::string>> ties;
    for (const Entry& entry : m_entries) {
        if (entry.item.path.empty()) continue;
        const ItemState now = reach.workingLeader ? stateOfItem(entry.item, reach) : entry.before;
        if (now.exists && now.owner) ties.emplace_back(now.owner, entry.item.path);
        for (const auto& holder : now.holders)
            if (holder.first != now.owner) ties.emplace_back(holder.first, entry.item.path);
        for (const auto& waiter : now.awaited) ties.emplace_back(waiter.first, entry.item.path);
    }
    return ties;
}

std::vector<ClientId> regularConsumers(const Reach& reach) {
    constexpr std::size_t kMostConsumers = 8;
    std::vector<ClientId> consumers;
    for (const auto& host : reach.world.clients()) {
        const ServiceHost* service = reach.world.service(host->client.id());
        const bool runs = !host->frozen && host->client.state() != Client::State::Dead;
        if (service && runs && !service->consumer.traffic().empty() && consumers.size() < kMostConsumers)
            consumers.push_back(host->client.id());
    }
    return consumers;
}

std::optional<Clause> lookupsOf(ClientId client, const ServiceObserver& services, SimTime since) {
    using enum ClauseId;
    const LookupAnswer* zooKeeper = services.lastAnswer(client, static_cast<std::int32_t>(Registry::ZooKeeper));
    const LookupAnswer* eureka = services.lastAnswer(client, static_cast<std::int32_t>(Registry::Eureka));
    if (!zooKeeper || zooKeeper->time <= since) return {};
    const auto pick = [](const LookupAnswer& answer, ClauseId fresh, ClauseId stale, ClauseId refused) {
        if (answer.outcome == LookupOutcome::Refused) return refused;
        return answer.outcome == LookupOutcome::Fresh ? fresh : stale;
    };
    const bool isEmpty = zooKeeper->instances && zooKeeper->instances->empty();
    Clause clause = clauseOf(pick(*zooKeeper, isEmpty ? GotEmptyList : GotList, GotOldList, GotNoList), client);
    if (!eureka) return clause;
    return continued(
        clause, eureka->kind == LookupKind::CutOff ? AndUnsureList : pick(*eureka, AndList, AndOldList, AndNoList));
}

std::optional<Clause> blockerOfLine(const std::string& path, const Reach& reach) {
    const auto hasStopped = [](const auto& host) {
        return host->frozen || host->client.state() == Client::State::Dead;
    };
    const auto mayHaveOrphan = [&](const auto& host) {
        const RecipePart* part = host->client.recipes().find(path);
        return part && part->state == RecipeState::Waiting && host->client.outstanding() == 0 &&
               reach.leadersTree().ephemeralsOf(part->session).size() > 1;
    };
    const auto mayBlock = [&](const auto& host) { return hasStopped(host) || mayHaveOrphan(host); };
    if (!reach.workingLeader || std::ranges::none_of(reach.world.clients(), mayBlock)) return {};
    const Znode* first = nullptr;
    for (const std::string& child : reach.leadersTree().childPaths(path))
        if (const Znode* znode = reach.leadersTree().find(child); !first || znode->czxid < first->czxid) first = znode;
    const ClientId owner = first && first->isEphemeral() ? clientWith(first->ephemeralOwner, reach) : ClientId();
    if (!owner || !mayBlock(&reach.host(owner))) return {};
    if (hasStopped(&reach.host(owner))) return clauseOf(ClauseId::HoldsUntilExpiry, owner, path);
    const RecipePart& part = *reach.client(owner).recipes().find(path);
    if (part.session != first->ephemeralOwner || part.token <= first->czxid) return {};
    return clauseOf(ClauseId::OrphanIsFirst, owner, path);
}

Clause handoverTo(ClientId holder, const std::string& path, Zxid lineAt, const Reach& reach) {
    const RecipePart* part = reach.client(holder).recipes().find(path);
    Clause holds = clauseOf(ClauseId::PassedOn, holder, path);
    if (!part || part->token.value <= 0 || part->token > lineAt || !reach.workingLeader) return holds;
    bool isFirst = true;
    for (const auto& host : reach.world.clients()) {
        const RecipePart* other = host->client.recipes().find(path);
        if (!other || other->token >= part->token || !reach.leadersTree().find(other->znode)) continue;
        if (part->role != RecipeRole::Read || other->role != RecipeRole::Read) return holds;
        isFirst = false;
    }
    return continued(holds, isFirst ? ClauseId::BecauseNextInLine : ClauseId::BecauseNoWriterAhead);
}

Clause endingOf(ClientId client, const Txn& close) {
    constexpr std::size_t kLongestName = 24;  // a recipe's znode has a UUID in its name
    const std::vector<std::string>& paths = ephemeralsClosedBy(close);
    const int count = static_cast<int>(paths.size());
    if (close.xid != 0) return clauseOf(ClauseId::Closed, client, count);
    if (count != 1) return clauseOf(count == 0 ? ClauseId::Expired : ClauseId::ExpiredWithMany, client, count);
    const std::string parent(parentPath(paths.front()));
    return paths.front().size() - parent.size() > kLongestName
               ? clauseOf(ClauseId::ExpiredWithChild, client, parent)
               : clauseOf(ClauseId::ExpiredWithZnode, client, paths.front());
}

}  // namespace zab
