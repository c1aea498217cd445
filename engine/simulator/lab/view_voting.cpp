// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/view_voting.h"

#include "engine/simulator/facts/reach.h"
#include "engine/zookeeper/zab/quorum.h"

namespace zab {
namespace {

EnsembleConfig configWith(const ClusterView& view, const ServerIds& voters) {
    EnsembleConfig config;
    config.variants = view.variants;
    for (const ServerView& member : view.servers)
        config.members.push_back(
            {member.id, false, member.weight, member.group, std::ranges::count(voters, member.id) > 0});
    return config;
}

SideQuorum quorumSeenBy(const ClusterView& view, const ServerView& server, const ServerIds& side) {
    ServerIds up, reached;
    for (const ServerId id : voterListOf(server)) {
        const ServerView& voter = *serverIn(view, id);
        // A live server that replies while it is LOOKING has found no quorum, and serves read-only.
        const bool isReadOnly =
            view.source == ViewSource::Live && voter.known.hasRole && voter.state == ServerState::Looking;
        if (std::ranges::count(side, id) == 0 || voter.life != ServerLife::Up || isReadOnly) continue;
        up.push_back(id);
        const auto cuts = [&](const LinkView& link) {
            return (link.cutAB || link.cutBA) && std::minmax(link.a, link.b) == std::minmax(server.id, id);
        };
        if (std::ranges::none_of(view.links, cuts)) reached.push_back(id);
    }
    return {static_cast<int>(up.size()), static_cast<int>(voterListOf(server).size()),
            std::ranges::count(up, server.id) > 0 && isQuorumFor(view, server, reached), isQuorumFor(view, server, up),
            quorumTermsOf(view, server, up)};
}

}  // namespace

const ServerIds& voterListOf(const ServerView& server) {
    // During a reconfig, `counts` also has the voters that are only proposed.
    return isRunning(server) && std::ssize(server.counts) == server.voters ? server.counts : server.zooCfgVoters;
}

bool isQuorumFor(const ClusterView& view, const ServerView& server, const ServerIds& those) {
    if (view.isReal()) return std::ssize(those) >= server.needed;  // some of its voters may be unknown
    return isQuorum(configWith(view, voterListOf(server)), setOf(those));
}

std::optional<QuorumTerms> quorumTermsOf(const ClusterView& view, const ServerView& server, const ServerIds& those) {
    if (std::ranges::none_of(view.servers, &ServerView::group)) return std::nullopt;
    return quorumTermsOf(configWith(view, voterListOf(server)), setOf(those));
}

int quorumOfVoters(int voters) {
    EnsembleConfig config;
    config.members.resize(static_cast<std::size_t>(voters));
    return quorumSize(config);
}

// The lists can differ. That of a server with a quorum counts first, then that of a leader.
SideQuorum quorumOfSide(const ClusterView& view, const ServerIds& side) {
    SideQuorum best;
    std::optional<std::tuple<bool, bool, bool>> bestRank;
    for (const ServerId id : side) {
        const ServerView& server = *serverIn(view, id);
        const SideQuorum seen = quorumSeenBy(view, server, side);
        const std::tuple rank(seen.exists, isRunning(server),
                              isRunning(server) && server.state == ServerState::Leading);
        if (rank <= bestRank) continue;
        best = seen;
        bestRank = rank;
    }
    return best;
}

Comparison compareVotes(const ClusterView& view, const VoteView& candidate, const VoteView& current) {
    const auto voteOf = [](const VoteView& vote) { return Vote{vote.leader, vote.zxid, vote.peerEpoch}; };
    return compareVotes(configWith(view, {}), voteOf(candidate), voteOf(current));
}

}  // namespace zab
