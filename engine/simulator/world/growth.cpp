// SPDX-License-Identifier: GPL-3.0-or-later
// A run gets one more machine. Only a reconfig makes its server a member.
#include "engine/core/base/phrases.h"
#include "engine/simulator/world/world.h"

#include <utility>

namespace zab {
namespace {

MembershipRef newestListIn(const World& world) {
    MembershipRef newest;
    for (const MemberConfig& member : world.config().members) {
        const MembershipRef& list = world.host(member.id).server.replica().disk().activeList;
        if (list && (!newest || list->version > newest->version)) newest = list;
    }
    return newest;
}

void appendStranger(std::shared_ptr<const EnsembleConfig>& file, const MemberConfig& stranger) {
    if (!file) return;
    auto grown = std::make_shared<EnsembleConfig>(*file);
    grown->members.push_back(stranger);
    file = std::move(grown);
}

}  // namespace

EnsembleConfig World::newestConfig() const {
    const MembershipRef newest = newestListIn(*this);
    return newest ? newest->in(config()) : config();
}

ServerSet World::nonmembers() const {
    ServerSet found;
    if (!config().reconfigEnabled) return found;
    const MembershipRef newest = newestListIn(*this);
    for (const MemberConfig& member : config().members)
        if (newest ? !newest->members.contains(config().myIds.of(member.id)) : !member.listed) found.add(member.id);
    return found;
}

Phrase World::obstacleToGrowth(ServerId server) const {
    const ServerId next{config().serverCount() + 1};
    if (next.value > kMaxServers) return say::tooManyServers(kMaxServers);
    if (next.value > scenario().maxServers) return say::noRoomForServer(next.value);
    if (server != next) return say::nextServerIs(next);
    if (config().standalone()) return say::standaloneCannotGrow;
    return hasEureka() ? Phrase(say::eurekaCannotGrow) : Phrase();
}

void World::grow() {
    const int before = config().serverCount();
    const MemberConfig stranger{.id = ServerId{before + 1}, .listed = false};
    const MembershipRef list = newestListIn(*this);
    auto grown = std::make_shared<Scenario>(scenario());
    grown->ensemble.members.push_back(stranger);
    m_config = std::move(grown);

    for (Cow<Host>& shared : m_hosts) {
        Host& old = shared.edit();
        appendStranger(old.config, stranger);
        appendStranger(old.zooCfg, stranger);
        old.server.editReplica().makeRoomFor(stranger);
    }
    Host added(Server(config(), stranger.id));
    added.dataLogDir = {scenario().disk.fsync, scenario().disk.jitter};
    added.server.editReplica().editDisk().activeList = list;
    m_hosts.emplace_back(std::move(added));

    Line usual;
    usual.latency = scenario().network.latency;
    usual.jitter = scenario().network.jitter;
    usual.lossPpm = scenario().network.lossPpm;
    usual.duplicatePpm = scenario().network.duplicatePpm;
    for (std::ptrdiff_t row = before; row > 0; --row) m_lines.emplace(m_lines.begin() + row * before, Line(usual));
    for (int column = 0; column <= before; ++column) m_lines.emplace_back(Line(usual));

    // A client that is cut off from everything stays so.
    const std::uint32_t oldLines = ClientHost::allLines(before);
    for (Cow<ClientHost>& shared : m_clients) {
        ClientHost& h = shared.edit();
        h.client.setServerCount(before + 1);
        for (std::uint32_t* cut : {&h.cutUp, &h.cutDown})
            if (*cut == oldLines) *cut = ClientHost::allLines(before + 1);
    }
}

}  // namespace zab
