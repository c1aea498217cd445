// SPDX-License-Identifier: GPL-3.0-or-later
// How the trace tells an aside from the captions that have a number.
#pragma once

#include "engine/simulator/trace/event_fields.h"

namespace zab {

inline void markAsAside(Event& caption) { caption.args = {1}; }
inline bool isAside(const Event& e) { return e.kind == EventKind::Say && fields::read<EventKind::Say>(e, 0) == 1; }

}  // namespace zab
