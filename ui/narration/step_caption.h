// SPDX-License-Identifier: GPL-3.0-or-later
// The caption says what the last step did. It depends on nothing but the trace, so a step back tells what was told
// before. A standing condition, such as "S5 is cut off", is a badge in the view and never takes the caption's place.
#pragma once

#include "engine/simulator/lab/step.h"
#include "engine/simulator/trace/trace.h"
#include "engine/teaching/badges/caption.h"

#include <QString>

#include <optional>

namespace zab {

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

/// What is said of that run in large type: a text of the lesson, or the newest key moment.
QString headlineOf(const Narration& n, const Trace& trace, SimTime now, const Progress& progress);

/// What the step just taken is about, if it was a step of that size: the event that the caption names and the view
/// emphasizes. nullptr if anything worth telling has happened since, or if a lesson has spoken.
const Event* focusOf(const Trace& trace, StepSize size);

/// While the run is paused, the focus of a step of that size; else the headline.
QString stepCaptionOf(const Trace& trace, SimTime now, const Progress& progress, StepSize size);

/// The standing condition, as a view shows it.
struct ConditionBadge {
    bool hasRow = false;  ///< kept free between two conditions, so that the picture does not jump
    std::optional<Caption> condition = {};
    bool operator==(const ConditionBadge&) const = default;
};

/// A lesson that speaks has none. `isAsked`: this run or the one beside it is at a question, whose answer a condition
/// could give away.
ConditionBadge badgeOf(const Progress& progress, bool isAsked);

}  // namespace zab
