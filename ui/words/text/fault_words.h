// SPDX-License-Identifier: GPL-3.0-or-later
// What the faults of a client test do, and what real programs say about their locks.
#pragma once

#include "engine/simulator/trace/trace.h"

#include <QString>

namespace zab {

struct Naming;

/// For an injected fault, a session that a fault has expired, and a claim of a lock that another client still claims.
/// Empty for all other events.
QString faultSentence(const Event& event, const Trace& trace, const Naming& naming);
/// "reply lost"; empty unless the event is an injected fault.
QString faultLabel(const Event& event);

/// Returns the event as people should read it. The trace counts a removed leader among its own voters when it loses its
/// quorum, and has to stay that way, because share codes hash it.
Event shownEvent(Event event, const Trace& trace);

}  // namespace zab
