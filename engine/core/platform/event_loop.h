// SPDX-License-Identifier: GPL-3.0-or-later
// Qt's event loop asks the kernel about every socket at each turn: with 1,000 idle sessions that takes a third of a
// core. On Linux, ours uses epoll and is told which sockets are ready.
#pragma once

namespace zab::platform {

/// For the main thread, before its QCoreApplication is made. Other systems keep Qt's event loop.
void prepareEventLoopForManySockets();

}  // namespace zab::platform
