// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/writes_facts.h"

#include "engine/zab/rules.h"
#include "ui/views/kit/parts.h"

#include <set>

namespace zab {
namespace {

bool leads(const ServerView* server) { return server && isRunning(*server) && server->state == ServerState::Leading; }

bool hidesEarlierCommits(const Event& e) {
    return e.kind == EventKind::LinkCut || e.kind == EventKind::ServerCrashed || e.kind == EventKind::ServerFrozen ||
           e.kind == EventKind::Ask || e.kind == EventKind::LeaderEstablished;
}

/// Newest first. The leader forgets a proposal when it commits it, so only the trace has its ACKs.
std::vector<AckCounter> recentCommits(const ViewInput& in, ServerId leader, std::size_t most) {
    std::vector<AckCounter> commits;
    std::size_t complete = 0;
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent() && complete < most; --id) {
        const Event& e = in.trace.at(id);
        if (hidesEarlierCommits(e)) most = commits.size();
        if (e.actor != ActorId(leader) || (e.kind != EventKind::Committed && e.kind != EventKind::AckCounted)) continue;
        const Zxid zxid{e.args[0]};
        if (e.kind == EventKind::Committed && commits.size() < most) {
            ProposalView proposal{zxid, {}, static_cast<int>(e.args[2]), id};
            if (e.rule == RuleId::TwoQuorumsCommit) {
                proposal.needed = static_cast<int>(e.args[1]);
                proposal.lists = {{e.args[2], e.args[3]}, {e.args[4], e.args[5]}};
            }
            commits.push_back({proposal, true});
        }
        const auto commit = std::ranges::find(commits, zxid, [](const AckCounter& c) { return c.proposal.zxid; });
        if (e.kind != EventKind::AckCounted || commit == commits.end()) continue;
        if (std::ranges::count(commit->proposal.acks, e.peer.server()) > 0) continue;
        commit->proposal.acks.push_back(e.peer.server());
        if (e.args[1] == 1) ++complete;
    }
    std::erase_if(commits, [](const AckCounter& c) { return std::ssize(c.proposal.acks) < c.proposal.needed; });
    return commits;
}

/// nullptr if no client has asked for anything lately.
const Event* lastRequest(const ViewInput& in, ServerId at = {}) {
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent(); --id) {
        const Event& e = in.trace.at(id);
        const bool asks = e.message == MessageType::ClientRequest || e.message == MessageType::ClientConnect;
        if (e.kind == EventKind::PacketSent && asks && (!at || e.peer == ActorId(at))) return &e;
    }
    return nullptr;
}

}  // namespace

const ServerView* leaderOfWrites(const ViewInput& in) {
    const Event* request = lastRequest(in);
    if (const ServerView* asked = request ? in.server(request->peer.server()) : nullptr)
        if (asked->serving && leads(in.server(asked->leader))) return in.server(asked->leader);
    if (leads(in.server(in.cluster.leader))) return in.server(in.cluster.leader);
    const auto any = std::ranges::find_if(in.cluster.servers, [](const ServerView& server) { return leads(&server); });
    return any == in.cluster.servers.end() ? nullptr : &*any;
}

std::vector<AckCounter> ackCounters(const ViewInput& in, const ServerView& leader, std::size_t most) {
    const bool hasJustCommitted = in.isFocus(leader.id) && in.focus->kind == EventKind::Committed;
    const std::size_t waiting = std::min(leader.outstanding.size(), most - (hasJustCommitted && most > 0 ? 1 : 0));
    std::vector<AckCounter> counters = recentCommits(in, leader.id, most - waiting);
    std::ranges::reverse(counters);
    for (std::size_t i = 0; i < waiting; ++i) counters.push_back({leader.outstanding[i], false});
    return counters;
}

std::vector<const PacketView*> messagesBetween(const ViewInput& in, ActorId from, ActorId to) {
    std::vector<const PacketView*> messages;
    for (const PacketView& packet : in.cluster.packets) {
        const bool isHidden = packet.type == MessageType::Notification || (in.options.hidePings && isPing(packet));
        if (packet.from == from && packet.to == to && !isHidden) messages.push_back(&packet);
    }
    std::ranges::sort(messages, {}, [](const PacketView* p) {
        return std::tuple(p->held, p->held ? SimTime() : p->due, p->sequence);
    });
    return messages;
}

std::vector<const ClientView*> clientsOf(const ViewInput& in, ServerId server) {
    std::vector<const ClientView*> clients;
    for (const ClientView& client : in.cluster.clients)
        if (client.server == server && client.alive) clients.push_back(&client);
    if (const Event* request = clients.size() > 1 ? lastRequest(in, server) : nullptr)
        std::stable_partition(clients.begin(), clients.end(), [request](const ClientView* c) {
            return request->actor == ActorId(c->id) && !c->loading;  // under load it would be another in every frame
        });
    return clients;
}

std::vector<Zxid> logColumns(const ClusterView& cluster, std::size_t most) {
    std::set<Zxid> all;
    for (const ServerView& server : cluster.servers)
        for (const LogCell& entry : server.log)
            if (!entry.voided) all.insert(entry.zxid);
    return {std::prev(all.end(), static_cast<std::ptrdiff_t>(std::min(most, all.size()))), all.end()};
}

}  // namespace zab
