// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the faults that decided an outcome by replaying the run without them, and corrects a reason to match: it drops
// the faults that decided nothing, and adds those that were missed. If the replays prove nothing, the reason is
// unchanged.
#pragma once

#include "engine/core/base/slices.h"
#include "engine/teaching/explain/explanation.h"

namespace zab {

/// A replay has the same outcome if it raises the same question. The slices have their own copy of the run.
Slices<Answer> withDecidingActions(const Lab& lab, const Subject& clicked, const Answer& answer);

/// The outcome is that the lab's goal is reached, as it was at `winStep`. Only moves from `startStep` on are tried.
Slices<std::vector<Answer>> withDecidingMoves(const Lab& lab, std::int64_t startStep, std::int64_t winStep,
                                              std::vector<Answer> answers);

}  // namespace zab
