// SPDX-License-Identifier: GPL-3.0-or-later
// With groups or weights, a picture counts those instead of servers.
#pragma once

#include "engine/simulator/lab/view_voting.h"

#include <QString>

namespace zab {

struct QuorumWords {
    QString count;  ///< "groups: has 1, needs 2"
    QString brief;  ///< "1/3 groups"
    QString needs;  ///< "needs 2 of 3 groups"
};

/// Returns nothing where every voter counts the same.
std::optional<QuorumWords> quorumWordsOf(const ClusterView& view, const ServerView& server,
                                         const ServerIds& those = {});
/// Returns "3 of 5: a quorum", or "1/3 groups: no quorum".
QString sideVerdictOf(const SideQuorum& side);
/// Returns "3/5", or "1/3 groups".
QString briefCountOf(const SideQuorum& side);
/// Those who vote for the candidate, as far as the server has heard.
ServerIds supportersOf(const std::vector<HeardVote>& votes, ServerId candidate);

}  // namespace zab
