// SPDX-License-Identifier: GPL-3.0-or-later
// The Election view's strip of stages and its "Step by" switch, which work the playback from inside a view.
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/shell/features.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"

namespace zab {

void installElectionControls(Shell& shell) {
    using Step = RunActions::Step;
    auto& run = shell.part<RunActions>();
    auto& stages = shell.part<TwinStages>();
    QObject::connect(&stages.stage(), &StageView::buttonPressed, &run, [&run](const HitTarget& target) {
        if (target.kind == HitKind::ElectionStage) run.goToStage(static_cast<ElectionStage>(target.sequence));
        if (target.kind == HitKind::StepBy) run.setStepSize(target.sequence == 1 ? Step::Vote : Step::Normal);
    });
    QObject::connect(&shell, &Shell::refreshed, &run, [&run, &stages] {
        for (StageView* stage : stages.findChildren<StageView*>())
            stage->set(&StageOptions::stepByVote, run.stepSize() == Step::Vote);
    });
}

}  // namespace zab
