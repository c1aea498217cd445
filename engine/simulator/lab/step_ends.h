// SPDX-License-Identifier: GPL-3.0-or-later
// Steps that are smaller than those of StepTracker: they end at a kind of event.
#pragma once

#include "engine/simulator/lab/step.h"
#include "engine/simulator/lab/step_subject.h"
#include "engine/simulator/trace/trace.h"

namespace zab {

/// Of a tracked size, true only for the events that end a step in addition to the tracker's.
bool stopsStep(StepSize size, const Event& e);

/// How much an event deserves to be told when several happened at once; 0 = never alone.
int importance(const Event& event);

/// The most important event of the newest instant that has any; nullptr if there is none among the newest 20,000.
const Event* latestEventOf(const Trace& trace);

/// `subject` for a user who takes steps of that size: the single vote or event, if there is one.
StepSubject detailOf(StepSubject subject, StepSize size, const Trace& trace);

}  // namespace zab
