// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/verdicts/countdown.h"

#include "engine/simulator/world/world.h"

namespace zab {

std::vector<Countdown> countdownsOf(const World& world) {
    std::vector<Countdown> all;
    for (const MemberConfig& m : world.config().members) {
        const Host& host = world.host(m.id);
        const auto* role = std::get_if<Learning>(&host.server.replica().role());
        if (host.life != Life::Up || !role || !host.server.serves()) continue;
        if (world.line(role->leader, m.id).cut || world.host(role->leader).life == Life::Frozen)
            all.push_back({Countdown::Kind::GivesUpOnLeader, m.id, role->leader, role->lastHeard,
                           role->lastHeard + world.configOf(m.id).syncTimeout()});
    }
    return all;
}

}  // namespace zab
