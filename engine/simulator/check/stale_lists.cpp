// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/check/stale_lists.h"

#include "engine/simulator/world/world.h"
#include "engine/zookeeper/client/recipes/caches.h"
#include "engine/zookeeper/tree/paths.h"

#include <algorithm>
#include <set>

namespace zab {
namespace {

using Addresses = std::set<std::string>;

bool runsOn(const World& world, ServerId server) {
    return world.host(server).life == Life::Up || world.host(server).life == Life::Frozen;
}

/// A lookup reports a space in an address as an underscore.
Addresses zooKeeperListOn(const World& world, ServerId server, const std::string& path) {
    std::vector<std::string> addresses = instancesIn(world.host(server).server.tree(), path);
    for (std::string& address : addresses) std::ranges::replace(address, ' ', '_');
    return {addresses.begin(), addresses.end()};
}

/// A server that lags does not make the others wrong, so only the one that replied and the most advanced one count.
std::vector<Addresses> zooKeeperLists(const World& world, ServerId replier, const std::string& path) {
    ServerId newest = replier;
    for (const MemberConfig& member : world.config().members)
        if (runsOn(world, member.id) &&
            (!newest || world.host(member.id).server.applied() > world.host(newest).server.applied()))
            newest = member.id;
    std::vector<Addresses> lists;
    for (const ServerId server : {replier, newest})
        if (server) lists.push_back(zooKeeperListOn(world, server, path));
    return lists;
}

/// That of the server which the client asks comes first.
std::vector<Addresses> eurekaLists(const World& world, ServerId asked, const std::string& path) {
    std::vector<Addresses> lists;
    for (const MemberConfig& member : world.config().members) {
        const EurekaHost* host = world.eureka(member.id);
        if (!host || !host->up) continue;
        Addresses& list = *lists.emplace(member.id == asked ? lists.begin() : lists.end());
        const auto& apps = host->server.registry().apps();
        if (const auto app = apps.find(eurekaApp(path)); app != apps.end())
            for (const auto& [instance, lease] : app->second) list.insert(instance);
    }
    return lists;
}

bool isOnSideWithQuorum(const World& world, ServerId server, const std::vector<std::uint32_t>& sides) {
    const auto has = [](std::uint32_t side, ServerId id) { return (side & (1U << (id.value - 1))) != 0; };
    const auto side = std::ranges::find_if(sides, [&](std::uint32_t one) { return has(one, server); });
    ServerSet running;
    for (const MemberConfig& member : world.config().members)
        if (has(*side, member.id) && runsOn(world, member.id)) running.add(member.id);
    return isQuorum(world.configOf(server), running);
}

}  // namespace

std::vector<std::string> instancesIn(const DataTree& tree, const std::string& path) {
    std::vector<std::string> addresses;
    for (const std::string& child : tree.children(path))
        if (const Znode* znode = tree.find(joinPath(path, child)))
            addresses.push_back(addressIn(znode->data).empty() ? znode->data : addressIn(znode->data));
    return addresses;
}

LookupKind whyStale(const World& world, const StaleList& list, const std::vector<std::uint32_t>& sides) {
    const ClientHost& host = *world.clients()[static_cast<std::size_t>(list.client.value - 1)];
    const bool isEureka = list.registry == Registry::Eureka;
    const ServerId server = host.client.state() == Client::State::Connected ? host.client.server() : ServerId();
    const std::vector<Addresses> lists =
        isEureka ? eurekaLists(world, world.service(list.client)->discovery.server(), list.path)
                 : zooKeeperLists(world, list.registry == Registry::ZooKeeper ? server : ServerId(), list.path);
    if (lists.empty()) return LookupKind::CutOff;

    Addresses named;
    bool namesLostInstance = false;
    for (const JudgedInstance& instance : list.instances) {
        if (instance.verdict == JudgedInstance::Verdict::Missing) continue;
        named.insert(instance.address);
        namesLostInstance = namesLostInstance || instance.verdict != JudgedInstance::Verdict::Right;
    }
    const bool disagree = std::ranges::adjacent_find(lists, std::not_equal_to()) != lists.end();
    if (named != lists.front() && (isEureka || !disagree)) return LookupKind::OldCopy;
    if (disagree) return LookupKind::Disputed;

    // Any Eureka server takes registrations, so each side of a partition can miss some.
    const bool hearsOfChanges = isEureka ? sides.size() == 1 : server && isOnSideWithQuorum(world, server, sides);
    if (!hearsOfChanges || host.cutDown != 0) return LookupKind::CutOff;
    return namesLostInstance ? LookupKind::NotExpired : LookupKind::NotRegistered;
}

}  // namespace zab
