// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/facts/reach.h"

#include "engine/core/base/check.h"

namespace zab {

ServerSet operator+(ServerSet a, ServerSet b) {
    b.forEach([&](ServerId s) { a.add(s); });
    return a;
}

ServerSet operator+(ServerSet a, ServerId b) {
    a.add(b);
    return a;
}

ServerSet operator-(ServerSet a, ServerSet b) {
    b.forEach([&](ServerId s) { a.remove(s); });
    return a;
}

Reach::Reach(const World& world) : world(world) {
    for (const MemberConfig& m : world.config().members) {
        const Life life = world.host(m.id).life;
        all.add(m.id);
        if (life == Life::Frozen) frozen.add(m.id);
        if (life == Life::Up) up.add(m.id);
        if (life == Life::Up && replica(m.id).serving()) serving.add(m.id);
    }
    serving.forEach([&](ServerId s) {
        if (!leading(s) || !isQuorumFor(s, teamOf(s))) return;
        if (!workingLeader || leading(s)->epoch > leading(workingLeader)->epoch) workingLeader = s;
    });
}

const Learner* Reach::learnerAt(ServerId l, ServerId s) const {
    const Learning* role = learning(s);
    if (!role || role->leader != l || !leading(l)) return nullptr;
    for (const Learner& known : leading(l)->learners)
        if (known.id == s && known.connection == role->connection) return &known;
    return nullptr;
}

bool Reach::passes(ActorId from, ActorId to) const {
    if (from.isClient() && (host(from.client()).cutUp & ClientHost::lineOf(to)) != 0) return false;
    if (to.isClient() && (host(to.client()).cutDown & ClientHost::lineOf(from)) != 0) return false;
    const auto place = [this](ActorId a) { return a.isServer() ? a.server() : host(a.client()).at; };
    const ServerId a = place(from), b = place(to);
    return !a || !b || a == b || !world.line(a, b).cut;
}

ServerSet Reach::linkedWith(ActorId a, ServerSet among) const {
    const ServerId address = a.isClient() ? client(a.client()).onlyServer() : ServerId();
    return serversWith(among, [&](ServerId s) { return linked(a, s) && (!address || s == address); });
}

ServerSet Reach::followersOf(ServerId l) const {
    return serversWith(linkedWith(l, up), [&](ServerId s) {
        return replica(s).state() == ServerState::Following && replica(s).leader() == l;
    });
}

ServerSet Reach::teamOf(ServerId l) const {
    const auto getsProposals = [&](ServerId s) {
        return replica(s).phase() >= Phase::Synchronization && learnerAt(l, s);
    };
    return serversWith(followersOf(l), getsProposals) + l;
}

ServerSet Reach::inService() const {
    if (!workingLeader) return {};
    return serversWith(linkedWith(workingLeader, serving),
                       [&](ServerId s) { return s == workingLeader || learnerAt(workingLeader, s); });
}

ServerSet Reach::candidates() const {
    return serversWith(up,
                       [&](ServerId s) { return world.configOf(s).isVoter(s) && isQuorumFor(s, linkedWith(s, up)); });
}

ServerSet Reach::able() const {
    const ServerSet leaders = workingLeader ? ServerSet() + workingLeader : candidates();
    const ServerSet near = serversWith(up, [&](ServerId s) { return any(linkedWith(s, leaders)); });
    if (!workingLeader) return near;
    // A server that is LOOKING joins a leader only when a quorum tells it about that leader.
    return serversWith(near, [&](ServerId s) {
        return replica(s).state() != ServerState::Looking || isQuorumFor(s, linkedWith(s, near) - (ServerSet() + s));
    });
}

bool Reach::isReplaced(ServerId l) const {
    if (up.has(l) && isQuorumFor(l, teamOf(l))) return false;
    const auto isSuccessor = [&](ServerId s) {
        const bool isElected = s != l && leading(s) && !leading(s)->established;
        return isElected || replica(s).disk().currentEpoch > replica(l).disk().currentEpoch;
    };
    return any(serversWith(all, isSuccessor)) ||
           isQuorumFor(l, serversWith(up, [&](ServerId s) { return replica(s).leader() != l; }));
}

ServerId Reach::presumedLeader() const {
    const ServerId newest = world.leader();
    return newest && !isReplaced(newest) ? newest : workingLeader;
}

ServerId Reach::workingLeaderOf(ServerId s) const {
    const ServerId leader = s && serving.has(s) ? replica(s).leader() : ServerId();
    if (!leader || !serving.has(leader) || !leading(leader)) return {};
    const bool isInTouch = s == leader || (linked(s, leader) && learnerAt(leader, s));
    return isInTouch && isQuorumFor(leader, teamOf(leader)) ? leader : ServerId();
}

SimTime Reach::fsyncTime(ServerId s) const {
    const Host::Disk& disk = world.host(s).dataLogDir;
    return disk.fsync + usec(std::max(disk.jitter - world.scenario().disk.jitter, SimTime()).us / 2);
}

SimTime Reach::linkTime(ServerId a, ServerId b) const {
    if (a == b) return {};
    const Line& line = world.line(a, b);
    return line.latency + usec(std::max(line.jitter - world.scenario().network.jitter, SimTime()).us / 2);
}

CommitDelay Reach::commitDelay() const {
    ZAB_CHECK(workingLeader);
    const ServerSet team = votersOf(world.configOf(workingLeader), teamOf(workingLeader));
    const auto ofDisk = [this](ServerId s) { return fsyncTime(s); };
    const auto ofLink = [this](ServerId s) { return linkTime(workingLeader, s) + linkTime(s, workingLeader); };
    const auto ofFastestQuorum = [&](auto timeOf) {
        SimTime fastest = kNever;
        team.forEach([&](ServerId s) {
            const ServerSet done = serversWith(team, [&](ServerId other) { return timeOf(other) <= timeOf(s); });
            if (isQuorumFor(workingLeader, done)) fastest = std::min(fastest, timeOf(s));
        });
        return fastest;
    };
    const Scenario& usual = world.scenario();
    return {ofFastestQuorum([&](ServerId s) { return ofDisk(s) + ofLink(s); }), ofFastestQuorum(ofDisk),
            serversWith(team, [&](ServerId s) {
                return ofDisk(s) > usual.disk.fsync || ofLink(s) > usual.network.latency * 2;
            })};
}

bool carriesWork(const PendingInput& in) {
    if (in.kind != InputKind::Packet || isHttp(in)) return false;
    const MessageType type = messageType(in.message);
    return type != MessageType::Ping && type != MessageType::ClientPing && type != MessageType::Notification;
}

}  // namespace zab
