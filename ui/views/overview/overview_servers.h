// SPDX-License-Identifier: GPL-3.0-or-later
// The cards of the servers: last zxid, the values that are followed, and badges for standing conditions.
#pragma once

#include "ui/views/kit/parts.h"
#include "ui/views/overview/overview_ways.h"

namespace zab::overview {

void drawServers(Canvas& canvas, const ViewInput& in, const Floor& floor, FreeRoom& room);
/// Why a server refused to start or exited, in a note beside it.
void drawRefusals(Canvas& canvas, const ViewInput& in, const Floor& floor, const Ways& ways, FreeRoom& room);

}  // namespace zab::overview
