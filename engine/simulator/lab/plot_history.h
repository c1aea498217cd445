// SPDX-License-Identifier: GPL-3.0-or-later
// The numbers of the plots: those of the present, and those of any part of the run, which are computed again.
#pragma once

#include "engine/core/base/slices.h"
#include "engine/simulator/lab/lab.h"

namespace zab {

PlotSample plotSampleOf(const World& world, const Trace& trace);

/// Appends a sample that holds until `until`. One that holds for less than `grain` only raises the last sample, if both
/// are in the same grain of time. So there are at most two samples for each grain, and no peak is lost.
void addPlotSample(std::vector<PlotSample>& samples, const PlotSample& sample, SimTime until, SimTime grain);

/// Replays a copy of the run, which may have been rewound to before `to`. The first sample is at `from`.
Slices<std::vector<PlotSample>> plotHistory(std::shared_ptr<const Lab> run, SimTime from, SimTime to, SimTime grain);

}  // namespace zab
