// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the time of day out of screenshots, so that the same input gives the same picture on a busy machine too.
#pragma once

namespace zab {

class MainWindow;

/// Stops all that changes by itself in a window that is shown: cursors, animations and messages that time out.
void holdStill(MainWindow& window);

}  // namespace zab
