// SPDX-License-Identifier: GPL-3.0-or-later
// The ACKs that a leader has received for its newest proposals.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

struct AckCounter {
    ProposalView proposal;
    bool isCommitted = false;
    std::vector<ServerId> late = {};  ///< whose ACKs came after the commit
};

/// At most `most`, oldest first: at least the last commit, and after it the proposals that wait for ACKs. Commits from
/// before a question are left out once their COMMITs have arrived, because their ACKs could give away the answer.
std::vector<AckCounter> ackCounters(const ViewInput& in, const ServerView& leader, std::size_t most);

/// The proposal that the step just taken is about at this server; zero if there is none.
Zxid focusedZxid(const ViewInput& in, ServerId server);

/// A filled check for an ACK that was counted, a hollow one for a late ACK, and a dashed circle for none.
void drawAckLamp(Canvas& canvas, const ViewInput& in, const ServerView& leader, const AckCounter& counter,
                 ServerId voter, QPointF center, double radius);
/// The check alone, as part of the current thing.
void drawAckCheck(Canvas& canvas, QPointF center, double radius, bool isLate);

}  // namespace zab
