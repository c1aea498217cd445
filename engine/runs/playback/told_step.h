// SPDX-License-Identifier: GPL-3.0-or-later
// What the caption tells while a run plays. A caption that cannot be read is not shown, so it may lag behind the run.
#pragma once

#include "engine/script/player/played_run.h"
#include "engine/simulator/lab/step_subject.h"
#include "engine/simulator/trace/verdict.h"

namespace zab {

/// At 1×, no caption stays for less than this. Only the side that has the words can tell how much longer one needs.
inline constexpr std::int64_t kShortestCaptionUs = 1'500'000;

struct ToldStep {
    StepSubject step;
    /// The result of the experiment, if time has overtaken the step's own verdict.
    std::vector<Clause> result = {};
    bool operator==(const ToldStep&) const = default;
};

/// Returns the run's last step, apart from those of a steady load.
ToldStep newestStepOf(const PlayedRun& run);
/// Whether `next` needs a caption of its own after `told`. The lesser steps of a write share that of the one before.
bool replacesCaption(const StepSubject& next, const StepSubject& told);

}  // namespace zab
