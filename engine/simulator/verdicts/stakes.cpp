// SPDX-License-Identifier: GPL-3.0-or-later
// Whatever a fault has put at stake gets a line, also if nothing has happened to it, or not yet.
#include "engine/simulator/verdicts/tracked_items.h"

#include <algorithm>

namespace zab {

class StakeFinder {
public:
    StakeFinder(const Baseline& baseline, const Reach& reach, const std::vector<Change>& told)
        : m_baseline(baseline),
          m_reach(reach),
          m_told(told),
          m_tree(reach.workingLeader ? &reach.leadersTree() : nullptr) {}

    std::vector<Change> find() {
        addLeader();
        for (const auto* entries : {&m_baseline.m_entries, &m_baseline.m_others})
            for (const Baseline::Entry& entry : *entries)
                if (entry.before.exists) addItem(entry);
        return std::move(m_stakes);
    }

private:
    using enum ClauseId;
    using Kind = TrackedItem::Kind;
    using Topic = Verdict::Topic;

    bool isTold(const TrackedItem& item) const {
        return std::ranges::any_of(m_told, [&item](const Change& line) { return line.item == item; });
    }
    /// Whether a line names the client together with the path.
    bool isTold(ActorId client, const std::string& path) const {
        return std::ranges::any_of(m_told, [&](const Change& line) {
            const std::vector<Clause::Value>& values = line.clause.values;
            return values.size() > 1 && values[0] == Clause::Value(client) && values[1] == Clause::Value(path);
        });
    }
    bool isTold(ActorId subject, std::initializer_list<ClauseId> ids) const {
        return std::ranges::any_of(m_told, [&](const Change& line) {
            return std::ranges::count(ids, line.clause.id) > 0 && line.clause.values.front() == Clause::Value(subject);
        });
    }

    void addLeader() {
        const ServerId leader = m_reach.workingLeader;
        if (!leader || leader != m_baseline.m_leader || m_reach.leading(leader)->epoch != m_baseline.m_epoch) return;
        if (m_baseline.m_hasLostCommit) return;  // Servers with wiped disks use the same epoch again.
        if (!isTold(leader, {KeepsQuorum, NoElection, BackInTime, TookOver, ElectedAgain, StoppedLogging}))
            m_stakes.push_back({clauseOf(StillLeads, leader), Topic::Leadership});
    }

    void addItem(const Baseline::Entry& entry) {
        const TrackedItem& item = entry.item;
        switch (item.kind) {
            case Kind::Session: return addSession(entry);
            case Kind::DataWatch:
            case Kind::ChildWatch: return addWatch(entry);
            case Kind::Znode: return addZnode(entry);
            case Kind::Lock: return addLock(entry);
            case Kind::Recipe: return addPlace(item.client, entry);
        }
    }

    void addSession(const Baseline::Entry& entry) {
        const TrackedItem& item = entry.item;
        const bool isOld = item != sessionItemOf(m_reach.client(item.client));
        if (isOld && !entry.precedesFault) return;
        const bool wasGivenUp = m_baseline.wasGivenUp(item.client, item.session);
        if (!m_tree && m_reach.world.config().variants.holds(Seal::LeaderExpires))
            m_stakes.push_back({clauseOf(NoSessionCanExpire)});
        if (wasGivenUp) m_stakes.push_back({clauseOf(CuratorGaveUp, item.client), Topic::Ensemble, item});
        if (!m_tree || !m_tree->sessionTimeout(item.session)) return;
        if (wasGivenUp || isOld) m_stakes.push_back({clauseOf(OldSessionIsAlive, item.client), Topic::Ensemble, item});
        else if (!isTold(item.client, {KeptSession, SessionSurvived, DeadClientSession, FrozenButAlive, CutButAlive,
                                       HasNewSession, Connected}))
            m_stakes.push_back({clauseOf(SessionIsAlive, item.client), Topic::Ensemble, item});
    }

    void addWatch(const Baseline::Entry& entry) {
        const TrackedItem& item = entry.item;
        const Client& client = m_reach.client(item.client);
        const bool isOfChildren = item.kind == Kind::ChildWatch;
        if (!hasWatch(client, item.path, isOfChildren) || (m_tree && !m_tree->sessionTimeout(entry.before.session)))
            return;
        if (m_tree && isWatchDue(client, item.path, isOfChildren, *m_tree))
            return m_stakes.push_back({clauseOf(WatchLate, item.client, item.path), Topic::Znode, item});
        if (isTold(item) || !entry.precedesFault) return;
        const bool isOnServer = m_tree && client.state() == Client::State::Connected &&
                                m_reach.linkedWith(item.client, m_reach.inService()).has(client.server()) &&
                                !m_reach.isFrozen(item.client);
        m_stakes.push_back(
            {clauseOf(isOnServer ? WatchSurvived : WatchIsOpen, item.client, item.path), Topic::Znode, item});
    }

    void addZnode(const Baseline::Entry& entry) {
        const TrackedItem& item = entry.item;
        const bool isBuiltIn = entry.before.version.value <= 0;
        if (isTold(item) || !entry.precedesFault || isBuiltIn) return;
        if (!m_tree) return m_stakes.push_back({clauseOf(ZnodeCannotChange, item.path), Topic::Znode, item});
        const Znode* znode = m_tree->find(item.path);
        if (!znode || znode->mzxid != entry.before.version) return;
        const bool showsValue = !znode->data.empty() && !znode->isEphemeral();
        m_stakes.push_back(
            {showsValue ? clauseOf(ValueStays, item.path, startOfData(znode->data)) : clauseOf(ZnodeStays, item.path),
             Topic::Znode, item});
    }

    void addLock(const Baseline::Entry& entry) {
        if (!m_tree) m_stakes.push_back({clauseOf(LineIsStuck, entry.item.path), Topic::Lock, entry.item});
        for (const auto& holder : entry.before.holders) addPlace(holder.first, entry);
        for (const auto& waiter : entry.before.awaited) addPlace(waiter.first, entry);
    }

    void addPlace(ClientId client, const Baseline::Entry& entry) {
        const TrackedItem& item = entry.item;
        const RecipePart* part = m_reach.client(client).recipes().find(item.path);
        const Znode* znode = part && m_tree ? m_tree->find(part->znode) : nullptr;
        if (!znode || isTold(client, item.path)) return;
        const auto add = [&](ClauseId id) { m_stakes.push_back({clauseOf(id, client, item.path), Topic::Lock, item}); };
        const bool holds = entry.before.holders.contains(client) && part->state == RecipeState::Holding;
        const bool hasSameZnode = znode->czxid <= entry.before.seenAt;  // A library can put its client back in line.
        if (holds) add(hasSameZnode && entry.steadyHolders.contains(client) ? KeptTurn : PassedOn);
        else if (hasSameZnode) add(KeptPlace);
        else if (part->state == RecipeState::Waiting) add(Waits);
    }

    const Baseline& m_baseline;
    const Reach& m_reach;
    const std::vector<Change>& m_told;
    const DataTree* m_tree;  ///< This is the working leader's tree, or null.
    std::vector<Change> m_stakes;
};

std::vector<Change> Baseline::stakes(const Reach& reach, const std::vector<Change>& told) const {
    return StakeFinder(*this, reach, told).find();
}

}  // namespace zab
