// SPDX-License-Identifier: GPL-3.0-or-later
// How long a write took, and which slow part accounts for that.
#pragma once

#include "engine/simulator/facts/reach.h"
#include "engine/simulator/verdicts/clauses.h"

namespace zab {

/// For a write through `server` that has just succeeded. Returns nothing unless some part is slow.
std::optional<Clause> speedOfWrite(ClientId client, ServerId server, SimTime took, const Reach& reach);

/// Continues a clause about quick commits with those of `servers` whose own clients still wait for a slow link.
Clause exceptOverSlowLinks(const Clause& clause, ServerSet servers, const Reach& reach);

}  // namespace zab
