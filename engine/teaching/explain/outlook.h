// SPDX-License-Identifier: GPL-3.0-or-later
// What happens if the user does nothing, and which actions would change that. Both come from copies of the run.
#pragma once

#include "engine/core/base/slices.h"
#include "engine/simulator/world/command.h"
#include "engine/teaching/explain/explanation.h"

namespace zab {

struct Repair {
    Clause label;
    std::vector<Command> commands;
    Clause outcome;  ///< This is the Forecast::outcome() after the commands.
    bool operator==(const Repair&) const = default;
};

struct Outlook {
    std::vector<Clause> forecast = {};  ///< up to three, in order; the first value of each is a time from now
    /// Each repair reaches the answer's goal, which doing nothing reaches later or never.
    std::vector<Repair> repairs = {};
    bool operator==(const Outlook&) const = default;
};

class World;
/// Returns one repair for each kind of active fault. The repairs have not been tried, so they have no outcome.
std::vector<Repair> repairsOf(const World& world);

/// The slices have their own copy of the run, so they may run in any thread. The run's later actions are ignored.
Slices<Outlook> outlookOf(const Lab& lab, const Answer& answer);

}  // namespace zab
