// SPDX-License-Identifier: GPL-3.0-or-later
// The messages between the servers of the ring, and the votes that have just changed something.
#pragma once

#include "ui/views/kit/parts.h"
#include "ui/views/kit/ring.h"

namespace zab {

void drawVotesInFlight(Canvas& canvas, const ViewInput& in, const Ring& ring);

}  // namespace zab
