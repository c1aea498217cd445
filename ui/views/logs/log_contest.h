// SPDX-License-Identifier: GPL-3.0-or-later
// Compares the ends of the logs beside their rows while the servers elect a leader.
#pragma once

#include "ui/views/roster/roster.h"

namespace zab {

struct LogContender {
    ServerId server;
    Zxid last;
    QString verdict = {};
    bool isBest = false;
    bool hasCommitted = false;  ///< The winner has taken over, so its log is the history.
};

/// Returns the servers that can elect one of them, with the best first. It is empty outside an election.
std::vector<LogContender> logContestOf(const ViewInput& in);
/// Draws them in the last `width` of their lanes.
void drawLogContest(Canvas& canvas, const ViewInput& in, const Roster& roster, const std::vector<LogContender>& contest,
                    double width);

}  // namespace zab
