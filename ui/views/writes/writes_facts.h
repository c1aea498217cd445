// SPDX-License-Identifier: GPL-3.0-or-later
// What the Writes view shows, gathered from the engine's state and the trace.
#pragma once

#include "ui/views/kit/acks.h"
#include "ui/views/kit/queue_cells.h"

namespace zab {

/// Returns shownLeader(). While no server leads, returns the one that led last, because its messages may still be in
/// flight. Returns nullptr before the first leader.
const ServerView* leaderOfWrites(const ViewInput& in);

/// Another server that is LEADING; nullptr if there is none.
const ServerView* secondLeaderOf(const ViewInput& in, const ServerView* main);

/// Returns up to `most` zxids, which are the columns that all logs share. Like the ACK counters, they include the
/// followed write, or else the last commit.
std::vector<Zxid> logColumns(const ViewInput& in, const ServerView* leader, std::size_t most);

}  // namespace zab
