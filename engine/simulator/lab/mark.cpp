// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/mark.h"

#include "engine/core/base/digest.h"
#include "engine/simulator/world/world.h"

namespace zab {

std::uint32_t markOf(const World& world) {
    Digest d;
    for (int i = 1; i <= world.config().serverCount(); ++i) {
        const Host& host = world.host(ServerId{i});
        const Replica& r = host.server.replica();
        const bool up = host.life == Life::Up || host.life == Life::Frozen;
        d.add(up ? stateName(r.state()) : std::string_view());
        d.add(r.disk().acceptedEpoch.value_or(-1));
        d.add(r.disk().currentEpoch.value_or(-1));
        d.add(r.disk().log.last().value);
        if (up) d.add(r.lastProcessed().value);
    }
    for (const auto& host : world.clients()) {
        d.add(host->client.stateWord());
        d.add(host->client.lastZxid().value);
    }
    const auto mark = static_cast<std::uint32_t>(d.value() >> 32);
    return mark ? mark : 1;
}

}  // namespace zab
