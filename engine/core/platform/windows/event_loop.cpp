// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/event_loop.h"

namespace zab::platform {

// Windows already tells Qt's event loop which sockets are ready.
void prepareEventLoopForManySockets() {}

}  // namespace zab::platform
