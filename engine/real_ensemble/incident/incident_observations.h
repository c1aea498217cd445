// SPDX-License-Identifier: GPL-3.0-or-later
// An incident as the list of observations that the views play.
#pragma once

#include "engine/real_ensemble/incident/incident.h"
#include "engine/real_ensemble/observed/observed_input.h"

namespace zab::real {

constexpr std::size_t kMostObservations = 100'000;

struct IncidentObservations {
    ObservedInput input;
    std::size_t omitted = 0;  ///< sessions, notifications, transactions and votes, in this order, to stay within `most`
};

IncidentObservations observationsOf(const Incident& incident, std::size_t most = kMostObservations);

/// Returns the time that the app shows first: the start of the worst outage, or else the end of the incident.
WallTime mostTellingTime(const Incident& incident);

}  // namespace zab::real
