// SPDX-License-Identifier: GPL-3.0-or-later
// Follows each action until the run shows how it came out.
#pragma once

#include "engine/core/base/types.h"

#include <memory>

namespace zab {

class Experiment;
class SafetyChecker;
class ServiceObserver;
class Trace;
class World;
struct Command;
struct OpenCases;

/// One step of the run.
struct RefereeInput {
    const World& world;
    const SafetyChecker& checker;
    const ServiceObserver& services;
    EventId first = 0;                       ///< the first event of the step
    const Command* command = nullptr;        ///< null for an input
    std::int64_t step = 0;                   ///< the number of earlier steps
    std::int64_t bookmark = -1;              ///< the step of the newest bookmark before a command
    SimTime outageFrom = {}, outageTo = {};  ///< the span of the newest Outage, so that a verdict and the chart agree
};

/// A value that a Lab keeps in its checkpoints, so verdicts are the same after going back. A copy costs one pointer.
class Referee {
public:
    /// Returns the referee to use if the command is carried out next. It records the state of the tracked items first,
    /// because a fault may destroy them.
    [[nodiscard]] Referee before(const RefereeInput& input) const;
    /// Sees the step after it has been carried out, and adds at most one verdict to the trace.
    void observe(const RefereeInput& input, Trace& trace);
    /// An action is still playing out, so a verdict will come without another command.
    bool isWaiting() const { return m_isWaiting; }
    /// nullptr before the first step.
    const Experiment* experiment() const;
    SimTime lastAction() const { return m_lastAction; }

private:
    std::shared_ptr<OpenCases> m_cases;  ///< shared between copies of the referee, and cloned before a change
    SimTime m_lastAction;
    bool m_isWaiting = false;
};

}  // namespace zab
