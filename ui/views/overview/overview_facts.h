// SPDX-License-Identifier: GPL-3.0-or-later
// What the Overview shows, gathered from the engine's state: the sides of the network, their quorums, and the clients'
// servers.
#pragma once

#include "ui/views/kit/view_input.h"

namespace zab::overview {

using ServerIds = std::vector<ServerId>;

/// Groups of servers between which every link is cut both ways. One group if there is no partition.
std::vector<ServerIds> networkSides(const ClusterView& cluster);

struct SideQuorum {
    int up = 0, voters = 0;  ///< voters that run on this side, and in the whole list
    bool exists = false;     ///< one of them has working links to a quorum
    bool isEnough = false;   ///< they would be a quorum if no link between them were cut
};
SideQuorum quorumOfSide(const ViewInput& in, const ServerIds& side);

/// The voters that a server counts, or will count once it starts.
const ServerIds& voterListOf(const ServerView& server);
bool voterListsDiffer(const ClusterView& cluster);

/// The newest write that it has, applied or not.
Zxid newestWriteOf(const ServerView& server);

/// Every client, under the server that it uses or used last. A partition keeps it at the server on its own side.
std::map<ServerId, std::vector<const ClientView*>> clientsByServer(const ViewInput& in,
                                                                   const std::vector<ServerIds>& sides);

}  // namespace zab::overview
