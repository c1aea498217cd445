// SPDX-License-Identifier: GPL-3.0-or-later
// Checks a challenge for its author, and a share code that a student has handed in.
#pragma once

#include "engine/runs/document/moment.h"

namespace zab {

/// Doing nothing must not win, and the solution must win with allowed moves. For an impossible challenge, it must win
/// only without the rule, which is no proof that nothing else wins. Empty also if the script is no challenge.
std::vector<ScriptError> checkChallenge(const Script& script);

struct SolutionCheck {
    bool isChecked = false;  ///< The challenge was found, and the run could be replayed.
    bool isRuleDisabled = false;
    int moves = 0;
    Phrase problem = {};  ///< This is empty if the solution wins.
};

/// Replays the run's moves in the entry of `challenges` with the same title. Anybody can edit the challenge in a share
/// code, so its goal and rules are not trusted.
SolutionCheck checkSolution(const ToldRun& run, std::span<const Script> challenges);

}  // namespace zab
