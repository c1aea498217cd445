// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/verdicts/write_speed.h"

#include "engine/simulator/world/command_traits.h"

namespace zab {

std::optional<Clause> speedOfWrite(ClientId client, ServerId server, SimTime took, const Reach& reach) {
    using enum ClauseId;
    const ServerId leader = reach.workingLeader;
    if (!leader) return {};
    const Scenario& normal = reach.world.scenario();
    const SimTime roundTrip = normal.network.latency * 2, usual = roundTrip * 3 + normal.disk.fsync;
    const CommitDelay delay = reach.commitDelay();
    if (took < std::max(kSlowDisk, usual + usec(usual.us / 2))) {
        const bool hasSkippedOne = any(serversWith(
            delay.slow, [&](ServerId s) { return reach.fsyncTime(s) + reach.linkTime(leader, s) * 2 > took; }));
        return hasSkippedOne && delay.total < took ? std::optional(clauseOf(WriteWasQuick, client, took))
                                                   : std::nullopt;
    }
    struct Share {
        SimTime extra;
        Clause clause;
    };
    const Clause slow = clauseOf(WriteTook, client, took);
    const auto& delays = reach.world.clientFaults().delays;
    const std::array shares{
        Share{delay.ofDisks - normal.disk.fsync, clauseOf(WriteWasSlow, client, took)},
        Share{delay.total - delay.ofDisks - roundTrip, continued(slow, BecauseQuorumLinks)},
        Share{reach.linkTime(server, leader) * 2 - roundTrip, continued(slow, BecauseOwnLink, server, leader)},
        Share{reach.server(leader).timeOf(Processor::Prepare), continued(slow, BecauseSlowProcessor, leader)},
        Share{reach.server(server).timeOf(Processor::Final), continued(slow, BecauseSlowProcessor, server)},
        Share{delays.contains(client) ? delays.at(client) * 2 : SimTime(), continued(slow, BecauseDelayed)}};
    // A cause is named only if it accounts for much of the time, and this write has really met it.
    const Share& largest = *std::ranges::max_element(shares, {}, &Share::extra);
    if (largest.extra * 3 > took && largest.extra < took * 3) return largest.clause;
    const bool hasPoorLinks =
        isInForce({.part = CommandTraits::Part::LinkQuality, .servers = only(leader)}, reach.world);
    return largest.extra.us > 0 || hasPoorLinks ? std::optional(slow) : std::nullopt;
}

Clause exceptOverSlowLinks(const Clause& clause, ServerSet servers, const Reach& reach) {
    const ServerSet distant = serversWith(servers, [&reach](ServerId s) {
        return reach.linkTime(s, reach.workingLeader) > reach.world.scenario().network.latency;
    });
    return any(distant) ? continued(clause, ClauseId::ButOwnClientsWait, distant) : clause;
}

}  // namespace zab
