// SPDX-License-Identifier: GPL-3.0-or-later
// The window's part of "zab bench ui": what a hand-over, a frame of the stage and another server's znode tree take.
#pragma once

#include "engine/core/base/types.h"

namespace zab {

class Appearance;

/// Prints one JSON object. `events`: of the run in which it measures; there are a tenth as many znodes. The exit code
/// of the program.
int benchWindow(Appearance& look, EventId events);

}  // namespace zab
