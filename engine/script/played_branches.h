// SPDX-License-Identifier: GPL-3.0-or-later
// The branches of a file, each played to its end.
#pragma once

#include "engine/script/played_run.h"

#include <deque>

namespace zab {

/// A sentence for each comparison between these runs that does not hold.
std::vector<Phrase> failedComparisons(const std::deque<PlayedRun>& runs);
/// The same of a file, which is played for that if it has any. None where a branch does not come to its end.
std::vector<Phrase> failedComparisons(Script file);

}  // namespace zab
