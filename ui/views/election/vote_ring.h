// SPDX-License-Identifier: GPL-3.0-or-later
// The servers in a ring, each with its vote, and the votes on their way.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

bool hasRoomForRing(const ViewInput& in, QSizeF area);
void drawVoteRing(Canvas& canvas, const ViewInput& in, const QRectF& area);

/// "votes for S2", "follows S2", "elected".
QString voteWords(const ServerView& server, const MyIds& ids);

}  // namespace zab
