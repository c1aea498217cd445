// SPDX-License-Identifier: GPL-3.0-or-later
// The servers in a ring, each with its vote, and the votes on their way.
#pragma once

#include "ui/views/kit/parts.h"
#include "ui/views/kit/ring.h"

namespace zab {

/// With the largest cards that fit; none if even the smallest do not.
std::optional<Ring> voteRingIn(const ViewInput& in, const QRectF& area);
void drawVoteRing(Canvas& canvas, const ViewInput& in, const Ring& ring);

/// "votes for S2", "follows S2", "elected".
QString voteWords(const ServerView& server, const MyIds& ids);

}  // namespace zab
