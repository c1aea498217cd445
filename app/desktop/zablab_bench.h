// SPDX-License-Identifier: GPL-3.0-or-later
// The window's part of "zab bench ui" times batch handovers, view frames, and switching between servers' trees.
#pragma once

#include "engine/core/base/types.h"

namespace zab {

class Appearance;

/// Measures a run of `events` events and a tree with a tenth as many znodes. Prints one JSON object and returns the
/// exit code.
int benchWindow(Appearance& look, EventId events);

}  // namespace zab
