// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/verdicts/experiment.h"

#include "engine/zookeeper/ops/sessions.h"

#include <algorithm>

namespace zab {
namespace {

ClientId clientWith(SessionId session, const Reach& reach) {
    for (const auto& host : reach.world.clients())
        if (host->client.lastSession() == session) return host->client.id();
    return {};
}

/// What a client believes counts only while the leader still has its znode.
ClientId holderOf(const std::string& path, const DataTree& tree, const Reach& reach) {
    for (const auto& host : reach.world.clients()) {
        const RecipePart* part = host->client.recipes().find(path);
        if (!part || !tree.find(part->znode)) continue;
        const bool hasNotLeft = part->state != RecipeState::Done && part->acquired;
        if (part->state == RecipeState::Holding || hasNotLeft) return host->client.id();
    }
    return {};
}

bool hasWatch(const Stake& stake, const Client& client) {
    const ClientWatches& watches = client.watches();
    if (!client.isAlive()) return false;
    if (stake.kind == Stake::Kind::ChildWatch) return watches.child().contains(stake.path);
    return watches.data().contains(stake.path) || watches.exist().contains(stake.path);
}

}  // namespace

Standing standingOf(const Stake& stake, const Reach& reach) {
    const ServerId leader = reach.workingLeader;
    const DataTree* tree = leader ? &reach.world.host(leader).server.tree() : nullptr;
    Standing now{.owner = stake.client, .epoch = leader ? reach.leading(leader)->epoch : 0};
    switch (stake.kind) {
        case Stake::Kind::Znode:
            if (const Znode* znode = tree ? tree->find(stake.path) : nullptr) {
                now.exists = true;
                now.version = znode->mzxid;
                if (znode->isEphemeral()) now.owner = clientWith(znode->ephemeralOwner, reach);
            }
            break;
        case Stake::Kind::Session:
            now.exists = tree && tree->sessionTimeout(reach.client(stake.client).lastSession());
            break;
        case Stake::Kind::DataWatch:
        case Stake::Kind::ChildWatch: now.exists = hasWatch(stake, reach.client(stake.client)); break;
        case Stake::Kind::Lock:
            now.owner = tree ? holderOf(stake.path, *tree, reach) : ClientId();
            now.exists = static_cast<bool>(now.owner);
            if (now.exists) now.inLine = tree->find(stake.path)->numChildren;
            break;
    }
    if (now.owner) {
        now.session = reach.client(now.owner).lastSession();
        now.connection = reach.client(now.owner).connection();
    }
    return now;
}

void Experiment::begin(const Reach& reach, EventId action) {
    ZAB_CHECK(reach.workingLeader);
    for (Entry& entry : m_entries) entry = {entry.stake, standingOf(entry.stake, reach)};
    m_targets.clear();
    m_firstAction = action;
    m_start = reach.world.now();
    m_leader = reach.workingLeader;
    m_epoch = reach.leading(m_leader)->epoch;
    m_inService = reach.inService();
    m_delay = reach.commitDelay();
    m_hasLostCommit = false;
}

void Experiment::touch(const Stake& stake, const Reach& reach, bool isChanged) {
    constexpr std::size_t kMostStakes = 32;  // bounds the work for each action
    const auto known = std::ranges::find(m_entries, stake, &Entry::stake);
    if (known != m_entries.end()) {
        std::rotate(m_entries.begin(), known, known + 1);
        if (isChanged && reach.workingLeader) m_entries.front() = {stake, standingOf(stake, reach)};
    } else if (reach.workingLeader) {
        m_entries.insert(m_entries.begin(), {stake, standingOf(stake, reach)});
        if (m_entries.size() > kMostStakes) m_entries.pop_back();
    }
}

void Experiment::noteFiredWatch(const Stake& watch, WatchEventType type) {
    if (const auto known = std::ranges::find(m_entries, watch, &Entry::stake); known != m_entries.end())
        known->fired = type;
}

std::vector<std::string> Experiment::locks() const {
    std::vector<std::string> paths;
    for (const Entry& entry : m_entries)
        if (entry.stake.kind == Stake::Kind::Lock) paths.push_back(entry.stake.path);
    return paths;
}

std::optional<Clause> changeOfDelay(const CommitDelay& before, const CommitDelay& now) {
    constexpr SimTime kNoticeable = msec(10);
    const SimTime more = now.total - before.total;
    if (more >= kNoticeable) {
        const bool isDisk = (now.ofDisks - before.ofDisks) * 2 >= more;
        return clauseOf(isDisk ? ClauseId::SlowerByDisk : ClauseId::SlowerByLink, more);
    }
    if (before.total - now.total >= kNoticeable) return clauseOf(ClauseId::Faster, before.total - now.total);
    if (any(now.slow - before.slow)) return clauseOf(ClauseId::NoSlower);
    return {};
}

Clause endingOf(ClientId client, const Txn& close) {
    constexpr std::size_t kLongestName = 24;  // a recipe's znode has a UUID in its name
    const std::vector<std::string>& paths = bodyOf(close).as<ops::CloseSessionTxn>()->paths;
    const int count = static_cast<int>(paths.size());
    if (close.xid != 0) return clauseOf(ClauseId::Closed, client, count);
    if (count != 1) return clauseOf(count == 0 ? ClauseId::Expired : ClauseId::ExpiredWithMany, client, count);
    const std::string parent(parentPath(paths.front()));
    return paths.front().size() - parent.size() > kLongestName
               ? clauseOf(ClauseId::ExpiredWithChild, client, parent)
               : clauseOf(ClauseId::ExpiredWithZnode, client, paths.front());
}

}  // namespace zab
