// SPDX-License-Identifier: GPL-3.0-or-later
// What keeps a run without faults from ending well, and which option helps.
#pragma once

#include "app/testing/sweep/sweep.h"

namespace zab {

struct TrialResult;

struct Obstacle {
    enum class Kind : std::uint8_t { NoConnection, NoRequest, MissingZnode, BusyLoop, NoExit };
    Kind kind;
    QString advice;
};

/// While `hasEnded` is false, only a busy loop counts in the run's first seconds. A later obstacle is just a hint,
/// because the program may be slow to start, or may sleep on purpose.
std::optional<Obstacle> obstacleOf(const TrialResult& run, const SweepOptions& options, bool hasEnded);

}  // namespace zab
