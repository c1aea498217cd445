// SPDX-License-Identifier: GPL-3.0-or-later
// Turning all servers off or on, and restarting them one by one.
#pragma once

namespace zab {

class Shell;

/// Adds the actions, and connects the power button above the roster to them.
void addEnsemblePower(Shell& shell);

}  // namespace zab
