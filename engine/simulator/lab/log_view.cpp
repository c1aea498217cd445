// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/log_view.h"

#include "engine/simulator/check/safety.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/trace/trace.h"
#include "engine/simulator/world/world.h"
#include "engine/zookeeper/server/payloads.h"

#include <algorithm>

namespace zab {
namespace {

constexpr std::size_t kLogCells = 12;
/// So many bytes fit into a string without an allocation.
constexpr std::size_t kValueBytes = 15;

/// Whether the log has transactions older than `zxid`, but not `zxid` itself. O(files * log records).
bool passesOver(const TxnLog& log, Zxid zxid) {
    bool older = false;
    for (const LogFile& file : log.files())
        for (std::size_t low = 0, high = file.readable(); low < high;) {
            const std::size_t middle = (low + high) / 2;
            const Zxid there = file.records[middle]->zxid;
            if (there == zxid) return false;
            older = older || there < zxid;
            if (there < zxid) low = middle + 1;
            else high = middle;
        }
    return older;
}

/// Where the history of the first leader after that epoch ended; nothing if there has been none.
std::optional<Zxid> historyAfter(Epoch epoch, const Trace& trace) {
    std::optional<Zxid> end;
    const Event* e = trace.lastMoment(EventKind::LeaderEstablished, trace.size());
    for (; e && fields::Established{*e}.epoch() > epoch; e = trace.lastMoment(EventKind::LeaderEstablished, e->id))
        end = fields::Established{*e}.lastZxid();
    return end;
}

bool isVoidBySnap(Zxid zxid, const ServerView& server, const World& world, const Trace& trace) {
    const bool snapped = server.sync == SyncMode::Snap && zxid.epoch() < server.acceptedEpoch;
    if (!snapped && server.diskSnapshot.epoch() <= zxid.epoch()) return false;
    if (const auto end = historyAfter(zxid.epoch(), trace); end && end->epoch() <= zxid.epoch()) return *end < zxid;
    if (!snapped) return false;
    // No leader of this run has ended that epoch: the log of the sender tells, if it reaches back so far.
    return passesOver(world.host(server.leader).server.replica().disk().log, zxid);
}

LogCell logCellOf(const Txn& txn, LogLook look, const SafetyChecker& checker) {
    LogCell cell{.zxid = txn.zxid, .look = look, .committed = checker.wasCommitted(txn.zxid, txn.digest)};
    const auto* change = dynamic_cast<const TreePayload*>(txn.payload.get());
    if (!change || change->body.error() != ErrorCode::Ok) return cell;
    cell.path = change->body.path();
    cell.op = change->body.op();
    cell.value = change->body.data().substr(0, kValueBytes);
    return cell;
}

/// Newest first.
template <class Txns>
std::vector<LogCell> newestWaiting(const Txns& txns, const SafetyChecker& checker) {
    std::vector<LogCell> cells;
    for (auto it = txns.rbegin(); it != txns.rend() && cells.size() < kLogCells; ++it)
        cells.push_back(logCellOf(**it, LogLook::Queued, checker));
    return cells;
}

void showLog(ServerView& v, const Replica& r, const SafetyChecker& checker) {
    const TxnLog& log = r.disk().log;
    // A server that has just applied a reconfig stops serving to change its leader, but its whole log is committed.
    const bool endsWithReconfig = r.disk().activeList && r.disk().activeList->version == log.last();
    const bool hasJustAppliedReconfig = endsWithReconfig && v.lastCommitted == log.last();
    // The tree of any other server that does not serve holds its whole log, committed or not, and no client sees it.
    const bool showsCommits = isRunning(v) && (r.serving() || hasJustAppliedReconfig);
    std::size_t unsynced = log.unsynced();
    v.log = newestWaiting(r.syncQueue(), checker);
    for (auto file = log.files().rbegin(); file != log.files().rend(); ++file) {
        for (std::size_t i = file->readable(); i > 0 && v.log.size() < kLogCells; --i) {
            const Txn& txn = *file->records[i - 1];
            LogLook look = unsynced > 0 ? LogLook::Appended : LogLook::Fsynced;
            if (showsCommits) {
                if (txn.zxid <= v.lastCommitted) look = LogLook::Committed;
                if (txn.zxid <= v.lastProcessed) look = LogLook::Applied;
            }
            if (unsynced > 0) --unsynced;
            v.log.push_back(logCellOf(txn, look, checker));
        }
    }
    std::ranges::reverse(v.log);
    v.lastLogged = v.diskLast = log.last();
    v.lastSynced = log.lastSynced();
    if (const SnapshotFile* file = r.disk().newestValidSnapshot()) v.diskSnapshot = file->name;
    if (!log.files().empty() && log.files().front().readable() > 0)
        v.diskFirst = log.files().front().records.front()->zxid;
}

/// The zxid in the TRUNC or SNAP that has not taken effect yet: nothing after it is kept.
std::optional<Zxid> pendingCutOf(const ServerView& v, const ClusterView& view) {
    if (v.sync == SyncMode::Snap) return v.lastProcessed;
    const auto packet = std::ranges::find_if(view.packets, [&v](const PacketView& p) {
        return (p.type == MessageType::Trunc || p.type == MessageType::Snap) && p.to == ActorId(v.id) &&
               p.from == ActorId(v.plannedBy);
    });
    return packet == view.packets.end() ? std::nullopt : std::optional(packet->zxid);
}

void showRecovery(ServerView& v, const ClusterView& view, const World& world, const SafetyChecker& checker) {
    const auto* learning = std::get_if<Learning>(&world.host(v.id).server.replica().role());
    if (!learning || !isRunning(v) || v.serving) return;
    v.received = newestWaiting(learning->notCommitted, checker);
    std::ranges::reverse(v.received);
    const Replica& leader = world.host(learning->leader).server.replica();
    v.planned = learning->mode;
    if (const auto* leading = std::get_if<Leading>(&leader.role()))
        for (const Learner& learner : leading->learners) {
            if (learner.id != v.id || learner.connection != learning->connection) continue;
            v.planned = learner.mode;
            v.isAckOfHistoryIn = learner.stage >= Learner::Stage::AwaitQuorum;
        }
    if (v.planned == SyncMode::None) return;
    v.plannedBy = learning->leader;
    const std::optional<Zxid> cut = pendingCutOf(v, view);
    if (!cut) return;
    for (LogCell& cell : v.log) {
        // A leader that got a snapshot itself has no log to compare with, but it has all that is committed.
        const bool isUnknown = passesOver(leader.disk().log, cell.zxid) || (leader.serving() && !cell.committed);
        cell.doomed = cell.zxid > *cut || (v.planned == SyncMode::Snap && isUnknown);
    }
}

/// After a violation the checker no longer follows a leader whose history has gone another way.
void addCommitsOf(const ServerView& leader, ClusterView& view) {
    for (const LogCell& own : leader.log) {
        if (own.committed || own.zxid > leader.lastCommitted) continue;
        view.committed = std::max(view.committed, own.zxid);
        for (ServerView& server : view.servers)
            for (LogCell& cell : server.log)
                if (cell.zxid == own.zxid && cell.op == own.op && cell.path == own.path) cell.committed = true;
    }
}

/// The checker counts an entry once any server has applied it. Without apply-on-commit, that is before its commit.
void clearOpenProposalsOf(const ServerView& leader, ClusterView& view) {
    if (!leader.serving) return;
    const auto isOpen = [&](Zxid zxid) { return zxid.epoch() == leader.currentEpoch && zxid > leader.lastCommitted; };
    for (ServerView& server : view.servers)
        for (LogCell& cell : server.log) cell.committed = cell.committed && !isOpen(cell.zxid);
    if (isOpen(view.committed)) view.committed = leader.lastCommitted;
}

}  // namespace

void showLogs(ClusterView& view, const World& world, const SafetyChecker& checker) {
    view.committed = checker.lastCommitted();
    for (ServerView& server : view.servers) showLog(server, world.host(server.id).server.replica(), checker);
    for (const ServerView& server : view.servers) {
        if (server.id == view.leader || (server.serving && server.state == ServerState::Leading))
            addCommitsOf(server, view);
        if (server.id == view.leader) clearOpenProposalsOf(server, view);
    }
    for (ServerView& server : view.servers) showRecovery(server, view, world, checker);
}

void showPast(ClusterView& view, const World& world, const Trace& trace) {
    for (ServerView& server : view.servers)
        for (LogCell& cell : server.log) cell.voided = isVoidBySnap(cell.zxid, server, world, trace);
}

}  // namespace zab
