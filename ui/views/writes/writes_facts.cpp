// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/writes_facts.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/wire/codes.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/views/kit/parts.h"

#include <set>

namespace zab {
namespace {

bool sendsRequest(const Event& e) { return e.kind == EventKind::PacketSent && e.message == MessageType::ClientRequest; }

bool repliesToRead(const Event& e) {
    const OpCode op = e.kind == EventKind::ReplySent ? fields::Call{e}.op() : OpCode::None;
    return op == OpCode::GetData || op == OpCode::Exists || isGetChildren(op);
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

std::vector<LeaderSpan> leaderSpans(const ViewInput& in, const ServerView* main,
                                    const std::vector<const ServerView*>& rows) {
    std::vector<LeaderSpan> spans(1), whole{{main, 0, rows.size()}};
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const ServerView* own =
            isRunning(*rows[i]) && rows[i]->state != ServerState::Looking ? in.server(rows[i]->leader) : nullptr;
        if (own && isLeading(*own) && own != spans.back().leader) {
            if (std::ranges::count(spans, own, &LeaderSpan::leader) > 0) return whole;
            if (spans.back().leader) spans.push_back({own, i, 0});
            else spans.back().leader = own;
        }
        ++spans.back().count;
    }
    return spans.size() > 1 ? spans : whole;
}

ClientSeats clientSeats(const ViewInput& in) {
    std::map<ClientId, ClientPast> pasts = clientPasts(in);
    ClientSeats seats;
    for (const ClientView& client : in.cluster.clients) {
        const ClientPast& past = pasts[client.id];
        ServerId server = client.connected || !past.lastServer ? client.server : past.lastServer;
        // A partition keeps it on its own side.
        if (const LinkView* link = linkBetween(in.cluster, client.at, server); link && link->cutAB && link->cutBA)
            server = client.at;
        if (server) seats[server].push_back({&client, past.hasReadLocally && client.connected});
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
