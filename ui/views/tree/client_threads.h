// SPDX-License-Identifier: GPL-3.0-or-later
// The inside of a client: its main thread, SendThread and EventThread with their queues, and its watches.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// A client's card shows its threads only if it has this much room.
inline constexpr double kLeastThreadsHeight = 7, kLeastThreadsWidth = 17;

/// Returns the client's last answered call and its result, such as "getData /a" and "OK". Both are empty if there is
/// none.
std::pair<QString, QString> lastReplyWords(const ViewInput& in, const ClientView& client);

/// Returns the height that drawClientThreads() needs to show everything.
double threadsHeightOf(const ViewInput& in, const ClientView& client);
void drawClientThreads(Canvas& canvas, const ViewInput& in, const ClientView& client, const QRectF& room);

}  // namespace zab
