// SPDX-License-Identifier: GPL-3.0-or-later
// What the Writes view shows, gathered from the engine's state and the trace.
#pragma once

#include "ui/views/kit/view_input.h"

#include <map>

namespace zab {

struct AckCounter {
    ProposalView proposal;
    bool isCommitted = false;
};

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

/// At most `most`, oldest first: at least the last commit, and after it the proposals that wait for ACKs. Commits from
/// before a question are left out once their COMMITs have arrived, because their ACKs could give away the answer.
std::vector<AckCounter> ackCounters(const ViewInput& in, const ServerView& leader, std::size_t most);

/// The proposal that the step just taken is about at this server; zero if there is none.
Zxid focusedZxid(const ViewInput& in, ServerId server);
/// The step is about sending this message.
bool isFocusedMessage(const ViewInput& in, const PacketView& packet);

/// Sent and not yet received, the next to arrive first. Votes are not on this connection.
std::vector<const PacketView*> messagesBetween(const ViewInput& in, ActorId from, ActorId to);

/// A client without a connection stays where it had its last one, so that it does not hop with every attempt.
ClientSeats clientSeats(const ViewInput& in);

/// At most `most` zxids, so that one zxid has the same column in every log. Like the ACK counters, they include the
/// last commit.
std::vector<Zxid> logColumns(const ClusterView& cluster, const ServerView* leader, std::size_t most);

}  // namespace zab
