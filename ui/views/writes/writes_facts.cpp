// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/writes_facts.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/wire/codes.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/views/kit/parts.h"

#include <set>

namespace zab {
namespace {

bool isCommitQueued(const ViewInput& in, ServerId leader, Zxid zxid) {
    return std::ranges::any_of(in.cluster.packets, [&](const PacketView& packet) {
        return packet.type == MessageType::Commit && packet.zxid == zxid && packet.from == ActorId(leader);
    });
}

/// Newest first. The leader forgets a proposal when it commits it, so only the trace has its ACKs.
std::vector<AckCounter> recentCommits(const ViewInput& in, ServerId leader, std::size_t most) {
    std::vector<AckCounter> commits;
    std::size_t complete = 0;
    bool isBeforeQuestion = false;
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent() && complete < most; --id) {
        const Event& e = in.trace.at(id);
        isBeforeQuestion = isBeforeQuestion || e.kind == EventKind::Ask;
        if (e.actor != ActorId(leader)) continue;
        if (e.kind == EventKind::LeaderElected) break;
        if (e.kind != EventKind::Committed && e.kind != EventKind::AckCounted) continue;
        const Zxid zxid = fields::Write{e}.zxid();
        if (e.kind == EventKind::Committed && isBeforeQuestion && !isCommitQueued(in, leader, zxid))
            most = commits.size();
        if (e.kind == EventKind::Committed && commits.size() < most) {
            ProposalView proposal{zxid, {}, static_cast<int>(fields::Acks{e}.needed()), id};
            if (const fields::TwoQuorums both{e}; e.rule == RuleId::TwoQuorumsCommit) {
                proposal.needed = static_cast<int>(fields::Acks{e}.count());
                proposal.lists = {{both.current(), both.needed()}, {both.other(), both.otherNeeded()}};
            }
            commits.push_back({proposal, true});
        }
        const auto commit = std::ranges::find(commits, zxid, [](const AckCounter& c) { return c.proposal.zxid; });
        if (e.kind != EventKind::AckCounted || commit == commits.end()) continue;
        if (std::ranges::count(commit->proposal.acks, e.peer.server()) > 0) continue;
        commit->proposal.acks.push_back(e.peer.server());
        if (fields::Acks{e}.count() == 1) ++complete;
    }
    std::erase_if(commits, [](const AckCounter& c) { return std::ssize(c.proposal.acks) < c.proposal.needed; });
    return commits;
}

bool sendsRequest(const Event& e) { return e.kind == EventKind::PacketSent && e.message == MessageType::ClientRequest; }

bool repliesToRead(const Event& e) {
    const auto op = fields::Call{e}.op();
    return e.kind == EventKind::ReplySent && (op == OpCode::GetData || op == OpCode::Exists || isGetChildren(op));
}

/// nullptr if no client has asked for anything lately.
const ServerView* serverAskedLast(const ViewInput& in) {
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent(); --id) {
        const Event& e = in.trace.at(id);
        if (sendsRequest(e) || e.kind == EventKind::ClientConnected) return in.server(e.peer.server());
    }
    return nullptr;
}

struct ClientPast {
    EventId lastRequest = kNoEvent;
    ServerId lastServer;
    bool hasReadLocally = false;
};

std::map<ClientId, ClientPast> clientPasts(const ViewInput& in) {
    std::map<ClientId, ClientPast> pasts;
    EventId lastWrite = kNoEvent;
    for (EventId id = in.oldestEvent(); id < in.trace.size(); ++id) {
        const Event& e = in.trace.at(id);
        if (sendsRequest(e)) pasts[e.actor.client()] = {id, e.peer.server(), false};
        else if (repliesToRead(e)) pasts[e.peer.client()].hasReadLocally = true;
        else if (e.kind == EventKind::ClientConnected) pasts[e.actor.client()].lastServer = e.peer.server();
        else if (e.kind == EventKind::ProposalMade) lastWrite = id;
    }
    for (auto& [client, past] : pasts)  // a read is old news once a write has followed it
        past.hasReadLocally = past.hasReadLocally && past.lastRequest > lastWrite;
    return pasts;
}

}  // namespace

bool isLeading(const ServerView& server) { return isRunning(server) && server.state == ServerState::Leading; }

const ServerView* leaderOfWrites(const ViewInput& in) {
    const ServerView* asked = serverAskedLast(in);
    for (const ServerId id : {asked && asked->serving ? asked->leader : ServerId(), in.cluster.leader})
        if (const ServerView* server = in.server(id); server && isLeading(*server)) return server;
    if (const auto any = std::ranges::find_if(in.cluster.servers, isLeading); any != in.cluster.servers.end())
        return &*any;
    const Event* last = in.trace.lastMoment(EventKind::LeaderEstablished, in.trace.size());
    return last ? in.server(last->actor.server()) : nullptr;
}

std::vector<AckCounter> ackCounters(const ViewInput& in, const ServerView& leader, std::size_t most) {
    const Zxid focused = focusedZxid(in, leader.id);
    const bool hasJustCommitted = in.isFocus(leader.id) && in.focus->kind == EventKind::Committed;
    const std::size_t least = std::min<std::size_t>(most, most > 1 || hasJustCommitted ? 1 : 0);
    std::vector<AckCounter> counters =
        recentCommits(in, leader.id, std::max(least, most - std::min(most, leader.outstanding.size())));
    std::ranges::reverse(counters);
    for (const ProposalView& proposal : leader.outstanding) {
        if (counters.size() < most) counters.push_back({proposal, false});
        else if (proposal.zxid == focused && most > 0) counters.back() = {proposal, false};
    }
    return counters;
}

Zxid focusedZxid(const ViewInput& in, ServerId server) {
    if (!in.isFocus(server)) return {};
    const Event& e = *in.focus;
    const bool arrives =
        e.kind == EventKind::PacketDelivered &&
        (e.message == MessageType::Proposal || e.message == MessageType::Commit || e.message == MessageType::Inform);
    const bool counts = e.kind == EventKind::ProposalMade || e.kind == EventKind::AckCounted ||
                        e.kind == EventKind::Committed || e.rule == RuleId::AckAlreadyCommitted;
    return arrives || counts ? fields::Write{e}.zxid() : Zxid();
}

bool isFocusedMessage(const ViewInput& in, const PacketView& packet) {
    if (!in.isFocus(packet.from) || packet.event < in.focus->id) return false;
    return packet.event == in.focus->id || in.focus->rule == RuleId::WriteForwarded ||
           in.focus->rule == RuleId::ReadLocal;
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

ClientSeats clientSeats(const ViewInput& in) {
    std::map<ClientId, ClientPast> pasts = clientPasts(in);
    ClientSeats seats;
    for (const ClientView& client : in.cluster.clients) {
        const ClientPast& past = pasts[client.id];
        const ServerId server = client.connected || !past.lastServer ? client.server : past.lastServer;
        if (server && client.alive) seats[server].push_back({&client, past.hasReadLocally && client.connected});
    }
    for (auto& [server, clients] : seats)
        std::ranges::stable_sort(clients, std::greater(), [&pasts](const SeatedClient& seat) {
            // Under load, another client would be the last one in every frame.
            return seat.client->loading ? kNoEvent : pasts[seat.client->id].lastRequest;
        });
    return seats;
}

std::vector<Zxid> logColumns(const ClusterView& cluster, const ServerView* leader, std::size_t most) {
    std::set<Zxid> all;
    Zxid committed;
    for (const ServerView& server : cluster.servers) {
        if (&server == leader || !leader || !isLeading(*leader)) committed = std::max(committed, server.lastCommitted);
        for (const LogCell& entry : server.log)
            if (!entry.voided) all.insert(entry.zxid);
    }
    const auto count = std::min(static_cast<std::ptrdiff_t>(most), std::ssize(all));
    // The last committed entry comes first, unless it would take the only column from the write in progress.
    const std::ptrdiff_t anchor = std::distance(all.begin(), all.upper_bound(committed)) - (count > 1 ? 1 : 0);
    const auto first = std::next(all.begin(), std::clamp<std::ptrdiff_t>(anchor, 0, std::ssize(all) - count));
    return {first, std::next(first, count)};
}

}  // namespace zab
