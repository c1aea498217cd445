// SPDX-License-Identifier: GPL-3.0-or-later
// Observations as events of a trace, one for one, so that the timeline and the views read them like simulated ones.
#pragma once

#include "engine/real_ensemble/observed/observed_state.h"
#include "engine/simulator/lab/step.h"
#include "engine/simulator/trace/trace.h"

namespace zab::real {

/// `before` is the ensemble just before the observation. The event has no time and no text yet.
Event eventOf(const Observation& seen, const ObservedState& before);

/// Returns how certain a change of a server's state is. In a simulated trace, everything is certain.
Certainty certaintyOf(const Event& event, const Trace& trace);

/// Whether a step of that size ends at this event of an observed trace.
bool endsStep(StepSize size, const Event& event);

/// The newest event of an observed trace at which a step of that size ended; nullptr if there is no recent one.
const Event* lastStepOf(const Trace& trace, StepSize size);

}  // namespace zab::real
