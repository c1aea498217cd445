// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the time of day out of screenshots, so that the same input gives the same picture on a busy machine too.
#pragma once

#include <QTimer>

#include <functional>

namespace zab {

class MainWindow;
class TraceFeed;

/// Stops all that changes by itself in a window that is shown: cursors, animations and messages that time out.
void holdStill(MainWindow& window);

/// Calls `onSettled` each time the engine has answered and the window has then had `quietMs` to catch up.
/// The timer counts short ticks, because nested layouts need one pass of the event loop for each level. On a busy
/// machine, a single long timeout can expire within the first pass.
class SettleTimer {
public:
    SettleTimer(const TraceFeed& feed, int quietMs, std::function<void()> onSettled);

private:
    QTimer m_tick;
    int m_quietTicks = 0;
};

}  // namespace zab
