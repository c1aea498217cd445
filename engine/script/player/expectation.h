// SPDX-License-Identifier: GPL-3.0-or-later
// Whether a condition holds in a run, and what is there instead.
#pragma once

#include "engine/script/language/condition.h"

namespace zab {
class Lab;
}

namespace zab::script {

class EventIndex;

/// Empty = it holds; else what is there instead: "S2 is LOOKING". Only events from `since` on are read; O(those), where it reads any.
Phrase check(const Condition& condition, const Lab& lab, EventId since = 0);
/// Of the first one that does not hold. `since` is for what happens and passes (isHappening).
Phrase check(const Expect& expect, const Lab& lab, EventId since = 0);
/// The same for the whole run. An expectation that holds costs only the events that are new to the index.
Phrase check(const Expect& expect, const Lab& lab, EventIndex& index);

}  // namespace zab::script
