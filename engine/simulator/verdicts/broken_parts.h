// SPDX-License-Identifier: GPL-3.0-or-later
// What is said about each part that a fault can break, and how it is repaired. Both follow from the row of traits.
#pragma once

#include "engine/simulator/facts/reach.h"
#include "engine/simulator/verdicts/clauses.h"
#include "engine/simulator/world/command_traits.h"

namespace zab {

/// The present state of the part that a fault or a repair was aimed at. A fault that is in force always has one.
std::optional<Clause> conditionOf(const CommandTraits& action, const Reach& reach);

/// Names all servers whose log takes that long to fsync.
Clause fsyncClause(SimTime latency, const Reach& reach);
/// Continues a clause about the logs of some servers with their jitter, if that is worth telling.
Clause withDiskJitter(const Clause& clause, const Reach& reach);

struct Remedy {
    Clause label;
    std::vector<Command> commands = {};
};

/// The commands end isInForce(). There are none if nothing is broken.
Remedy repairOf(const CommandTraits& fault, const Reach& reach);

}  // namespace zab
