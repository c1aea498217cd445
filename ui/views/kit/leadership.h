// SPDX-License-Identifier: GPL-3.0-or-later
// Who leads, and which servers could form a quorum. Headings get both here, so that the views agree.
#pragma once

#include "ui/views/kit/view_input.h"

namespace zab {

using ServerIds = std::vector<ServerId>;

struct SideQuorum {
    int up = 0, voters = 0;  ///< voters that run on this side, and in the whole list
    bool exists = false;     ///< one of them has working links to a quorum
    bool isEnough = false;   ///< they would be a quorum if no link between them were cut
};
SideQuorum quorumOfSide(const ViewInput& in, const ServerIds& side);

/// The voters that a server counts, or will count once it starts.
const ServerIds& voterListOf(const ServerView& server);

/// "S3 leads", "Leader S4 is frozen", "2 leaders", "No leader".
QString leadersTitle(const ClusterView& cluster);
/// About an old leader that the title does not count; empty if there is none.
QString replacedLeaderWords(const ClusterView& cluster);

/// The newest write that it has, applied or not.
Zxid newestWriteOf(const ServerView& server);

int unknownServers(const ClusterView& cluster);
bool hasInferredState(const ServerView* server);
QString markedIfInferred(bool isInferred, const QString& words);

}  // namespace zab
