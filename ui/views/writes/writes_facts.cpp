// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/writes_facts.h"

#include "engine/zookeeper/zab/rules.h"
#include "ui/views/kit/parts.h"

#include <set>

namespace zab {
namespace {

bool sendsRequest(const Event& e) { return e.kind == EventKind::PacketSent && e.message == MessageType::ClientRequest; }

/// nullptr if no client has asked for anything lately.
const ServerView* serverAskedLast(const ViewInput& in) {
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent(); --id) {
        const Event& e = in.trace.at(id);
        if (sendsRequest(e) || e.kind == EventKind::ClientConnected) return in.server(e.peer.server());
    }
    return nullptr;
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

const ServerView* secondLeaderOf(const ViewInput& in, const ServerView* main) {
    const auto other = std::ranges::find_if(
        in.cluster.servers, [main](const ServerView& server) { return &server != main && isLeading(server); });
    return other == in.cluster.servers.end() ? nullptr : &*other;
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
