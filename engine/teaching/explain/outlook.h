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
    Clause outcome;  ///< as in a forecast
    bool operator==(const Repair&) const = default;
};

struct Outlook {
    std::vector<Clause> forecast = {};  ///< up to three, in order; the first value of each is a time from now
    std::vector<Repair> repairs =
        {};  ///< each reaches the answer's goal, where doing nothing reaches it later or never
    bool operator==(const Outlook&) const = default;
};

class World;
/// One for each kind of fault that is in force. They have not been tried, so they have no outcome.
std::vector<Repair> repairsOf(const World& world);

/// It has its own copy of the run, so it may go on in any thread. Actions that lie ahead in the run are left out.
Slices<Outlook> outlookOf(const Lab& lab, const Answer& answer);

}  // namespace zab
