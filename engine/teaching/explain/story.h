// SPDX-License-Identifier: GPL-3.0-or-later
// The few decisions of the present experiment that involved one subject and were not routine.
#pragma once

#include "engine/teaching/explain/explanation.h"

namespace zab {

struct StoryLine {
    Fact fact;
    SimTime after = {};  ///< since the experiment's first fault, or else its first action
    int repeats = 0;     ///< later events like this one, up to the next action
    int leftOut = 0;     ///< There was no room for so many events just before this one.
    bool operator==(const StoryLine&) const = default;
};

/// Whether a story would include the event. A story also includes actions, which it finds with Trace::roleOf().
bool isTurningPoint(const Event& e);

/// Returns the lines in the order of the run. Only a server, a client, a write and a znode have a story, and only if
/// more happened than the user's actions.
std::vector<StoryLine> storyOf(const Lab& lab, const Subject& subject);

}  // namespace zab
