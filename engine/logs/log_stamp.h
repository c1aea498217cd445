// SPDX-License-Identifier: GPL-3.0-or-later
// The date and time in front of a log line.
#pragma once

#include "engine/observed/evidence.h"

#include <string_view>

namespace zab::real {

struct LogStamp {
    WallTime time = 0;  ///< read as UTC if it has no zone
    bool hasZone = false;
};

/// Takes "2026-12-18 02:38:01,724" or one of its ISO 8601 relatives from the front of `text`.
bool takeLogStamp(std::string_view& text, LogStamp& stamp);

}  // namespace zab::real
