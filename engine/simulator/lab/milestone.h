// SPDX-License-Identifier: GPL-3.0-or-later
// The events that summaries of a run and explanations of an answer mention.
#pragma once

#include "engine/simulator/trace/trace.h"

namespace zab {

/// True of a command, and of the first event of its kind since the last command or change of leader: the first vote
/// that changes, not all twenty. Looks at up to 4,096 events.
bool isMilestone(const Trace& trace, EventId id);

/// A real client has sent a call of its program. That stands for a command.
bool isRealCall(const Event& e);

/// The leader has planned to send a learner more than an empty DIFF.
bool lacksWrites(const Event& e);

}  // namespace zab
