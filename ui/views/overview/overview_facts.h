// SPDX-License-Identifier: GPL-3.0-or-later
// What the Overview shows, gathered from the engine's state: the sides of the network and the clients'
// servers.
#pragma once

#include "ui/views/kit/leadership.h"
#include "ui/views/kit/network_sides.h"
#include "ui/views/kit/server_conditions.h"

namespace zab::overview {

/// Every client, under the server that it uses or used last. A partition keeps it at the server on its own side.
std::map<ServerId, std::vector<const ClientView*>> clientsByServer(const ViewInput& in,
                                                                   const std::vector<ServerIds>& sides);

}  // namespace zab::overview
