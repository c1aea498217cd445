// SPDX-License-Identifier: GPL-3.0-or-later
// An incident as JSON, in the shape that tests/incidents/README.md describes.
#pragma once

#include "engine/real_ensemble/incident/incident.h"

namespace zab::real {

/// What the summary says in the user's language.
struct IncidentRemarks {
    struct LikelyCause {
        std::string text;
        std::optional<WallTime> at;
        Evidence evidence;
    };
    std::vector<LikelyCause> causes;
    std::vector<std::string> warnings;  ///< about files that were skipped or read in part
};

/// Servers are named by their id. What the input cannot tell is null or left out.
std::string incidentJson(const Incident& incident, const IncidentRemarks& remarks = {});

}  // namespace zab::real
