// SPDX-License-Identifier: GPL-3.0-or-later
// The branches of a file, each played to its end.
#pragma once

#include "engine/script/played_run.h"

#include <deque>

namespace zab {

/// A sentence for each comparison between these runs that does not hold.
std::vector<Phrase> failedComparisons(const std::deque<PlayedRun>& runs);

struct BranchFailure {
    Phrase why;
    std::string branch = {};  ///< empty: a comparison
    std::int64_t step = 0;    ///< how far that branch has come ...
    SimTime time = {};        ///< ... and when
};
/// Plays each branch alone, as `zab run` does: the first line of each that fails, or else the comparisons that do not hold.
std::vector<BranchFailure> failuresOf(Script file);

}  // namespace zab
