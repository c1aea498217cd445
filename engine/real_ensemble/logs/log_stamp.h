// SPDX-License-Identifier: GPL-3.0-or-later
// The date and time in front of a log line.
#pragma once

#include "engine/real_ensemble/observed/evidence.h"

#include <array>
#include <string_view>

namespace zab::real {

struct LogStamp {
    WallTime time = 0;  ///< read as UTC if it has no zone
    bool hasZone = false;
};

/// Remembers the minute of the last stamp, which most stamps share with the one before.
class LogStampReader {
public:
    /// Takes "2026-12-18 02:38:01,724" or one of its ISO 8601 relatives from the front of `text`.
    bool take(std::string_view& text, LogStamp& stamp);

private:
    bool readMinute(std::string_view text);

    std::array<char, 17> m_minuteText = {"1970-01-01 00:00"};
    WallTime m_minute = 0;
};

}  // namespace zab::real
