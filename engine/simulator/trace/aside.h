// SPDX-License-Identifier: GPL-3.0-or-later
// How the trace tells an aside from the captions that have a number.
#pragma once

#include "engine/core/base/event.h"

namespace zab {

inline void markAsAside(Event& caption) { caption.args[0] = 1; }
inline bool isAside(const Event& e) { return e.kind == EventKind::Say && e.args[0] == 1; }

}  // namespace zab
