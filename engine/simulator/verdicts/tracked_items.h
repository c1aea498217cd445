// SPDX-License-Identifier: GPL-3.0-or-later
// The znodes, sessions, watches and locks that the user has touched. A result compares their state before and after a
// fault.
#pragma once

#include "engine/simulator/facts/reach.h"
#include "engine/simulator/verdicts/clauses.h"
#include "engine/zookeeper/ops/sessions.h"

#include <map>
#include <set>

namespace zab {

class ServiceObserver;

/// Something that the user has made or touched.
struct TrackedItem {
    /// A Recipe is one client's part in a recipe that has no line, such as a barrier or a group.
    enum class Kind : std::uint8_t { Znode, Session, DataWatch, ChildWatch, Lock, Recipe };
    Kind kind = Kind::Znode;
    ClientId client = {};  ///< the owner of a session or a watch
    std::string path = {};
    SessionId session = {};  ///< A client that restarts has one item for each of its sessions.
    bool operator==(const TrackedItem&) const = default;
};

/// The state of a tracked item at one moment.
struct ItemState {
    struct Holder {
        SessionId session;
        ConnectionId connection;
    };

    bool exists = false;  ///< the znode is there, the session is alive, the watch is set, or the lock is held
    Zxid version = {};    ///< the last change to the znode, or to the line of a lock
    ClientId owner = {};  ///< the client whose session the item depends on, if any
    SessionId session = {};
    ConnectionId connection = {};
    int inLine = 0;                                ///< the number of znodes under a lock
    Epoch epoch = 0;                               ///< the leader's epoch
    std::map<ClientId, std::string> awaited = {};  ///< the znode that each waiter of a lock watches
    std::map<ClientId, Holder> holders = {};       ///< Readers share a lock. `owner` is the first of these.
    Zxid seenAt = {};                              ///< the last write that the leader had applied
    bool isWaiting = false;                        ///< The client's part in a recipe waits.
    std::int64_t number = -1;                      ///< the sequence number of the last element that it took
};

struct Change {
    Clause clause;
    Verdict::Topic topic = Verdict::Topic::Ensemble;
    std::optional<TrackedItem> item = {};  ///< none for a change of the servers
    EventId cause = INT64_MAX;             ///< If this event is known, the change is no news to any action after it.
};

/// The items that the user has touched in any experiment, with their state before the latest faults.
class Baseline {
public:
    /// Records the state that later states are compared with. It is called just before a fault.
    void take(const Reach& reach);
    /// The speed of writes has its own baseline, so that disks that are slowed one by one add up.
    void takeDelay(const Reach& reach) { m_delay = reach.commitDelay(); }
    /// kNever until a fault has hit an ensemble with a leader.
    SimTime time() const { return m_time; }

    /// Tracks the item. `isChanged` means that the user has changed it on purpose, so its current state becomes the
    /// baseline and is not blamed on a fault.
    void touch(const TrackedItem& item, const Reach& reach, bool isChanged = false);
    /// Notes that a fault was aimed at the session, so that its survival is worth reporting.
    void aimAt(SessionId session) { m_targets.insert(session); }
    /// The watch's client has got the notification that the clause tells of.
    void noteFiredWatch(const TrackedItem& watch, const Clause& notified);
    /// A notification that was queued with the event `queued` has had its turn, as the clause tells.
    void noteLateCallback(ClientId client, SessionId session, const Clause& waited, EventId queued);
    /// Curator has given up the client's last session by its own clock.
    void noteGivenUp(const Client& client) { m_givenUp[client.id()] = client.lastSession(); }
    void noteHandover(ServerId from, ServerId to) { m_predecessors[to] = from; }
    /// Returns the leader from which that server last took over. Others may have led since the baseline.
    ServerId predecessorOf(ServerId leader, ServerId otherwise) const {
        return m_predecessors.contains(leader) ? m_predecessors.at(leader) : otherwise;
    }
    /// A leader has begun its term without a write that had been committed.
    void noteLostCommit() { m_hasLostCommit = true; }

    /// Returns the changes of the tracked items in their order, followed by the changes of the servers.
    std::vector<Change> changes(const Reach& reach) const;
    /// Returns the changes of the sessions that the user has not touched, or that their clients had left before.
    std::vector<Change> changesOfOthers(const Reach& reach) const;
    /// Returns the present state of all that the latest faults have put at stake, unless `told` has a line about it.
    std::vector<Change> stakes(const Reach& reach, const std::vector<Change>& told) const;
    /// Returns the paths of the tracked locks and elections.
    std::vector<std::string> locks() const;
    /// Each client with a path at which it has an ephemeral znode, a watch or a place in line.
    std::vector<std::pair<ClientId, std::string>> ties(const Reach& reach) const;

private:
    friend class ChangeFinder;
    friend class StakeFinder;
    struct Entry {
        TrackedItem item;
        ItemState before;
        bool precedesFault = false;  ///< `before` is from before the latest faults, and not from a later request.
        std::optional<Clause> notified = {};
        std::set<ClientId> steadyHolders = {};  ///< These held the lock before the faults, and at each request since.
    };

    void takeOtherSessions(const Reach& reach);
    bool wasGivenUp(ClientId client, SessionId session) const {
        return m_givenUp.contains(client) && m_givenUp.at(client) == session;
    }

    std::vector<Entry> m_entries;  ///< the most recently touched first
    std::vector<Entry> m_others;   ///< See changesOfOthers().
    std::optional<Change> m_lateCallback;
    std::map<ClientId, SessionId> m_givenUp;
    std::set<SessionId> m_targets;
    SimTime m_time = kNever;
    ServerId m_leader;
    std::map<ServerId, ServerId> m_predecessors;
    Epoch m_epoch = 0;
    ServerSet m_inService;
    CommitDelay m_delay;
    bool m_hasLostCommit = false;
};

/// Returns the item's current state. Without a working leader, no server's tree is authoritative, so only what the
/// clients know is filled in.
ItemState stateOfItem(const TrackedItem& item, const Reach& reach);

/// Whether the client has a one-time watch of that kind on the znode.
bool hasWatch(const Client& client, const std::string& path, bool isOfChildren);
/// Whether the tree has a change that the client has not seen, and that fires its one-time watch on the znode.
bool isWatchDue(const Client& client, const std::string& path, bool isOfChildren, const DataTree& tree);
/// The session that the client has, or had when its process ended.
inline TrackedItem sessionItemOf(const Client& client) {
    return {TrackedItem::Kind::Session, client.id(), {}, client.lastSession()};
}

/// The first few running clients that look a service up again and again.
std::vector<ClientId> regularConsumers(const Reach& reach);

/// What the client's newest lookup got from each registry. Nothing unless that was after `since`.
std::optional<Clause> lookupsOf(ClientId client, const ServiceObserver& services, SimTime since);

inline const std::vector<std::string>& ephemeralsClosedBy(const Txn& close) {
    return bodyOf(close).as<ops::CloseSessionTxn>()->paths;
}
/// Returns a clause if the first znode in the line is an orphan, or its client has crashed or is frozen.
std::optional<Clause> blockerOfLine(const std::string& path, const Reach& reach);
/// The client holds the lock now. It was next in line only if it had its present znode by the write `lineAt`, and no
/// other client is ahead of it.
Clause handoverTo(ClientId holder, const std::string& path, Zxid lineAt, const Reach& reach);
/// Says how the transaction ended the client's session, and which znodes it deleted.
Clause endingOf(ClientId client, const Txn& close);

/// Shortens a znode's data, because verdicts are kept for the whole run and a caption shows even less.
inline std::string startOfData(const std::string& data) { return data.substr(0, 256); }

}  // namespace zab
