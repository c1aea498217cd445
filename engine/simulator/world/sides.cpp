// SPDX-License-Identifier: GPL-3.0-or-later
// A client on one side of a partition is attached to a server of that side until the partition is healed.
#include "engine/simulator/world/world.h"

#include <algorithm>
#include <utility>

namespace zab {

// A link that works in one direction still joins its two ends, as in the views.
bool World::isPartitioned() const {
    std::vector<ServerId> reached{ServerId{1}};
    for (std::size_t i = 0; i < reached.size(); ++i)
        for (const MemberConfig& other : config().members) {
            const bool isCut = line(reached[i], other.id).cut && line(other.id, reached[i]).cut;
            if (!isCut && std::ranges::count(reached, other.id) == 0) reached.push_back(other.id);
        }
    return std::ssize(reached) < config().serverCount();
}

void World::joinSide(ClientId client, const std::vector<ServerId>& side, Trace& trace, EventId cause) {
    if (!isPartitioned()) return;
    ClientHost& h = editClient(client);
    // Partitions add up, so the client must not get past an earlier one.
    const ServerId present = h.at ? h.at : h.client.server();
    const ServerId nearest = *std::ranges::min_element(
        side, {}, [&](ServerId server) { return std::pair(server != present, present && line(present, server).cut); });
    if (nearest == h.at) return;
    if (!h.atWhenHealed) h.atWhenHealed = h.at;
    standAt(client, nearest, trace, cause);
}

void World::leaveHealedSides(Trace& trace, EventId cause) {
    for (int i = 1; i <= std::ssize(m_clients); ++i) {
        const ClientHost& h = *m_clients[static_cast<std::size_t>(i - 1)];
        const std::optional<ServerId> home = h.atWhenHealed;
        if (!home || isPartitioned()) continue;
        editClient(ClientId{i}).atWhenHealed.reset();
        standAt(ClientId{i}, *home, trace, cause);
    }
}

}  // namespace zab
