// SPDX-License-Identifier: GPL-3.0-or-later
// Which events the words under the stage tell. It depends on nothing but the trace, so that a step back tells what was
// told before.
#pragma once

#include "engine/lab/step.h"
#include "engine/trace/trace.h"

#include <QString>

namespace zab {

class TraceFeed;
struct Progress;

/// Each is nullptr where there is none, and valid as long as the trace stays as it is.
struct Narration {
    const Event* text = nullptr;       ///< what the lesson has said or asked, as long as nothing has happened since
    const Event* question = nullptr;   ///< the lesson's last text, if it is a question: its answer is being played
    const Event* milestone = nullptr;  ///< the newest one behind the lesson's last text
    const Event* latest = nullptr;     ///< the best of the newest moment in which anything worth telling happened
};

/// Looks at no more than the newest 20,000 events.
Narration narrationOf(const Trace& trace);

/// What is said of that run in large type: a text of the lesson, what has just happened, or a caption of the state.
QString headlineOf(const Narration& n, const TraceFeed& feed);
QString headlineOf(const Narration& n, const Trace& trace, SimTime now, const Progress& progress);

/// What the step just taken is about, if it was a step of that size: the event that the caption names and the view
/// emphasizes. nullptr if anything worth telling has happened since, or if a lesson has spoken.
const Event* focusOf(const Trace& trace, StepSize size);

/// The caption about the step just taken. Outside a lesson, a fresh key moment comes before a caption of the state.
/// While the run is paused, it names the focus of a step of that size.
QString stepCaptionOf(const TraceFeed& feed, StepSize size);

/// How much an event deserves to be told when several happened at once; 0 = never alone.
int importance(const Event& event);

}  // namespace zab
