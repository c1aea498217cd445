// SPDX-License-Identifier: GPL-3.0-or-later
// Follows each action until the run shows how it came out.
#pragma once

#include "engine/core/base/types.h"

#include <memory>

namespace zab {

class SafetyChecker;
class Trace;
class World;
struct Command;
struct Docket;

/// A value that a Lab keeps in its checkpoints, so verdicts are the same after going back. A copy costs one pointer.
class Referee {
public:
    /// After each step, whose events start at `first`; `command` is null for an input. Adds at most one verdict.
    void observe(const World& world, const SafetyChecker& checker, Trace& trace, EventId first, const Command* command);
    /// An action is still playing out, so a verdict will come without another command.
    bool isWaiting() const { return m_isWaiting; }
    SimTime lastAction() const { return m_lastAction; }

private:
    std::shared_ptr<Docket> m_docket;  ///< cloned before it is changed, if a copy has it too
    SimTime m_lastAction;
    bool m_isWaiting = false;
};

}  // namespace zab
