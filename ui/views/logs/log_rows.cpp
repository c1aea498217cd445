// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/logs/log_rows.h"

#include "engine/simulator/lab/step_topics.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/views/kit/parts.h"

#include <map>
#include <set>

namespace zab {
namespace {

constexpr std::size_t kMostIncomingEntries = 12;

/// Only the last one is known for sure where the removed entries began in an older epoch.
std::vector<Zxid> entriesRemovedBy(const Event& plan, Zxid kept) {
    std::vector<Zxid> removed;
    for (Zxid z = fields::Sync{plan}.peerLast(); z > kept && z.counter() > 0 && removed.size() < kMostIncomingEntries;
         z = z.previous())
        removed.push_back(z);
    return removed;
}

/// A snapshot does not say what it replaces, but the gap in the leader's log does.
std::vector<Zxid> entriesReplacedBy(const Event& plan, const ViewInput& in) {
    const ServerView* leader = in.server(plan.actor.server());
    if (!leader || in.cluster.isReal()) return {};
    const auto next = std::ranges::upper_bound(leader->log, fields::Sync{plan}.peerLast(), {}, &LogCell::zxid);
    if (next == leader->log.begin() || next == leader->log.end()) return {};
    return entriesRemovedBy(plan, std::prev(next)->zxid);
}

std::map<ServerId, LogRecovery> recentRecoveries(const ViewInput& in) {
    std::map<ServerId, LogRecovery> recoveries;
    std::set<ActorId> changedRole, truncated;
    bool hasMovedOn = false;
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent(); --id) {
        const Event& e = in.trace.at(id);
        const bool isWrite = e.kind == (in.cluster.isReal() ? EventKind::Committed : EventKind::ProposalMade);
        if (isWrite || e.kind == EventKind::ServerStarted) hasMovedOn = true;
        if (e.kind == EventKind::StateChanged) changedRole.insert(e.actor);
        if (e.kind == EventKind::LogTruncated) truncated.insert(e.actor);
        if (e.kind == EventKind::SyncPlanned && in.cluster.isReal() && fields::Sync{e}.mode() == SyncMode::Trunc)
            truncated.insert(e.peer);
        if (e.kind != EventKind::SyncPlanned || !lacksWrites(e) || changedRole.contains(e.peer)) continue;
        const ServerView* learner = in.server(e.peer.server());
        if (!learner || !isRunning(*learner) || (learner->serving ? hasMovedOn : !learner->plannedBy)) continue;
        const fields::Sync sync{e};
        std::vector<Zxid> removed;
        if (truncated.contains(e.peer)) removed = entriesRemovedBy(e, sync.zxid());
        else if (sync.mode() == SyncMode::Snap && learner->serving) removed = entriesReplacedBy(e, in);
        recoveries.try_emplace(learner->id, LogRecovery{sync.mode(), e.actor.server(), learner->serving,
                                                        sync.peerLast(), sync.lastProcessed(), std::move(removed)});
    }
    return recoveries;
}

void addMessagesTo(std::vector<LogRow>& rows, const ClusterView& cluster) {
    for (auto packet = cluster.packets.rbegin(); packet != cluster.packets.rend(); ++packet) {
        const bool isEntry = packet->type == MessageType::Proposal || packet->type == MessageType::Inform;
        if (!isEntry && packet->type != MessageType::Snap) continue;
        const auto row =
            std::ranges::find_if(rows, [&](const LogRow& one) { return ActorId(one.server->id) == packet->to; });
        if (row == rows.end() || !isRunning(*row->server) || packet->from != ActorId(row->server->leader)) continue;
        if (!isEntry) row->newSnapshot = packet->zxid;
        else if (row->incoming.size() < kMostIncomingEntries) row->incoming.push_back(&*packet);
    }
}

/// The newest commit is the write that the class has just followed, so it keeps its color.
Zxid newestSettledOf(const ClusterView& cluster, const std::vector<LogRow>& rows) {
    if (cluster.isReal() || cluster.committed == Zxid()) return {};
    Zxid settled = cluster.committed.previous();
    for (const LogRow& row : rows) {
        const ServerView& server = *row.server;
        Zxid own = server.diskSnapshot;
        for (const LogCell& entry : server.log)
            if (!entry.voided && !entry.doomed && entry.committed && entry.zxid <= server.lastSynced)
                own = std::max(own, entry.zxid);
        settled = std::min(settled, row.recovery.had == row.recovery.got ? own : std::min(own, row.recovery.had));
    }
    return settled;
}

}  // namespace

Zxid LogRow::end() const {
    const Zxid snapshot = server->diskSnapshot.counter() > 0 ? server->diskSnapshot : Zxid{};
    return std::max(server->log.empty() ? Zxid{} : server->log.back().zxid, snapshot);
}

std::optional<std::int64_t> LogRow::countOf(Zxid first, Zxid last) const {
    const std::vector<LogCell>& log = server->log;
    const std::int64_t known =
        std::ranges::count_if(log, [&](const LogCell& entry) { return first <= entry.zxid && entry.zxid <= last; });
    if (isPartial && known <= last.value - first.value && !log.empty()) {
        // Transaction logs tell all entries from the oldest one shown on. Log lines tell only a few.
        const bool isComplete = first >= log.front().zxid && std::ranges::all_of(log, &LogCell::isDescribed);
        const bool mayHaveMore = first <= log.back().zxid && last > server->diskSnapshot && last.counter() > 0;
        if (mayHaveMore && !isComplete) return std::nullopt;
    }
    if (log.empty() || server->diskFirst.counter() == 0) return known;
    // The engine hands over only the newest entries. Within one epoch, the older ones have consecutive zxids.
    const Zxid from = std::max(first, server->diskFirst), to = std::min(last, log.front().zxid.previous());
    if (from > to) return known;
    if (from.epoch() != to.epoch()) return std::nullopt;
    return known + to.counter() - std::max<std::int64_t>(1, from.counter()) + 1;
}

std::optional<Zxid> focusedEntryOf(const ViewInput& in) {
    if (!in.subject.event) return std::nullopt;
    const EventKind kind = in.subject.event->kind;
    const bool isCopy = kind == EventKind::PacketDelivered && in.subject.event->message == MessageType::Proposal;
    if (isCopy || kind == EventKind::LogAppended || kind == EventKind::Committed || kind == EventKind::ProposalMade)
        return fields::Write{*in.subject.event}.zxid();
    return std::nullopt;
}

bool isAboutSnapshot(const Event& e) {
    return e.kind == EventKind::SnapshotLoaded || e.rule == RuleId::CuredLogBeginsAnew;
}

std::vector<LogRow> logRowsOf(const ViewInput& in) {
    std::vector<LogRow> rows;
    rows.reserve(in.cluster.servers.size());
    for (const ServerView& server : in.cluster.servers) rows.push_back({&server});
    for (LogRow& row : rows) row.isPartial = in.cluster.isReal();
    addMessagesTo(rows, in.cluster);
    const std::map<ServerId, LogRecovery> recoveries = recentRecoveries(in);
    for (LogRow& row : rows) {
        const ServerView& server = *row.server;
        // After SNAP or TRUNC, what the leader sends goes into the tree and the next snapshot, not into the log.
        const bool bypassesLog = server.sync == SyncMode::Snap || server.sync == SyncMode::Trunc;
        if (isRunning(server) && bypassesLog) row.newSnapshot = server.lastProcessed;
        const bool copies = !server.received.empty() || !row.incoming.empty();
        if (const auto found = recoveries.find(server.id); found != recoveries.end()) row.recovery = found->second;
        else if (server.planned != SyncMode::Diff || copies) row.recovery = {server.planned, server.plannedBy};
    }
    const Zxid settled = newestSettledOf(in.cluster, rows);
    for (LogRow& row : rows) row.settled = settled;
    return rows;
}

}  // namespace zab
