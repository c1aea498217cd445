// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/document/run_place.h"

#include "engine/script/player/played_run.h"

namespace zab {
namespace {

bool playToStep(PlayedRun& run, std::int64_t step, SimTime limit, const std::function<bool()>& givesUp) {
    if (step != run.lab.step()) run.player.seek(std::min(step, run.player.frontier()));
    while (run.lab.step() < step && !run.lab.isFull()) {
        if (givesUp && givesUp()) return false;
        if (const Unit unit = run.player.next(limit); unit == Unit::Waiting || unit == Unit::Idle) break;
    }
    return true;
}

}  // namespace

RunPlace placeOf(const PlayedRun& run) { return {run.lab.step(), run.lab.world().now()}; }

bool goToStep(PlayedRun& run, std::int64_t step, const std::function<bool()>& givesUp) {
    return playToStep(run, step, kNever, givesUp);
}

bool goTo(PlayedRun& run, RunPlace place, const std::function<bool()>& givesUp) {
    if (!playToStep(run, place.step, place.time, givesUp)) return false;
    if (run.lab.world().now() > place.time) {  // within a wait: the clock goes back by way of the step before
        run.player.seek(std::max<std::int64_t>(0, run.lab.step() - 1));
        if (place.step == 0) run.lab.seek(Instant{}, 0);  // The first wait has no step before it.
        else run.lab.seek(std::min(place.step, run.player.frontier()));
    }
    if (run.lab.world().now() < place.time) run.player.seek(Instant{place.time, 0});
    return true;
}

}  // namespace zab
