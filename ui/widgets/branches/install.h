// SPDX-License-Identifier: GPL-3.0-or-later
// Branches, and comparing two of them.
#pragma once

namespace zab {

class Shell;

void installBranches(Shell& shell);

}  // namespace zab
