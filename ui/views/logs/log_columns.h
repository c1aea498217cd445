// SPDX-License-Identifier: GPL-3.0-or-later
// Which zxids get a column in the Logs view, and where the columns are.
#pragma once

#include "ui/views/logs/log_rows.h"

namespace zab {

inline constexpr double kLogColumnGap = 0.8;

struct LogColumn {
    enum class Kind : std::uint8_t {
        Entry,
        Folded,      ///< stands for all zxids from `first` to `last`
        EmptyEpoch,  ///< the leader has not written yet
    };
    Kind kind = Kind::Entry;
    Zxid first, last;
    double left = 0, right = 0;
};

/// The end of each log and what a recovery changes come first, and then the newest entries that fit from `left` to
/// `right`.
std::vector<LogColumn> logColumnsOf(const ViewInput& in, const std::vector<LogRow>& rows, double left, double right,
                                    double leastWidth);

}  // namespace zab
