// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/network_sides.h"

#include "ui/views/kit/parts.h"

namespace zab {

std::vector<std::vector<ServerId>> networkSides(const ClusterView& cluster) {
    std::map<ServerId, ServerId> firstOfSide;
    for (const ServerView& server : cluster.servers) firstOfSide[server.id] = server.id;
    for (const LinkView& link : cluster.links) {
        const ServerId a = firstOfSide[link.a], b = firstOfSide[link.b];
        if (a == b || (link.cutAB && link.cutBA)) continue;
        for (auto& [server, first] : firstOfSide)
            if (first == std::max(a, b)) first = std::min(a, b);
    }
    std::map<ServerId, std::vector<ServerId>> members;
    for (const auto& [server, first] : firstOfSide) members[first].push_back(server);
    std::vector<std::vector<ServerId>> sides;
    sides.reserve(members.size());
    for (auto& [first, side] : members) sides.push_back(std::move(side));
    return sides;
}

std::vector<HealLink> linksAcrossBorder(const ClusterView& cluster, ServerId one, ServerId other) {
    std::map<ServerId, std::size_t> sideOf;
    for (std::size_t i = 0; const std::vector<ServerId>& side : networkSides(cluster)) {
        for (const ServerId server : side) sideOf[server] = i;
        ++i;
    }
    std::vector<HealLink> links;
    for (const LinkView& link : cluster.links)
        if (std::minmax(sideOf[link.a], sideOf[link.b]) == std::minmax(sideOf[one], sideOf[other]))
            links.push_back({link.a, link.b});
    return links;
}

}  // namespace zab
