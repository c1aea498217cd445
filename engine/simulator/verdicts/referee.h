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
    EventId first = 0;                       ///< its first event
    const Command* command = nullptr;        ///< null for an input
    std::int64_t step = 0;                   ///< the number of steps before it
    std::int64_t bookmark = -1;              ///< the step of the newest bookmark before a command
    SimTime outageFrom = {}, outageTo = {};  ///< of the newest Outage, so that a verdict and the chart agree
};

/// A value that a Lab keeps in its checkpoints, so verdicts are the same after going back. A copy costs one pointer.
class Referee {
public:
    /// The referee as it must be if the command is carried out next. A fault may destroy what it puts at stake, so
    /// that is looked at first.
    [[nodiscard]] Referee before(const RefereeInput& input) const;
    /// Sees the step after it has been carried out, and adds at most one verdict to the trace.
    void observe(const RefereeInput& input, Trace& trace);
    /// An action is still playing out, so a verdict will come without another command.
    bool isWaiting() const { return m_isWaiting; }
    /// nullptr before the first step.
    const Experiment* experiment() const;
    SimTime lastAction() const { return m_lastAction; }

private:
    std::shared_ptr<OpenCases> m_cases;  ///< cloned before it is changed, if a copy has it too
    SimTime m_lastAction;
    bool m_isWaiting = false;
};

}  // namespace zab
