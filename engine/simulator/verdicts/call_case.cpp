// SPDX-License-Identifier: GPL-3.0-or-later
// What became of one request: its reply, or else the fate of its write.
#include "engine/simulator/verdicts/cases.h"
#include "engine/simulator/verdicts/members.h"
#include "engine/simulator/verdicts/replies.h"
#include "engine/simulator/verdicts/write_speed.h"
#include "engine/zookeeper/ops/delete.h"
#include "engine/zookeeper/ops/set_data.h"

#include <algorithm>

namespace zab::verdicts {

bool CallCase::claims(const Event& e, const CaseInput& h) {
    if (m_xid != 0 || e.actor != ActorId(m_client) || fields::Call{e}.op() != m_request.op() ||
        h.trace.text(e.text) != m_request.path())
        return false;
    m_xid = fields::Call{e}.xid();
    m_made = e.id;
    m_committedBefore = h.record.committed;
    if (!m_request.path().empty()) h.record.experiment.touch({.path = m_request.path()}, h);
    return true;
}

void CallCase::see(const Event& e, const CaseInput& h) {
    const fields::Call call{e};
    const bool isOpen = m_xid != 0 && m_ended == kNever;
    m_fired.see(e, h, m_zxid);
    if (isOpen && m_request.op() == OpCode::Reconfig && e.rule == RuleId::NewListLacksServers)
        m_shortfall = shortfallOf(m_request, e.actor.server(), h);
    if (e.rule == RuleId::CuredAcksWithdrawn && e.actor == ActorId(m_proposer) && !m_isCommitted)
        m_acks = m_acks - only(e.peer.server());
    switch (e.kind) {
        case EventKind::PacketSent:
            if (isOpen && e.actor == ActorId(m_client) && e.message == MessageType::ClientRequest &&
                fields::Packet{e}.xid() == m_xid)
                m_session = h.client(m_client).session();
            break;
        case EventKind::ProposalMade:
            if (m_session && fields::Proposal{{e}}.session() == m_session && fields::Proposal{{e}}.xid() == m_xid)
                seeProposal(e, h);
            break;
        case EventKind::AckCounted:
        case EventKind::Committed:
            if (fields::Write{e}.zxid() != m_zxid || e.actor != ActorId(m_proposer)) break;
            m_acks.add(e.peer.isServer() ? e.peer.server() : m_proposer);
            m_isCommitted = e.kind == EventKind::Committed;
            break;
        case EventKind::LeaderEstablished:
            if (!m_proposer || m_successor) break;
            m_successor = e.actor.server();
            m_isSuccessorNamed = wasNamed(e, h, h.trace);
            m_isInherited = fields::Established{e}.lastZxid().epoch() == m_zxid.epoch() &&
                            fields::Established{e}.lastZxid() >= m_zxid;
            break;
        case EventKind::ReplySent:
            if (!isOpen || call.session() != m_session || call.xid() != m_xid) break;
            m_server = e.actor.server();
            m_serversLeader = h.replica(m_server).leader();
            if (readsZnode(call.op()) || call.op() == OpCode::Sync)
                if (const Zxid missing = writeMissingAt(h, m_server, m_request.path(), isGetChildren(call.op()));
                    missing.value != 0)
                    m_stale = clauseOf(Stale, m_server, missing);
            break;
        case EventKind::FaultInjected:
            if (isOpen && call.session() == m_session && call.xid() == m_xid) m_injected = call.error();
            break;
        case EventKind::ClientReply:
            if (isOpen && e.actor == ActorId(m_client) && call.xid() == m_xid) seeReply(e, h);
            break;
        default: break;
    }
}

void CallCase::seeProposal(const Event& e, const CaseInput& h) {
    m_zxid = fields::Write{e}.zxid();
    m_proposer = e.actor.server();
    if (const TxnRef txn = h.proposed(e)) m_txnError = bodyOf(*txn).error();
    const EnsembleConfig* next = h.replica(m_proposer).proposedConfig();
    if (next && m_request.op() == OpCode::Reconfig && m_txnError == ErrorCode::Ok)
        m_members = membershipChanges(h.world.configOf(m_proposer), *next);
    if (m_zxid.epoch() < h.record.epoch) {
        m_successor = h.record.leader;
        const Event* term = h.trace.lastMoment(EventKind::LeaderEstablished, e.id);
        m_isSuccessorNamed = term && wasNamed(*term, h, h.trace);
    }
    Record::Proposed& last = h.record.proposed;
    m_overwrites = m_request.op() == OpCode::SetData && last.client != m_client && last.path == m_request.path() &&
                   last.error == ErrorCode::Ok && last.zxid > m_committedBefore && last.zxid.epoch() == m_zxid.epoch();
    last = {m_client, m_request.path(), m_made, m_zxid, m_txnError, m_request};
}

// A client that has used its session, a znode or a watch will want to know what a fault does to them.
void CallCase::trackItems(const CaseInput& h) const {
    Experiment& experiment = h.record.experiment;
    experiment.touch(sessionItemOf(h.client(m_client)), h);
    if (m_request.watch()) {
        const TrackedItem::Kind kind =
            isGetChildren(m_request.op()) ? TrackedItem::Kind::ChildWatch : TrackedItem::Kind::DataWatch;
        experiment.touch({kind, m_client, m_request.path()}, h, true);
    }
    if (m_error != ErrorCode::Ok || !isWrite(m_request.op()) || m_request.path().empty()) return;
    const bool hasCreated = m_answer->id == Created || m_answer->id == CreatedEmpty;
    experiment.touch({.path = hasCreated ? std::get<std::string>(m_answer->values.at(1)) : m_request.path()}, h, true);
}

void CallCase::seeReply(const Event& e, const CaseInput& h) {
    m_replied = e.id;
    m_ended = e.time;
    m_error = fields::Call{e}.error();
    if (m_error == ErrorCode::ConnectionLoss || m_error == ErrorCode::SessionExpired) return;
    const bool awaitsCreation = m_request.op() == OpCode::Exists && m_request.watch() && m_error == ErrorCode::NoNode;
    if (m_error != ErrorCode::Ok && !awaitsCreation) {
        m_answer = rejectionOf(m_client, m_request.op(), m_request.path(), m_server, m_error);
        // An injected error says nothing about the tree.
        if (m_error == m_injected)
            m_answer = clauseOf(Rejected, m_client, std::string(opName(m_request.op())), m_error);
        if (m_answer->id == Rejected && !m_request.path().empty() && m_request.op() != OpCode::Multi)
            m_answer = continued(*m_answer, ForZnode, m_request.path());
        if (m_shortfall && m_error == ErrorCode::NewConfigNoQuorum) m_answer->tail = {*m_shortfall};
        return;
    }
    m_answer = success(h.client(m_client).lastReply(), h);
    if (m_request.op() == OpCode::RemoveWatches || m_request.op() == OpCode::CheckWatches)
        std::erase_if(h.record.watches, [&](const Record::Watch& w) {
            return w.session == m_session && w.fired == kNoEvent &&
                   !hasWatch(h.client(m_client), w.path, w.isOfChildren);
        });
    if (!m_request.watch()) return;
    constexpr std::size_t kMostWatches = 32;
    std::vector<Record::Watch>& watches = h.record.watches;
    const bool isOfChildren = isGetChildren(m_request.op());
    std::erase_if(watches, [&](const Record::Watch& w) {
        return w.client == m_client && w.path == m_request.path() && w.isOfChildren == isOfChildren;
    });
    if (watches.size() == kMostWatches) watches.erase(watches.begin());
    watches.push_back({m_client, m_request.path(), isOfChildren, h.client(m_client).session(), e.id});
}

Clause CallCase::success(const Reply& reply, const CaseInput& h) const {
    const OpCode op = m_request.op();
    const std::string& path = m_request.path();
    const std::string data = startOfData(op == OpCode::GetData ? h.client(m_client).lastRead().data : m_request.data());
    if (m_request.watch()) {
        const ClauseId ofData = m_error == ErrorCode::Ok ? WatchesData : WatchesCreation;
        return clauseOf(isGetChildren(op) ? WatchesChildren : ofData, m_client, path);
    }
    if (isCreate(op)) return clauseOf(data.empty() ? CreatedEmpty : Created, m_client, reply.path, m_server, data);
    if (isGetChildren(op))
        return clauseOf(ReadChildren, m_client, path, m_server, static_cast<int>(reply.children.size()));
    switch (op) {
        case OpCode::SetData: return clauseOf(Wrote, m_client, path, m_server, data);
        case OpCode::Exists: return clauseOf(SawZnode, m_client, path, m_server);
        case OpCode::Delete: return clauseOf(Deleted, m_client, path, m_server);
        case OpCode::GetData: return clauseOf(data.empty() ? ReadEmpty : Read, m_client, path, m_server, data);
        case OpCode::Sync:
            if (m_server == m_serversLeader) return clauseOf(SyncedAtLeader, m_client, m_server);
            if (m_serversLeader) return clauseOf(Synced, m_client, m_server, m_serversLeader);
            [[fallthrough]];
        default: return clauseOf(Succeeded, m_client, std::string(opName(op)));
    }
}

bool Record::Watch::isFiredBy(const Request& write) const {
    if (!isOfChildren) return path == write.path();
    return write.op() != OpCode::SetData && path == parentPath(write.path());
}

void CallCase::addEndedWatch(CaseResult& result, const CaseInput& h) const {
    if (!h.workingLeader) return;
    const DataTree& tree = h.leadersTree();
    const auto ended = std::ranges::find_if(h.record.watches, [&](const Record::Watch& w) {
        return w.isFiredBy(m_request) && w.fired == kNoEvent && !m_fired.clients.contains(w.client) &&
               !tree.sessionTimeout(w.session);
    });
    if (ended == h.record.watches.end()) return;
    const bool isOld = ended->set < h.record.experiment.outline().first;
    if (isOld) result.ofOldWatch = WatchEnded;
    else result.topic = Topic::Znode;
    result.clauses.insert(isOld ? result.clauses.end() : result.clauses.begin(), clauseOf(WatchEnded, ended->client));
    h.record.watches.erase(ended);
}

void CallCase::addStaleness(CaseResult& result, const CaseInput& h) const {
    if (!m_stale) return;
    const Zxid missing = std::get<Zxid>(m_stale->values.back());
    const Clause read = result.clauses.front();
    if (read.id == Read)
        result.clauses = {{ReadOldValue, {read.values.at(0), read.values.at(1), read.values.at(3), read.values.at(2)}}};
    else result.clauses.push_back(*m_stale);
    if (m_request.op() == OpCode::Sync && missing <= m_committedBefore) h.record.staleSyncs[m_client] = missing;
    else if (h.record.staleSyncs[m_client] == missing) result.clauses.push_back(clauseOf(SyncAskedNobody, m_client));
}

void CallCase::addSlowness(CaseResult& result, const CaseInput& h) const {
    const Event* made = h.trace.find(m_made);
    if (!made || !m_server || m_error != ErrorCode::Ok || !isWrite(m_request.op())) return;
    if (const std::optional<Clause> speed = speedOfWrite(m_client, m_server, m_ended - made->time, h))
        result.clauses.push_back(*speed);
}

// Only the first write that a spent watch misses says so.
void CallCase::addSpentWatch(CaseResult& result, const CaseInput& h) const {
    const auto spent = std::ranges::find_if(h.record.watches, [&](const Record::Watch& w) {
        return w.isFiredBy(m_request) && w.hasArrived &&
               (w.firedAt.value != 0 ? w.firedAt < m_zxid : w.fired < m_made) && !m_fired.clients.contains(w.client) &&
               h.client(w.client).isAlive() && !hasWatch(h.client(w.client), w.path, w.isOfChildren);
    });
    if (spent == h.record.watches.end()) return addEndedWatch(result, h);
    const ExperimentOutline& outline = h.record.experiment.outline();
    result.clauses.push_back(spent->firedAt.value != 0 ? clauseOf(WatchSpent, spent->client, spent->firedAt)
                                                       : clauseOf(WatchSpentOnReturn, spent->client, spent->path));
    if (spent->fired < std::max(outline.first, outline.firstFault)) result.ofOldWatch = result.clauses.back().id;
    else result.topic = Topic::Znode;
    h.record.watches.erase(spent);
}

// A watch of the other kind on the znode or its parent is one that students expect to fire.
void CallCase::addUnmovedWatch(CaseResult& result, const CaseInput& h) const {
    const bool setsData = m_request.op() == OpCode::SetData;

    for (const Record::Watch& w : h.record.watches) {
        const bool isParent = w.path != m_request.path() && w.path == parentPath(m_request.path());
        const bool isBelow = m_request.path().starts_with(w.path + '/') && !isParent;
        const bool isNear =
            isBelow || (w.isOfChildren ? setsData && (isParent || w.path == m_request.path()) : isParent);
        if (!isNear || w.fired != kNoEvent || !hasWatch(h.client(w.client), w.path, w.isOfChildren)) continue;
        return result.clauses.push_back(clauseOf(w.isOfChildren ? ChildWatchStays : DataWatchStays, w.client, w.path));
    }
}

// A reconfig is answered by the members that it has changed, and not by its reply.
CaseResult CallCase::judge(const CaseInput& h) {
    if (!m_members.empty() && m_isCommitted && h.isUnsettled) return {};  // It may have named another leader.
    CaseResult result = judgeCall(h);
    if (m_request.op() != OpCode::Reconfig || result.clauses.empty() || (m_answer && m_injected != ErrorCode::Ok))
        return result;
    const bool hasReply = m_answer.has_value();
    if (result.state == CaseResult::State::Closed && !m_members.empty() && (m_isCommitted || m_isInherited)) {
        result.topic = Topic::Ensemble;
        result.clauses = m_members;
        if (!hasReply) result.clauses.front() = continued(m_members.front(), WithoutReply, m_client);
        if (m_isCommitted) result.clauses.push_back(clauseOf(CommittedBy, m_zxid, m_acks));
    } else if (!hasReply && !h.workingLeader) {
        result.clauses.insert(result.isStuck ? result.clauses.begin() : result.clauses.end(),
                              clauseOf(ReconfigNeedsQuorum));
    } else if (m_error == ErrorCode::ReconfigDisabled) {
        result.clauses.push_back(clauseOf(ReconfigIsOff));
    } else if (m_error == ErrorCode::BadArguments) {
        result.clauses.push_back(clauseOf(MembershipIsInvalid));
    }
    return result;
}

// The order has decided only if, in the other order, the rival would have succeeded and this write would have failed.
bool CallCase::hasWonRace(const Record::Proposed& rival) const {
    const bool cameFirst = m_error == ErrorCode::Ok && m_proposer && rival.client != m_client &&
                           rival.path == m_request.path() && rival.zxid > m_zxid && rival.request < m_replied;
    if (!cameFirst) return false;
    if (rival.error == ErrorCode::NodeExists) return isCreate(m_request.op()) || m_request.op() == OpCode::Multi;
    if (isCreate(m_request.op()) || (rival.error != ErrorCode::BadVersion && rival.error != ErrorCode::NoNode))
        return false;
    if (m_request.op() != OpCode::SetData && m_request.op() != OpCode::Delete) return rival.call.op() == m_request.op();
    const std::int32_t own = expectedVersion(m_request), others = expectedVersion(rival.call);
    return own >= 0 ? others < 0 || others == own : rival.call.op() == OpCode::Delete;
}

CaseResult CallCase::judgeCall(const CaseInput& h) {
    if (m_ended == kNever && h.client(m_client).state() == Client::State::Dead) m_ended = h.world.now();
    if (m_ended == kNever) {
        if (m_session && h.client(m_client).cleansUp() && !h.isFrozen(m_client)) return {};  // it is about to fail
        CaseResult result = CaseResult::waiting(h, m_client);
        m_wasStuck = m_wasStuck || result.isStuck;
        return result;
    }
    if (m_session && (isWrite(m_request.op()) || m_wasStuck) && h.isSettling(m_ended)) return {};
    if (!m_answer) {
        CaseResult result = judgeUnanswered(h);
        m_isParked = result.state == CaseResult::State::Parked;
        const bool tellsOnlyOfWrite =
            m_session && isWrite(m_request.op()) && !result.clauses.empty() && m_txnError == ErrorCode::Ok;
        if (tellsOnlyOfWrite && m_error == ErrorCode::ConnectionLoss && !m_request.path().empty())
            result.clauses.push_back(clauseOf(LeftInDoubt, m_client, m_request.path(), m_error));
        return result;
    }
    const bool isOfTree = m_request.watch() || isGetChildren(m_request.op());
    CaseResult result = CaseResult::closed(isOfTree ? Topic::Znode : Topic::Write, *m_answer);
    trackItems(h);
    const Record::Proposed& rival = h.record.proposed;
    result.wasHeldUp = m_wasStuck;
    if (hasWonRace(rival)) {
        const ClauseId id = isCreate(m_request.op()) ? CreatedFirst : WonRace;
        result.clauses = {clauseOf(id, m_client, m_request.path())};
    } else if (m_overwrites && m_error == ErrorCode::Ok && rival.zxid == m_zxid) {
        result.clauses = {clauseOf(WroteLast, m_client, m_request.path(), startOfData(m_request.data()))};
    }
    addStaleness(result, h);
    m_fired.addTo(result, h);
    const OpCode op = m_request.op();
    const bool hasChangedZnode =
        m_error == ErrorCode::Ok && (isCreate(op) || op == OpCode::Delete || op == OpCode::SetData);
    if (hasChangedZnode) addSpentWatch(result, h);
    const auto hasRoom = [&result] {
        return std::ranges::count_if(result.clauses, [](const Clause& one) { return rankOf(one.id) < Rank::Listed; }) ==
               1;
    };
    if (hasChangedZnode && hasRoom()) addUnmovedWatch(result, h);
    if (hasRoom() && m_isCommitted && m_error == ErrorCode::Ok)
        result.clauses.push_back(clauseOf(CommittedBy, m_zxid, m_acks));
    if (rankOf(result.clauses.front().id) != Rank::Conflict) addSlowness(result, h);
    return result;
}

CaseResult CallCase::judgeUnanswered(const CaseInput& h) const {
    // A write whose counter has overflowed (ZOOKEEPER-1277) is logged but not applied, so it is neither kept nor lost.
    const bool hasOverflowed = m_proposer && m_zxid.counter() == 0;
    if (!m_session || !isWrite(m_request.op()) || hasOverflowed) {
        if (m_error == ErrorCode::Ok) return CaseResult::closed(clauseOf(Abandoned, m_client));
        return CaseResult::closed(clauseOf(m_session ? NoReply : NeverSent, m_client, m_error));
    }
    // A fault and the write that it hit get one verdict. A later fault must not bring that verdict up again.
    const bool isOldNews = m_isParked && !m_proposer;
    if (h.isUnsettled && !isOldNews) return {};
    // The request may still wait behind a cut, or in a frozen server's socket.
    if (!m_proposer) return CaseResult::parked(Topic::Write, clauseOf(NotProposed, m_client));
    if (m_txnError != ErrorCode::Ok)  // it has a zxid, but changes nothing even if it survives
        return CaseResult::closed(Topic::Write, clauseOf(FailedUntold, m_client, m_txnError));
    if (m_successor) {
        const ClauseId kept = m_isCommitted ? SurvivedCommitted : Survived;
        const ClauseId fate = m_isInherited ? kept : Lost;
        return CaseResult::closed(Topic::Write,
                                  clauseOf(m_isSuccessorNamed ? withoutElection(fate) : fate, m_zxid, m_successor));
    }
    if (m_isCommitted) return CaseResult::closed(Topic::Write, clauseOf(CommittedUntold, m_zxid, m_client));
    if (h.workingLeader != m_proposer) return CaseResult::parked(Topic::Recovery, clauseOf(Undecided, m_zxid));
    return h.overdue.us > 0 ? CaseResult::closed(Topic::Write, clauseOf(StillOpen, h.overdue, m_proposer))
                            : CaseResult();
}

}  // namespace zab::verdicts
