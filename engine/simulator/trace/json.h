// SPDX-License-Identifier: GPL-3.0-or-later
// Events as JSON for a run whose servers have ids of their own.
#pragma once

#include "engine/core/base/my_ids.h"
#include "engine/simulator/trace/trace.h"

namespace zab {

/// As toJson(e, trace), which names servers by rank.
std::string toJson(const Event& e, const Trace& trace, const MyIds& myIds);

}  // namespace zab
