// SPDX-License-Identifier: GPL-3.0-or-later
// Where to look, for conditions that hold: the things on the stage, and the event whose causes tell why.
#pragma once

#include "engine/core/base/types.h"

#include <string>
#include <vector>

namespace zab {

class Lab;
class Trace;
struct Expect;

struct Evidence {
    /// A server or a client; with a zxid that entry of its log, with a path what it holds there.
    struct Spot {
        ActorId actor;
        Zxid zxid{};
        std::string path{};
        bool operator==(const Spot&) const = default;
    };
    std::vector<Spot> spots;
    EventId event = kNoEvent;
    /// How it came about, in as many events as a class reads at once, oldest first. `event` is one of them. A command
    /// stands for its actionsFrom().
    std::vector<EventId> story{};
    bool operator==(const Evidence&) const = default;
};

/// That command, and those that follow it in the same moment and before the next text: a story that told only some of
/// them would be false.
std::vector<EventId> actionsFrom(EventId first, const Trace& trace);

/// The event is the newest one that has to do with the first condition that has any, else the newest one of all that is
/// no text and no ping. The story has such an event for each condition, what was done from `since` on (of more than
/// eight moments the first and the last seven), and as far as there is room the decisions among the causes. Reads at
/// most the newest 100,000 events.
Evidence evidenceFor(const Expect& expect, const Lab& lab, EventId since);

}  // namespace zab
