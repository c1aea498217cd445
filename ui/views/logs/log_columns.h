// SPDX-License-Identifier: GPL-3.0-or-later
// Which zxids get a column in the Logs view, and where the columns are.
#pragma once

#include "ui/views/logs/log_rows.h"

namespace zab {

inline constexpr double kLogColumnGap = 0.8;

struct LogColumn {
    enum class Kind : std::uint8_t {
        Entry,
        Folded,      ///< The column represents all zxids from `first` to `last`.
        EmptyEpoch,  ///< the leader has not written yet
    };
    Kind kind = Kind::Entry;
    Zxid first, last;
    /// A log ends in this fold. A lesson compares the logs by their ends, so each row names its last entry in it.
    bool hidesEnd = false;
    double left = 0, right = 0;
};

/// Chooses the columns that fit between `left` and `right`. The end of each log and the entries that a recovery changes
/// have priority, and the newest entries fill the rest.
std::vector<LogColumn> logColumnsOf(const ViewInput& in, const std::vector<LogRow>& rows, double left, double right,
                                    double leastWidth);

}  // namespace zab
