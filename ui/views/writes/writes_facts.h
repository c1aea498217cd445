// SPDX-License-Identifier: GPL-3.0-or-later
// What the Writes view shows, gathered from the engine's state and the trace.
#pragma once

#include "ui/views/kit/acks.h"
#include "ui/views/kit/queue_cells.h"

#include <map>

namespace zab {

struct SeatedClient {
    const ClientView* client = nullptr;
    bool hasReadLocally = false;  ///< its newest call was a read, and its server has replied
};
/// For each server its clients, the one that was active last first.
using ClientSeats = std::map<ServerId, std::vector<SeatedClient>>;

bool isLeading(const ServerView& server);

/// Of two leaders, the one that the last request went to. While no server leads, the one that led last, because its
/// messages may still be in flight. nullptr before the first leader.
const ServerView* leaderOfWrites(const ViewInput& in);

/// Neighboring rows whose queues come from one leader.
struct LeaderSpan {
    const ServerView* leader = nullptr;
    std::size_t first = 0, count = 0;
};
/// One for each leader if its learners are its neighbors. Otherwise `main` has all rows.
std::vector<LeaderSpan> leaderSpans(const ViewInput& in, const ServerView* main,
                                    const std::vector<const ServerView*>& rows);

/// A client without a connection stays where it had its last one, so that it does not hop with every attempt.
ClientSeats clientSeats(const ViewInput& in);

/// At most `most` zxids, so that one zxid has the same column in every log. Like the ACK counters, they include the
/// last commit.
std::vector<Zxid> logColumns(const ClusterView& cluster, const ServerView* leader, std::size_t most);

}  // namespace zab
