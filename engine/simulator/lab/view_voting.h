// SPDX-License-Identifier: GPL-3.0-or-later
// Quorums and the order of votes, for code that has only a ClusterView. The protocol's own functions decide both, so
// groups, weights, observers and disabled rules are respected.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/zookeeper/zab/quorum.h"
#include "engine/zookeeper/zab/vote.h"

namespace zab {

using ServerIds = std::vector<ServerId>;

/// The voters that a server counts, or will count once it starts.
const ServerIds& voterListOf(const ServerView& server);

bool isQuorumFor(const ClusterView& view, const ServerView& server, const ServerIds& those);
/// Returns nothing unless the ensemble has groups or weights.
std::optional<QuorumTerms> quorumTermsOf(const ClusterView& view, const ServerView& server, const ServerIds& those);
/// The quorum of a plain ensemble with so many voters.
int quorumOfVoters(int voters);

struct SideQuorum {
    int up = 0, voters = 0;                 ///< voters that run on this side, and in the whole list
    bool exists = false;                    ///< a voter on this side has working links to a quorum
    bool isEnough = false;                  ///< the running voters would be a quorum if no link between them were cut
    std::optional<QuorumTerms> terms = {};  ///< what the running voters amount to, if there are groups or weights
};
SideQuorum quorumOfSide(const ClusterView& view, const ServerIds& side);

Comparison compareVotes(const ClusterView& view, const VoteView& candidate, const VoteView& current);

}  // namespace zab
