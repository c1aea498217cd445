// SPDX-License-Identifier: GPL-3.0-or-later
// Why a registry's list was stale. A list on which the servers agree breaks no promise of consistency.
#pragma once

#include "engine/simulator/check/lookup_record.h"
#include "engine/simulator/lookup/consumer.h"

namespace zab {

class DataTree;
class World;

/// The addresses in the znodes below `path`, by the names of the znodes.
std::vector<std::string> instancesIn(const DataTree& tree, const std::string& path);

struct StaleList {
    ClientId client;
    Registry registry{};
    std::string path;
    const std::vector<JudgedInstance>& instances;
};

/// The client has just got the list. `sides`: the groups of servers that are connected, a bit for each server.
LookupKind whyStale(const World& world, const StaleList& list, const std::vector<std::uint32_t>& sides);

}  // namespace zab
