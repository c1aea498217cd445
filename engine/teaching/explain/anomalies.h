// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the effects that surprise ZooKeeper's users, for any client of a run.
#pragma once

#include "engine/core/base/phrase.h"
#include "engine/teaching/explain/explanation.h"

#include <optional>

namespace zab {

enum class Anomaly : std::uint8_t {
    StaleRead,              ///< the reply lacks a write to that znode that was committed when the server sent it
    BackwardRead,           ///< the reply lacks a write that the same session has read before
    MissedValue,            ///< a watcher has read a znode before and after a value, but never that value
    UnacknowledgedWrite,    ///< it took effect, although its client got an error
    LostWrite,              ///< it was on a disk, and a later leader does not have it
    LostAcknowledgedWrite,  ///< its client got an OK, and a later leader does not have it
};

struct AnomalyFound {
    EventId event = kNoEvent;  ///< This event completed the anomaly.
    std::vector<Subject> subjects = {};
    Phrase detail = {};  ///< This adds what explain() does not say about the subjects.
};

/// Returns the newest such anomaly that was completed at `since` or later. Only events still in the trace count.
std::optional<AnomalyFound> findAnomaly(const Lab& lab, Anomaly anomaly, EventId since);

}  // namespace zab
