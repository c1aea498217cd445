// SPDX-License-Identifier: GPL-3.0-or-later
// Play looks ahead on a copy of the run, to know how long its next step is away and whether that brings a caption.
#pragma once

#include "engine/runs/document/branch_info.h"
#include "engine/runs/playback/result_aim.h"
#include "engine/script/player/played_run.h"
#include "engine/simulator/lab/step_subject.h"

#include <optional>

namespace zab {

struct NextStop {
    RunPlace place;
    /// The script speaks, ends or fails there.
    bool isOfScript = false;
    /// The step that ends there, unless a lesson passes over it without a word.
    std::optional<StepSubject> step = {};
};

/// Returns nothing if only routine traffic comes for a long time.
std::optional<NextStop> nextStopOf(const PlayedRun& run);

/// Several steps that Play shows in one go.
struct Way {
    int stops = 0;
    std::int64_t endStep = 0;
};

/// The way to the lesson's next caption.
Way wayToCaption(const PlayedRun& run);
/// The way to the result of the user's last action. Without a result, it ends where nothing more happens.
Way wayToResult(const PlayedRun& run);
/// Returns the step at which the caption tells that result. One that is known during an election waits for the votes.
std::int64_t stepThatTells(const ResultAim& aim, const PlayedRun& run);

}  // namespace zab
