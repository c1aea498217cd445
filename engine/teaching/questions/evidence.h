// SPDX-License-Identifier: GPL-3.0-or-later
// The evidence that a condition holds: what to look at in the cluster view, and the event whose causes explain it.
#pragma once

#include "engine/core/base/types.h"

#include <string>
#include <vector>

namespace zab {

class Lab;
class Trace;
struct Expect;
struct PlayedRun;

struct Evidence {
    /// A spot is a server or a client. A zxid narrows it to that log entry, and a path to what the actor holds there.
    struct Spot {
        ActorId actor;
        Zxid zxid{};
        std::string path{};
        bool operator==(const Spot&) const = default;
    };
    std::vector<Spot> spots;
    EventId event = kNoEvent;
    /// These few events show how the result came about, oldest first, and include `event`. A command represents all of
    /// its actionsFrom().
    std::vector<EventId> story{};
    bool operator==(const Evidence&) const = default;
};

/// Returns that command and those that follow it at the same time, before the next caption. A story with only some of
/// them would be misleading.
std::vector<EventId> actionsFrom(EventId first, const Trace& trace);

/// Evidence::event is the newest event related to the first condition that has one, or else the newest event that is
/// neither a caption nor a ping. The story has such an event for each condition, the actions from `since` on, and the
/// decisions among the causes if there is room. Of more than eight groups of actions, it keeps the first and the last
/// seven. At most the newest 100,000 events are read.
Evidence evidenceFor(const Expect& expect, const Lab& lab, EventId since);

/// Returns the spots of the `because` line of the caption at which the run rests. An answer has its Evidence instead.
std::vector<Evidence::Spot> highlightsOfCaption(const PlayedRun& run);

}  // namespace zab
