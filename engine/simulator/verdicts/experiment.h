// SPDX-License-Identifier: GPL-3.0-or-later
// What the user has put at stake, and what has become of it. A result compares the same facts before and after.
#pragma once

#include "engine/simulator/facts/reach.h"
#include "engine/simulator/verdicts/clauses.h"

#include <set>

namespace zab {

/// Something that the user has made or touched.
struct Stake {
    enum class Kind : std::uint8_t { Znode, Session, DataWatch, ChildWatch, Lock };
    Kind kind = Kind::Znode;
    ClientId client = {};  ///< of a session or a watch
    std::string path = {};
    bool operator==(const Stake&) const = default;
};

/// The facts about a stake at one moment.
struct Standing {
    bool exists = false;  ///< the znode is there, the session is alive, the watch is set, or the lock is held
    Zxid version = {};    ///< the znode's last change
    ClientId owner = {};  ///< whose session it depends on, if anyone's
    SessionId session = {};
    ConnectionId connection = {};
    int inLine = 0;   ///< the znodes under a lock
    Epoch epoch = 0;  ///< the leader's
};

/// From the least to the most surprising.
enum class Surprise : std::uint8_t {
    Detail,      ///< a verdict has other words for it, or no room
    Survival,    ///< of something that is meant to last
    Unaffected,  ///< of something that lasts only as long as a session, or of the speed of writes
    Trouble,     ///< it is slower, or in doubt
    Ending,      ///< a session or a watch is over
    Handover,    ///< a lock has another holder
    Loss,        ///< of something that was committed, or of a lock's only holder
};

struct Change {
    Clause clause;
    Surprise surprise = Surprise::Detail;
    Verdict::Topic topic = Verdict::Topic::Ensemble;
    std::optional<Stake> stake = {};  ///< none for a change of the servers
};

/// It runs from a fault until the run has settled under a working leader. The next fault begins another
/// one, and a repair continues it.
class Experiment {
public:
    /// Takes the facts that everything is compared with. `action` is the event of the fault that is about to happen.
    void begin(const Reach& reach, EventId action);
    /// kNoEvent until there has been a fault.
    EventId firstAction() const { return m_firstAction; }
    SimTime start() const { return m_start; }

    /// The user has touched it. `isChanged`: on purpose, so that its present state is no result of a fault.
    void touch(const Stake& stake, const Reach& reach, bool isChanged = false);
    /// A fault was aimed at the client, so it is news if its session lasts.
    void aimAt(ClientId client) { m_targets.insert(client); }
    void noteFiredWatch(const Stake& watch, WatchEventType type);
    /// A leader has begun its term without a write that had been committed.
    void noteLostCommit() { m_hasLostCommit = true; }

    /// The most surprising first.
    std::vector<Change> changes(const Reach& reach) const;
    /// The paths of the locks and elections at stake.
    std::vector<std::string> locks() const;

private:
    friend class ChangeFinder;
    struct Entry {
        Stake stake;
        Standing before;
        std::optional<WatchEventType> fired = {};
    };

    std::vector<Entry> m_entries;  ///< the most recently touched first
    std::set<ClientId> m_targets;
    EventId m_firstAction = kNoEvent;
    SimTime m_start;
    ServerId m_leader;
    Epoch m_epoch = 0;
    ServerSet m_inService;
    CommitDelay m_delay;
    bool m_hasLostCommit = false;
};

/// Without a working leader, no tree speaks for the ensemble, and only what the clients know is filled in.
Standing standingOf(const Stake& stake, const Reach& reach);

/// How much longer a write takes to commit than it did, and why. Nothing if the same servers are slow, or none.
std::optional<Clause> changeOfDelay(const CommitDelay& before, const CommitDelay& now);

/// How the transaction ended the client's session, and what went with it.
Clause endingOf(ClientId client, const Txn& close);

/// Verdicts are kept for the whole run, and a caption shows far less than this.
inline std::string startOfData(const std::string& data) { return data.substr(0, 256); }

}  // namespace zab
