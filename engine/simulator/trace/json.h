// SPDX-License-Identifier: GPL-3.0-or-later
// Events as JSON for a run whose servers have ids of their own.
#pragma once

#include "engine/core/base/my_ids.h"
#include "engine/simulator/trace/trace.h"

namespace zab {

/// Appends `s` in quotes. A byte that is not valid UTF-8 becomes U+FFFD, because JSON cannot hold it.
void appendJsonString(std::string& out, std::string_view s);

/// As toJson(e, trace), which names servers by rank.
std::string toJson(const Event& e, const Trace& trace, const MyIds& myIds);

}  // namespace zab
