// SPDX-License-Identifier: GPL-3.0-or-later
// The details drawer, the znode tree, and the panels with events, properties, plots and the console.
#pragma once

namespace zab {

class Shell;

void installInspect(Shell& shell);

}  // namespace zab
