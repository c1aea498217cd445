// SPDX-License-Identifier: GPL-3.0-or-later
// What the Writes view shows, gathered from the engine's state and the trace.
#pragma once

#include "ui/views/kit/view_input.h"

namespace zab {

struct AckCounter {
    ProposalView proposal;
    bool isCommitted = false;
};

/// Of two leaders, the one that the last request went to. nullptr if no server leads.
const ServerView* leaderOfWrites(const ViewInput& in);

/// At most `most`, oldest first: the proposals that wait for ACKs, and before them the ones committed last. Commits
/// from before a fault or a question are left out, because their ACKs would be mistaken for a quorum of now.
std::vector<AckCounter> ackCounters(const ViewInput& in, const ServerView& leader, std::size_t most);

/// Sent and not yet received, the next to arrive first. Votes are not on this connection.
std::vector<const PacketView*> messagesBetween(const ViewInput& in, ActorId from, ActorId to);

/// The clients of a server, the one that was active last first.
std::vector<const ClientView*> clientsOf(const ViewInput& in, ServerId server);

/// The newest `most` zxids of all logs, so that one zxid has the same column in every log.
std::vector<Zxid> logColumns(const ClusterView& cluster, std::size_t most);

}  // namespace zab
