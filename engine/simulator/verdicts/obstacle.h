// SPDX-License-Identifier: GPL-3.0-or-later
// What keeps a client from getting its reply, and the servers from electing a leader.
#pragma once

#include "engine/simulator/facts/reach.h"
#include "engine/simulator/verdicts/clauses.h"

#include <optional>

namespace zab {

/// Whether the proposal has every ACK that it can get, and still has no quorum.
bool lacksAcks(const Reach& reach, ServerId leader, const Outstanding& proposal);

/// Follows the client's connection attempt or open requests to the first obstacle that only a timeout or a repair can
/// remove. Returns nothing if there is none, or while one of their packets is still in flight.
std::optional<Clause> obstacleOf(const Reach& reach, ClientId client);

/// One clause for each reason why some of `absent` do not serve.
std::vector<Clause> absencesOf(const Reach& reach, ServerSet absent);

/// Returns a clause if too few voters run or reach each other, and nothing if a quorum could form.
std::optional<Clause> obstacleToElection(const Reach& reach);

}  // namespace zab
