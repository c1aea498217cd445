// SPDX-License-Identifier: GPL-3.0-or-later
// Links with their faults, and the messages in flight.
#pragma once

#include "ui/views/kit/parts.h"
#include "ui/views/overview/overview_ways.h"

namespace zab::overview {

/// Draws only the lines of the links, because they lie under the cards.
void drawLinks(Canvas& canvas, const ViewInput& in, const Floor& floor, const Ways& ways);

struct UndrawnMessages {
    int held = 0;  ///< at a cut link
    int inFlight = 0;
};
/// What lies on the links: the marks of faults, the messages, and the scissors.
UndrawnMessages drawTraffic(Canvas& canvas, const ViewInput& in, const Ways& ways, FreeRoom& room);

}  // namespace zab::overview
