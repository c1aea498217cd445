// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/writes_facts.h"

#include "ui/views/kit/leadership.h"

#include <set>

namespace zab {

const ServerView* leaderOfWrites(const ViewInput& in) {
    if (const ServerView* leader = shownLeader(in)) return leader;
    const Event* last = in.trace.lastMoment(EventKind::LeaderEstablished, in.trace.size());
    return last ? in.server(last->actor.server()) : nullptr;
}

const ServerView* secondLeaderOf(const ViewInput& in, const ServerView* main) {
    const auto other = std::ranges::find_if(
        in.cluster.servers, [main](const ServerView& server) { return &server != main && isLeading(server); });
    return other == in.cluster.servers.end() ? nullptr : &*other;
}

std::vector<Zxid> logColumns(const ViewInput& in, const ServerView* leader, std::size_t most) {
    const ClusterView& cluster = in.cluster;
    std::set<Zxid> all;
    Zxid committed;
    for (const ServerView& server : cluster.servers) {
        if (&server == leader || !leader || !isLeading(*leader)) committed = std::max(committed, server.lastCommitted);
        for (const LogCell& entry : server.log)
            if (!entry.voided) all.insert(entry.zxid);
    }
    if (committed == Zxid()) committed = cluster.committed;  // A server that is down knows of no commit.
    // A new leader's mark of its epoch is beyond the entries that only a minority has.
    if (leader && isLeading(*leader) && !leader->log.empty()) committed = std::min(committed, leader->log.back().zxid);
    const auto count = std::min(static_cast<std::ptrdiff_t>(most), std::ssize(all));
    // The followed write keeps its place while later ones come.
    if (const auto followed = all.find(in.followed); followed != all.end()) {
        const auto first = followed != all.begin() && count > 1 ? std::prev(followed) : followed;
        return {first, std::ranges::next(first, count, all.end())};
    }
    // The last committed entry comes first, unless it would take the only column from the write in progress.
    const std::ptrdiff_t anchor = std::distance(all.begin(), all.upper_bound(committed)) - (count > 1 ? 1 : 0);
    const auto first = std::next(all.begin(), std::clamp<std::ptrdiff_t>(anchor, 0, std::ssize(all) - count));
    return {first, std::next(first, count)};
}

}  // namespace zab
