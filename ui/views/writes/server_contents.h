// SPDX-License-Identifier: GPL-3.0-or-later
// What the Writes view shows inside a server's card: its log, the values in its tree, a countdown and a slow disk.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// From this height on, a card has room for its log and for a line of values below its name.
inline constexpr double kStackedCardHeight = 5.9;

/// The part of the logs that all cards show.
struct LogWindow {
    std::vector<Zxid> zxids;
    double pitch = 0;
};

LogWindow logWindowOf(const Canvas& canvas, const ViewInput& in, const ServerView* leader, QSizeF card);
bool hidesLogEntries(const ClusterView& cluster, const LogWindow& window);

void drawServerWithContents(Canvas& canvas, const ViewInput& in, const ServerView& server, const LogWindow& window,
                            const QRectF& card);

/// "400 ms", "2 s".
QString shortDurationWords(SimTime time);

}  // namespace zab
