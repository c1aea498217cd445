// SPDX-License-Identifier: GPL-3.0-or-later
// The servers and the clients of the Overview.
#pragma once

#include "ui/views/kit/parts.h"
#include "ui/views/overview/overview_ways.h"

namespace zab::overview {

void drawServers(Canvas& canvas, const ViewInput& in, const Floor& floor, FreeRoom& room);
/// Beside the leader, while a write is under way: how many servers have saved it.
void drawLeadersCount(Canvas& canvas, const ViewInput& in, const Floor& floor, const Ways& ways, FreeRoom& room);
/// Why a server refused to start or exited, in a note beside it.
void drawRefusals(Canvas& canvas, const ViewInput& in, const Floor& floor, const Ways& ways, FreeRoom& room);

using ClientsByServer = std::map<ServerId, std::vector<const ClientView*>>;

/// Draws the clients and adds their connections to `ways`. Returns how many had no room even to be counted at their
/// server.
int drawClients(Canvas& canvas, const ViewInput& in, const ClientsByServer& clients, const Floor& floor, Ways& ways,
                FreeRoom& room);

}  // namespace zab::overview
