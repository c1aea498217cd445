// SPDX-License-Identifier: GPL-3.0-or-later
// Which clients of a history get a row, and how their calls stack in it.
#pragma once

#include "ui/views/sequence/history_layout.h"

namespace zab {

struct HistoryRows {
    struct Lane {
        ClientId client;
        double top = 0, height = 0;
    };
    static constexpr std::size_t kNoLane = SIZE_MAX;

    std::vector<Lane> lanes;  ///< from top to bottom
    /// By their index in the history, these are the lanes of the calls and of the notifications.
    std::vector<std::size_t> ofCalls, ofNotifications;
    double laneHeight = 0;  ///< A lane without a label may be lower.
    int hiddenClients = 0;
};

/// The lanes begin at 0, and take no more than `height`.
HistoryRows historyRowsOf(const ViewInput& in, const HistoryContent& content, double height);

}  // namespace zab
