// SPDX-License-Identifier: GPL-3.0-or-later
// With groups or weights, no number of servers says what a quorum needs. A clause that counts servers then gets a tail
// in those terms, and is told without its own counts.
#pragma once

#include "engine/simulator/verdicts/clauses.h"
#include "engine/zookeeper/zab/quorum.h"

namespace zab {

/// `counted` are the servers that the clause counts, if they are known. Any other clause stays as it is.
Clause inQuorumTerms(Clause clause, const EnsembleConfig& config, std::optional<ServerSet> counted = {});
bool hasQuorumTerms(const Clause& clause);
/// Returns the clause's sentence without counts, in the context "Verdict", or null if it counts no servers.
const char* uncountedSentenceOf(ClauseId id);

}  // namespace zab
