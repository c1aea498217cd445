// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/verdicts/members.h"

#include "engine/zookeeper/ops/reconfig.h"

namespace zab {

std::vector<Clause> membershipChanges(const EnsembleConfig& before, const EnsembleConfig& after) {
    ServerSet removed, voters, observers;
    for (const MemberConfig& was : before.members) {
        const MemberConfig& is = after.member(was.id);
        if (was.listed && !is.listed) removed.add(was.id);
        if (!was.votes() && is.votes()) voters.add(was.id);
        if (is.listed && is.observer && !(was.listed && was.observer)) observers.add(was.id);
    }
    std::vector<Clause> clauses;
    for (const auto& [id, servers] :
         {std::pair(ClauseId::WereRemoved, removed), std::pair(ClauseId::BecameVoters, voters),
          std::pair(ClauseId::BecameObservers, observers)})
        if (any(servers))
            clauses.push_back(clauseOf(id, servers, quorumSize(after), static_cast<int>(after.voterCount())));
    return clauses;
}

std::optional<Clause> shortfallOf(const Request& request, ServerId leader, const Reach& reach) {
    const auto* reconfig = request.as<ops::Reconfig>();
    const MembershipRef& present = reach.replica(leader).disk().activeList;
    if (!reconfig || !present || !reach.leading(leader)) return {};
    const std::optional<Membership> next = reconfig->changed(*present, reach.world.configOf(leader));
    if (!next) return {};
    const EnsembleConfig config = next->in(reach.world.config());
    ServerSet synced = only(leader);
    for (const Learner& learner : reach.leading(leader)->learners)
        if (learner.forwarding && !learner.observer) synced.add(learner.id);
    if (isQuorum(config, synced)) return {};
    return clauseOf(ClauseId::BecauseTooFewSynced, votersOf(config, synced).count(), quorumSize(config));
}

bool wasNamed(const Event& established, const Reach& reach, const Trace& trace) {
    const auto givesRole = [](const Event& e) {
        return e.rule == RuleId::DesignatedWithoutElection || e.rule == RuleId::RoundBegins;
    };
    if (!reach.world.config().reconfigEnabled) return false;
    const Event* e = trace.newest({{EventKind::Decided}, established.actor, established.id}, givesRole);
    return e && e->rule == RuleId::DesignatedWithoutElection;
}

bool startsWithoutOwnId(const Event& started, const Reach& reach, const Trace& trace) {
    const ServerId server = started.actor.server();
    const Durable& disk = reach.replica(server).disk();
    const bool lacksOwnId =
        disk.activeList && !disk.activeList->members.contains(reach.world.config().myIds.of(server));
    return lacksOwnId && disk.currentEpoch > 0 && trace.newest({{EventKind::ServerStarted}, server, started.id});
}

ClauseId withoutElection(ClauseId fate) {
    if (fate == ClauseId::Lost) return ClauseId::LostInHandover;
    return fate == ClauseId::Survived ? ClauseId::SurvivedHandover : fate;
}

std::optional<Clause> startedAtOnce(const Reach& reach, const Trace& trace, ServerId winner) {
    const Event* own = trace.newest({{EventKind::ServerStarted}, winner});
    const Event* term = trace.lastMoment(EventKind::LeaderEstablished, trace.size());
    const Event* earlierTerm = term ? trace.lastMoment(EventKind::LeaderEstablished, term->id) : nullptr;
    if (!own || !term || term->id < own->id || (earlierTerm && earlierTerm->id > own->id)) return {};
    const Event* command = trace.lastMoment(EventKind::Command, own->id);
    if (!command) return {};
    ServerSet earlier, together;
    reach.linkedWith(winner, reach.up).forEach([&](ServerId s) {
        const Event* start = trace.newest({{EventKind::ServerStarted}, s});
        if (start && start->time == own->time) together.add(s);
        if (!start || start->id < command->id) earlier.add(s);
    });
    if (!reach.isQuorumFor(winner, earlier) || reach.isQuorumFor(winner, earlier - together)) return {};
    return clauseOf(ClauseId::StartedAtOnce, together, winner);
}

}  // namespace zab
