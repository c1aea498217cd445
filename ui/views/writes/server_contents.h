// SPDX-License-Identifier: GPL-3.0-or-later
// What the Writes view shows inside a server's card: its log, the values in its tree, and a slow disk.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// The part of the logs that all cards show.
struct LogWindow {
    std::vector<Zxid> zxids;
    double pitch = 0;
};

/// `width`: of the room in the narrowest card.
LogWindow logWindowOf(const Canvas& canvas, const ViewInput& in, const ServerView* leader, double width);
bool hidesLogEntries(const ClusterView& cluster, const LogWindow& window);

/// From the top of `room`, as much as fits. Returns the height used.
double drawServerContents(Canvas& canvas, const ViewInput& in, const ServerView& server, const LogWindow& window,
                          const QRectF& room);

/// "400 ms", "2 s".
QString shortDurationWords(SimTime time);

}  // namespace zab
