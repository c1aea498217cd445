// SPDX-License-Identifier: GPL-3.0-or-later
// One service in two registries at one moment (§13): plain values, part of the ClusterView.
#pragma once

#include "engine/core/base/types.h"
#include "engine/simulator/check/lookup_record.h"
#include "engine/simulator/lookup/consumer.h"

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace zab {

struct CapLeaseView {
    std::string instance, app;
    ClientId owner;
    SimTime registered, expiry;    ///< times, not durations
};
struct CapServerView {
    ServerId id;
    bool eureka = false;           ///< its process runs
    bool selfPreserving = false;
    int renewsLastMinute = 0, threshold = 0, expected = 0;   ///< more than `threshold` renewals are needed
    std::vector<CapLeaseView> leases;
    bool zooKeeper = false;        ///< its ZooKeeper server serves
    std::vector<std::string> znodes;   ///< instances as its tree has them, by path and name
};
struct CapClientView {
    ClientId id;
    ServerId at;                   ///< beside which it stands
    std::vector<std::string> provides;
    std::vector<std::string> cache;    ///< instances in its copy of Eureka's registry
    bool fetched = false;
    SimTime cacheAge;
    ServerId eurekaServer;         ///< the one that it asks
    SimTime every;                 ///< between two lookups; 0 = none
    std::vector<std::string> addresses;   ///< what it provides, or did last: a crashed provider keeps its name
    std::array<std::optional<LookupAnswer>, static_cast<std::size_t>(Registry::Count_)> answers;   ///< the newest of each
};
struct CapView {
    bool eureka = false;               ///< the run has it
    bool any = false;                  ///< something was provided or looked up
    SimTime lookupEvery;
    std::vector<std::string> paths;    ///< of the services
    std::vector<std::string> truth;    ///< instances that live
    std::vector<std::vector<ServerId>> sides;   ///< the groups of servers that are connected now; one without a partition
    LookupScore score;
    std::vector<CapServerView> servers;
    std::vector<CapClientView> clients;   ///< that have to do with services, or stand somewhere
};

}  // namespace zab
