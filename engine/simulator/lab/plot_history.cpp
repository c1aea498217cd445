// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/plot_history.h"

#include <algorithm>

namespace zab {

std::vector<PlotSample> plotHistory(const Lab& lab, SimTime length) {
    constexpr std::int64_t kMostSteps = 100'000, kPoints = 300;
    Lab past = lab;
    past.seek(Instant{std::max(SimTime(), lab.world().now() - length), 0}, lab.step());
    if (lab.step() - past.step() > kMostSteps) past.seek(lab.step() - kMostSteps);
    const std::int64_t stride = 1 + (lab.step() - past.step()) / kPoints;
    const SimTime pause = usec((lab.world().now() - past.world().now()).us / kPoints);
    std::vector<PlotSample> samples{past.view().sample};
    // Also before a pause: a plot holds a value until the next one.
    while (past.step() < lab.step() && past.stepInput())
        if (past.step() % stride == 0 || past.nextDue() > past.world().now() + pause)
            samples.push_back(past.view().sample);
    samples.push_back(lab.view().sample);
    return samples;
}

}  // namespace zab
