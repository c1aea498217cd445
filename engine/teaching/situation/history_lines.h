// SPDX-License-Identifier: GPL-3.0-or-later
// Ordinary .lab statements that lead to a starting state. Nothing in the simulator is set by hand but the disks.
#pragma once

#include "engine/teaching/situation/starting_state.h"

#include <string>

namespace zab {

/// Returns a whole script: the setup with these further lines, the history, the caption that ends it, and then the
/// starts that Next will make. The writes of a leader's epoch are really made, and what a follower lacks waits in its
/// FIFO queue.
std::string scriptLinesOf(const StartingState& state, const std::string& moreSetup = {});

/// The same without the caption that ends the history, and without the starts after it.
std::string historyLinesOf(const StartingState& state);

}  // namespace zab
