// SPDX-License-Identifier: GPL-3.0-or-later
// Where a step of each size ends.
#pragma once

#include "engine/simulator/lab/step.h"
#include "engine/simulator/trace/trace.h"

namespace zab {

class World;

/// It depends only on the events up to `e`, so steps forward and back rest at the same places.
bool stopsStep(StepSize size, const Event& e, const Trace& trace);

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
