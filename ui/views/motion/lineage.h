// SPDX-License-Identifier: GPL-3.0-or-later
// Which thing comes from which, and turns into which. The trace decides that, and the things are named by their keys.
#pragma once

#include "engine/simulator/trace/trace.h"
#include "ui/drawing/scene/shapes.h"

#include <QSet>
#include <QString>

#include <vector>

namespace zab {

/// A thing that a view may have. Lists of these begin with the best, so a view that lacks one gets the next.
struct Anchor {
    QString key;
    /// A traveler enters or leaves this thing, as it does a card. Otherwise, the two are the same thing.
    bool isContainer = false;
};
using Anchors = std::vector<Anchor>;

Anchors originsOfMessage(const Event& sent, const Trace& trace);
/// `arrival` is nullptr while the message is in flight.
Anchors resultsOfMessage(const Event& sent, const Event* arrival, const Trace& trace);

/// Something passes from one thing to another without a packet, as a write does from the log to its znode.
struct Handover {
    enum class Way : std::uint8_t {
        AlongRow,  ///< A copy of the result goes to the result's row, and then along it.
        BelowRow,  ///< A dot passes below the things in between.
        Straight,  ///< A token with `icon`, or else a copy of the origin, takes the shortest way.
    };
    Anchors origins, results = {};
    Way way = Way::AlongRow;
    const char* icon = nullptr;
    /// Besides `results`, it leads to the things of this kind and owner that have changed.
    HitTarget resultsLike = {};
    /// A picture that follows another write leaves the token out.
    Zxid write = {};
};

/// What came before a command among these events was only its preparation, and is left out.
std::vector<Handover> handoversAmong(const Trace& trace, EventId first, EventId end);
/// Returns the ranks of the servers that receive a write among these events, or to which a snapshot sets out.
QSet<int> serversFedAmong(const Trace& trace, EventId first, EventId end);

}  // namespace zab
