// SPDX-License-Identifier: GPL-3.0-or-later
// Qt's event loop asks the kernel about every socket at each turn: with 1,000 idle sessions that takes a third of a
// core. This one is told which are ready.
#pragma once

namespace zab {

/// For the main thread, before its QCoreApplication is made. Does nothing where there is no epoll.
void dispatchByEpoll();

}  // namespace zab
