// SPDX-License-Identifier: GPL-3.0-or-later
// What of a replica, its disk and its packets can matter later. Every member is named: those that are left out stand in a comment.
#include "engine/core/base/check.h"
#include "engine/zookeeper/zab/replica.h"

namespace zab {
namespace {

void addList(StateDigest& d, const MembershipRef& list) { d.add(std::string_view(list ? list->text() : std::string())); }

void addTxns(StateDigest& d, const auto& txns) {
    d.add(txns.size());
    for (const TxnRef& txn : txns) d.add(*txn);
}

void addLog(StateDigest& d, const PersistentLog<TxnRef>& log) {
    d.add(log.size());
    for (std::size_t i = d.isBrief() && !log.empty() ? log.size() - 1 : 0; i < log.size(); ++i) d.add(*log[i]);
}

void addRole(StateDigest& d, const Looking& role) {
    const auto& [initial, proposal, heard, outOfElection, pollTimeout, pollDeadline, finalizing, finalizeDeadline, asleep] = role;
    d.add(initial, proposal, heard, outOfElection, finalizing, asleep);
    (void)pollTimeout, (void)pollDeadline, (void)finalizeDeadline;   // time
}

void addRole(StateDigest& d, const Learning& role) {
    const auto& [leader, connection, stage, attempt, mode, snapshotNeeded, writeToLog, newLeader, notCommitted, committed, persisted, written, pending,
                 lastQueued, lastHeard, inbox] = role;
    d.add(leader);
    d.addConnection(connection);
    d.add(stage, attempt, mode, snapshotNeeded, writeToLog, newLeader, committed, lastQueued);
    addTxns(d, notCommitted);
    addTxns(d, persisted);
    addTxns(d, pending);
    d.add(inbox.size());
    for (const Message& m : inbox) addMessage(d, m);
    (void)lastHeard, (void)written;   // time; told, not used
}

void addLearner(StateDigest& d, const Learner& learner) {
    const auto& [id, connection, observer, stage, lastZxid, currentEpoch, lastHeard, deadlineTick, forwarding, tracked, trackedNext, mode, late] = learner;
    d.add(id);
    d.addConnection(connection);
    d.add(observer, stage, lastZxid, currentEpoch, deadlineTick, forwarding, tracked.zxid, trackedNext.zxid, mode);
    d.add(late.has_value());
    if (late) d.add(late->newLeaderQueued, late->behind.size());
    for (const Message& m : late ? late->behind : std::vector<Message>()) addMessage(d, m);
    (void)lastHeard;   // time, as is the `since` of what is tracked
}

void addRole(StateDigest& d, const Leading& role) {
    const auto& [epoch, epochDecided, epochAcked, established, connecting, electing, newLeaderAcks, voteSet, since, startEpoch, startZxid, lastProposed,
                 lastCommitted, outstanding, learners, tick, halfTick, parkedSyncs, mayCommit, closing] = role;
    d.add(epoch, epochDecided, epochAcked, established, startEpoch, startZxid, lastProposed, lastCommitted, tick, halfTick);
    if (closing) d.add(closing);
    if (!epochDecided) d.add(connecting, voteSet);   // who was counted matters until there are enough (§3.3, §3.5)
    (void)since;   // time
    if (!epochAcked) d.add(electing);
    if (!established) d.add(newLeaderAcks);
    d.add(outstanding.size());
    if (!mayCommit) d.add(mayCommit);
    for (const auto& [txn, acks, since, other] : outstanding) {
        d.add(*txn, acks, other != nullptr);
        (void)since;   // time
    }
    d.add(learners.size());
    d.byServer(kMaxServers, [&d, &all = learners](ServerId s) {   // by id, each once
        for (const Learner& learner : all)
            if (learner.id == s) addLearner(d, learner);
    });
    d.add(parkedSyncs.size());
    for (const auto& [behind, to, packet] : parkedSyncs) {
        d.add(behind, to);
        addMessage(d, packet);
    }
}

void addRole(StateDigest& d, const Ending& role) {
    const auto& [state, leader, reload, served] = role;
    d.add(state, leader, reload, served);
}

void addBody(StateDigest& d, const std::monostate&) { d.add(0); }
void addBody(StateDigest& d, const Notification& m) { d.add(m.vote), addList(d, m.active); }
void addBody(StateDigest& d, const FollowerInfo& m) { d.add(m.acceptedEpoch, m.observer, m.listVersion); }
void addBody(StateDigest& d, const LeaderInfo& m) { d.add(m.epoch); }
void addBody(StateDigest& d, const AckEpoch& m) { d.add(m.lastZxid, m.currentEpoch); }
void addBody(StateDigest& d, const Diff& m) { d.add(m.zxid); }
void addBody(StateDigest& d, const Trunc& m) { d.add(m.zxid); }
void addBody(StateDigest& d, const Snap& m) {
    d.add(m.zxid, m.content != nullptr);
    if (m.content) d.add(*m.content);
}
void addBody(StateDigest& d, const NewLeader& m) { d.add(m.zxid), addList(d, m.lastSeen); }
void addBody(StateDigest& d, const UpToDate& m) { addList(d, m.active); }
void addBody(StateDigest& d, const Proposal& m) { d.add(*m.txn); }
void addBody(StateDigest& d, const Ack& m) { d.add(m.zxid); }
void addBody(StateDigest& d, const Commit& m) { d.add(m.zxid, m.designated); }
void addBody(StateDigest& d, const Inform& m) { d.add(*m.txn, m.designated); }
void addBody(StateDigest& d, const Ping& m) {
    d.add(m.zxid, m.sessions != nullptr);
    if (m.sessions) d.add(*m.sessions);
}
template <class Carrier>
void addCarried(StateDigest& d, const Carrier& m) {
    d.add(m.type, m.body != nullptr);
    if (m.body) d.add(*m.body);
}
void addBody(StateDigest& d, const Forwarded& m) { addCarried(d, m); }
void addBody(StateDigest& d, const Disconnect& m) { d.add(m.refused); }
void addBody(StateDigest& d, const ClientPacket& m) { addCarried(d, m); }
void addBody(StateDigest& d, const HttpPacket& m) { addCarried(d, m); }

}  // namespace

void Opaque::addTo(StateDigest& d) const { ZAB_CHECK(d.isBrief() || !"a state with services cannot be told from another"); }

void addMessage(StateDigest& d, const Message& m) {
    d.add(m.index());
    std::visit([&d](const auto& body) { addBody(d, body); }, m);
}

void LogFile::addTo(StateDigest& d) const {
    const auto& [r, b, t, dam] = *this;
    addLog(d, r);
    d.add(b, t, dam);
}

void TxnLog::addTo(StateDigest& d) const {
    const auto& [f, open, unsynced, claimed, lies, noRoom, headless, emptyName] = *this;
    d.add(f, open, unsynced, claimed, lies, noRoom);
    if (headless || emptyName) d.add(headless, emptyName);   // a full disk is rare, and older marks know nothing of it
}

void Durable::addTo(StateDigest& d) const {
    const auto& [accepted, current, currentTmp, transactions, shots, activeList, lastSeenList, isNew, dirFull, logDirFull, truly] = *this;
    addList(d, activeList), addList(d, lastSeenList);
    d.add(accepted, current, currentTmp, transactions, shots.size(), isNew, dirFull, logDirFull);
    for (const auto& [name, content, broken] : shots) {
        d.add(name, broken, content != nullptr);
        if (content) d.add(*content);
    }
    if (truly) d.add(truly->acceptedEpoch, truly->currentEpoch, truly->snapshots.size(), truly->log);
}

void Replica::addTo(StateDigest& d) const {
    const auto& [self, observer, onDisk, ownRole, ownPhase, isServing, loaded, lastProcessed, lastCommitted, contentZxid, ownHistory, remembered,
                 ownRound, vote, syncQueue, toFlush, isFsyncing, ofOldRole, loggedSinceSnapshot, snapshotRunning, writing, nextConnection, snapAskedIn, active, next, former, designated, inError] = *this;
    (void)active, (void)next, (void)former;   // they follow from its disk
    d.add(self, observer, onDisk, ownRole.index());
    std::visit([&d](const auto& r) { addRole(d, r); }, ownRole);
    d.add(ownPhase, isServing, loaded, lastProcessed, lastCommitted, contentZxid, ownHistory);
    addLog(d, remembered);
    d.add(ownRound, vote);
    addTxns(d, syncQueue);
    addTxns(d, toFlush);
    d.add(isFsyncing, ofOldRole, loggedSinceSnapshot, snapshotRunning, nextConnection, snapAskedIn, designated, inError);
    if (writing) d.add(writing->file, writing->epoch);   // role and file say what comes then
}

}  // namespace zab
