// SPDX-License-Identifier: GPL-3.0-or-later
// What `traffic on` has set up: three clients with a TrafficJob each, and a network slow enough to watch.
#pragma once

#include "engine/core/base/types.h"

namespace zab {

struct Traffic {
    static constexpr int kClients = 3;

    bool isOn = false;
    ClientId first{};  ///< of its clients; the same ones are used when it starts again
    SimTime delay{};   ///< what each packet between two servers takes longer, give or take a quarter

    bool has(ClientId client) const {
        return isOn && client.value >= first.value && client.value < first.value + kClients;
    }
};

}  // namespace zab
