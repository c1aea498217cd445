// SPDX-License-Identifier: GPL-3.0-or-later
// The faults during the clients' history, each from its command to its repair.
#pragma once

#include "ui/views/kit/view_input.h"

namespace zab {

struct FaultBand {
    QString words;
    EventId from = kNoEvent;  ///< This may be before the history begins.
    EventId to = kNoEvent;  ///< There is none while the fault is in force. A fault of one moment ends where it begins.
};

/// Returns the faults that were in force at any time from the event `first` on, the oldest first.
std::vector<FaultBand> faultBandsOf(const ViewInput& in, EventId first);

}  // namespace zab
