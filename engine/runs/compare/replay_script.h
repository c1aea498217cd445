// SPDX-License-Identifier: GPL-3.0-or-later
// The history of a run in statements that another run can follow.
#pragma once

#include "engine/script/player/played_run.h"

namespace zab {

struct ReplayScript {
    /// The run's commands, separated by the goals that its script reached, or else by the time that passed.
    std::vector<Statement> statements;
    std::size_t past = 0;  ///< The number of statements up to the last command before the run's position.
    ServerId firstLeader;
};

/// To the end of its script; nothing if that is more than two million steps ahead. In the same scenario they give the
/// same events, but for texts.
std::optional<ReplayScript> replayScript(const PlayedRun& run);
/// "run 2ms"; `steps` as RunUntil::count.
Statement waitFor(SimTime time, std::int64_t steps = 0);

}  // namespace zab
