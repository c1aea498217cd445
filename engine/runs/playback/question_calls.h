// SPDX-License-Identifier: GPL-3.0-or-later
// The calls that belong to a lecturer's own question.
#pragma once

#include "engine/runs/playback/own_questions.h"

namespace zab {

struct Scenario;

/// Returns the question's first action, or the end of the trace while the run is before that.
EventId firstEventOf(const OwnQuestion& question, const Trace& trace);

/// Whether the answer lies in several calls and their order. The actions decide that, including those that lie ahead,
/// so the choice of a view gives no answer away.
bool isAboutOrderOfCalls(const OwnQuestion& question, const Trace& trace, const Scenario& scenario);

}  // namespace zab
