// SPDX-License-Identifier: GPL-3.0-or-later
// The ACKs that a leader has received for its newest proposals.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

struct AckCounter {
    ProposalView proposal;
    bool isCommitted = false;
    std::vector<ServerId> late = {};  ///< The servers whose ACKs arrived after the commit.
};

/// Returns up to `most` counters, oldest first. They begin with the followed write, if there is one. Otherwise, the
/// proposals that wait for ACKs get room before the commits. Commits from before a question are left out once their
/// COMMITs have arrived, because their ACKs could give away the answer.
std::vector<AckCounter> ackCounters(const ViewInput& in, const ServerView& leader, std::size_t most);

/// Compares the ACKs from one server list with its quorum: "1<2" or "3≥3".
QString acksAgainstQuorum(const std::pair<int, int>& list);
/// The proposal that the step just taken is about at this server; zero if there is none.
Zxid focusedZxid(const ViewInput& in, ServerId server);

/// A filled check for an ACK that was counted, a gray dot for a late ACK, and a dashed circle for none.
void drawAckLamp(Canvas& canvas, const ViewInput& in, const ServerView& leader, const AckCounter& counter,
                 ServerId voter, QPointF center, double radius);
/// Draws only the check mark, as part of the current thing (see Canvas::begin()).
void drawAckCheck(Canvas& canvas, QPointF center, double radius, bool isLate);

}  // namespace zab
