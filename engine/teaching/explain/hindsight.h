// SPDX-License-Identifier: GPL-3.0-or-later
// The rules that every sentence about a past event passes before anybody reads it, whatever its id.
#pragma once

#include "engine/teaching/explain/explainer.h"

namespace zab::why {

/// The events between which a cause of what the answer explains must lie.
struct TimeInQuestion {
    bool has(EventId event) const { return first <= event && event <= last; }

    EventId first = 0, last = INT64_MAX;
};

TimeInQuestion timeInQuestion(const Explainer& q, const Answer& answer);

/// A decision is not its effect. If the fact quotes one whose write is not committed, its sentence gets to say so.
void addMissingEffect(const Explainer& q, Fact& fact);

/// Drops the faults from before the time in question. The others get to say what their part was, and whether they have
/// been undone. It may be called again after facts were added.
void bringUpToDate(const Explainer& q, Answer& answer);

}  // namespace zab::why
