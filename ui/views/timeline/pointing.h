// SPDX-License-Identifier: GPL-3.0-or-later
// What is under the pointer in one view, in terms that every other view has.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/trace/trace.h"
#include "ui/models/lens/lens.h"

namespace zab {

/// Fields that do not apply stay empty.
struct Pointing {
    EventId event = kNoEvent;  ///< the event, or the sending of the packet
    ActorId actor, peer;       ///< a server or a client; both: a link
    Zxid zxid;                 ///< the write that the event is about, the proposal, or the last write of the znode
    std::string path;

    static Pointing at(const Selection& thing, const Trace& trace, const ClusterView& view);
    /// The event is that thing, or a part of its story.
    bool lights(const Event& e) const;
};

/// So many events have happened up to and at that time; at least firstKept(). O(log events).
EventId eventsUpTo(const Trace& trace, SimTime time);

}  // namespace zab
