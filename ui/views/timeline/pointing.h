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
    ActorId actor, peer;       ///< A server or a client. If both are set, they name a link.
    Zxid zxid;                 ///< the write that the event is about, the proposal, or the last write of the znode
    std::string path;

    static Pointing at(const Selection& thing, const Trace& trace, const ClusterView& view);
    /// Whether to highlight `e`, because it is the item under the pointer or involves that item.
    bool lights(const Event& e) const;
};

/// Returns the number of events up to and including `time`, and at least firstKept(). O(log events).
EventId eventsUpTo(const Trace& trace, SimTime time);

}  // namespace zab
