// SPDX-License-Identifier: GPL-3.0-or-later
// All that a view may look at. A view is a pure function from this to shapes.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/lab/detail.h"
#include "engine/simulator/trace/trace.h"
#include "ui/drawing/scene/stage_options.h"

#include <algorithm>

namespace zab {

/// What a picture is about. Every view takes its emphasis from this one value, and hands out its room by it (room.h).
struct ViewSubject {
    const Event* event = nullptr;  ///< The step is about this event. It is nullptr if nothing is to stand out.
    Zxid followed = {};            ///< See followed_write.h.
    // The caption names these, in this order. Only what the picture can have is listed.
    std::vector<ActorId> actors = {};
    std::vector<Zxid> writes = {};
    std::vector<std::string> paths = {};
};

struct ViewInput {
    const ClusterView& cluster;
    const Trace& trace;  ///< The trace ends at the moment that `cluster` shows.
    const StageOptions& options;
    bool hasEarlierExperiments = false;  ///< see leftovers.h
    ViewSubject subject = {};

    bool shows(Detail detail) const { return options.details.has(detail); }
    /// A lesson has named its details, so the picture has only what those need.
    bool isPlain() const { return !options.details.isEverything(); }
    /// The picture is only passed through, so it has the messages that would crowd one at rest.
    bool isPassing() const { return options.isInsideStep || cluster.playing; }
    /// The picture has buttons besides those that turn something off or on.
    bool hasButtons() const { return options.powerButtons && !options.isQuiet; }
    /// nullptr if there is none.
    const ServerView* server(ServerId id) const { return serverIn(cluster, id); }
    /// The actor has taken the step. A client whose watch has fired knows nothing of that yet.
    bool isFocus(ActorId actor) const {
        if (!subject.event || (subject.event->kind == EventKind::WatchFired && actor.isClient())) return false;
        return subject.event->actor == actor || cluster.subject.has(actor);
    }
    /// Views look back no further than this, so that a frame costs the same however long the run is.
    EventId oldestEvent() const { return std::max<EventId>(trace.firstKept(), trace.size() - 4096); }
};

}  // namespace zab
