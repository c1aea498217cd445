// SPDX-License-Identifier: GPL-3.0-or-later
// From the facts of the logs to what happened.
#pragma once

#include "engine/real_ensemble/incident/incident.h"

namespace zab::real {

Incident reconstruct(LogFacts facts);

}  // namespace zab::real
