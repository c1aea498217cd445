// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/simulator/lab/cluster_view.h"

namespace zab {

/// As in ZooKeeper's States.isAlive(), a handle that has expired or failed to authenticate never connects again.
inline bool isHandleAlive(const ClientView& client) {
    return client.alive && !client.expired && client.state != ClientState::AuthFailed;
}

}  // namespace zab
