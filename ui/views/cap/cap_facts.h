// SPDX-License-Identifier: GPL-3.0-or-later
// Who is on which side of the partition.
#pragma once

#include "ui/views/kit/view_input.h"

namespace zab {

struct CapClient {
    const ClientView* process = nullptr;
    const CapClientView* service = nullptr;
    /// The client also has answers from its own copy of ZooKeeper's list, and they take a second row.
    bool hasCopyRow = false;

    const std::optional<LookupAnswer>& answerOf(Registry registry) const {
        return service->answers.at(static_cast<std::size_t>(registry));
    }
};

struct CapSide {
    std::vector<const ServerView*> servers;  ///< This is empty for the group of clients that can reach every side.
    std::vector<CapClient> providers, consumers;
};

std::vector<CapSide> capSidesOf(const ClusterView& cluster);
/// What ZooKeeper is compared with: Eureka, or else the clients' own copies of ZooKeeper's list.
Registry capRivalOf(const CapView& cap);
/// Whether a lesson with details has room for a large picture: at most three servers, a provider and a consumer. Such a
/// picture has no bars, which compare the consumers of several sides.
bool isSmallCapLesson(const ViewInput& in);

}  // namespace zab
