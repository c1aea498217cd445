// SPDX-License-Identifier: GPL-3.0-or-later
// All of zab's commands print their warnings about a file in the same format.
#pragma once

namespace zab {

struct Script;

/// Prints each warning to standard error, as in "zab: zoo.cfg:3:1: warning: ...". Warnings do not change the exit code.
void tellWarnings(const Script& script);

}  // namespace zab
