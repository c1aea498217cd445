// SPDX-License-Identifier: GPL-3.0-or-later
// An incident as JSON, in the shape that tests/incidents/README.md describes.
#pragma once

#include "engine/incident/incident.h"

namespace zab::real {

/// Servers are named by their id. What the input cannot tell is null or left out.
std::string incidentJson(const Incident& incident);

}  // namespace zab::real
