// SPDX-License-Identifier: GPL-3.0-or-later
// World and observer -> CapView.
#include "engine/simulator/lab/cap_view.h"

#include "engine/simulator/check/service_observer.h"
#include "engine/simulator/check/stale_lists.h"
#include "engine/simulator/world/world.h"

#include <algorithm>

namespace zab {
namespace {

std::vector<ServerId> serversOf(std::uint32_t side) {
    std::vector<ServerId> servers;
    for (int i = 1; i <= kMaxServers; ++i)
        if (side & (1U << (i - 1))) servers.push_back(ServerId{i});
    return servers;
}

CapServerView serverView(const World& world, ServerId id, const std::vector<std::string>& paths) {
    CapServerView v;
    v.id = id;
    if (const EurekaHost* h = world.eureka(id); h && h->up) {
        const InstanceRegistry& r = h->server.registry();
        v.eureka = true;
        v.selfPreserving = r.selfPreserving();
        v.renewsLastMinute = r.renewsLastMinute();
        v.threshold = r.threshold();
        v.expected = r.expected();
        for (const auto& [app, leases] : r.apps())
            for (const auto& [instance, lease] : leases) v.leases.push_back({instance, app, lease.holder->owner, lease.registered, lease.expiry()});
    }
    const Server& server = world.host(id).server;
    v.zooKeeper = world.host(id).life == Life::Up && server.replica().serving();
    for (const std::string& path : paths)
        for (std::string& address : instancesIn(server.tree(), path)) v.znodes.push_back(std::move(address));
    return v;
}

CapClientView clientView(const World& world, const ServiceObserver& observer, ClientId id) {
    CapClientView v;
    v.id = id;
    v.at = world.clients()[static_cast<std::size_t>(id.value - 1)]->at;
    const ServiceHost* h = world.service(id);
    if (!h) return v;
    for (const auto& [path, instance] : h->provided) v.provides.push_back(instance);
    for (const InstanceRef& i : h->discovery.cache()) v.cache.push_back(i->id);
    v.fetched = h->discovery.hasFetched();
    if (v.fetched) v.cacheAge = world.now() - h->discovery.asOf();
    v.eurekaServer = h->discovery.server();
    if (!h->consumer.traffic().empty()) v.every = h->consumer.traffic().front().interval;
    for (std::size_t r = 0; r < v.answers.size(); ++r)
        if (const LookupAnswer* answer = observer.lastAnswer(id, static_cast<std::int32_t>(r))) v.answers[r] = *answer;
    return v;
}

/// A consumer has its place from the moment it watches a service, before its first lookup.
bool discovers(const World& world, ClientId id) {
    const Recipes& recipes = world.clients()[static_cast<std::size_t>(id.value - 1)]->client.recipes();
    for (std::size_t i = 0; i < recipes.size(); ++i)
        if (recipes.options(i).role == RecipeRole::Discover) return true;
    return false;
}

bool takesPart(const World& world, const CapClientView& c) {
    if (c.at || !c.provides.empty() || c.every.us > 0 || c.fetched) return true;
    const Client::State state = world.clients()[static_cast<std::size_t>(c.id.value - 1)]->client.state();
    const bool hasAsked = std::ranges::any_of(c.answers, [](const auto& answer) { return answer.has_value(); });
    if (state == Client::State::Dead) return hasAsked || !c.addresses.empty();   // a crash is no reason to vanish
    const auto& ofEureka = c.answers[static_cast<std::size_t>(Registry::Eureka)];
    if (ofEureka && ofEureka->outcome != LookupOutcome::Refused) return false;   // it had a copy, and has shut down
    return hasAsked && state != Client::State::Closed;
}

}  // namespace

CapView buildCap(const World& world, const ServiceObserver& observer) {
    CapView v;
    v.eureka = world.hasEureka();
    v.any = observer.sawAny();
    const bool stands = std::any_of(world.clients().begin(), world.clients().end(), [](const auto& c) { return static_cast<bool>(c->atWhenHealed.value_or(c->at)); });
    if (!v.eureka && !v.any && !stands) return v;
    v.paths = observer.paths();
    for (const std::string& path : v.paths)
        for (const auto& [instance, reachable] : observer.truth(path, {})) v.truth.push_back(instance);
    for (const std::uint32_t side : observer.sides()) v.sides.push_back(serversOf(side));
    v.score = observer.score();
    std::map<ClientId, std::vector<std::string>> addresses = observer.addresses();
    for (int i = 1; i <= static_cast<int>(world.clients().size()); ++i) {
        const ClientId id{i};
        CapClientView c = clientView(world, observer, id);
        c.addresses = std::move(addresses[id]);
        const bool hasPlace = (c.at || world.service(id)) && takesPart(world, c);
        if (!hasPlace && !discovers(world, id)) continue;
        v.lookupEvery = std::max(v.lookupEvery, c.every);
        v.clients.push_back(std::move(c));
    }
    for (int i = 1; i <= world.config().serverCount(); ++i) v.servers.push_back(serverView(world, ServerId{i}, v.paths));
    return v;
}

}  // namespace zab
