// SPDX-License-Identifier: GPL-3.0-or-later
// The branches of a file, each played to its end.
#pragma once

#include "engine/script/player/played_run.h"

#include <deque>
#include <map>

namespace zab {

struct BranchFailure {
    Phrase why;
    std::string branch = {};  ///< whose line it is
};

/// Each comparison between these runs that does not hold.
std::vector<BranchFailure> failedComparisons(const std::deque<PlayedRun>& runs);

struct BranchResults {
    std::map<std::string, std::pair<std::int64_t, SimTime>> ends;  ///< step and time, by the name of the branch
    std::vector<BranchFailure> failures;  ///< the first line of each that fails, or else the comparisons
};
/// Plays each branch alone, as `zab run` does.
BranchResults resultsOf(Script file);

}  // namespace zab
