// SPDX-License-Identifier: GPL-3.0-or-later
// What the two tables of rules share: those for outages, and those for everything else.
#pragma once

#include "engine/real_ensemble/diagnosis/diagnosis.h"

#include <algorithm>
#include <array>

namespace zab::real {

using Clues = std::vector<IncidentEvent>;
using CauseMatch = std::optional<Diagnosis>;

/// Two servers may log the same event this far apart.
constexpr WallTime kSlackMs = 500;

/// How long a leader and a follower wait for each other; zoo_sample.cfg's value if the logs do not tell.
inline WallTime patienceOf(const Incident& incident) {
    const bool isKnown = incident.tickTimeMs > 0 && incident.tickTimeMs < 1'000'000 && incident.syncLimit > 0 &&
                         incident.syncLimit < 1'000'000;
    return isKnown ? incident.tickTimeMs * incident.syncLimit : 10'000;
}

inline bool involves(const IncidentEvent& one, MyId server) { return std::ranges::binary_search(one.servers, server); }

inline std::vector<MyId> serversOf(const Clues& clues) {
    std::vector<MyId> servers;
    for (const IncidentEvent& clue : clues) addServers(servers, clue.servers);
    return servers;
}

inline bool stopsAServer(const IncidentEvent& one) {
    return one.problem != nullptr && one.problem->harm == Harm::Stops;
}

/// Whether the reason that a leader has logged for stepping down is its quorum.
inline bool lacksQuorum(const IncidentEvent& stepDown) {
    return std::ranges::any_of(std::array{"sufficient", "followers", "synced"},
                               [&](const char* word) { return stepDown.text.find(word) != std::string::npos; });
}

/// Why the leader was lost.
Diagnosis explainOutage(const Incident& incident, const std::vector<IncidentEvent>& all,
                        const LeaderlessPeriod& outage);
/// Explains why the next leader took so long to emerge, if elections failed.
CauseMatch explainDelay(const Incident& incident, const std::vector<IncidentEvent>& all,
                        const LeaderlessPeriod& outage);
/// Adds the known problems to `causes`, and drops the causes that those problems explain better.
void addKnownCauses(const Incident& incident, std::vector<Diagnosis>& causes);

/// A follower forwards its clients' heartbeats. If the follower is cut off, the sessions of healthy clients expire.
const IncidentEvent* silenceOfServerAt(const std::vector<IncidentEvent>& all, const IncidentEvent& expiry,
                                       WallTime patience);

}  // namespace zab::real
