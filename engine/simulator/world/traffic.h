// SPDX-License-Identifier: GPL-3.0-or-later
// What `traffic on` has set up: three clients with a TrafficJob each, and a network slow enough to watch.
#pragma once

#include "engine/core/base/types.h"

namespace zab {

struct Traffic {
    static constexpr int kClients = 3;

    bool isOn = false;
    ClientId first{};  ///< the first traffic client; the same clients are reused when traffic starts again
    SimTime delay{};   ///< the extra delay of each packet between two servers, give or take a quarter

    bool has(ClientId client) const {
        return isOn && client.value >= first.value && client.value < first.value + kClients;
    }
};

}  // namespace zab
