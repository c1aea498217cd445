// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/room.h"

#include "engine/simulator/lab/log_entry.h"

namespace zab {

Need needOf(const ViewInput& in, Zxid write) {
    if (write == in.subject.followed || std::ranges::count(in.subject.writes, write) > 0) return Need::Subject;
    // After a takeover, the end of the old epoch's history stays in sight until the new epoch has a write.
    const bool isOfOldEpoch = in.cluster.leader && write.epoch() < in.cluster.epoch;
    Need need = isOfOldEpoch && write == in.cluster.committed ? Need::Spreading : Need::Finished;
    for (const ServerView& server : in.cluster.servers) {
        const LogCell* entry = entryAt(server.log, write);
        // An open entry of an old epoch, or one before the newest commit, has been passed over.
        if (entry && !entry->committed && write > in.cluster.committed && !isOfOldEpoch) return Need::Undecided;
        const bool lags = server.serving && write > std::min(server.lastSynced, server.lastProcessed);
        if (lags || (entry && !entry->committed)) need = Need::Spreading;
    }
    return need;
}

Need needOf(const ViewInput& in, ActorId actor) {
    if (std::ranges::count(in.subject.actors, actor) > 0) return Need::Subject;
    const ClientView* client = actor.isClient() ? clientIn(in.cluster, actor) : nullptr;
    // A busy client waits for a reply in every other frame, and must not keep changing places.
    const bool waits = client && client->outstanding > 0 && !client->loading && !in.cluster.traffic.has(client->id);
    return waits ? Need::Undecided : Need::Finished;
}

Need needOf(const ViewInput& in, const std::string& path) {
    return std::ranges::count(in.subject.paths, path) > 0 ? Need::Subject : Need::Finished;
}

std::span<const Zxid> neediestWrites(const ViewInput& in, std::span<const Zxid> writes, std::size_t count) {
    if (count == 0 || count >= writes.size()) return writes.first(std::min(count, writes.size()));
    std::vector<Need> needs;
    for (const Zxid write : writes) needs.push_back(needOf(in, write));
    const auto scoreAt = [&](std::size_t first) {
        const auto countOf = [&](Need need) {
            return std::ranges::count(std::span(needs).subspan(first, count), need);
        };
        return std::tuple(countOf(Need::Subject), countOf(Need::Undecided), countOf(Need::Spreading));
    };
    // Writes move on in order, so of those that are not finished, the oldest is the next to change.
    std::size_t best = 0;
    for (std::size_t first = 1; first + count <= writes.size(); ++first)
        if (scoreAt(first) > scoreAt(best) || (scoreAt(first) == scoreAt(best) && needs[best] == Need::Finished))
            best = first;
    return writes.subspan(best, count);
}

}  // namespace zab
