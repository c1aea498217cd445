// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/verdicts/countdown.h"

#include "engine/core/base/find.h"
#include "engine/simulator/verdicts/obstacle.h"

#include <algorithm>

namespace zab {
namespace {

class CountdownFinder : Reach {
public:
    using Reach::Reach;

    std::vector<Countdown> find() && {
        up.forEach([&](ServerId s) {
            if (const Learning* role = learning(s)) ofLearner(s, *role);
            if (const Leading* role = leading(s)) role->established ? ofLeader(s, *role) : ofElected(s);
        });
        const ServerSet open = able();
        const bool expiresSessions = hasLastingLeader();
        for (const auto& h : world.clients()) {
            const Client& c = h->client;
            if (c.isLinked() && !h->frozen && !c.isReal() && !c.recipes().kazoo()) ofConnection(c);
            const bool isGone = h->frozen || (!c.isAlive() && !c.isReal()) || !any(linkedWith(c.id(), open));
            if (isGone && expiresSessions) ofSession(c);
        }
        std::ranges::stable_sort(m_found, {}, &Countdown::deadline);
        return std::move(m_found);
    }

private:
    using Kind = Countdown::Kind;

    void add(Kind kind, ActorId owner, ActorId peer, SimTime start, SimTime deadline) {
        if (deadline > world.now()) m_found.push_back({kind, owner, peer, std::min(start, world.now()), deadline});
    }

    bool endsBy(ActorId owner, SimTime time) const {
        const Countdown* found = findBy(m_found, owner, &Countdown::owner);
        return found && found->deadline <= time;
    }

    template <class Is>
    SimTime firstDue(Is isIt) const {
        SimTime due = kNever;
        world.pending().forEach([&](const PendingInput& in) {
            if (in.due < due && isIt(in) && !world.isVoid(in)) due = in.due;
        });
        return due;
    }

    SimTime timerDue(ActorId owner, TimerKind kind) const {
        return firstDue(
            [&](const PendingInput& in) { return in.kind == InputKind::Timer && in.to == owner && in.timer == kind; });
    }

    SimTime nextPacket(ActorId from, ActorId to, ConnectionId connection) const {
        return firstDue([&](const PendingInput& in) {
            return in.kind == InputKind::Packet && in.from == from && in.to == to && in.connection == connection &&
                   !isHttp(in);
        });
    }

    /// Nothing arrives on the connection until `deadline`. After a heal, TCP's next retry may come too late.
    bool isSilent(ServerId from, ServerId to, ConnectionId connection, SimTime deadline) const {
        if (const SimTime next = nextPacket(from, to, connection); next != kNever) return next > deadline;
        if (!passes(from, to) || frozen.has(from)) return true;
        if (passes(to, from))
            return false;  // even a peer that has vanished resets the connection when it gets a packet
        if (!learnerAt(from, to) && !learnerAt(to, from)) return true;
        // Behind a one-way cut, packets pass until TCP misses their acknowledgments.
        return std::ranges::any_of(world.line(to, from).held, [&](const PendingInput& in) {
            return in.from == ActorId(from) && in.connection == connection;
        });
    }

    void ofLearner(ServerId s, const Learning& role) {
        if (role.connection == 0 || replica(s).writesFile() || role.stage == Learning::Stage::Persisting) return;
        const EnsembleConfig& config = world.configOf(s);
        const Host::Clock& clock = world.host(s).clock;
        const SimTime limit = role.newLeader.value != 0 ? config.syncTimeout() : config.initTimeout();
        const SimTime deadline = clock.when(role.lastHeard + limit);
        if (isSilent(role.leader, s, role.connection, deadline))
            add(Kind::GivesUpOnLeader, s, role.leader, clock.when(role.lastHeard), deadline);
    }

    void ofElected(ServerId s) {
        const auto isForIt = [&](const PendingInput& in) { return in.to == ActorId(s) && carriesWork(in); };
        const auto isWriting = [&](ServerId other) { return replica(other).writesFile() || replica(other).fsyncing(); };
        if (isQuorumFor(s, linkedWith(s, up)) || any(serversWith(linkedWith(s, up), isWriting))) return;
        const auto isFromIt = [&](const PendingInput& in) { return in.from == ActorId(s) && carriesWork(in); };
        if (const SimTime due = timerDue(s, TimerKind::JoinLimit);
            due != kNever && !expects(isForIt) && !expects(isFromIt))
            add(Kind::StopsWaiting, s, {}, due - world.configOf(s).initTimeout(), due);
    }

    bool hasFullLog(ServerId s) const { return replica(s).disk().dataLogDirFull; }

    /// By the leader's own clock.
    SimTime dropsAt(ServerId leader, const Learner& l) const {
        const EnsembleConfig& config = world.configOf(leader);
        return l.lastHeard + (l.stage == Learner::Stage::Forwarding ? config.syncTimeout() : config.initTimeout());
    }

    /// The first tick at which it counts no quorum, as in Replica::leaderTick, if only `heard` keep replying.
    SimTime stepsDownAt(ServerId s, const Leading& role, ServerSet heard) const {
        const EnsembleConfig& config = world.configOf(s);
        const Host::Clock& clock = world.host(s).clock;
        const SimTime due = timerDue(s, TimerKind::LeaderTick), half = usec(config.tickTime.us / 2);
        if (due == kNever || isQuorum(config, heard)) return kNever;
        SimTime time = clock.at(due) + (role.halfTick ? SimTime() : half);
        for (std::int64_t tick = role.tick + 1;; ++tick, time += half * 2) {
            ServerSet counted = heard;
            for (const Learner& l : role.learners) {
                const bool owesAck = l.tracked.zxid.value != 0 && time - half - l.tracked.since >= config.syncTimeout();
                if (tick <= l.deadlineTick && time <= dropsAt(s, l) && !owesAck) counted.add(l.id);
            }
            if (!isQuorum(config, counted)) return clock.when(time);
        }
    }

    void ofLeader(ServerId s, const Leading& role) {
        const EnsembleConfig& config = world.configOf(s);
        if (!config.variants.holds(Seal::LeaderNeedsQuorum) || hasFullLog(s)) return;
        ServerSet sure = ServerSet() + s, possible = linkedWith(s, up - serving);  // these may join in time
        for (const Learner& l : role.learners) {
            if (isSilent(l.id, s, l.connection, world.host(s).clock.when(dropsAt(s, l)))) continue;
            // Just after a heal, TCP's next retry may come too late for an ACK that is owed.
            const auto isHeldUp = [&](ServerId from, ServerId to) {
                const SimTime next = nextPacket(from, to, l.connection);
                return next != kNever && next > world.now() + config.tickTime;
            };
            (teamOf(s).has(l.id) && !isHeldUp(l.id, s) && !isHeldUp(s, l.id) ? sure : possible).add(l.id);
        }
        const SimTime deadline = stepsDownAt(s, role, sure);
        if (deadline != kNever && deadline == stepsDownAt(s, role, sure + possible))
            add(Kind::StepsDown, s, {}, deadline - config.syncTimeout() - config.tickTime, deadline);
    }

    /// The learner's connection is broken, but neither end knows that yet.
    bool isLosingLeader(ServerId s) const {
        const Learning* role = learning(s);
        return role && expects([&](const PendingInput& in) {
                   return in.from == ActorId(role->leader) && in.to == ActorId(s) &&
                          in.connection == role->connection && std::holds_alternative<Disconnect>(in.message);
               });
    }

    /// A new leader would give every session a full timeout.
    bool hasLastingLeader() const {
        if (!workingLeader || hasFullLog(workingLeader) || endsBy(workingLeader, kNever)) return false;
        const auto stays = [&](ServerId s) { return !hasFullLog(s) && !endsBy(s, kNever) && !isLosingLeader(s); };
        return isQuorumFor(workingLeader, serversWith(teamOf(workingLeader), stays));
    }

    // A ping waits behind the session's open write, so a stuck request silences the connection as a cut does.
    void ofConnection(const Client& c) {
        const ServerId server = c.server();
        const bool isConnected = c.state() == Client::State::Connected;
        if (!isConnected && isStranded(c.id())) return;  // each attempt ends like the last
        const SimTime deadline = c.lastHeard() + (isConnected ? c.readTimeout() : c.connectTimeout());
        if (isConnected ? passes(server, c.id()) && !frozen.has(server)
                        : linked(server, c.id()) && !frozen.has(server)) {
            if (!serving.has(server) || !obstacleOf(*this, c.id())) return;
            const ServerId leader = replica(server).leader();
            if (!endsBy(server, kNever) && !endsBy(leader, kNever)) return;  // nobody knows how long they will last
            if (endsBy(server, deadline) || (passes(leader, server) && endsBy(leader, deadline)))
                return;  // it hangs up
        }
        if (!isConnected && timerDue(c.id(), TimerKind::ClientRecipe) < deadline) return;  // Curator may give up first
        if (nextPacket(server, c.id(), c.connection()) > deadline)
            add(Kind::GivesUpOnServer, c.id(), server, c.lastHeard(), deadline);
    }

    /// When the leader will last hear of the session from a learner, which reports it in its reply to a ping.
    std::optional<SimTime> lastReport(SessionId session) const {
        std::optional<SimTime> last;
        const SimTime inFlight = firstDue([&](const PendingInput& in) {
            const auto* ping = std::get_if<Ping>(&in.message);
            if (!ping || !ping->sessions || in.to != ActorId(workingLeader)) return false;
            return std::ranges::any_of(static_cast<const TouchedSessions&>(*ping->sessions).sessions,
                                       [&](const auto& touched) { return touched.first == session; });
        });
        if (inFlight != kNever) last = inFlight;
        inService().forEach([&](ServerId s) {
            if (!world.host(s).server.willReport(session)) return;
            const SimTime way =
                world.line(s, workingLeader).latency + (world.traffic().isOn ? world.traffic().delay : SimTime());
            const SimTime ping = firstDue([&](const PendingInput& in) {
                return in.to == ActorId(s) && std::holds_alternative<Ping>(in.message);
            });
            const SimTime pinged = ping != kNever ? ping : timerDue(workingLeader, TimerKind::LeaderTick) + way;
            SimTime arrives = pinged + way;
            // The reply cannot overtake a packet that TCP has yet to resend.
            world.pending().forEach([&](const PendingInput& in) {
                const bool isAhead =
                    in.kind == InputKind::Packet && in.from == ActorId(s) && in.to == ActorId(workingLeader);
                if (isAhead && !world.isVoid(in)) arrives = std::max(arrives, in.due);
            });
            last = std::max(last.value_or(SimTime()), arrives);
        });
        return last;
    }

    void ofSession(const Client& c) {
        const Host& leader = world.host(workingLeader);
        const SessionId session = c.lastSession();
        if (!leader.server.canExpire(session)) return;
        const auto touches = [&](const PendingInput& in) {
            if (const auto* carried = std::get_if<Forwarded>(&in.message);
                carried && carried->type == MessageType::Revalidate)
                return static_cast<const Revalidation&>(*carried->body).session == session;
            return in.kind == InputKind::Packet && in.from == ActorId(c.id()) && inService().has(in.to.server()) &&
                   !isHttp(in) && !std::holds_alternative<Disconnect>(in.message);
        };
        if (expects(touches)) return;
        const SimTime tick = world.configOf(workingLeader).tickTime;
        SimTime expires = leader.server.expiryOf(session);
        if (const auto report = lastReport(session); report && leader.clock.at(*report) < expires)
            expires = tick * ((leader.clock.at(*report) + c.negotiated()).us / tick.us + 1);
        add(Kind::SessionExpires, c.id(), workingLeader, leader.clock.when(expires - c.negotiated() - tick),
            leader.clock.when(expires));
    }

    std::vector<Countdown> m_found;
};

}  // namespace

std::vector<Countdown> countdownsOf(const World& world) { return CountdownFinder(world).find(); }

}  // namespace zab
