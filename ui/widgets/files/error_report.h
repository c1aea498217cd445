// SPDX-License-Identifier: GPL-3.0-or-later
// Tells the user of a failed check in the window, and offers a file that reproduces it.
#pragma once

namespace zab {

class Shell;

void addErrorReport(Shell& shell);

}  // namespace zab
