// SPDX-License-Identifier: GPL-3.0-or-later
// When the servers have finished reacting to faults and repairs, and what is different from before.
#include "engine/simulator/check/safety.h"
#include "engine/simulator/verdicts/broken_parts.h"
#include "engine/simulator/verdicts/cases.h"
#include "engine/simulator/verdicts/members.h"
#include "engine/simulator/verdicts/quorum_terms.h"

#include <algorithm>

namespace zab::verdicts {
namespace {

/// A server that has taken a role this often without a new fault is going in circles.
constexpr int kMostAttempts = 8;

Clause whyNoLeader(const CaseInput& h, ServerId winner, SimTime waited) {
    if ((h.up - h.candidates()).has(winner) && any(h.candidates())) return clauseOf(WinnerCutOff, winner);
    return obstacleToElection(h).value_or(clauseOf(StillNoLeader, waited));
}

void addAbsent(CaseResult& result, const CaseInput& h, ServerSet absent) {
    std::ranges::move(absencesOf(h, absent), std::back_inserter(result.clauses));
}

/// Somebody has created a znode. Without one, it would be odd to speak of writes that were kept or sent.
bool hasData(const CaseInput& h) { return h.leadersTree().find("/")->numChildren > 1; }

/// The start of the run of uncommitted writes with which the log ends; 0 if there is none.
Zxid firstUncommitted(const TxnLog& log, const SafetyChecker& checker, bool& hasRequest) {
    Zxid first;
    for (auto file = log.files().rbegin(); file != log.files().rend(); ++file) {
        for (std::size_t i = file->readable(); i-- > 0;) {
            const Txn& txn = *file->records[i];
            if (checker.wasCommitted(txn.zxid, txn.digest) || txn.zxid.epoch() != log.last().epoch()) return first;
            first = txn.zxid;
            hasRequest = hasRequest || txn.xid != 0;
        }
    }
    return first;
}

Clause outageOf(const CaseInput& h, bool beganWithTimeout) {
    constexpr SimTime kLongestElection = sec(3);
    const SimTime length = h.input.outageTo - h.input.outageFrom;
    const SimTime withoutQuorum = h.record.lackedQuorumUntil - std::max(h.record.lackedQuorumFrom, h.input.outageFrom);
    if (length >= sec(1) && withoutQuorum * 2 > length) return clauseOf(StoppedWithoutQuorum, length);
    const bool isSafe = std::ranges::none_of(h.input.checker.violations(), [](const ViolationFound& v) {
        return propertyGroup(v.property) == PropertyGroup::Ensemble;
    });
    if (!isSafe || !hasData(h)) return clauseOf(Stopped, length);
    if (h.world.traffic().isOn && length < kLongestElection) return clauseOf(StoppedInSlowMotion, length);
    // A timeout takes as long on any network.
    return clauseOf(h.world.traffic().isOn && !beganWithTimeout ? StoppedLongInSlowMotion : StoppedSafely, length);
}

bool isOnOpenConnection(const PendingInput& in, const CaseInput& h) {
    if (in.kind != InputKind::Packet || isHttp(in) || !in.from.isServer()) return false;
    if (in.to.isClient()) {
        const Client& client = h.client(in.to.client());
        return client.state() == Client::State::Connected && client.connection() == in.connection;
    }
    return std::ranges::count(h.replica(in.to.server()).connections(), std::pair(in.from.server(), in.connection)) > 0;
}

}  // namespace

FaultCase::FaultCase(const CaseInput& h)
    : m_leader(h.record.leader),
      m_before(h.record.inService),
      m_away(h.all - h.record.inService),
      m_since(h.world.now()),
      m_lastFault(m_since),
      m_faultEnd(h.trace.size()),
      m_lostQuorum(!any(m_before)) {
    // An earlier fault that was made together with this one may have had its verdict already.
    if (h.input.command) m_before = m_before + h.record.experiment.inServiceBeforeLastActions();
}

void FaultCase::add(const FaultCase& next) {
    m_lastFault = next.m_lastFault;
    m_faultEnd = next.m_faultEnd;
    m_attempts.clear();
}

void FaultCase::see(const Event& e, const CaseInput& h) {
    switch (e.kind) {
        case EventKind::ServerStarted:
        case EventKind::ServerRefused:
        case EventKind::ServerCrashed:
        case EventKind::ServerExited:
        case EventKind::ServerFrozen:
        case EventKind::ServerThawed: m_touched.add(e.actor.server()); break;
        case EventKind::StateChanged:
            if (fields::State{e}.state() == ServerState::Looking) break;
            ++m_attempts[e.actor.server()];
            m_winner = fields::State{e}.leader();
            break;
        case EventKind::LeaderEstablished:
            m_hasElected = true;
            m_named = wasNamed(e, h, h.trace) ? e.actor.server() : ServerId();
            if (fields::Established{e}.lastZxid() < h.record.committed) m_lostCommit = h.record.committed;
            break;
        case EventKind::SyncPlanned: seeSync(e, h); break;
        case EventKind::ClientDisconnected:
        case EventKind::ClientSessionExpired:
            m_displaced.emplace(e.actor.client(), fields::Session{e}.session());
            break;
        default: seeVote(e); break;
    }
}

void FaultCase::seeVote(const Event& e) {
    const fields::VoteOrder order{e};
    if (e.rule == RuleId::RoundBegins) {
        m_rivals.erase(e.actor.server());
        m_ties.erase(e.actor.server());
    }
    if (e.rule == RuleId::LeaderReadTimeout && e.peer == ActorId(m_leader) && !m_silence)
        m_silence = clauseOf(HeardNothing, e.actor, e.peer, fields::Silence{e}.length());
    const bool isTie = e.rule == RuleId::VoteHigherIdWins;
    if (!isTie && e.rule != RuleId::VoteNewerZxidWins && e.rule != RuleId::VoteHigherEpochWins) return;
    if (isTie && order.loser() != order.winner())
        m_ties[order.winner()] = std::max(m_ties[order.winner()], order.loser());
    // A newer history decides only against a larger id, or if nobody ties.
    const auto weightOf = [&order](const auto& one) {
        return std::tuple(one.first > order.winner(), one.second == BecauseLargerId, one.first);
    };
    // A leader's zxid moves to its new epoch without a write, so equal logs need not tie.
    const bool isByEpochStart = e.rule == RuleId::VoteNewerZxidWins && order.winnerZxid().counter() == 0;
    const ClauseId newer = isByEpochStart ? BecauseEpochBegun : BecauseNewer;
    const std::pair beaten(order.loser(), isTie ? BecauseLargerId : newer);
    if (auto& rival = m_rivals[order.winner()]; beaten.first != order.winner() && weightOf(beaten) > weightOf(rival))
        rival = beaten;
}

void FaultCase::seeSync(const Event& e, const CaseInput& h) {
    const fields::Sync sync{e};
    Recovery recovery{sync.mode(), sync.peerLast() < sync.maxCommitted(), sync.peerLast().value <= 0};
    const TxnLog& log = h.replica(e.peer.server()).disk().log;
    if (sync.mode() != SyncMode::Diff && log.last() == sync.peerLast() && log.last().epoch() < h.record.epoch &&
        h.input.checker.violations().empty())
        recovery.surplus = firstUncommitted(log, h.input.checker, recovery.losesRequest);
    m_recoveries[e.peer.server()] = recovery;
}

bool FaultCase::haveServersSettled(const CaseInput& h) const {
    ServerSet circling;
    for (const auto& [server, attempts] : m_attempts)
        if (attempts > (h.hasFullDisk(server) ? 2 : kMostAttempts)) circling.add(server);
    const auto needsThem = [&](ServerId s) { return !h.isQuorumFor(s, h.linkedWith(s, h.up - circling)); };
    if (any(circling) && !any(h.serving) && serversWith(h.up, needsThem) == h.up) return true;
    if (any(h.serving + h.able() - h.inService() - circling) || (!h.workingLeader && any(h.serving))) return false;
    // A closed connection, what a heal has released, and what a thawed server finds waiting may still change things.
    return !h.expects([&](const PendingInput& in) {
        if (in.kind == InputKind::Timer) return in.to.isServer() && in.due <= m_lastFault;
        return (in.cause < m_faultEnd || std::holds_alternative<Disconnect>(in.message)) && isOnOpenConnection(in, h);
    });
}

bool FaultCase::awaitsClients(const CaseInput& h) const {
    const auto isAboutToFail = [](const auto& host) {
        const Client& c = host->client;
        return !host->frozen && c.cleansUp() && (!c.pending().empty() || !c.recipes().empty());
    };
    if (!h.workingLeader) return std::ranges::any_of(h.world.clients(), isAboutToFail);
    if (h.world.now() > m_settled + h.world.scenario().clientTimeout * 2) return false;
    if (h.input.outageTo == kNever) return true;  // under traffic, it ends with the first commit
    if (!m_hasElected && h.isSettling(m_settled)) return true;
    const auto isLineMoving = [&](const std::string& path) { return h.isLineMoving(path, m_settled); };
    if (std::ranges::any_of(h.record.experiment.baseline().locks(), isLineMoving)) return true;
    const ServerSet open = h.inService();
    return std::ranges::any_of(h.world.clients(), [&](const auto& host) {
        const Client& c = host->client;
        if (!c.isAlive() || !c.lastSession() || c.isReal() || host->frozen || h.world.traffic().has(c.id()))
            return false;
        const ServerSet near = h.linkedWith(c.id(), open);
        const bool isConnected = c.state() == Client::State::Connected && near.has(c.server());
        return any(near) && (!isConnected || h.awaitsNotification(c));
    });
}

void FaultCase::addFailover(CaseResult& result, const CaseInput& h) const {
    const ServerId leader = h.workingLeader;
    result.topic = Topic::Leadership;
    if (!m_leader) return result.clauses.push_back(clauseOf(FirstLeader, leader));
    const ServerId predecessor = h.record.experiment.baseline().predecessorOf(leader, m_leader);
    Clause won = leader == m_leader ? clauseOf(ElectedAgain, leader) : clauseOf(TookOver, leader, predecessor);
    if (leader == m_named) won = continued(won, BecauseNamed);
    const auto rival = m_rivals.find(leader);
    const bool hasRival =
        leader != m_named && rival != m_rivals.end() && rival->second.first && h.up.has(rival->second.first);
    if (hasRival) won = continued(won, rival->second.second, rival->second.first);
    // The same epoch proves the same writes only if no disk and no rule has failed.
    const bool mayLackWrites = h.record.hasUnreliableDisk || h.world.config().variants != Variants();
    if (hasRival && mayLackWrites) won.tail.front().id = usualWordingOf(won.tail.front().id);
    // A newer history explains only why a larger id has lost. It does not choose among those that have it.
    const auto tie = m_ties.find(leader);
    if (hasRival && won.tail.front().id == BecauseNewer && tie != m_ties.end() && h.up.has(tie->second))
        won = continued(won, BecauseLargerId, tie->second);
    result.clauses.push_back(won);
    if (m_silence) result.clauses.push_back(*m_silence);
    if (m_lostCommit.value != 0) {
        const Clause lost = clauseOf(LostCommitted, m_lostCommit);
        const bool isByDisk = h.record.hasUnreliableDisk && h.world.config().variants == Variants();
        return result.clauses.push_back(isByDisk ? continued(lost, BecauseDiskForgot) : lost);
    }
    if (h.input.outageTo == kNever || h.input.outageTo < m_since) return;
    result.clauses.push_back(outageOf(h, m_silence.has_value()));
}

void FaultCase::addReturned(CaseResult& result, const CaseInput& h) const {
    const ServerId leader = h.workingLeader;
    std::map<std::pair<ClauseId, Zxid>, ServerSet> groups;
    bool isOldLeaderBack = false;
    h.inService().forEach([&](ServerId s) {
        if (s == leader || !m_away.has(s)) return;
        const auto found = m_recoveries.find(s);
        if (found == m_recoveries.end()) {
            if (!m_lostQuorum) groups[{Resumed, {}}].add(s);
            return;
        }
        const Recovery& r = found->second;
        ClauseId id = r.mode == SyncMode::Diff && r.wasBehind ? RejoinedByDiff : Rejoined;
        if (r.mode == SyncMode::Snap && hasData(h)) id = r.wasEmpty ? RejoinedEmpty : RejoinedBySnap;
        if (r.surplus.value != 0) id = Discarded;
        if (s == h.record.deposed) isOldLeaderBack = true;
        if (s == h.record.deposed && id == Rejoined) return;
        if (id != Rejoined) result.topic = Topic::Recovery;
        groups[{id, r.surplus}].add(s);
    });
    for (const auto& [how, servers] : groups)
        result.clauses.insert(result.clauses.begin(), clauseOf(how.first, servers, leader, how.second));
    if (!isOldLeaderBack) return;
    const bool losesRequest =
        !groups.empty() && std::ranges::any_of(m_recoveries, [](const auto& one) { return one.second.losesRequest; });
    result.clauses.insert(result.clauses.begin() + (losesRequest ? 1 : 0),
                          clauseOf(OldLeaderFollows, h.record.deposed, leader));
    h.record.deposed = {};
}

void FaultCase::addClients(CaseResult& result, const CaseInput& h) const {
    for (const auto& [id, session] : m_displaced) {
        const Client& client = h.client(id);
        if (client.state() == Client::State::Expired) result.clauses.push_back(clauseOf(LearnedOfExpiry, id));
        if (!m_hasElected && client.state() == Client::State::Connected && client.session() == session &&
            h.inService().has(client.server()) && h.server(h.workingLeader).canExpire(session))
            result.clauses.push_back(clauseOf(KeptSession, id, client.server()));
    }
}

CaseResult FaultCase::judge(const CaseInput& h) {
    const ServerSet out = h.all - h.inService();
    m_away = m_away + out;
    m_lostQuorum = m_lostQuorum || !h.workingLeader;
    m_settled = haveServersSettled(h) ? std::min(m_settled, h.world.now()) : kNever;
    if (h.overdue.us == 0 && (m_settled == kNever || awaitsClients(h))) return {};

    CaseResult result{CaseResult::State::Closed};
    const ServerId leader = h.workingLeader;
    const bool isRepair = h.record.experiment.lastAction().role == CommandRole::Repair;
    const ServerSet nonmembers = h.world.nonmembers();
    const ServerSet absent = serversWith(
        out, [&](ServerId s) { return m_before.has(s) || m_touched.has(s) || (isRepair && m_attempts.contains(s)); });
    if (!leader || m_hasElected) {
        if (leader) addFailover(result, h);
        else result.clauses.push_back(whyNoLeader(h, m_winner, h.world.now() - m_lastFault));
        if (const auto together = leader ? startedAtOnce(h, h.trace, leader) : std::nullopt)
            result.clauses.push_back(*together);
        addAbsent(result, h, leader ? absent : out);
    } else {
        addReturned(result, h);
        // A server to which a reconfig has given another role was never away.
        const bool hasReturned =
            !result.clauses.empty() && (any(m_touched) || h.record.experiment.outline().hasFault());
        // It is no answer that a server which the user has taken away is gone.
        const ServerSet takenAway = serversWith(absent, [&](ServerId s) {
            return m_before.has(s) && (h.world.host(s).life == Life::Down || h.frozen.has(s) || !h.linked(s, leader));
        });
        addAbsent(result, h, absent - takenAway);
        const bool isNewServer = m_touched.count() == 1 && h.record.experiment.lastAction().changesMembers();
        const EnsembleConfig& config = h.world.configOf(leader);
        const ServerSet team = votersOf(config, h.teamOf(leader));
        if (m_lostQuorum) result.clauses.push_back(clauseOf(BackInTime, leader));
        else if (hasReturned && !any(m_touched - nonmembers) && any(m_touched))
            result.clauses.push_back(clauseOf(isNewServer ? NotMemberYet : NotMembers, m_touched));
        else if (hasReturned && !m_recoveries.empty()) result.clauses.push_back(clauseOf(NoElection, leader));
        else
            result.clauses.push_back(
                inQuorumTerms(clauseOf(KeepsQuorum, leader, team.count(), quorumSize(config, team)), config, team));
        if (any(takenAway) && !any(takenAway - nonmembers)) result.clauses.push_back(clauseOf(NotMembers, takenAway));
        addAbsent(result, h, takenAway);
        const ServerSet ends = h.record.experiment.lastAction().servers;
        const ServerId a = firstOf(ends), b = firstOf(ends - only(a));
        if (ends.count() == 2 && !any(ends - h.inService()) && !h.linked(a, b))
            result.clauses.push_back(clauseOf(OnlyForVotes, a, b));
    }
    addClients(result, h);
    // The lines above tell of processes and cuts. An outage that was there before is not this action's outcome.
    const CommandTraits& last = h.record.experiment.lastAction();
    if (last.part != CommandTraits::Part::Process && last.part != CommandTraits::Part::Links)
        if (const std::optional<Clause> condition = conditionOf(last, h))
            result.clauses.insert(!leader && !any(m_before) ? result.clauses.begin() : result.clauses.end(),
                                  *condition);
    return result;
}

}  // namespace zab::verdicts
