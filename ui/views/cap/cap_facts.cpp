// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/cap/cap_facts.h"

#include <algorithm>

namespace zab {
namespace {

bool isCapConsumer(const CapClientView& client) {
    return client.addresses.empty() || client.every.us > 0 ||
           std::ranges::any_of(client.answers, [](const auto& answer) { return answer.has_value(); });
}

/// A partition gives every client a place, also one that has only made ordinary requests.
bool isCapBystander(const CapClientView& service, const ClientView& process, const ClusterView& cluster) {
    const auto discovers = [&process](const RecipeView& recipe) {
        const RecipePartView* part = findBy(recipe.parts, process.id, &RecipePartView::client);
        return part && part->role == "discover";
    };
    return std::ranges::none_of(cluster.recipes, discovers) && process.newest.op != OpCode::None &&
           service.addresses.empty() && service.every.us == 0 &&
           std::ranges::none_of(service.answers, [](const auto& answer) { return answer.has_value(); });
}

}  // namespace

std::vector<CapSide> capSidesOf(const ClusterView& cluster) {
    const CapView& cap = cluster.cap;
    std::vector<CapSide> sides(cap.sides.size() + 1);
    const auto sideAt = [&](ServerId at) -> CapSide& {
        const auto found = std::ranges::find_if(cap.sides, [&](const std::vector<ServerId>& servers) {
            return cap.sides.size() == 1 || std::ranges::count(servers, at) > 0;
        });
        return sides[static_cast<std::size_t>(found - cap.sides.begin())];
    };
    for (const ServerView& server : cluster.servers) sideAt(server.id).servers.push_back(&server);
    for (const CapClientView& service : cap.clients) {
        const ClientView* process = clientIn(cluster, service.id);
        if (!process || isCapBystander(service, *process, cluster)) continue;
        CapClient client{process, &service, false};
        client.hasCopyRow = cap.eureka && client.answerOf(Registry::ZooKeeperCache);
        CapSide& side = sideAt(service.at);
        (isCapConsumer(service) ? side.consumers : side.providers).push_back(client);
    }
    if (sides.back().providers.empty() && sides.back().consumers.empty()) sides.pop_back();
    return sides;
}

Registry capRivalOf(const CapView& cap) { return cap.eureka ? Registry::Eureka : Registry::ZooKeeperCache; }

bool isSmallCapLesson(const ViewInput& in) {
    return in.isPlain() && in.cluster.cap.any && in.cluster.servers.size() <= 3 && in.cluster.cap.clients.size() <= 2;
}

}  // namespace zab
