// SPDX-License-Identifier: GPL-3.0-or-later
// Compares each tracked item with its state before the latest faults.
#include "engine/simulator/verdicts/broken_parts.h"
#include "engine/simulator/verdicts/obstacle.h"
#include "engine/simulator/verdicts/replies.h"
#include "engine/simulator/verdicts/tracked_items.h"
#include "engine/simulator/verdicts/write_speed.h"
#include "engine/zookeeper/ops/sessions.h"

#include <algorithm>

namespace zab {

class ChangeFinder {
public:
    ChangeFinder(const Baseline& baseline, const Reach& reach) : m_baseline(baseline), m_reach(reach) {}

    std::vector<Change> find() {
        compareEach(m_baseline.m_entries);
        addCallbacks();
        if (m_baseline.m_leader) compareServers();
        return std::move(m_changes);
    }
    std::vector<Change> findOfOthers() {
        compareEach(m_baseline.m_others);
        return std::move(m_changes);
    }

private:
    using enum ClauseId;
    using Topic = Verdict::Topic;

    void compareEach(const std::vector<Baseline::Entry>& entries) {
        for (const Baseline::Entry& entry : entries) {
            m_entry = &entry;
            const ItemState now = stateOfItem(entry.item, m_reach);
            switch (entry.item.kind) {
                case TrackedItem::Kind::Lock: compareLock(entry.before, now); break;
                case TrackedItem::Kind::Recipe: compareRecipe(entry.before); break;
                case TrackedItem::Kind::Znode: compareZnode(entry.before, now); break;
                case TrackedItem::Kind::Session: compareSession(entry.before, now); break;
                case TrackedItem::Kind::DataWatch:
                case TrackedItem::Kind::ChildWatch: compareWatch(entry.before, now); break;
            }
        }
        m_entry = nullptr;
    }

    void add(Topic topic, Clause clause) {
        m_changes.push_back({std::move(clause), topic, m_entry ? std::optional(m_entry->item) : std::nullopt});
    }
    const std::string& path() const { return m_entry->item.path; }
    const Server& leader() const { return m_reach.server(m_reach.workingLeader); }

    /// It is news that something has lasted only if it was in danger.
    bool wasInDanger(const ItemState& before, const ItemState& now) const {
        return before.epoch != now.epoch || before.connection != now.connection ||
               m_baseline.m_targets.contains(before.session);
    }
    /// Its client is back in touch with the ensemble, in the same session.
    bool isSafe(const ItemState& before) const {
        if (!before.owner) return true;
        const Client& client = m_reach.client(before.owner);
        return client.state() == Client::State::Connected && client.session() == before.session &&
               !client.isClosing() && !m_reach.isFrozen(before.owner) &&
               m_reach.linkedWith(before.owner, m_reach.inService()).has(client.server()) &&
               leader().canExpire(before.session);
    }

    /// These clients think that they hold the lock, although their znode is gone, or is not the only one.
    void addFalseHolders(ClientId holder) {
        for (const auto& host : m_reach.world.clients()) {
            const Client& client = host->client;
            const RecipePart* part = client.recipes().find(path());
            if (!part || part->state != RecipeState::Holding || !client.isAlive()) continue;
            const ClauseId id = part->kind == RecipeKind::Election ? JobTwoHolders : LockTwoHolders;
            if (!leader().tree().find(part->znode)) add(Topic::Lock, clauseOf(id, client.id(), holder));
            else if (const RecipePart& other = *m_reach.client(holder).recipes().find(path());
                     client.id() != holder && other.state == RecipeState::Holding &&
                     (part->role != RecipeRole::Read || other.role != RecipeRole::Read))
                add(Topic::Lock, clauseOf(BothHold, holder, client.id(), path()));
        }
    }

    void compareWaiters(const ItemState& before, const ItemState& now) {
        for (const auto& [waiter, znode] : now.awaited) {
            const auto earlier = before.awaited.find(waiter);
            if (earlier == before.awaited.end() || earlier->second == znode) continue;
            for (const auto& host : m_reach.world.clients())
                if (const RecipePart* part = host->client.recipes().find(path());
                    part && !znode.empty() && part->znode == znode)
                    add(Topic::Lock, clauseOf(LookedAgain, waiter, path(), host->client.id()));
        }
    }

    bool hasPlaceInLine(ClientId client) const {
        const RecipePart* part = m_reach.client(client).recipes().find(path());
        return part && (!m_reach.workingLeader || leader().tree().find(part->znode));
    }

    void addAbandonedTurn(const Client& client) {
        const RecipePart* part = client.recipes().find(path());
        if (!hasPlaceInLine(client.id()) || part->state != RecipeState::Lost) return;
        const ClauseId id = m_baseline.wasGivenUp(client.id(), part->session) ? GaveUpTurn : LostPlace;
        if (client.isAlive() && !client.isClosing()) add(Topic::Lock, clauseOf(id, client.id(), path()));
        if (!m_reach.workingLeader) add(Topic::Lock, clauseOf(LineIsStuck, path()));
    }

    void compareLock(ItemState before, ItemState now) {
        for (const auto& holder : now.holders)
            if (!before.holders.contains(holder.first))
                add(Topic::Lock, handoverTo(holder.first, path(), before.version, m_reach));
        const auto keepsPlace = [this](const auto& holder) { return hasPlaceInLine(holder.first); };
        if (m_reach.workingLeader && before.exists && !now.exists && std::ranges::none_of(before.holders, keepsPlace))
            add(Topic::Lock, clauseOf(NobodyHolds, path()));
        if (now.owner) addFalseHolders(now.owner);
        compareWaiters(before, now);
        for (const auto& holder : before.holders) addAbandonedTurn(m_reach.client(holder.first));
        if (const std::optional<Clause> stopped = blockerOfLine(path(), m_reach)) add(Topic::Lock, *stopped);
        for (const auto& [client, holder] : before.holders) {
            before.owner = client;
            before.session = holder.session;
            before.connection = holder.connection;
            now.connection = m_reach.client(client).connection();
            compareHolder(before, now);
        }
    }

    bool hasLostPlaceWith(SessionId session) const {
        const TxnRef close = closingOf(session);
        return close && std::ranges::any_of(ephemeralsClosedBy(*close),
                                            [this](const std::string& one) { return parentPath(one) == path(); });
    }

    void compareHolder(const ItemState& before, const ItemState& now) {
        const bool hasLeader = static_cast<bool>(m_reach.workingLeader), keepsPlace = hasPlaceInLine(before.owner);
        const RecipePart* part = m_reach.client(before.owner).recipes().find(path());
        if (!part || !m_reach.client(before.owner).isAlive()) return;
        const Client& client = m_reach.client(before.owner);
        const ClauseId unsure = part->kind == RecipeKind::Election ? JobUnsureHolder : LockUnsureHolder;
        if (part->state == RecipeState::Unsure && keepsPlace) add(Topic::Lock, clauseOf(unsure, client.id()));
        const bool isBack = hasLeader && !m_reach.isFrozen(client.id()) && !m_reach.isStranded(client.id());
        if (isBack && !keepsPlace && client.session() != before.session) {
            const Clause lost = clauseOf(client.state() == Client::State::Connected ? BackWithoutTurn : HasLostTurn,
                                         client.id(), path());
            add(Topic::Lock, hasLostPlaceWith(before.session) ? continued(lost, BecauseSessionEnded) : lost);
        }
        if (part->state != RecipeState::Holding || !hasLeader || client.session() != before.session) return;
        const bool hadSteppedDown = part->kind == RecipeKind::Election && before.connection != now.connection &&
                                    part->since > m_baseline.m_time;
        if (!leader().tree().find(part->znode)) add(Topic::Lock, clauseOf(StillBelieves, client.id(), path()));
        else if (now.inLine < before.inLine)  // a waiter has gone, so somebody may expect the lock to move
            add(Topic::Lock, clauseOf(KeptTurn, client.id(), path()));
        else if (wasInDanger(before, now) && isSafe(before))
            add(Topic::Lock, continued(clauseOf(hadSteppedDown ? LeadsAgain : KeptTurn, client.id(), path()),
                                       BecauseOwnSessionLives));
    }

    void compareRecipe(const ItemState& before) {
        const Client& client = m_reach.client(before.owner);
        const RecipePart* part = client.recipes().find(path());
        if (!before.exists || !part || !m_reach.workingLeader || !client.isAlive()) return;
        const std::vector<std::string> own = leader().tree().ephemeralsOf(before.session);
        const bool hasZnode =
            std::ranges::any_of(own, [this](const std::string& one) { return parentPath(one) == path(); });
        if (part->state == RecipeState::Lost && part->kind == RecipeKind::DoubleBarrier && hasZnode)
            add(Topic::Znode, clauseOf(BarrierBroke, client.id(), path()));
        if (part->role == RecipeRole::Take && part->number > before.number)
            add(Topic::Znode, clauseOf(TookElement, client.id(), path()));
        if (part->state != RecipeState::Holding) return;
        if (part->kind == RecipeKind::Barrier || part->kind == RecipeKind::DoubleBarrier) {
            if (before.isWaiting) add(Topic::Znode, clauseOf(PassedBarrier, client.id(), path()));
        } else if (const Znode* znode = leader().tree().find(part->znode)) {
            if (client.session() != before.session && znode->ephemeralOwner == client.session())
                add(Topic::Znode, clauseOf(JoinedAgain, client.id(), path()));
        } else if (!part->znode.empty() && isSafe(before)) {
            add(Topic::Znode, clauseOf(ZnodeIsGone, client.id(), path()));
        }
    }

    bool hasTargetEnded() const {
        return std::ranges::any_of(m_baseline.m_targets,
                                   [this](SessionId one) { return !leader().tree().sessionTimeout(one); });
    }

    /// A znode that was created after the session had ended has survived nothing.
    bool hasOutlivedTarget() const {
        return std::ranges::any_of(m_baseline.m_targets, [this](SessionId one) {
            const TxnRef close = closingOf(one);
            return close && leader().tree().find(path())->czxid < close->zxid;
        });
    }

    /// A leader can lack a znode that nobody has deleted, such as one that another leader has committed.
    void addEndOfZnode(const ItemState& before) {
        const TxnRef deletion =
            newestCommitted([&](const Txn& txn) { return txn.zxid > before.version && deletes(txn, path()); });
        const Clause deleted = clauseOf(ZnodeDeleted, path());
        if (!deletion) {
            add(Topic::Znode, m_baseline.m_hasLostCommit ? clauseOf(ZnodeLost, path())
                                                         : clauseOf(ZnodeIsMissing, path(), m_reach.workingLeader));
        } else if (bodyOf(*deletion).op() == OpCode::DeleteContainer) {
            add(Topic::Znode, continued(deleted, BecauseCleanedUp));
        } else if (bodyOf(*deletion).op() != OpCode::CloseSession || !before.owner) {
            add(Topic::Znode, deleted);
        } else if (endingOf(before.owner, *deletion).id == Closed) {  // The line about an expiry names its znodes.
            add(Topic::Znode, continued(deleted, BecauseEphemeral));
        }
    }

    void compareZnode(const ItemState& before, const ItemState& now) {
        if (!m_reach.workingLeader || (!before.exists && !now.exists)) return;
        if (!now.exists) return addEndOfZnode(before);
        const std::string value = startOfData(leader().tree().find(path())->data);
        if (before.exists && now.version < before.version) {
            add(Topic::Znode, clauseOf(ValueWentBack, path(), value));
        } else if (!before.exists && m_baseline.m_hasLostCommit && now.version <= before.seenAt) {
            add(Topic::Znode, clauseOf(ZnodeIsBack, path()));
        } else if (!before.exists && value.empty()) {
            add(Topic::Znode, clauseOf(ZnodeExistsNow, path()));
        } else if (!before.exists || now.version != before.version) {
            add(Topic::Znode, clauseOf(ValueIsNow, path(), value));
        } else if (before.owner && m_reach.client(before.owner).lastSession() != before.session) {
            add(Topic::Znode, clauseOf(BelongsToOldSession, path(), before.owner));
        } else if (before.owner && m_reach.client(before.owner).state() == Client::State::Dead) {
            add(Topic::Znode, clauseOf(DeadClientZnode, before.owner, path()));
        } else if (wasInDanger(before, now) && isSafe(before)) {
            if (before.owner)
                return add(Topic::Znode, continued(clauseOf(ZnodeStays, path()), BecauseSessionLives, before.owner));
            const Clause stays = value.empty() ? clauseOf(ZnodeStays, path()) : clauseOf(ValueStays, path(), value);
            // ZooKeeper creates some znodes itself, such as the root, and those cannot be lost.
            add(Topic::Znode,
                now.version.value > 0 ? continued(stays, BecauseLeaderHadIt, m_reach.workingLeader) : stays);
        } else if (now.version.value > 0 && !leader().tree().find(path())->ephemeralOwner && hasTargetEnded()) {
            const Clause stays = clauseOf(ZnodeStays, path());
            add(Topic::Znode, hasOutlivedTarget() ? continued(stays, BecausePersistent) : stays);
        }
    }

    void compareWatch(const ItemState& before, const ItemState& now) {
        if (!before.exists || !m_reach.workingLeader) return;
        const ClientId client = before.owner;
        if (m_entry->notified && !now.exists) {
            add(Topic::Znode, *m_entry->notified);
        } else if (!leader().tree().sessionTimeout(before.session)) {
            add(Topic::Znode, clauseOf(WatchLost, client, path()));
        } else if (now.exists && wasInDanger(before, now) && isSafe(before)) {
            const Clause stays = clauseOf(WatchSurvived, client, path());
            add(Topic::Znode, before.connection == now.connection ? stays : continued(stays, BecauseSetAgain, client));
        }
    }

    void addCallbacks() {
        if (std::optional<Change> late = m_baseline.m_lateCallback; late && late->item) {
            if (m_reach.workingLeader && isSafe({.owner = late->item->client, .session = late->item->session}))
                late->clause = continued(late->clause, AndSessionSurvived, late->item->client);
            m_changes.push_back(std::move(*late));
        }
        for (const auto& host : m_reach.world.clients()) {
            const std::deque<WaitingEvent>& queue = host->client.events().waiting();
            if (queue.empty() || queue.back().event.type == WatchEventType::None) continue;
            if (m_reach.world.traffic().has(host->client.id())) continue;
            add(Topic::Znode, clauseOf(CallbackWaits, host->client.id(), queue.back().event.path));
        }
    }

    TxnRef newestCommitted(const std::function<bool(const Txn&)>& fits) const {
        const CommittedLog& log = leader().replica().committedLog();
        for (std::size_t i = log.size(); i-- > 0;)
            if (fits(*log[i])) return log[i];
        return nullptr;
    }
    TxnRef closingOf(SessionId id) const {
        return newestCommitted(
            [id](const Txn& txn) { return txn.session == id && bodyOf(txn).as<ops::CloseSessionTxn>(); });
    }

    /// With different zoo.cfg files, the leader can lack a session that another leader has opened and nobody has ended.
    bool livesElsewhere(SessionId session) const {
        const Epoch epoch = m_reach.leading(m_reach.workingLeader)->epoch;
        return any(serversWith(m_reach.up, [&](ServerId s) {
            return m_reach.replica(s).lastProcessed().epoch() >= epoch &&
                   m_reach.server(s).tree().sessionTimeout(session);
        }));
    }

    void addEndOfSession(const Client& client, SessionId session) {
        if (const TxnRef close = closingOf(session)) {
            const Clause ending = endingOf(client.id(), *close);

            const Topic ofZnodes = ending.id == ExpiredWithChild ? Topic::Lock : Topic::Znode;
            add(ephemeralsClosedBy(*close).empty() ? Topic::Ensemble : ofZnodes, ending);
        } else if (m_baseline.m_hasLostCommit) {
            add(Topic::Ensemble, clauseOf(SessionLost, client.id()));
        } else if (livesElsewhere(session)) {
            return;
        } else {
            add(Topic::Ensemble, clauseOf(SessionGone, client.id()));
        }
        const bool isUntold =
            client.isAlive() && !client.isReal() && client.session() == session && !client.isClosing();
        if (isUntold) add(Topic::Ensemble, clauseOf(SessionOverUntold, client.id()));
        if (client.state() == Client::State::Connected && client.session() != session)
            add(Topic::Ensemble, clauseOf(HasNewSession, client.id()));
    }

    void compareSession(const ItemState& before, const ItemState& now) {
        if (!before.exists) return;
        const Client& client = m_reach.client(before.owner);
        const bool hasLeader = static_cast<bool>(m_reach.workingLeader);
        if (hasLeader && !leader().tree().sessionTimeout(before.session))
            return addEndOfSession(client, before.session);
        if (!hasLeader || client.lastSession() != before.session) return;
        if (const std::optional<Clause> obstacle = obstacleOf(m_reach, client.id());
            obstacle && (obstacle->id == NoServer || obstacle->id == AllRefuse))
            return add(Topic::Ensemble, *obstacle);
        if (client.state() == Client::State::Dead)
            return add(Topic::Ensemble, clauseOf(DeadClientSession, client.id()));
        if (m_reach.isFrozen(client.id())) return add(Topic::Ensemble, clauseOf(FrozenButAlive, client.id()));
        if (client.isAlive() &&
            !any(serversWith(m_reach.inService(), [&](ServerId s) { return m_reach.linked(client.id(), s); })))
            return add(Topic::Ensemble, clauseOf(CutButAlive, client.id()));
        if (!wasInDanger(before, now) || !isSafe(before)) return;
        add(Topic::Ensemble, before.epoch != now.epoch ? clauseOf(SessionSurvived, client.id())
                                                       : clauseOf(KeptSession, client.id(), client.server()));
    }

    void compareDelay(const CommitDelay& before, const CommitDelay& now) {
        constexpr SimTime kNoticeable = msec(10);
        const SimTime more = now.total - before.total;
        if (more >= kNoticeable) {
            const bool isDisk = (now.ofDisks - before.ofDisks) * 2 >= more;
            add(Topic::Ensemble, clauseOf(isDisk ? SlowerByDisk : SlowerByLink, more));
        } else if (before.total - now.total >= kNoticeable) {
            add(Topic::Ensemble, clauseOf(Faster, before.total - now.total));
        } else if (any(now.slow - before.slow)) {
            const ServerId leader = m_reach.workingLeader;
            const bool hasFastQuorum = m_reach.isQuorumFor(leader, m_reach.teamOf(leader) - now.slow);
            add(Topic::Ensemble, hasFastQuorum ? exceptOverSlowLinks(clauseOf(NoSlower), now.slow, m_reach)
                                               : clauseOf(QuorumIsSlow, now.total));
        }
        SimTime slowest;
        now.slow.forEach([&](ServerId s) { slowest = std::max(slowest, m_reach.world.host(s).dataLogDir.fsync); });
        if (slowest > m_reach.world.scenario().disk.fsync) add(Topic::Ensemble, fsyncClause(slowest, m_reach));
    }

    /// Without this line, a leader with an edited zoo.cfg would seem to rule with a minority.
    void addOwnVoters(ServerId leader) {
        const auto votersFor = [this](ServerId s) { return votersOf(m_reach.world.configOf(s), m_reach.all); };
        const auto disagrees = [&](ServerId s) {
            return !m_reach.isQuorumFor(s, m_reach.teamOf(leader)) && votersFor(s) != votersFor(leader);
        };
        if (!m_reach.world.config().reconfigEnabled && any(serversWith(m_reach.all, disagrees)))
            add(Topic::Ensemble, clauseOf(CountsOwnVoters, leader, votersFor(leader)));
    }

    void compareServers() {
        const auto detail = [this](Clause clause) { add(Topic::Ensemble, std::move(clause)); };
        const ServerId now = m_reach.workingLeader, before = m_baseline.m_leader;
        if (!now) {
            if (const std::optional<Clause> obstacle = obstacleToElection(m_reach)) detail(*obstacle);
            else if (const ServerId alone = m_reach.presumedLeader(); alone && m_reach.up.has(alone))
                detail(clauseOf(Alone, alone));
            else detail(clauseOf(NobodyHasQuorum));
        } else {
            compareDelay(m_baseline.m_delay, m_reach.commitDelay());
            if (now != before && m_reach.runs(before) && m_reach.leading(before))
                detail(m_reach.isFrozen(before) ? clauseOf(FrozenReplaced, before, now) : clauseOf(Alone, before));
            if (now != before) detail(clauseOf(TookOver, now, m_baseline.predecessorOf(now, before)));
            else if (m_reach.leading(now)->epoch != m_baseline.m_epoch) detail(clauseOf(ElectedAgain, now));
            if (m_reach.leading(now)->epoch != m_baseline.m_epoch) addOwnVoters(now);
        }
        // A count of the working voters adds up only beside all who are missing, not only those who have just gone.
        const ServerSet missed =
            !now && any(m_reach.up) && obstacleToElection(m_reach) ? m_reach.all : m_baseline.m_inService;
        for (Clause& absence : absencesOf(m_reach, missed - m_reach.inService())) detail(std::move(absence));
        if (const ServerSet back = m_reach.inService() - m_baseline.m_inService; any(back))
            detail(clauseOf(ServeAgain, back));
    }

    const Baseline& m_baseline;
    const Reach& m_reach;
    const Baseline::Entry* m_entry = nullptr;  ///< the one that is being compared
    std::vector<Change> m_changes;
};

std::vector<Change> Baseline::changes(const Reach& reach) const { return ChangeFinder(*this, reach).find(); }

std::vector<Change> Baseline::changesOfOthers(const Reach& reach) const {
    return ChangeFinder(*this, reach).findOfOthers();
}

}  // namespace zab
