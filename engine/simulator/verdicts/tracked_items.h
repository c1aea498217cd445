// SPDX-License-Identifier: GPL-3.0-or-later
// What the user has put at stake, and what has become of it. A result compares the same facts before and after.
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
    enum class Kind : std::uint8_t { Znode, Session, DataWatch, ChildWatch, Lock };
    Kind kind = Kind::Znode;
    ClientId client = {};  ///< of a session or a watch
    std::string path = {};
    SessionId session = {};  ///< A client that restarts has one stake for each of its sessions.
    bool operator==(const TrackedItem&) const = default;
};

/// The facts about a stake at one moment.
struct ItemState {
    bool exists = false;  ///< the znode is there, the session is alive, the watch is set, or the lock is held
    Zxid version = {};    ///< the znode's last change
    ClientId owner = {};  ///< whose session it depends on, if anyone's
    SessionId session = {};
    ConnectionId connection = {};
    int inLine = 0;                                ///< the znodes under a lock
    Epoch epoch = 0;                               ///< the leader's
    std::map<ClientId, std::string> awaited = {};  ///< the znode that each waiter of a lock watches
};

struct Change {
    Clause clause;
    Verdict::Topic topic = Verdict::Topic::Ensemble;
    std::optional<TrackedItem> item = {};  ///< none for a change of the servers
};

/// Everything that the user has touched in any experiment, and how it stood before the latest faults.
class Baseline {
public:
    /// Takes the facts that everything is compared with, just before a fault.
    void take(const Reach& reach);
    /// The speed of writes has its own baseline, so that disks that are slowed one by one add up.
    void takeDelay(const Reach& reach) { m_delay = reach.commitDelay(); }
    /// kNever until a fault has hit an ensemble with a leader.
    SimTime time() const { return m_time; }

    /// The user has touched it. `isChanged`: on purpose, so that its present state is no result of a fault.
    void touch(const TrackedItem& item, const Reach& reach, bool isChanged = false);
    /// A fault was aimed at the session, so it is news if that lasts.
    void aimAt(SessionId session) { m_targets.insert(session); }
    void noteFiredWatch(const TrackedItem& watch, WatchEventType type);
    /// A leader has begun its term without a write that had been committed.
    void noteLostCommit() { m_hasLostCommit = true; }

    /// In the order of the stakes, and then those of the servers.
    std::vector<Change> changes(const Reach& reach) const;
    /// The paths of the locks and elections at stake.
    std::vector<std::string> locks() const;
    /// Each client with a path at which it has an ephemeral znode, a watch or a place in line.
    std::vector<std::pair<ClientId, std::string>> ties(const Reach& reach) const;

private:
    friend class ChangeFinder;
    struct Entry {
        TrackedItem item;
        ItemState before;
        std::optional<WatchEventType> fired = {};
    };

    std::vector<Entry> m_entries;  ///< the most recently touched first
    std::set<SessionId> m_targets;
    SimTime m_time = kNever;
    ServerId m_leader;
    Epoch m_epoch = 0;
    ServerSet m_inService;
    CommitDelay m_delay;
    bool m_hasLostCommit = false;
};

/// Without a working leader, no tree speaks for the ensemble, and only what the clients know is filled in.
ItemState standingOf(const TrackedItem& item, const Reach& reach);

/// Whether the client has a one-time watch of that kind on the znode.
bool hasWatch(const Client& client, const std::string& path, bool isOfChildren);
/// The session that the client has, or had when its process ended.
inline TrackedItem sessionItemOf(const Client& client) {
    return {TrackedItem::Kind::Session, client.id(), {}, client.lastSession()};
}

/// The first few running clients that look a service up again and again.
std::vector<ClientId> regularConsumers(const Reach& reach);

/// What the client's newest lookup got from each registry. Nothing unless that was after `since`.
std::optional<Clause> lookupsOf(ClientId client, const ServiceObserver& services, SimTime since);

/// Names all servers whose log takes that long to fsync.
Clause fsyncClause(SimTime latency, const Reach& reach);

inline const std::vector<std::string>& ephemeralsClosedBy(const Txn& close) {
    return bodyOf(close).as<ops::CloseSessionTxn>()->paths;
}
/// How the transaction ended the client's session, and what went with it.
Clause endingOf(ClientId client, const Txn& close);

/// Verdicts are kept for the whole run, and a caption shows far less than this.
inline std::string startOfData(const std::string& data) { return data.substr(0, 256); }

}  // namespace zab
