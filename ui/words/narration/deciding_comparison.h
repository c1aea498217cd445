// SPDX-License-Identifier: GPL-3.0-or-later
// Says why the servers of a step have changed their votes. The caption and the picture both read this.
#pragma once

#include "engine/simulator/lab/step_subject.h"
#include "engine/simulator/trace/trace.h"

namespace zab {

/// Returns the comparison that the step's candidate has won by this rule, or nullptr.
const Event* comparisonWonBy(RuleId rule, const StepSubject& step, const Trace& trace);
/// Returns the closest comparison that it has won: by id, or else by zxid, or else by epoch. It may be nullptr.
const Event* decidingComparison(const StepSubject& step, const Trace& trace);

}  // namespace zab
