// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/writes/writes_facts.h"

#include "engine/simulator/lab/log_entry.h"
#include "ui/views/kit/leadership.h"
#include "ui/views/kit/room.h"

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
    // What only an old leader's side has would stand between the followed write and the ones before it.
    const bool follows = leader && entryAt(leader->log, in.subject.followed);
    std::set<Zxid> all;
    for (const ServerView& server : in.cluster.servers)
        for (const LogCell& entry : server.log)
            if (!entry.voided && (!follows || &server == leader)) all.insert(entry.zxid);
    // The followed write keeps its place while later ones come. The followers are about two writes behind it.
    if (const auto followed = all.find(in.subject.followed); followed != all.end() && most > 0) {
        const auto count = static_cast<std::ptrdiff_t>(most);
        const auto first = std::ranges::prev(followed, std::min<std::ptrdiff_t>(2, count - 1), all.begin());
        return {first, std::ranges::next(first, count, all.end())};
    }
    const std::vector<Zxid> writes(all.begin(), all.end());
    const std::span<const Zxid> shown = neediestWrites(in, writes, most);
    return {shown.begin(), shown.end()};
}

}  // namespace zab
