// SPDX-License-Identifier: GPL-3.0-or-later
// Who leads, who reaches whom, and who has a quorum. Verdicts, badges, explanations, outages and views all ask here.
#pragma once

#include "engine/simulator/world/world.h"

#include <bit>

namespace zab {

ServerSet operator+(ServerSet a, ServerSet b);
ServerSet operator+(ServerSet a, ServerId b);
ServerSet operator-(ServerSet a, ServerSet b);
inline ServerSet only(ServerId s) { return ServerSet() + s; }
inline bool any(ServerSet set) { return set.bits() != 0; }
inline ServerId firstOf(ServerSet set) { return {any(set) ? std::countr_zero(set.bits()) : 0}; }

inline ServerSet setOf(const std::vector<ServerId>& servers) {
    ServerSet set;
    for (const ServerId s : servers) set.add(s);
    return set;
}

template <class Is>
ServerSet serversWith(ServerSet among, Is isOne) {
    ServerSet found;
    among.forEach([&](ServerId s) {
        if (isOne(s)) found.add(s);
    });
    return found;
}

/// A disk whose fsync takes at least this long counts as slow.
constexpr SimTime kSlowDisk = msec(50);

/// The time from a proposal to its commit, without queues. Jitter beyond the normal counts with its mean.
struct CommitDelay {
    SimTime total{}, ofDisks{};  ///< `ofDisks` is the delay if links took no time
    ServerSet slow{};            ///< voters with a slow disk, or with a slow link to the leader
};

/// Answers questions about one state of a world, and must not be used after the world changes. Constructing it is
/// O(servers²) and allocates nothing.
struct Reach {
    explicit Reach(const World& world);

    const Server& server(ServerId s) const { return world.host(s).server; }
    const Replica& replica(ServerId s) const { return server(s).replica(); }
    const ClientHost& host(ClientId c) const { return *world.clients()[static_cast<std::size_t>(c.value - 1)]; }
    const Client& client(ClientId c) const { return host(c).client; }
    /// nullptr if the server has another role.
    const Leading* leading(ServerId s) const { return std::get_if<Leading>(&replica(s).role()); }
    const Learning* learning(ServerId s) const { return std::get_if<Learning>(&replica(s).role()); }
    /// Returns leader `l`'s record of learner `s`, or nullptr unless both are on the same connection.
    const Learner* learnerAt(ServerId l, ServerId s) const;

    bool runs(ServerId s) const { return (up + frozen).has(s); }
    bool hasFullDisk(ServerId s) const { return replica(s).disk().dataDirFull || replica(s).disk().dataLogDirFull; }
    bool isFrozen(ActorId a) const { return a.isServer() ? frozen.has(a.server()) : host(a.client()).frozen; }
    bool passes(ActorId from, ActorId to) const;  ///< no cut is in the way
    bool linked(ActorId a, ActorId b) const { return passes(a, b) && passes(b, a); }
    ServerSet linkedWith(ActorId a, ServerSet among) const;
    /// Returns the servers that are up, linked with `l` and following it, in any phase.
    ServerSet followersOf(ServerId l) const;
    ServerSet teamOf(ServerId l) const;  ///< Returns `l` and the followers that get its proposals.
    /// Returns the working leader and the servers that serve clients and are connected to it, including observers.
    ServerSet inService() const;

    bool isQuorumFor(ServerId s, ServerSet set) const { return isQuorum(world.configOf(s), set); }
    ServerSet candidates() const;  ///< voters that are linked with a quorum that is up
    /// Returns the servers that can serve under a leader with a quorum, now or after an election, because no cut, crash
    /// or freeze prevents it.
    ServerSet able() const;
    bool isStranded(ClientId c) const { return !any(linkedWith(c, able())); }
    /// Whether the ensemble has moved on without leader `l`, which has not noticed yet.
    bool isReplaced(ServerId l) const;
    /// The leader that serves and has not been replaced, even if it is frozen or cut off. 0 if there is none.
    ServerId presumedLeader() const;
    /// Returns the leader that `s` serves under, if that leader has a quorum and is connected to `s`, and otherwise 0.
    /// It may be `s` itself. With different zoo.cfg files, two such leaders can exist.
    ServerId workingLeaderOf(ServerId s) const;

    /// The typical time of an fsync of the log, and of a packet from `a` to `b`, as in CommitDelay.
    SimTime fsyncTime(ServerId s) const;
    SimTime linkTime(ServerId a, ServerId b) const;
    /// Call this only if there is a working leader.
    CommitDelay commitDelay() const;
    const DataTree& leadersTree() const { return server(workingLeader).tree(); }

    /// Whether an input that satisfies `isIt` is pending for a process that will handle it. O(pending inputs).
    template <class Is>
    bool expects(Is isIt) const {
        return world.pending().find([&](const PendingInput& in) {
            return isIt(in) && !isFrozen(in.to) && !world.isVoid(in);
        }) != nullptr;
    }

    const World& world;
    ServerSet all, up, frozen;
    ServerSet serving;       ///< the servers that are up and serve clients
    ServerId workingLeader;  ///< the serving leader whose teamOf() is a quorum; 0 if there is none
};

/// Whether the input is a packet other than a ping or a vote.
bool carriesWork(const PendingInput& in);

}  // namespace zab
