// SPDX-License-Identifier: GPL-3.0-or-later
// The branches of a file, each played to its end.
#pragma once

#include "engine/script/played_run.h"

#include <deque>

namespace zab {

/// A sentence for each comparison between these runs that does not hold.
std::vector<Phrase> failedComparisons(const std::deque<PlayedRun>& runs);

}  // namespace zab
