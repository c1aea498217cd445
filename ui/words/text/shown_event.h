// SPDX-License-Identifier: GPL-3.0-or-later
// Corrects an event's numbers for people where the trace, which share codes hash, has to stay as it is.
#pragma once

#include "engine/simulator/trace/trace.h"

namespace zab {

/// A leader that has removed itself is no voter, although the trace counts it when it loses its quorum.
Event shownEvent(Event event, const Trace& trace);

}  // namespace zab
