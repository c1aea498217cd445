// SPDX-License-Identifier: GPL-3.0-or-later
// The votes between the servers of the ring, and the one that has just arrived.
#pragma once

#include "ui/views/kit/parts.h"
#include "ui/views/kit/ring.h"

namespace zab {

void drawVotesInFlight(Canvas& canvas, const ViewInput& in, const Ring& ring);

}  // namespace zab
