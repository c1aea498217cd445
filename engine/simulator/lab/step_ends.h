// SPDX-License-Identifier: GPL-3.0-or-later
// Where a step of each size ends.
#pragma once

#include "engine/simulator/lab/step.h"
#include "engine/simulator/trace/trace.h"

namespace zab {

class World;

/// The result depends only on the events up to `e`, so stepping forward and back stops at the same places.
bool stopsStep(StepSize size, const Event& e, const Trace& trace);

// For the rows of view_table.cpp.
bool stopsElectionView(const Event& e, const Trace& trace);
bool stopsWritesView(const Event& e, const Trace& trace);
bool stopsLogsView(const Event& e, const Trace& trace);
bool stopsTreeView(const Event& e, const Trace& trace);
bool stopsLocksView(const Event& e, const Trace& trace);

/// An exchange of votes ends when every vote that was in flight at its start has arrived. No single event says so.
class VoteExchange {
public:
    explicit VoteExchange(const World& world);
    /// If no vote was in flight at the start: as soon as one is.
    bool isOver(const World& world) const;

private:
    std::uint64_t m_newest = 0;  ///< packet number; 0: none was in flight
};

}  // namespace zab
