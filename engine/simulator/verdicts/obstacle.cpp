// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/verdicts/obstacle.h"

#include "engine/simulator/verdicts/quorum_terms.h"

#include <algorithm>

namespace zab {
namespace {

bool isBusyBetween(const Reach& reach, ActorId a, ActorId b) {
    return reach.expects([&](const PendingInput& in) {
        return ((in.from == a && in.to == b) || (in.from == b && in.to == a)) && carriesWork(in);
    });
}

std::optional<Clause> obstacleAtLeader(const Reach& reach, const Client& client, SessionId session, ServerId leader) {
    const Leading* role = reach.leading(leader);
    if (!role || role->outstanding.empty() || !lacksAcks(reach, leader, role->outstanding.back())) return {};
    const auto own = std::find_if(role->outstanding.rbegin(), role->outstanding.rend(),
                                  [&](const Outstanding& o) { return o.txn->session == session; });
    const bool isConnecting = client.state() == Client::State::Connecting;
    if (own == role->outstanding.rend()) {
        for (const Leading::ParkedSync& sync : role->parkedSyncs)
            if (!isConnecting && sync.to == client.server() && sync.behind == role->lastProposed)
                return clauseOf(ClauseId::BehindWrite, client.id(), sync.behind);
        return {};
    }
    if (!lacksAcks(reach, leader, *own)) return {};
    const AckTally acks = ackTally(reach.world.configOf(leader), own->other.get(), own->acks);
    const Clause counted = isConnecting ? clauseOf(ClauseId::SessionLacksAcks, client.id(), acks.counted, acks.needed)
                                        : clauseOf(ClauseId::LacksAcks, own->txn->zxid, acks.counted, acks.needed);
    const Clause stuck = inQuorumTerms(counted, reach.world.configOf(leader), own->acks);
    return reach.isReplaced(leader) && reach.workingLeader ? continued(stuck, ClauseId::UnderOldLeader, leader) : stuck;
}

/// A cut toward the leader does not stop the COMMIT of a write that got through before it.
bool mayStillCommit(const Reach& reach, SessionId session, ServerId server, ServerId leader) {
    return leader == reach.workingLeader && reach.passes(leader, server) &&
           std::ranges::any_of(reach.leading(leader)->outstanding,
                               [&](const Outstanding& o) { return o.txn->session == session; });
}

/// An attempt that is under way may have got in before the refusals began.
bool isRefusedEverywhere(const Reach& reach, const Client& client) {
    const std::set<ServerId>& refusing = reach.world.clientFaults().refusing;
    if (refusing.empty() || client.state() == Client::State::Connected || client.isReal()) return false;
    if (client.isLinked() && reach.server(client.server()).sessionOf(client.id())) return false;
    const ServerSet near = reach.linkedWith(client.id(), reach.up);
    return any(near) && near == serversWith(near, [&refusing](ServerId s) { return refusing.contains(s); });
}

std::optional<Clause> obstacleBehindServer(const Reach& reach, const Client& client) {
    const ServerId server = client.server(), leader = reach.replica(server).leader();
    const SessionId session = reach.server(server).sessionOf(client.id());
    const bool isConnecting = client.state() == Client::State::Connecting;
    if (!session || !reach.serving.has(server) || (!isConnecting && client.pending().empty())) return {};
    std::optional<Clause> found;
    if (!reach.frozen.has(leader) && reach.linked(server, leader)) {
        found = obstacleAtLeader(reach, client, session, leader);
    } else if (mayStillCommit(reach, session, server, leader)) {
        return {};
    } else if (isConnecting) {
        found = clauseOf(ClauseId::SessionNeedsLeader, client.id(), server, leader);
    } else {
        found = clauseOf(reach.frozen.has(leader) ? ClauseId::LeaderFrozen : ClauseId::LeaderCutOff, client.id(),
                         server, leader, std::string(opName(client.pending().front().body->request.op())));
    }
    return found && !isBusyBetween(reach, server, leader) ? found : std::nullopt;
}

}  // namespace

bool lacksAcks(const Reach& reach, ServerId leader, const Outstanding& proposal) {
    const auto mayAck = [&](ServerId s) {
        const Replica& replica = reach.replica(s);
        if (!reach.world.configOf(leader).isVoter(s) || replica.disk().log.refused()) return false;
        if (replica.leader() != leader) return !replica.serving() && reach.linked(s, leader);  // it may join
        return reach.passes(s, leader) && (reach.passes(leader, s) || replica.fsyncing());
    };
    const AckTally acks = ackTally(reach.world.configOf(leader), proposal.other.get(), proposal.acks);
    return acks.counted < acks.needed && !any(serversWith(reach.up - proposal.acks, mayAck)) &&
           !reach.expects([&](const PendingInput& in) {
               return in.to == ActorId(leader) && std::holds_alternative<Ack>(in.message);
           });
}

std::vector<Clause> absencesOf(const Reach& reach, ServerSet absent) {
    std::vector<Clause> clauses;
    const auto take = [&](ClauseId id, auto isReason, auto... more) {
        const ServerSet those = serversWith(absent, isReason);
        if (any(those)) clauses.push_back(clauseOf(id, those, more...));
        absent = absent - those;
    };
    const auto is = [&reach](Life life) {
        return [&reach, life](ServerId s) { return reach.world.host(s).life == life; };
    };
    absent = absent - serversWith(reach.world.nonmembers(), is(Life::Down));  // Nobody misses them.
    take(ClauseId::Down, is(Life::Down));
    take(ClauseId::Frozen, is(Life::Frozen));
    take(ClauseId::RefusedToStart, is(Life::Refused));
    take(ClauseId::DiskFull, [&](ServerId s) { return !reach.serving.has(s) && reach.hasFullDisk(s); });
    take(ClauseId::Exited, is(Life::Exited));
    const ServerId leader = reach.workingLeader;
    if (!leader) return clauses;
    const auto isCutOff = [&](ServerId s) { return !reach.linked(s, leader) && !reach.serving.has(s); };
    const auto isAnyOther = [](ServerId) { return true; };
    take(reach.world.config().readOnlyMode ? ClauseId::CutOffReadOnly : ClauseId::CutOff, isCutOff, leader);
    take(ClauseId::CutOffUnnoticed, [&](ServerId s) { return !reach.linked(s, leader); }, leader);
    take(ClauseId::NotJoined, isAnyOther, leader);
    return clauses;
}

std::optional<Clause> obstacleToElection(const Reach& reach) {
    if (!any(reach.up)) return clauseOf(ClauseId::NothingRuns);
    if (any(reach.candidates())) return {};
    const EnsembleConfig& config = reach.world.configOf(firstOf(reach.up));
    const ServerSet running = votersOf(config, reach.up);
    if (!isQuorum(config, running)) {
        const Clause tooFew =
            inQuorumTerms(clauseOf(ClauseId::TooFewRun, running.count(), quorumSize(config, running)), config, running);
        const bool hasObservers =
            any(serversWith(reach.up, [&reach](ServerId s) { return reach.replica(s).isObserver(); }));
        return hasObservers ? continued(tooFew, ClauseId::WithoutObservers) : tooFew;
    }
    ServerSet largest;
    running.forEach([&](ServerId s) {
        if (reach.linkedWith(s, running).count() > largest.count()) largest = reach.linkedWith(s, running);
    });
    if (isQuorum(config, largest)) return {};  // their zoo.cfg files differ
    return inQuorumTerms(clauseOf(ClauseId::TooFewLinked, largest.count(), quorumSize(config, largest)), config,
                         largest);
}

std::optional<Clause> obstacleOf(const Reach& reach, ClientId id) {
    const Client& client = reach.client(id);
    if (reach.isFrozen(id)) return clauseOf(ClauseId::ClientFrozen, id);
    if (!client.isAlive()) return {};
    if (client.state() != Client::State::Connected) {
        const auto serves = [&](ServerId s) {
            return reach.serving.has(s) || (client.canBeReadOnly() && reach.world.configOf(s).readOnlyMode);
        };
        if (!any(serversWith(reach.linkedWith(id, reach.up), serves)) && reach.isStranded(id) &&
            !reach.expects([&](const PendingInput& in) {
                return in.to == ActorId(id) && messageType(in.message) == MessageType::ClientConnected;
            })) {
            const bool lacksMode = client.canBeReadOnly() && !reach.world.config().readOnlyMode;
            const Clause stranded = clauseOf(ClauseId::NoServer, id);
            if (client.onlyServer()) return continued(stranded, ClauseId::HasOneAddress, client.onlyServer());
            return lacksMode ? continued(stranded, ClauseId::ReadOnlyIsOff) : stranded;
        }
    }
    if (isRefusedEverywhere(reach, client)) return clauseOf(ClauseId::AllRefuse, id);
    if (!client.isLinked()) return {};
    const ServerId server = client.server();
    std::optional<Clause> found;
    if (!reach.linked(id, server)) found = clauseOf(ClauseId::ServerCutOff, id, server);
    else if (reach.frozen.has(server)) found = clauseOf(ClauseId::ServerFrozen, id, server);
    else found = obstacleBehindServer(reach, client);
    return found && !isBusyBetween(reach, id, server) ? found : std::nullopt;
}

}  // namespace zab
