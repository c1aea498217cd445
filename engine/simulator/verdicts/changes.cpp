// SPDX-License-Identifier: GPL-3.0-or-later
// Compares each thing at stake with how it was when the experiment began.
#include "engine/simulator/verdicts/experiment.h"
#include "engine/simulator/verdicts/obstacle.h"
#include "engine/zookeeper/ops/sessions.h"

#include <algorithm>

namespace zab {

class ChangeFinder {
public:
    ChangeFinder(const Experiment& experiment, const Reach& reach) : m_experiment(experiment), m_reach(reach) {}

    // Among equals, the order is that of these calls.
    std::vector<Change> find() {
        compareAll(Stake::Kind::Lock, &ChangeFinder::compareLock);
        compareAll(Stake::Kind::Znode, &ChangeFinder::compareZnode);
        compareAll(Stake::Kind::DataWatch, &ChangeFinder::compareWatch);
        compareAll(Stake::Kind::ChildWatch, &ChangeFinder::compareWatch);
        compareAll(Stake::Kind::Session, &ChangeFinder::compareSession);
        m_changes.insert(m_changes.end(), m_consequences.begin(), m_consequences.end());
        m_entry = nullptr;
        compareServers();
        std::ranges::stable_sort(m_changes, std::greater(), &Change::surprise);
        return std::move(m_changes);
    }

private:
    using enum ClauseId;
    using Topic = Verdict::Topic;
    using Compare = void (ChangeFinder::*)(const Standing&, const Standing&);

    void compareAll(Stake::Kind kind, Compare compare) {
        for (const Experiment::Entry& entry : m_experiment.m_entries) {
            m_entry = &entry;
            if (entry.stake.kind == kind) (this->*compare)(entry.before, standingOf(entry.stake, m_reach));
        }
    }
    void add(Surprise surprise, Topic topic, Clause clause) {
        m_changes.push_back(
            {std::move(clause), surprise, topic, m_entry ? std::optional(m_entry->stake) : std::nullopt});
    }
    /// What may follow from the end of a session is told after that.
    void addConsequence(Topic topic, Clause clause) {
        m_consequences.push_back({std::move(clause), Surprise::Ending, topic, m_entry->stake});
    }
    const std::string& path() const { return m_entry->stake.path; }
    const Server& leader() const { return m_reach.world.host(m_reach.workingLeader).server; }

    /// It is news that something has lasted only if it was in danger.
    bool wasInDanger(const Standing& before, const Standing& now) const {
        return before.epoch != now.epoch || before.connection != now.connection ||
               m_experiment.m_targets.contains(before.owner);
    }
    /// Its client is back in touch with the ensemble, in the same session.
    bool isSafe(const Standing& before) const {
        if (!before.owner) return true;
        const Client& client = m_reach.client(before.owner);
        return client.state() == Client::State::Connected && client.session() == before.session &&
               !client.isClosing() && !m_reach.isFrozen(before.owner) &&
               m_reach.linkedWith(before.owner, m_reach.inService()).has(client.server()) &&
               leader().canExpire(before.session);
    }

    /// Those that got the lock during the experiment, with a znode that is gone.
    void addFalseHolders(ClientId first, ClientId holder) {
        for (const auto& host : m_reach.world.clients()) {
            const Client& client = host->client;
            const RecipePart* part = client.recipes().find(path());
            if (client.id() == first || !part || part->state != RecipeState::Holding || !client.isAlive()) continue;
            const ClauseId id = part->kind == RecipeKind::Election ? JobTwoHolders : LockTwoHolders;
            if (!leader().tree().find(part->znode)) add(Surprise::Loss, Topic::Lock, clauseOf(id, client.id(), holder));
        }
    }

    void compareLock(const Standing& before, const Standing& now) {
        const bool hasLeader = static_cast<bool>(m_reach.workingLeader);
        const RecipePart* part = before.owner ? m_reach.client(before.owner).recipes().find(path()) : nullptr;
        const bool keepsPlace = part && (!hasLeader || leader().tree().find(part->znode));
        if (now.owner && now.owner != before.owner)
            add(Surprise::Handover, Topic::Lock, clauseOf(PassedOn, now.owner, path()));
        if (hasLeader && before.owner && !now.owner && !keepsPlace)
            add(Surprise::Handover, Topic::Lock, clauseOf(NobodyHolds, path()));
        if (now.owner) addFalseHolders(before.owner, now.owner);
        if (!hasLeader && part && part->state == RecipeState::Lost) {
            add(Surprise::Handover, Topic::Lock, clauseOf(GaveUpTurn, before.owner, path()));
            add(Surprise::Trouble, Topic::Lock, clauseOf(LineIsStuck, path()));
        }
        if (!part || !m_reach.client(before.owner).isAlive()) return;
        const Client& client = m_reach.client(before.owner);
        const ClauseId unsure = part->kind == RecipeKind::Election ? JobUnsureHolder : LockUnsureHolder;
        if (part->state == RecipeState::Unsure && keepsPlace)
            add(Surprise::Trouble, Topic::Lock, clauseOf(unsure, client.id()));
        const bool isBack = hasLeader && !m_reach.isFrozen(client.id()) && !m_reach.isStranded(client.id());
        if (isBack && !keepsPlace && client.session() != before.session)
            add(Surprise::Handover, Topic::Lock, clauseOf(BackWithoutTurn, client.id(), path()));
        if (part->state != RecipeState::Holding || !hasLeader || client.session() != before.session) return;
        if (!leader().tree().find(part->znode))
            addConsequence(Topic::Lock, clauseOf(StillBelieves, client.id(), path()));
        else if (now.inLine < before.inLine)  // a waiter has gone, so somebody may expect the lock to move
            add(Surprise::Ending, Topic::Lock, clauseOf(KeptTurn, client.id(), path()));
        else if (wasInDanger(before, now) && isSafe(before))
            add(Surprise::Unaffected, Topic::Lock, clauseOf(KeptTurn, client.id(), path()));
    }

    void compareZnode(const Standing& before, const Standing& now) {
        if (!m_reach.workingLeader || (!before.exists && !now.exists)) return;
        if (!now.exists) {
            const bool wentWithSession = before.owner && !leader().tree().sessionTimeout(before.session);
            if (m_experiment.m_hasLostCommit) add(Surprise::Loss, Topic::Znode, clauseOf(ZnodeLost, path()));
            else if (!wentWithSession) add(Surprise::Survival, Topic::Znode, clauseOf(ZnodeDeleted, path()));
            return;
        }
        const std::string value = startOfData(leader().tree().find(path())->data);
        if (before.exists && now.version < before.version) {
            add(Surprise::Loss, Topic::Znode, clauseOf(ValueWentBack, path(), value));
        } else if (!before.exists && m_experiment.m_hasLostCommit) {
            add(Surprise::Loss, Topic::Znode, clauseOf(ZnodeIsBack, path()));
        } else if (!before.exists && value.empty()) {
            add(Surprise::Survival, Topic::Znode, clauseOf(ZnodeExistsNow, path()));
        } else if (!before.exists || now.version != before.version) {
            add(Surprise::Survival, Topic::Znode, clauseOf(ValueIsNow, path(), value));
        } else if (wasInDanger(before, now) && isSafe(before)) {
            const bool namesValue = !value.empty() && !before.owner;
            add(before.owner ? Surprise::Unaffected : Surprise::Survival, Topic::Znode,
                namesValue ? clauseOf(ValueStays, path(), value) : clauseOf(ZnodeStays, path()));
        }
    }

    void compareWatch(const Standing& before, const Standing& now) {
        if (!before.exists || !m_reach.workingLeader) return;
        const ClientId client = before.owner;
        if (m_entry->fired && !now.exists) {
            const std::string type(watchEventName(*m_entry->fired));
            addConsequence(Topic::Znode, clauseOf(Notified, client, type, type));
        } else if (!leader().tree().sessionTimeout(before.session)) {
            addConsequence(Topic::Znode, clauseOf(WatchLost, client, path()));
        } else if (now.exists && wasInDanger(before, now) && isSafe(before)) {
            add(Surprise::Unaffected, Topic::Znode, clauseOf(WatchSurvived, client, path()));
        }
    }

    TxnRef closingOf(SessionId session) const {
        const CommittedLog& log = leader().replica().committedLog();
        for (std::size_t i = log.size(); i-- > 0;)
            if (log[i]->session == session && bodyOf(*log[i]).as<ops::CloseSessionTxn>()) return log[i];
        return nullptr;
    }

    void addEndOfSession(const Client& client, SessionId session) {
        if (const TxnRef close = closingOf(session)) {
            const Clause ending = endingOf(client.id(), *close);
            const bool hadZnodes = !bodyOf(*close).as<ops::CloseSessionTxn>()->paths.empty();
            const Topic ofZnodes = ending.id == ExpiredWithChild ? Topic::Lock : Topic::Znode;
            add(Surprise::Ending, hadZnodes ? ofZnodes : Topic::Ensemble, ending);
        } else if (m_experiment.m_hasLostCommit) {
            add(Surprise::Ending, Topic::Ensemble, clauseOf(SessionLost, client.id()));
        } else {
            add(Surprise::Ending, Topic::Ensemble, clauseOf(SessionGone, client.id()));
        }
        const bool isUntold =
            client.isAlive() && !client.isReal() && client.session() == session && !client.isClosing();
        if (isUntold) add(Surprise::Unaffected, Topic::Ensemble, clauseOf(SessionOverUntold, client.id()));
        if (client.state() == Client::State::Connected && client.session() != session)
            add(Surprise::Unaffected, Topic::Ensemble, clauseOf(HasNewSession, client.id()));
    }

    static bool isOnlyWaiting(const Client& client) {
        const Recipes& recipes = client.recipes();
        return recipes.size() == 1 && recipes.part(0).state == RecipeState::Waiting;
    }

    void compareSession(const Standing& before, const Standing& now) {
        if (!before.exists) return;
        const Client& client = m_reach.client(before.owner);
        const bool hasLeader = static_cast<bool>(m_reach.workingLeader);
        if (hasLeader && !leader().tree().sessionTimeout(before.session))
            return addEndOfSession(client, before.session);
        if (!hasLeader) return;
        if (const std::optional<Clause> obstacle = obstacleOf(m_reach, client.id());
            obstacle && obstacle->id == NoServer)
            return add(Surprise::Trouble, Topic::Ensemble, *obstacle);
        if (client.state() == Client::State::Dead)
            return add(Surprise::Detail, Topic::Ensemble, clauseOf(DeadClientSession, client.id()));
        if (!wasInDanger(before, now) || !isSafe(before)) return;
        const bool ownsZnodes = !leader().tree().ephemeralsOf(before.session).empty();
        add(ownsZnodes && !isOnlyWaiting(client) ? Surprise::Unaffected : Surprise::Survival, Topic::Ensemble,
            before.epoch != now.epoch ? clauseOf(SessionSurvived, client.id())
                                      : clauseOf(KeptSession, client.id(), client.server()));
    }

    void compareServers() {
        const auto detail = [this](Clause clause) { add(Surprise::Detail, Topic::Ensemble, std::move(clause)); };
        const ServerId now = m_reach.workingLeader, before = m_experiment.m_leader;
        if (!now) {
            if (const std::optional<Clause> obstacle = obstacleToElection(m_reach)) detail(*obstacle);
        } else {
            if (const std::optional<Clause> delay = changeOfDelay(m_experiment.m_delay, m_reach.commitDelay()))
                add(delay->id == NoSlower ? Surprise::Unaffected : Surprise::Trouble, Topic::Ensemble, *delay);
            if (now != before) detail(clauseOf(TookOver, now, before));
            else if (m_reach.leading(now)->epoch != m_experiment.m_epoch) detail(clauseOf(ElectedAgain, now));
        }
        for (Clause& absence : absencesOf(m_reach, m_experiment.m_inService - m_reach.inService()))
            detail(std::move(absence));
        if (const ServerSet back = m_reach.inService() - m_experiment.m_inService; any(back))
            detail(clauseOf(ServeAgain, back));
    }

    const Experiment& m_experiment;
    const Reach& m_reach;
    const Experiment::Entry* m_entry = nullptr;  ///< the one that is being compared
    std::vector<Change> m_changes, m_consequences;
};

std::vector<Change> Experiment::changes(const Reach& reach) const {
    return m_firstAction == kNoEvent ? std::vector<Change>() : ChangeFinder(*this, reach).find();
}

}  // namespace zab
