// SPDX-License-Identifier: GPL-3.0-or-later
// Whether this program runs at its usual speed, so that nobody measures a slow one by mistake.
#pragma once

namespace zab {

/// Returns false in a debug build, and in the first pass of `./lab run`.
bool isOptimizedBuild();

}  // namespace zab
