// SPDX-License-Identifier: GPL-3.0-or-later
// Why a registry's list was stale. A list on which the servers agree breaks no promise of consistency.
#pragma once

#include "engine/simulator/check/lookup_record.h"
#include "engine/simulator/lookup/consumer.h"

namespace zab {

class DataTree;
class World;

/// Returns the addresses that the children of `path` hold, in the order of the children's names.
std::vector<std::string> instancesIn(const DataTree& tree, const std::string& path);

struct StaleList {
    ClientId client;
    Registry registry{};
    std::string path;
    const std::vector<JudgedInstance>& instances;
};

/// Returns why a list that the client has just received is stale. Each entry of `sides` is a group of connected
/// servers, with one bit for each server.
LookupKind whyStale(const World& world, const StaleList& list, const std::vector<std::uint32_t>& sides);

}  // namespace zab
