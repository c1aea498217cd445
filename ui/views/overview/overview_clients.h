// SPDX-License-Identifier: GPL-3.0-or-later
// Clients beside their servers, with their last call and its reply. Those that do not fit are counted.
#pragma once

#include "ui/views/kit/parts.h"
#include "ui/views/overview/overview_ways.h"

namespace zab::overview {

using ClientsByServer = std::map<ServerId, std::vector<const ClientView*>>;

/// Draws the clients and adds their connections to `ways`. Returns how many had no room even to be counted at their
/// server.
int drawClients(Canvas& canvas, const ViewInput& in, const ClientsByServer& clients, const Floor& floor, Ways& ways,
                FreeRoom& room);

}  // namespace zab::overview
