// SPDX-License-Identifier: GPL-3.0-or-later
// Steps that are smaller than those of StepTracker: they end at a kind of event.
#pragma once

#include "engine/simulator/lab/step.h"
#include "engine/simulator/lab/step_subject.h"
#include "engine/simulator/trace/trace.h"

namespace zab {

/// Whether `e` ends a step of this size. For a tracked size, it reports only the stops that StepTracker does not make.
bool stopsStep(StepSize size, const Event& e);

/// Of several events at one instant, the most important one is shown. An event with importance 0 is never chosen.
int importance(const Event& event);

/// The most important event of the newest instant that has any; nullptr if there is none among the newest 20,000.
const Event* latestEventOf(const Trace& trace);

/// Narrows `subject` to the single vote or event that a step of this size shows, if there is one.
StepSubject detailOf(StepSubject subject, StepSize size, const Trace& trace);

}  // namespace zab
