// SPDX-License-Identifier: GPL-3.0-or-later
// Clauses about membership changes, and about servers that started together.
#pragma once

#include "engine/simulator/facts/reach.h"
#include "engine/simulator/verdicts/clauses.h"

#include <optional>
#include <vector>

namespace zab {

/// Who has joined, left or changed roles, each with the new quorum.
std::vector<Clause> membershipChanges(const EnsembleConfig& before, const EnsembleConfig& after);

/// Returns the tail that says how few voters of the requested membership are synchronized with the leader. Returns
/// nothing if they are a quorum, or if the membership is invalid.
std::optional<Clause> shortfallOf(const Request& request, ServerId leader, const Reach& reach);

/// Whether a reconfig has given the new leader its role.
bool wasNamed(const Event& established, const Reach& reach, const Trace& trace);
/// The wording of a write's fate under such a leader.
ClauseId withoutElection(ClauseId fate);

/// Returns a clause if the winner was started after a quorum of other servers, but at the same instant as a server that
/// this quorum needed. With time between the starts, that quorum would have elected another leader.
std::optional<Clause> startedAtOnce(const Reach& reach, const Trace& trace, ServerId winner);

/// Whether a server restarts with a saved configuration that lacks it. A real one exits then (QuorumPeer.start).
bool startsWithoutOwnId(const Event& started, const Reach& reach, const Trace& trace);

}  // namespace zab
